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
// keeps the newest version of each. It must be closed.
//
// A walk over all accounts reads many in the time of one lookup, with their recent versions, but
// most of them may not be needed. So a long scan walks a few steps for each lookup, until the walk
// has made lookups unnecessary.
type accountReader struct {
	v *View
	// versions has the newest versions of some accounts in the view, newest first and without gaps.
	versions scanCache[string, []store.Change]
	// walks is set while the walk is worth continuing. walk is nil before its first step.
	walks   bool
	walk    *store.Walk
	lookups int
}

// newAccountReader returns a reader for a scan that reads a range of the log.
func (v *View) newAccountReader(r sql.Range) accountReader {
	const longShare = 64 // a scan of a smaller part of the log meets few of the accounts
	if r.RowsHint > 0 {
		r.To = min(r.To, r.From+juno.Index(r.RowsHint))
	}
	return accountReader{
		v: v, versions: scanCache[string, []store.Change]{held: v.buffer()},
		walks: r.To > r.From+v.at/longShare,
	}
}

func (r *accountReader) close() {
	if r.walk != nil {
		r.walk.Close()
	}
	r.versions.held.Release()
}

// storedAccount is one version of an account. The zero value is an account that does not exist.
type storedAccount struct {
	state.Account
	since juno.Index // the entry that wrote this version
	bytes int        // the length of its element
}

// at returns an account as it was right after an entry.
func (r *accountReader) at(name string, index juno.Index) (a storedAccount, _ error) {
	c, err := r.versionOf(name, index)
	if c.Value == nil || err != nil {
		return a, err
	}
	a.since, a.bytes = c.Index, len(c.Value)
	if a.Account, err = state.ParseAccount(c.Value); err != nil {
		return a, r.v.l.store.Damaged(fmt.Errorf("account %.80q: %w", name, err))
	}
	return a, nil
}

// versionOf returns the element of an account as it was right after an entry.
func (r *accountReader) versionOf(name string, index juno.Index) (c store.Change, err error) {
	known := r.versions.get(name)
	if known == nil {
		c.Value, c.Index, err = r.v.l.store.Element(state.AppendAccountKey(nil, name), r.v.at)
		if err != nil {
			return c, err
		}
		r.keep(strings.Clone(name), []store.Change{c})
		if err := r.walkOn(); err != nil || c.Index <= index {
			return c, err
		}
	} else {
		for _, c := range *known {
			if c.Index <= index {
				return c, nil
			}
		}
	}
	c.Value, c.Index, err = r.v.l.store.Element(state.AppendAccountKey(nil, name), index)
	if err != nil {
		return c, err
	}
	return c, r.walkOn()
}

// keep caches the versions of an account, in place of any others. Once memory is scarce, more
// accounts would only displace others.
func (r *accountReader) keep(name string, versions []store.Change) {
	const accountBytes, versionBytes = 128, 64
	r.walks = !r.versions.trim() && r.walks
	bytes := accountBytes + len(name)
	for _, c := range versions {
		bytes += versionBytes + len(c.Value)
	}
	r.versions.remove(name)
	r.versions.put(name, versions, bytes)
}

// walkOn follows a lookup with some steps of the walk.
func (r *accountReader) walkOn() (err error) {
	const lookupsBefore, stepsPerLookup = 16, 24
	r.lookups++
	if r.lookups <= lookupsBefore || !r.walks {
		return nil
	}
	if r.walk == nil {
		r.walk = r.v.l.store.NewWalk([]byte{byte(state.KindAccount)}, r.v.at)
		r.walks, err = r.walk.Next()
	}
	for n := 0; n < stepsPerLookup && r.walks; n++ {
		name := string(r.walk.Key[1:])
		versions := []store.Change{{Index: r.walk.Changed, Value: slices.Clone(r.walk.Value)}}
		r.walks, err = r.walk.NextPassing(func(c store.Change) { versions = append(versions, c) })
		if err != nil {
			return err
		}
		r.keep(name, versions)
	}
	return err
}
