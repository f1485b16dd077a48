package snapshot

import (
	"encoding/binary"
	"fmt"
	"io"
	"slices"

	bolt "go.etcd.io/bbolt"
)

// The layout of a bbolt file, version 2. Numbers are in the byte order of the machine.
const (
	treeMagic   = 0xed0cdaed
	treeVersion = 2

	pageHeadBytes    = 16 // id (8), flags (2), count (2), overflow pages (4)
	pageBranch       = 0x01
	pageLeaf         = 0x02
	pageElementBytes = 16 // in a leaf: flags, offset, key length, value length (4 each)
	metaBytes        = 64 // magic (4), version (4), page size (4), …, root (8), …, transaction (8)
	metaRoot         = 16
	metaTransaction  = 48
	bucketHeadBytes  = 16 // root (8), sequence (8); if root is 0, an inline leaf follows
	leafBucket       = 0x01
)

const (
	// treeDepthMax is far more than the depth of any state's tree, because every branch page has
	// many children.
	treeDepthMax = 32
	// treePageBytesMax limits a page with its overflow pages. bbolt puts up to four elements into
	// one page, however long they are.
	treePageBytesMax = 5 * (elementBytesMax + bolt.MaxKeySize)
)

var order = binary.NativeEndian

// tree reads the elements of a state file from the B+tree that bbolt has written. bbolt itself
// trusts its files: it follows every page number and every length in mapped memory. A file that a
// Byzantine node has made and signed could therefore crash the process, or keep it busy forever.
//
// This reader checks every page number and length, and reads no more pages than the file has. It
// also requires keys to ascend, because the state hash consists of 16-bit sums, and would not
// notice an element that was added 65,536 times.
type tree struct {
	file      io.ReaderAt
	pageBytes uint64
	pages     uint64 // the number of pages in the file
	left      uint64 // how many more pages may be read; this stops cycles
	// buffers has one buffer for each level, so that a child does not overwrite its parent.
	buffers [treeDepthMax][]byte
	last    []byte // key of the last element
	yield   func(Element) error
}

// readTree calls yield with every element of a state file of the given length, until yield returns
// an error. An element is valid only during its call.
func readTree(file io.ReaderAt, length uint64, yield func(Element) error) error {
	t := &tree{file: file, yield: yield}
	root, err := t.root(length)
	if err != nil {
		return err
	}
	b, err := t.page(root, 0)
	if err != nil {
		return err
	}
	// The root page must be a leaf (flags, at byte 8) with one element (count, at byte 10).
	if order.Uint16(b[8:]) != pageLeaf || order.Uint16(b[10:]) != 1 {
		return fmt.Errorf("%w: page %d: want one bucket", ErrCorrupt, root)
	}
	flags, key, bucket, err := leafElement(b, 0)
	if err != nil {
		return err
	}
	if flags != leafBucket || string(key) != string(elementsBucket) ||
		len(bucket) < bucketHeadBytes {
		return fmt.Errorf("%w: page %d: want the bucket %s, found %.40q", ErrCorrupt, root,
			elementsBucket, key)
	}
	// A small bucket has no root page: its leaf is stored inline, after the bucket's header.
	if root := order.Uint64(bucket); root != 0 {
		return t.walk(root, 1)
	}
	return t.leaf(bucket[bucketHeadBytes:])
}

// root reads the two meta pages, which bbolt writes alternately, and returns the root page of the
// newer transaction. The file is complete, so both meta pages must be valid.
func (t *tree) root(length uint64) (root uint64, err error) {
	newest := uint64(0)
	// Assume the smallest possible page size, until the first meta page gives the real one.
	t.pageBytes = pageHeadBytes + metaBytes
	for i := range uint64(2) {
		b := make([]byte, metaBytes)
		if _, err := t.file.ReadAt(b, int64(i*t.pageBytes+pageHeadBytes)); err != nil {
			return 0, fmt.Errorf("%w: page %d: %w", ErrCorrupt, i, err)
		}
		// The page size is at byte 8. It must be large enough for a meta page, and the second meta
		// page must agree with the first.
		size := uint64(order.Uint32(b[8:]))
		if order.Uint32(b) != treeMagic || order.Uint32(b[4:]) != treeVersion ||
			size < t.pageBytes || size > treePageBytesMax || i > 0 && size != t.pageBytes {
			return 0, fmt.Errorf("%w: page %d: not a bbolt file of version %d", ErrCorrupt, i,
				treeVersion)
		}
		t.pageBytes, t.pages, t.left = size, length/size, length/size
		if n := order.Uint64(b[metaTransaction:]); n >= newest {
			newest, root = n, order.Uint64(b[metaRoot:])
		}
	}
	return root, nil
}

