package sql

import (
	"hash/crc32"
	"slices"
	"sync"
	"time"
	"unsafe"

	"juno"
	"juno/internal/access/budget"
	"juno/internal/access/scope"
)

// The rows that a committed entry gives to a table of the history never change, but computing them
// from the log costs several times as much as reading them. So long scans keep the cells that they
// have computed, by column and by block of entries, and later scans read those: row by row
// (kept_reader.go), or a block at a time in package vector (kept_range.go). The table's own cursor
// stays the only definition of its rows. It also hides what a limited reader may not see, so the
// cells are kept for each scope apart.
//
// The cells are in a temporary file of the engine, and end with it, as when the state is replaced.
// They have no format that a release must read, and nothing to repair: after any failure they are
// all dropped, and scans read the log.

const (
	// The file takes at most 1/keptShare of Options.DiskBytesMax, and of the disk's free space.
	keptShare = 4
	// keptReview is how often the file is checked against that limit, because the ledger may need
	// the space. A file that has reached the limit is dropped, so that newer scans can be kept.
	keptReview = time.Minute
	// scannedMax bounds the kinds of scans that are remembered, since scopes can be many.
	scannedMax = 1024
)

// scanKind is what the cells of an entry may depend on, apart from the held history.
type scanKind struct {
	table *tableInfo
	needs needs
	scope scope.Scope
}

// keptKind adds first and low from the run, since a cell can be NULL if an earlier entry is not
// held.
type keptKind struct {
	scanKind
	first, low juno.Index
}

// keptKey names the block of the entries [from, to).
type keptKey struct {
	keptKind
	from, to juno.Index
}

// keptBlock says where the cells of a block are. It is immutable.
type keptBlock struct {
	rows    int
	columns []extent
}

// extent is the place of one column of a block in the file. It is zero if the column is not kept.
type extent struct {
	end        int64
	bytes, sum uint32
}

// has reports whether the block, which may be nil, has some columns.
func (b *keptBlock) has(columns []int) bool {
	return b != nil && (b.rows == 0 ||
		!slices.ContainsFunc(columns, func(c int) bool { return b.columns[c].end == 0 }))
}

// keptCells has the blocks of all tables of an engine.
type keptCells struct {
	disk *diskUse // the quota, which the file shares with the statements

	mu      sync.Mutex // guards what follows, and is locked before diskUse.mu
	scanned map[scanKind]bool
	closed  bool

	file  DiskFile // nil while nothing is kept
	size  int64
	full  bool // a block did not fit
	timer *time.Timer
	// blocks counts towards the memory of all statements. If it is evicted, the file is useless.
	blocks budget.Cache[map[keptKey]*keptBlock]
}

// wasScanned reports whether noteScanned was called for a kind of scan.
func (k *keptCells) wasScanned(kind scanKind) bool {
	k.mu.Lock()
	defer k.mu.Unlock()
	return k.scanned[kind]
}

func (k *keptCells) noteScanned(kind scanKind) {
	k.mu.Lock()
	defer k.mu.Unlock()
	if k.scanned == nil || len(k.scanned) == scannedMax {
		k.scanned = map[scanKind]bool{}
	}
	k.scanned[kind] = true
}

// find returns a block, or nil. The caller holds k.mu.
func (k *keptCells) find(key keptKey) *keptBlock {
	if blocks := k.blocks.Load(); blocks != nil {
		return (*blocks)[key]
	}
	return nil
}

// has reports whether some columns of a block are kept.
func (k *keptCells) has(key keptKey, columns []int) bool {
	k.mu.Lock()
	defer k.mu.Unlock()
	return k.find(key).has(columns)
}

