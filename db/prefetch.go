package db

import (
	"bytes"
	"cmp"
	"errors"
	"runtime"
	"slices"
	"sync"

	"juno"
	"juno/db/state"
	"juno/internal/command/journal"
)

// Execution is serial, and a read of the store costs more than a transfer. So while the cache
// misses often, elements are read before they are needed, by batch and in key order. Nothing
// here changes a result.
const (
	// prefetchEntriesMin is how many entries are worth a goroutine.
	prefetchEntriesMin = 32
	// prefetchEvery is how many entries may go by for each miss before prefetching stops: it looks
	// each element up a second time.
	prefetchEvery = 8
	// prefetchBytesMax bounds what one goroutine holds.
	prefetchBytesMax = 256 << 10
	// An element that is read in key order costs a fraction of a miss. After warmMisses misses,
	// warmElements are read for each, until the cache has all accounts or is nearly full.
	warmMisses, warmElements = 512, 16
)

// prefetcher is what the applying goroutine knows of its misses.
type prefetcher struct {
	misses, entries int // since the last call of prefetch
	sumMisses       int // likewise, of daily sums
	cold            int // misses since the last slice of warm
	// unread has the next key to warm of each kind; a kind that is done is removed.
	unread [][]byte
}

// touchedElements is from how many elements on the cache is larger than the processor's.
const touchedElements = 16 << 10

// touch brings the elements of some commands into the processor's cache, so that the waits for
// memory overlap. That pays only where they are too many to be there already.
func (l *Ledger) touch(commands []prepared) {
	if l.cache.held < touchedElements {
		return
	}
	var memory [4 * touchEntries]uint64
	hashes := memory[:0]
	for i := range commands {
		for j := range commands[i].elements {
			if len(hashes) == len(memory) {
				l.cache.touch(hashes)
				hashes = hashes[:0]
			}
			hashes = append(hashes, commands[i].elements[j].hash)
		}
	}
	l.cache.touch(hashes)
}

func newPrefetcher() prefetcher {
	return prefetcher{unread: [][]byte{{byte(state.KindAccount)}, {byte(state.KindBalance)}}}
}

// note counts a read of the store. That of a daily sum always counts, since most are new.
func (p *prefetcher) note(key []byte, counts bool) {
	switch {
	case bytes.HasPrefix(key, []byte(journal.DailyPrefix)):
		if key[len(key)-1] != 0 { // it has a date
			p.sumMisses++
		}
	case counts:
		p.misses++
	}
}

// prefetch prepares the cache for the entries that are executed next, at about that time.
func (l *Ledger) prefetch(entries []prepared, now juno.Millis) error {
	p := &l.prefetcher
	missing, sums := p.misses*prefetchEvery > p.entries, p.sumMisses*prefetchEvery > p.entries
	p.cold, p.misses, p.sumMisses, p.entries = p.cold+p.misses, 0, 0, len(entries)
	if err := l.warm(); err != nil || !missing && !sums || len(entries) < prefetchEntriesMin {
		return err
	}
	readers := make([]prefetchReader, min(runtime.GOMAXPROCS(0), len(entries)/prefetchEntriesMin))
	var group sync.WaitGroup
	for i := range readers {
		readers[i] = prefetchReader{
			l: l, sums: sums, today: journal.DateOf(now), found: make(map[string][]byte),
		}
		group.Go(func() {
			readers[i].read(entries[i*len(entries)/len(readers) : (i+1)*len(entries)/len(readers)])
		})
	}
	group.Wait()
	var err error
	for i := range readers {
		for key, value := range readers[i].found {
			l.cache.put([]byte(key), value, 0)
			p.note([]byte(key), true)
		}
		err = errors.Join(err, readers[i].err)
	}
	return err
}

// prefetchReader reads the elements that some entries name and the cache lacks. The cache does not
// change meanwhile, and what it lacks is projected.
type prefetchReader struct {
	l     *Ledger
	sums  bool // daily sums are read too
	today journal.Date
	found map[string][]byte
	bytes int
	err   error
}

func (r *prefetchReader) read(commands []prepared) {
	for i := range commands {
		for pair := range slices.Chunk(commands[i].elements, 2) {
			if account, balance := &pair[0], &pair[1]; r.exists(account.key) {
				r.exists(balance.key)
				if r.sums {
					r.readSums(balance)
				}
			}
		}
	}
}

// readSums reads the daily sum that a posting changes, if the balance has or will get such sums.
func (r *prefetchReader) readSums(balance *element) {
	k, err := state.ParseKey(balance.key)
	if err != nil {
		return // execution refuses the name
	}
	of := journal.BalanceDay{Account: k.Name, Currency: k.Currency}
	begun := r.exists(journal.AppendDailyKey(nil, of))
	if of.Date = cmp.Or(balance.date, r.today); begun || of.Date != r.today {
		r.exists(journal.AppendDailyKey(nil, of))
	}
}

// exists reads an element if need be, and reports whether it is known to exist.
func (r *prefetchReader) exists(key []byte) bool {
	value, ok := r.l.cache.peek(key)
	if !ok {
		value, ok = r.found[string(key)]
	}
	if !ok && r.err == nil && r.bytes <= prefetchBytesMax && !r.l.sums.lacks(key) {
		if value, _, r.err = r.l.store.Element(key, r.l.executed); r.err == nil {
			r.found[string(key)] = value
			r.bytes += len(key) + len(value)
		}
	}
	return len(value) > 0
}

// warm reads the next accounts and balances into the cache, if misses have made that worthwhile.
func (l *Ledger) warm() error {
	p := &l.prefetcher
	if p.cold < warmMisses || len(p.unread) == 0 {
		return nil
	}
	from, left := p.unread[0], min(p.cold, 8*windowEntries)*warmElements
	p.cold, p.unread = 0, p.unread[1:]
	at := l.executed
	return l.store.ScanFrom(from[:1], from, at, func(key, value []byte) bool {
		if left--; left < 0 {
			p.unread = append(p.unread, bytes.Clone(key))
			return false
		}
		if !l.cache.has(key) {
			l.cache.put(key, value, 0)
		}
		return !l.cache.nearlyFull()
	})
}
