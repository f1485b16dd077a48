package tier

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"sort"

	"juno"
	"juno/internal/archive/archivefile"
	"juno/internal/archive/objects"
	"juno/internal/sys/vfs"
)

// listing is the files of an archive.
type listing struct {
	files []*file // ascending by the first entry in their names
	// For a binary search, firsts[i] is the first entry in the name of files[i], and ends[i] the
	// highest To among files[0] to files[i].
	firsts, ends []juno.Index
}

func (t *Tier) openStore() (objects.Store, error) {
	if t.o.store != nil {
		return t.o.store, nil
	}
	store, err := objects.Open(t.o.Address, vfs.OS{})
	if err != nil {
		return nil, unreachableError{err}
	}
	return store, nil
}

// list lists the files of the ledger and of its predecessors, because a recovered ledger continues
// their chain.
func (f *fetcher) list() error {
	l, g := listing{}, f.o.Genesis
	for _, r := range g.Recoveries {
		if err := f.listLedger(&l, r.Change.Predecessor, r.Change.Head, true); err != nil {
			return err
		}
	}
	if err := f.listLedger(&l, g.ID(), f.anchors.newest(), false); err != nil {
		return err
	}
	slices.SortStableFunc(l.files, func(a, b *file) int { return cmp.Compare(a.From, b.From) })
	end := juno.Index(0)
	for _, p := range l.files {
		end = max(end, p.To)
		l.firsts, l.ends = append(l.firsts, p.From), append(l.ends, end)
	}
	f.listing, f.listed = l, true
	return nil
}

// listLedger adds the files of one ledger, from the timeline that has the position at. ends is true
// for a predecessor, whose history ends at that position: its later entries are left out.
func (f *fetcher) listLedger(l *listing, ledger juno.ClusterID, at juno.Pos, ends bool) error {
	listed, err := archivefile.List(f.ctx, archivefile.Through(f.store, ledger, at), ledger, 0)
	if err != nil {
		return unreachableError{err}
	}
	for _, p := range listed.Parts {
		cut := ends && p.To > at.Index+1
		if cut {
			p.To = at.Index + 1
		}
		l.files = append(l.files, &file{p, cut})
	}
	return nil
}

// having returns the files that have an entry, in descending order of the first entries in their
// names.
func (l *listing) having(index juno.Index) (all []*file) {
	i := sort.Search(len(l.files), func(i int) bool { return l.firsts[i] > index })
	for i--; i >= 0 && l.ends[i] > index; i-- {
		if f := l.files[i]; f.From <= index && index < f.To {
			all = append(all, f)
		}
	}
	return all
}

// gap returns the error for missing entries that begin at index. They reach up to the next file, or
// to last if no file follows.
func (l *listing) gap(index, last juno.Index) error {
	if len(l.files) == 0 {
		return errors.New("it has no file of this ledger: check the setting archive, and that " +
			"the storage is mounted")
	}
	var next *file
	for _, f := range l.files {
		if f.From > index && (next == nil || f.From < next.From) {
			next = f
		}
	}
	if next != nil && next.State {
		return fmt.Errorf("it begins with a snapshot, and lacks entries %d to %d", index,
			next.From-1)
	}
	if next != nil {
		last = next.From - 1
	}
	return fmt.Errorf("it lacks entries %d to %d: run juno archive on a node or a backup that has "+
		"them", index, last)
}
