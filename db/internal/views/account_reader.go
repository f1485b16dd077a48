package views

import (
	"fmt"
	"slices"
	"strings"

	"juno"
	"juno/db/internal/store"
	"juno/db/sql"
	"juno/db/state"
)

// accountReader reads the accounts that a scan of the log meets. Most accounts never change, so it
// keeps the newest version of each, and looks up only the older ones. It must be closed.
//
// A walk over all accounts reads ten in the time of one lookup, but most of them may not be needed.
// So a long scan walks a few steps for each lookup, until the walk has made lookups unnecessary.
type accountReader struct {
	v      *View
	newest scanCache[string, store.Change]
	// walks is set while the walk is worth continuing. walk is nil before its first step.
	walks   bool
	walk    *store.Walk
	lookups int
}

// newAccountReader returns a reader for a scan that reads a range of the log.
func (v *View) newAccountReader(r sql.Range) accountReader {
	const longShare = 64 // a scan of a smaller part of the log meets few of the accounts
	return accountReader{
		v: v, newest: scanCache[string, store.Change]{held: v.buffer()},
		walks: r.To > r.From+v.at/longShare,
	}
}

func (r *accountReader) close() {
	if r.walk != nil {
		r.walk.Close()
	}
	r.newest.held.Release()
}

// storedAccount is one version of an account. The zero value is an account that does not exist.
type storedAccount struct {
	state.Account
	since juno.Index // the entry that wrote this version
	bytes int        // the length of its element
}

// at returns an account as it was right after an entry.
func (r *accountReader) at(name string, index juno.Index) (a storedAccount, _ error) {
	c, err := r.newestOf(name)
	if c.Index > index && err == nil {
		c.Value, c.Index, err = r.v.l.store.Element(state.AppendAccountKey(nil, name), index)
	}
	if c.Value == nil || err != nil {
		return a, err
	}
	a.since, a.bytes = c.Index, len(c.Value)
	if a.Account, err = state.ParseAccount(c.Value); err != nil {
		return a, r.v.l.store.Damaged(fmt.Errorf("account %.80q: %w", name, err))
	}
	return a, nil
}

// newestOf returns the element of an account in the view.
func (r *accountReader) newestOf(name string) (c store.Change, err error) {
	if known := r.newest.get(name); known != nil {
		return *known, nil
	}
	key := state.AppendAccountKey(nil, name)
	if c.Value, c.Index, err = r.v.l.store.Element(key, r.v.at); err != nil {
		return c, err
	}
	r.keep(strings.Clone(name), c)
	return c, r.walkOn()
}

// keep caches an element. Once memory is scarce, more elements would only displace others.
func (r *accountReader) keep(name string, c store.Change) {
	const elementBytes = 128
	r.walks = !r.newest.trim() && r.walks
	r.newest.put(name, c, elementBytes+len(name)+len(c.Value))
}

// walkOn follows a lookup with some steps of the walk.
func (r *accountReader) walkOn() error {
	const lookupsBefore, stepsPerLookup = 16, 12
	r.lookups++
	if r.lookups <= lookupsBefore || !r.walks {
		return nil
	}
	if r.walk == nil {
		r.walk = r.v.l.store.NewWalk([]byte{byte(state.KindAccount)}, r.v.at)
	}
	for n := 0; n < stepsPerLookup && r.walks; n++ {
		if more, err := r.walk.Next(); !more {
			r.walks = false
			return err
		}
		if name := string(r.walk.Key[1:]); r.newest.get(name) == nil {
			r.keep(name, store.Change{Index: r.walk.Changed, Value: slices.Clone(r.walk.Value)})
		}
	}
	return nil
}
