package references

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"math/bits"
	"slices"
	"sort"
	"sync/atomic"

	"juno"
	"juno/db/internal/keysort"
	"juno/internal/sys/stored"
	"juno/internal/sys/vfs"
)

// ErrCorrupt says that a file is missing, unreadable, or not what was written.
var ErrCorrupt = errors.New("corrupt references")

// run is an open file of records.
type run struct {
	span
	path       string
	file       vfs.File
	size       int64
	borrowed   bool   // see Options.Borrowed
	tail       extent // the root and the footer
	partitions []partition
	// prefix is the common prefix of the last keys of all partitions, and heads has the
	// keysort.Head of each of those keys after the prefix. A search looks at heads first, because
	// they are contiguous in memory.
	prefix []byte
	heads  []uint64
	// filters caches the Bloom filters that have been read, by partition.
	filters []atomic.Pointer[filter]
	users   atomic.Int32 // a reference count: the set and each open cursor

	// Guarded by Set.mu.
	cached  int  // how many leading partitions may keep their filter in memory
	merging bool // whether the run is an input of a running merge
}

// partition describes one partition of the file, as the root lists it. last is its last record,
// whose value has the lengths and checksums (see the package comment).
type partition struct {
	last          Record
	offset        int64 // of the first block
	index, filter extent
}

// partitionValueBytes is the length of a value in the root: the length of the partition's blocks,
// the length and checksum of its index, and the checksum of its filter.
const partitionValueBytes = 4 + extentBytes + 4

// openRun opens a file, and reads its footer and root.
func openRun(fsys vfs.FS, path string) (r *run, err error) {
	r = &run{path: path}
	if r.file, err = fsys.Open(path); err != nil {
		return nil, r.readError(err)
	}
	r.users.Store(1)
	if err := r.load(); err != nil {
		r.release()
		return nil, err
	}
	return r, nil
}

func (r *run) load() (err error) {
	if r.size, err = r.file.Size(); err != nil {
		return r.readError(err)
	}
	footer, footerAt := make([]byte, footerBytes), max(r.size-footerBytes, 0)
	if err := r.readAt(footer, footerAt); err != nil {
		return err
	}
	var e extent
	if r.span, e, err = parseFooter(footer, footerAt); err != nil {
		return r.corrupt(footerAt, err.Error())
	}
	root := make([]byte, 0, int(e.length)+footerBytes)
	if root, err = r.read(root, e); err != nil {
		return err
	}
	r.tail = extent{e.offset, e.length + footerBytes, checksum(append(root, footer...))}
	end := int64(0)
	for len(root) > 0 {
		p, ok := partition{offset: end}, false
		if root, ok = p.last.cut(root); !ok || len(p.last.Value) != partitionValueBytes {
			return r.corrupt(e.offset, "malformed root")
		}
		value := p.last.Value
		p.index = parseExtent(value[4:], end+int64(binary.BigEndian.Uint32(value)))
		p.filter = extent{p.index.end(), filterBytes, binary.BigEndian.Uint32(value[12:])}
		if n := len(r.partitions); n > 0 &&
			r.partitions[n-1].last.compare(p.last.Key, p.last.Index) >= 0 {
			return r.corrupt(e.offset, "root out of order")
		}
		r.partitions, end = append(r.partitions, p), p.filter.end()
	}
	if end != e.offset {
		return r.corrupt(e.offset, fmt.Sprintf("the partitions end at %d", end))
	}
	r.prefix = commonPrefix(r.partitions[0].last.Key, r.partitions[len(r.partitions)-1].last.Key)
	for i := range r.partitions {
		r.heads = append(r.heads, keysort.Head(r.partitions[i].last.Key[len(r.prefix):]))
	}
	r.filters = make([]atomic.Pointer[filter], len(r.partitions))
	return nil
}

func commonPrefix(a, b []byte) []byte {
	n := 0
	for n < len(a) && n < len(b) && a[n] == b[n] {
		n++
	}
	return a[:n]
}

// release ends one use of the run.
func (r *run) release() {
	if r.users.Add(-1) == 0 {
		_ = r.file.Close() // it was only read
	}
}

func (r *run) corrupt(offset int64, what string) error {
	return fmt.Errorf("%w: %s at offset %d: %s", ErrCorrupt, r.path, offset, what)
}

func (r *run) readError(err error) error {
	if stored.ShowsDamage(err) {
		return fmt.Errorf("%w: %s: %w", ErrCorrupt, r.path, err)
	}
	return fmt.Errorf("db: read %s: %w", r.path, err)
}

func (r *run) readAt(b []byte, offset int64) error {
	if n, err := r.file.ReadAt(b, offset); n < len(b) {
		return r.readError(err)
	}
	return nil
}

// read returns the verified bytes of an extent, in the memory of b if that is enough.
func (r *run) read(b []byte, e extent) ([]byte, error) {
	b = slices.Grow(b[:0], int(e.length))[:e.length]
	if err := r.readAt(b, e.offset); err != nil {
		return nil, err
	}
	return b, r.verify(b, e)
}

func (r *run) verify(b []byte, e extent) error {
	if checksum(b) != e.sum {
		return r.corrupt(e.offset, "wrong checksum")
	}
	return nil
}

// search returns the partition with the first record at or after a key and an index, or the number
// of partitions.
func (r *run) search(key []byte, index juno.Index) int {
	// A key without the common prefix is before the last keys of all partitions, or after them.
	rest, ok := bytes.CutPrefix(key, r.prefix)
	if !ok && bytes.Compare(key, r.prefix) < 0 {
		return 0
	} else if !ok {
		return len(r.heads)
	}
	h := keysort.Head(rest)
	from := countBelow(r.heads, h)
	if from == len(r.heads) || r.heads[from] != h {
		return from
	}
	// The heads are equal, so the whole keys must be compared.
	return from + sort.Search(len(r.heads)-from, func(i int) bool {
		return r.heads[from+i] > h || r.partitions[from+i].last.compare(key, index) >= 0
	})
}

// block describes one block of a partition, as the partition's index lists it.
type block struct {
	last Record
	extent
}

// cutBlock reads the first record of a partition's index, given where its block begins.
func (r *run) cutBlock(p *partition, index []byte, offset int64) (b block, rest []byte, err error) {
	rest, ok := b.last.cut(index)
	if ok = ok && len(b.last.Value) == extentBytes; ok {
		b.extent = parseExtent(b.last.Value, offset)
	}
	if !ok || b.length == 0 || b.end() > p.index.offset {
		return b, nil, r.corrupt(p.index.offset, "malformed index")
	}
	return b, rest, nil
}

// countBelow returns how many of the sorted numbers are less than limit. It is a binary search
// without a branch on the numbers, which random keys would make the processor mispredict.
func countBelow(sorted []uint64, limit uint64) (below int) {
	for n := len(sorted); n > 0; n /= 2 {
		half := n - n/2
		// less is 1 if the number is below limit, and -int(less) then has all bits set.
		_, less := bits.Sub64(sorted[below+half-1], limit, 0)
		below += half & -int(less)
	}
	return below
}