// page reads a page with its overflow pages.
func (t *tree) page(id uint64, depth int) ([]byte, error) {
	if depth == treeDepthMax {
		return nil, fmt.Errorf("%w: page %d: it is %d pages below the root", ErrCorrupt, id, depth)
	}
	b, err := t.read(id, 1, depth)
	if err != nil {
		return nil, err
	}
	// The number of overflow pages is at byte 12 of the header.
	count := 1 + uint64(order.Uint32(b[12:]))
	if count > 1 {
		if b, err = t.read(id, count, depth); err != nil {
			return nil, err
		}
	}
	t.left -= count
	return b, nil
}

// read reads count pages, starting at page id, into the buffer of the given depth.
func (t *tree) read(id, count uint64, depth int) ([]byte, error) {
	if id >= t.pages || count > t.left || count*t.pageBytes > treePageBytesMax {
		return nil, fmt.Errorf("%w: page %d of %d takes %d, and %d were not read yet", ErrCorrupt,
			id, t.pages, count, t.left)
	}
	b := slices.Grow(t.buffers[depth][:0], int(count*t.pageBytes))[:count*t.pageBytes]
	t.buffers[depth] = b
	if _, err := t.file.ReadAt(b, int64(id*t.pageBytes)); err != nil {
		return nil, fmt.Errorf("%w: page %d: %w", ErrCorrupt, id, err)
	}
	return b, nil
}

// walk yields the elements in the subtree of a page.
func (t *tree) walk(id uint64, depth int) error {
	b, err := t.page(id, depth)
	if err != nil {
		return err
	}
	// The page's flags are at byte 8, and its number of elements is at byte 10.
	switch order.Uint16(b[8:]) {
	case pageLeaf:
		return t.leaf(b)
	case pageBranch:
		for i := range int(order.Uint16(b[10:])) {
			// An element of a branch page has its child's page number at byte 8.
			at := pageHeadBytes + i*pageElementBytes
			if at+pageElementBytes > len(b) {
				return fmt.Errorf("%w: page %d: it leads nowhere", ErrCorrupt, id)
			}
			if err := t.walk(order.Uint64(b[at+8:]), depth+1); err != nil {
				return err
			}
		}
		return nil
	}
	return fmt.Errorf("%w: page %d is of no kind that holds elements", ErrCorrupt, id)
}

// leaf yields the elements of a page.
func (t *tree) leaf(b []byte) error {
	if len(b) < pageHeadBytes {
		return fmt.Errorf("%w: a page of %d bytes", ErrCorrupt, len(b))
	}
	for i := range int(order.Uint16(b[10:])) {
		flags, key, value, err := leafElement(b, i)
		if err != nil {
			return err
		}
		if flags != 0 {
			return fmt.Errorf("%w: %.40q is no element", ErrCorrupt, key)
		}
		e := Element{Key: key, Value: value}
		if err := checkElement(e, t.last); err != nil { // rule: element-order
			return fmt.Errorf("%w: %w", ErrCorrupt, err)
		}
		t.last = append(t.last[:0], key...)
		if err := t.yield(e); err != nil {
			return err
		}
	}
	return nil
}

// leafElement returns element i of a leaf page. The offset of its key counts from the element's own
// header.
func leafElement(b []byte, i int) (flags uint32, key, value []byte, err error) {
	at := uint64(pageHeadBytes + i*pageElementBytes)
	if at+pageElementBytes <= uint64(len(b)) {
		d := b[at:]
		start := at + uint64(order.Uint32(d[4:]))
		middle := start + uint64(order.Uint32(d[8:]))
		end := middle + uint64(order.Uint32(d[12:]))
		if end <= uint64(len(b)) {
			return order.Uint32(d), b[start:middle:middle], b[middle:end:end], nil
		}
	}
	return 0, nil, nil, fmt.Errorf("%w: element %d lies outside of its page", ErrCorrupt, i)
}
