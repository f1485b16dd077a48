package views

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"sync"
	"sync/atomic"

	"juno"
	"juno/db/internal/books"
	"juno/db/internal/columns"
	"juno/db/state"
	"juno/internal/access/budget"
	"juno/internal/command/journal"
)

// Nearly every report asks for the kinds of many accounts, and no payment changes them. So the
// ledger keeps a directory of all accounts in memory. Only the accounts that were opened or changed
// since it was built are read from the store.

const (
	// directoryBytesMax allows about 300,000 accounts. A ledger with more has no directory.
	directoryBytesMax = 16 << 20
	// directoryChangesMax is how many changes of accounts are remembered. A directory stays usable
	// for at least that many changes.
	directoryChangesMax = 1024
)

// directory lists the accounts right after the log entry at, numbered in byte order. It is
// immutable.
type directory struct {
	at          juno.Index
	names, tags columns.Names
	accounts    []listedAccount
}

// bytes estimates the memory of the directory.
func (d *directory) bytes() int64 {
	return int64(d.names.Bytes() + d.tags.Bytes() + 8*cap(d.accounts))
}

type listedAccount struct {
	kind journal.Kind
	tags uint32 // the code of its tags' JSON in directory.tags
}

// directoryKeeper has the newest directory of a ledger, and all changes of accounts after the entry
// since. tooLarge is set once a directory has exceeded directoryBytesMax, and then none is built
// again.
type directoryKeeper struct {
	mu       sync.Mutex
	newest   budget.Cache[directory]
	since    juno.Index
	changes  []accountChange
	tooLarge atomic.Bool
}

type accountChange struct {
	index juno.Index
	name  string
}

// noteChange records that an entry has opened or changed an account. If the list is full, it
// forgets the oldest change.
func (k *directoryKeeper) noteChange(name []byte, index juno.Index) {
	k.mu.Lock()
	defer k.mu.Unlock()
	if len(k.changes) == directoryChangesMax {
		k.since, k.changes = k.changes[0].index, k.changes[1:]
	}
	k.changes = append(k.changes, accountChange{index, string(name)})
}

// directoryUse is the directory that one view uses.
type directoryUse struct {
	*directory // may be nil
	// changed holds the accounts in which the view may differ from the directory.
	changed map[string]bool
	// asked counts the view's lookups. Without a directory, the view tries to get one again when
	// asked reaches next.
	asked, next int
}

// find gives u the newest directory for a view at the index at. It does so only if all changes of
// accounts between the two are remembered, which it lists in u.changed. If offered is not nil, it
// first becomes the newest directory.
//
// The result says whether it is worth building a directory at that index: its later changes are
// remembered, and no earlier one was too large.
func (k *directoryKeeper) find(u *directoryUse, at juno.Index, offered *directory) (keeps bool) {
	k.mu.Lock()
	defer k.mu.Unlock()
	if offered != nil {
		k.newest.Store(offered, offered.bytes())
	}
	if d := cmp.Or(offered, k.newest.Load()); d != nil && min(d.at, at) >= k.since {
		u.directory, u.changed = d, map[string]bool{}
		for _, c := range k.changes {
			if min(d.at, at) < c.index && c.index <= max(d.at, at) {
				u.changed[c.name] = true
			}
		}
	}
	return at >= k.since && !k.tooLarge.Load()
}

// ListedAccount returns the kind and the tags of an account from the directory. If listed is false,
// the caller must read them from the store. A new directory is built only once the view has made
// enough lookups to pay for it.
func (v *View) ListedAccount(name string) (_ journal.Kind, tags string, listed bool, _ error) {
	// The view tries at its fourth lookup, and again whenever it has made four times as many. It
	// builds a directory only if that has fewer than accountsPerLookup accounts for each lookup.
	const lookupsMin, accountsPerLookup = 4, 8
	u := &v.listed
	u.asked++
	if u.directory == nil && u.asked >= max(u.next, lookupsMin) {
		u.next = 4 * u.asked
		if err := v.seekDirectory(accountsPerLookup * u.asked); err != nil {
			return 0, "", false, err
		}
	}
	if u.directory == nil || u.changed[name] {
		return 0, "", false, nil
	}
	if code, ok := u.names.Code(name); ok {
		return u.accounts[code].kind, u.tags.Text(u.accounts[code].tags), true, nil
	}
	// The directory is complete, so the account does not exist.
	return 0, "", true, nil
}

// seekDirectory gives the view the ledger's directory, or a new one of fewer than limit accounts.
// The view may also remain without one.
func (v *View) seekDirectory(limit int) error {
	u, keeper := &v.listed, &v.l.directory
	// There is nothing to build in these cases, in the order of the conditions: the view has a
	// directory; it must not use caches; its ledger ends with uncommitted entries, and so has no
	// cache of balances; a new directory is not worth building; or find has just supplied one.
	if u.directory != nil || v.fromLog || v.l.balances == nil ||
		!keeper.find(u, v.at, nil) || u.directory != nil {
		return nil
	}
	d, err := v.readDirectory(limit)
	if err == nil {
		keeper.find(u, v.at, d)
	}
	return err
}

// eachListedKind is EachKind from the directory, if the view can have one.
func (v *View) eachListedKind(use func(string, journal.Kind)) (listed bool, _ error) {
	u := &v.listed
	if err := v.seekDirectory(anyNumber); err != nil || u.directory == nil {
		return false, err
	}
	// Merge the directory with the changed accounts, which are read from the store, in order of
	// name.
	code := uint32(0)
	useWhile := func(before func(name string) bool) {
		for ; int(code) < len(u.accounts) && before(u.names.Text(code)); code++ {
			if name := u.names.Text(code); !u.changed[name] {
				use(name, u.accounts[code].kind)
			}
		}
	}
	for _, changed := range slices.Sorted(maps.Keys(u.changed)) {
		useWhile(func(name string) bool { return name < changed })
		if err := v.eachKind(books.Only(changed), use); err != nil {
			return true, err
		}
	}
	useWhile(func(string) bool { return true })
	return true, v.ctx.Err()
}

// readDirectory builds a directory from the store. It returns nil if there are limit accounts or
// more, or if they take too much memory.
func (v *View) readDirectory(limit int) (*directory, error) {
	d, w := &directory{at: v.at}, v.walkKeys([]byte{byte(state.KindAccount)}, books.Keys{}, v.at)
	defer w.Close()
	held := v.buffer()
	defer held.Release()
	for len(d.accounts) < limit && v.ctx.Err() == nil {
		if more, err := w.advance(); !more {
			return d, err
		}
		a, err := state.ParseAccount(w.Value)
		if err != nil {
			return nil, v.l.store.Damaged(fmt.Errorf("account %.80q: %w", w.rest(), err))
		}
		terms := termsOf(&a)
		d.names.Add(string(w.rest()))
		tags := d.tags.Add(string(journal.AppendTagsJSON(nil, terms.Tags)))
		d.accounts = append(d.accounts, listedAccount{terms.Kind, tags})
		bytes := d.bytes()
		if bytes > directoryBytesMax {
			v.l.directory.tooLarge.Store(true)
			break
		}
		if hold(&held, bytes) != nil { // the store answers instead
			break
		}
	}
	return nil, v.ctx.Err()
}