// load reads some columns of a block, into slices that it grows if count grants the memory. It
// returns the number of rows, and false if the block is not available.
func (k *keptCells) load(
	key keptKey, columns []int, into [][]byte, count func(rows, bytes int) bool,
) (rows int, _ bool) {
	k.mu.Lock()
	defer k.mu.Unlock()
	b, bytes := k.find(key), 0
	if !b.has(columns) || b.rows == 0 {
		return 0, b.has(columns)
	}
	for _, c := range columns {
		bytes += int(b.columns[c].bytes)
	}
	if !count(b.rows, bytes) {
		return 0, false
	}
	for _, c := range columns {
		e := b.columns[c]
		cells := slices.Grow(into[c][:0], int(e.bytes))[:e.bytes]
		n, _ := k.file.ReadAt(cells, e.end-int64(e.bytes)) // after an error, n is too small
		if n < len(cells) || crc32.ChecksumIEEE(cells) != e.sum {
			k.discard()
			return 0, false
		}
		into[c] = cells
	}
	return b.rows, true
}

// keep adds some columns of a block. It reports false if there is no space for them.
func (k *keptCells) keep(key keptKey, rows int, columns []int, cells []cellEncoder) bool {
	k.mu.Lock()
	defer k.mu.Unlock()
	bytes := int64(0)
	for _, c := range columns {
		bytes += int64(len(cells[c].bytes))
	}
	if k.full = k.full || !k.fits(bytes); k.full || k.closed {
		k.full = k.file != nil // without a file, no review would clear it
		return false
	}
	blocks := k.begin()
	if blocks == nil {
		return false
	}
	b, known := &keptBlock{rows, make([]extent, len(cells))}, (*blocks)[key]
	if known != nil && known.rows == rows {
		copy(b.columns, known.columns)
	}
	for _, c := range columns {
		if b.columns[c].end == 0 && rows > 0 && !k.write(cells[c].bytes, &b.columns[c]) {
			k.discard()
			return false
		}
	}
	(*blocks)[key] = b
	if known == nil {
		// A map takes up to about twice the memory of its keys and values.
		k.blocks.Grow(blocks, int64(2*(unsafe.Sizeof(key)+unsafe.Sizeof(*b)))+
			int64(len(cells))*int64(unsafe.Sizeof(extent{})))
	}
	return true
}

// fits reports whether the file may grow by some bytes. The caller holds k.mu.
func (k *keptCells) fits(bytes int64) bool {
	free, err := k.disk.FreeBytes()
	return err == nil && k.size+bytes <= min(k.disk.bytesMax, free+k.size)/keptShare
}

// begin returns the blocks, after it has begun a new file if necessary. It returns nil if that
// fails. The caller holds k.mu.
func (k *keptCells) begin() *map[keptKey]*keptBlock {
	if blocks := k.blocks.Load(); blocks != nil {
		return blocks
	}
	k.discard()
	file, err := k.disk.Create()
	if err != nil {
		return nil
	}
	k.file, k.timer = file, time.AfterFunc(keptReview, k.review)
	k.blocks.Store(&map[keptKey]*keptBlock{}, 0)
	return k.blocks.Load()
}

// write appends cells to the file, and sets their place. The caller holds k.mu.
func (k *keptCells) write(cells []byte, place *extent) bool {
	bytes := int64(len(cells))
	if k.disk.take(bytes, 0) != nil {
		return false
	}
	k.size += bytes
	*place = extent{k.size, uint32(bytes), crc32.ChecksumIEEE(cells)}
	_, err := k.file.WriteAt(cells, k.size-bytes)
	return err == nil
}

// review drops a file that is useless or too large.
func (k *keptCells) review() {
	k.mu.Lock()
	defer k.mu.Unlock()
	if k.file == nil || k.full || k.blocks.Load() == nil || !k.fits(0) {
		k.discard()
	} else {
		k.timer.Reset(keptReview)
	}
}

// drop drops all kept cells, and reports whether there were any.
func (k *keptCells) drop() bool {
	k.mu.Lock()
	defer k.mu.Unlock()
	return k.discard()
}

// close drops all kept cells for good.
func (k *keptCells) close() {
	k.mu.Lock()
	defer k.mu.Unlock()
	k.closed = true
	k.discard()
}

// discard is drop for a caller that holds k.mu.
func (k *keptCells) discard() bool {
	if k.file == nil {
		return false
	}
	k.timer.Stop()
	k.blocks.Take()
	_ = k.file.Close() // nothing in it is needed
	k.disk.release(k.size)
	k.file, k.size, k.full = nil, 0, false
	return true
}
