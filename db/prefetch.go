package db

import (
	"bytes"
	"errors"
	"runtime"
	"slices"
	"sync"

	"juno"
	"juno/db/state"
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

// prefetch prepares the cache for the entries that are executed next.
func (l *Ledger) prefetch(entries []prepared) error {
	p := &l.prefetcher
	missing := p.misses*prefetchEvery > p.entries
	p.cold, p.misses, p.entries = p.cold+p.misses, 0, len(entries)
	if err := l.warm(); err != nil || !missing || len(entries) < prefetchEntriesMin {
		return err
	}
	readers := make([]prefetchReader, min(runtime.GOMAXPROCS(0), len(entries)/prefetchEntriesMin))
	var group sync.WaitGroup
	for i := range readers {
		readers[i] = prefetchReader{l: l, at: l.executed}
		group.Go(func() {
			readers[i].read(entries[i*len(entries)/len(readers) : (i+1)*len(entries)/len(readers)])
		})
	}
	group.Wait()
	var err error
	for i := range readers {
		for _, e := range readers[i].found {
			l.cache.put(e.Key, e.Value, 0)
		}
		p.misses, err = p.misses+len(readers[i].found), errors.Join(err, readers[i].err)
	}
	return err
}

// prefetchReader reads the elements that some entries name and the cache lacks. The cache does not
// change meanwhile, and what it lacks is projected.
type prefetchReader struct {
	l     *Ledger
	at    juno.Index
	found []state.Element
	bytes int
	err   error
}

func (r *prefetchReader) read(commands []prepared) {
	for i := range commands {
		for pair := range slices.Chunk(commands[i].elements, 2) {
			if account, balance := pair[0], pair[1]; r.readElement(account.key) {
				r.readElement(balance.key)
			}
		}
	}
}

// readElement reports whether the element may exist.
func (r *prefetchReader) readElement(key []byte) bool {
	if r.err != nil || r.bytes > prefetchBytesMax || r.l.cache.has(key) {
		return true
	}
	value, _, err := r.l.store.Element(key, r.at)
	if r.err = err; err == nil {
		r.found = append(r.found, state.Element{Key: key, Value: value})
		r.bytes += len(key) + len(value)
	}
	return value != nil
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
