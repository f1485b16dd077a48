package db

import (
	"bytes"
	"errors"
	"runtime"
	"sync"

	"juno"
	"juno/db/state"
	"juno/internal/journal"
)

// Execution is serial, and a read of the store costs more than a transfer. So while the cache
// misses often, elements are read before they are needed, by batch and in key order. Nothing
// here changes a result.
const (
	// prefetchEntries is how many entries are looked at together; fewer than prefetchEntriesMin are
	// not worth a goroutine.
	prefetchEntries, prefetchEntriesMin = 1024, 32
	// prefetchEvery is how many entries may go by for each miss before prefetching stops: it parses
	// the commands a second time.
	prefetchEvery = 8
	// prefetchTextMax and prefetchBytesMax bound what one goroutine parses, and holds.
	prefetchTextMax, prefetchBytesMax = 16 << 10, 256 << 10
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
	// currency is what follows the account in the key of the last balance that was read.
	currency, balance []byte
}

// touchedElements is from how many elements on the cache is larger than the processor's.
const touchedElements = 16 << 10

// anticipate is called before an element is read. After an account, execution mostly reads its
// balance in the same currency as last time.
func (p *prefetcher) anticipate(c *cache, key []byte) {
	if c.held < touchedElements {
		return
	}
	switch state.KindOf(key) {
	case state.KindBalance:
		p.currency = append(p.currency[:0], key[max(bytes.IndexByte(key, 0), 0):]...)
	case state.KindAccount:
		p.balance = append(append(p.balance[:0], byte(state.KindBalance)), key[1:]...)
		p.balance = append(p.balance, p.currency...)
		c.touch(key, p.balance)
	}
}

func newPrefetcher() prefetcher {
	return prefetcher{unread: [][]byte{{byte(state.KindAccount)}, {byte(state.KindBalance)}}}
}

// prefetchAt is called before the i-th of some entries is executed.
func (l *Ledger) prefetchAt(entries []juno.Entry, i int) error {
	if i%prefetchEntries != 0 {
		return nil
	}
	return l.prefetch(entries[i:min(i+prefetchEntries, len(entries))])
}

// prefetch prepares the cache for the entries that are executed next.
func (l *Ledger) prefetch(entries []juno.Entry) error {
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

func (r *prefetchReader) read(entries []juno.Entry) {
	var command journal.Command
	for i := range entries {
		if entries[i].Type != juno.EntryCommand || len(entries[i].Payload) > prefetchTextMax {
			continue
		}
		c, err := juno.ParseCommand(entries[i].Payload)
		switch {
		case err != nil:
		case c.Language != juno.LanguageJournal:
			r.readVerb(c.Language, c.Text)
		case command.Parse(c.Text) == nil:
			for j := range command.Statements {
				r.readStatement(&command.Statements[j])
			}
		}
	}
}

func (r *prefetchReader) readStatement(st *journal.Statement) {
	if st.Verb == journal.Do {
		r.readVerb(juno.CommandLanguage(st.Text), st.Text)
	}
	for _, p := range st.Entry.Postings {
		r.readAccount(p.Account, p.Currency)
	}
}

func (r *prefetchReader) readVerb(language juno.Language, text string) {
	if st, refusal := state.Parse(language, text); refusal == nil {
		for _, name := range st.Accounts {
			r.readAccount(name, st.Currency)
		}
	}
}

func (r *prefetchReader) readAccount(name, currency string) {
	if r.readElement(state.AppendAccountKey(nil, name)) {
		r.readElement(state.AppendBalanceKey(nil, name, currency))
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
	from, left := p.unread[0], min(p.cold, 4*prefetchEntries)*warmElements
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
