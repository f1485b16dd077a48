package tier

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"slices"
	"sync"

	"juno"
	"juno/internal/sys/vfs"
)

// The file of anchors consists of its version (1 byte), the ledger hash (32 bytes), the positions
// in ascending order (40 bytes each), and the checksum of juno.AppendSum (32 bytes).
const (
	anchorsVersion = 1
	anchorsTag     = "juno1/anchors"
	// anchorsBytesMax is enough for 100 billion entries, or for a file a minute over twelve years.
	anchorsBytesMax = 256 << 20
)

// anchors are positions of the node's own chain.
type anchors struct {
	o *Options

	mu  sync.RWMutex
	all []juno.Pos // ascending, from the genesis on

	saving sync.Mutex
	saved  int // how many the file has
}

// loadAnchors returns the anchors in the file, the genesis, and the start of the log. If the file
// is lost, reads only have to hash more of the archive. Stored anchors after the start of the log
// are left out, because that log may have been restored from a backup.
func loadAnchors(o *Options, start juno.Pos) *anchors {
	a := &anchors{o: o, all: []juno.Pos{{Hash: o.Genesis.Origin()}}}
	if o.AnchorsPath != "" {
		stored, err := a.read()
		if err != nil && !errors.Is(err, fs.ErrNotExist) {
			o.Warn(fmt.Sprintf("%s: %v; the archive is proven again", o.AnchorsPath, err))
		}
		a.add(slices.DeleteFunc(stored, func(p juno.Pos) bool { return p.Index > start.Index })...)
	}
	a.saved = len(a.all)
	a.add(start)
	return a
}

func (a *anchors) read() (all []juno.Pos, err error) {
	b, err := vfs.ReadFile(a.o.FS, a.o.AnchorsPath, anchorsBytesMax)
	if err != nil {
		return nil, err
	}
	body, ok := juno.CutSum(b, anchorsTag)
	d := juno.NewDecoder(body)
	d.Version(anchorsVersion, "anchors")
	ledger := d.Hash()
	for d.Rest() > 0 && d.Err() == nil {
		all = append(all, d.Pos())
	}
	if !ok || d.Done() != nil || ledger != a.o.Genesis.ID() {
		return nil, errors.New("damaged, or of another ledger")
	}
	return all, nil
}

// save writes the file if there are new anchors.
func (a *anchors) save() error {
	if a.o.AnchorsPath == "" || a.o.ReadOnly {
		return nil
	}
	a.saving.Lock()
	defer a.saving.Unlock()
	a.mu.RLock()
	all := slices.Clone(a.all)
	a.mu.RUnlock()
	if len(all) == a.saved {
		return nil
	}
	ledger := a.o.Genesis.ID()
	b := append([]byte{anchorsVersion}, ledger[:]...)
	for _, p := range all {
		b = juno.AppendPos(b, p)
	}
	if err := vfs.WriteFile(a.o.FS, a.o.AnchorsPath, juno.AppendSum(b, anchorsTag)); err != nil {
		return fmt.Errorf("note the hashes of archived entries: %w", err)
	}
	a.saved = len(all)
	return nil
}

func (a *anchors) search(index juno.Index) (int, bool) {
	return slices.BinarySearchFunc(a.all, index, func(p juno.Pos, index juno.Index) int {
		return cmp.Compare(p.Index, index)
	})
}

// add makes anchors of some positions, and reports whether any of them is new.
func (a *anchors) add(all ...juno.Pos) bool {
	a.mu.Lock()
	defer a.mu.Unlock()
	var added []juno.Pos
	for _, p := range all {
		if _, known := a.search(p.Index); !known {
			added = append(added, p)
		}
	}
	if len(added) == 0 {
		return false
	}
	a.all = append(a.all, added...)
	slices.SortFunc(a.all, func(p, q juno.Pos) int { return cmp.Compare(p.Index, q.Index) })
	a.all = slices.Compact(a.all)
	return true
}

// at returns the anchor at an index, if there is one.
func (a *anchors) at(index juno.Index) (juno.Pos, bool) {
	a.mu.RLock()
	defer a.mu.RUnlock()
	if i, known := a.search(index); known {
		return a.all[i], true
	}
	return juno.Pos{}, false
}

// newest returns the last anchor, which is the start of the log or close to it.
func (a *anchors) newest() juno.Pos {
	a.mu.RLock()
	defer a.mu.RUnlock()
	return a.all[len(a.all)-1]
}

// span is the entries after one anchor up to the next.
type span struct{ after, last juno.Pos }

// spanOf returns the span that contains an entry. The index must be at least 1, and must not be
// after the last anchor.
func (a *anchors) spanOf(index juno.Index) span {
	a.mu.RLock()
	defer a.mu.RUnlock()
	i, _ := a.search(index)
	return span{a.all[i-1], a.all[i]}
}
