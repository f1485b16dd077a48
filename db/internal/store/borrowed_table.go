package store

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"os"
	"sort"
	"sync/atomic"
	"weak"

	"github.com/dgraph-io/badger/v4/fb"
	"github.com/dgraph-io/badger/v4/table"
	"github.com/dgraph-io/badger/v4/y"

	"juno/internal/sys/vfs"
)

// borrowedTable reads an uncompressed table of another process, which may truncate the file at any
// time. It therefore maps nothing, and uses only bytes that it has verified in its own memory. The
// comment of tableCheck describes the format.
//
// A borrowedTable is safe for concurrent use. Malformed bytes with a correct checksum make its
// methods panic, so they are called through guarded.
type borrowedTable struct {
	listedTable
	file        *os.File
	info        os.FileInfo
	first, last []byte // the first and the last key, each with its version
	// indexAt is the offset of the index, and indexSum is the checksum of the file from there on.
	indexAt  int64
	indexSum uint32
	// cachedIndex is a weak pointer, because the total size of all tables' indexes grows with the
	// history.
	cachedIndex atomic.Pointer[weak.Pointer[fb.TableIndex]]
	// cachedBlock is the block that was read last.
	cachedBlock atomic.Pointer[borrowedBlock]
}

// tableEndBytes is a length that covers the end of a table: the length of the index, its checksum,
// and the length of that checksum.
const tableEndBytes = 4 + blockEndBytes

func openBorrowedTable(dir string, listed listedTable) (*borrowedTable, error) {
	t := &borrowedTable{listedTable: listed}
	err := vfs.Patiently(func() (err error) {
		t.file, err = os.Open(table.NewFilename(listed.id, dir))
		return err
	})
	if err != nil {
		return nil, err
	}
	if err := guarded(t.load); err != nil {
		return nil, errors.Join(err, t.file.Close())
	}
	return t, nil
}

// guarded calls read, and returns its error or its panic.
func guarded(read func() error) (err error) {
	if panicked := catch(func() { err = read() }); panicked != nil {
		return panicked
	}
	return err
}

// load locates the index from the end of the file, and reads the first and the last key.
func (t *borrowedTable) load() (err error) {
	if t.info, err = t.file.Stat(); err != nil {
		return err
	}
	endAt := t.info.Size() - tableEndBytes
	end, err := t.read(endAt, tableEndBytes)
	if err != nil {
		return err
	}
	// Cut off the checksum of the index. The four bytes before it are the length of the index.
	rest, _ := cutLast(end)
	lengthAt := len(rest) - 4
	if lengthAt < 0 {
		return t.damaged(errTableEnd)
	}
	t.indexAt = endAt + int64(lengthAt) - int64(binary.BigEndian.Uint32(rest[lengthAt:]))
	index, sum, err := t.readIndex()
	if err != nil {
		return err
	}
	t.indexSum = sum
	t.cachedIndex.Store(new(weak.Make(index)))
	b, err := t.block(index, index.OffsetsLength()-1)
	if err != nil {
		return err
	}
	t.first = bytes.Clone(entryOf(index, 0).key)
	t.last, _ = b.record(b.records()-1, nil)
	return nil
}

func (t *borrowedTable) damaged(err error) error { return fmt.Errorf("%s: %w", t.file.Name(), err) }

func (t *borrowedTable) read(offset, length int64) ([]byte, error) {
	if offset < 0 || offset+length > t.info.Size() {
		return nil, t.damaged(errTableRead)
	}
	b := make([]byte, length)
	if _, err := t.file.ReadAt(b, offset); err != nil {
		return nil, t.damaged(fmt.Errorf("%w: %w", errTableRead, err))
	}
	return b, nil
}

// readIndex reads and verifies the index. It also returns the checksum of the file from the index
// on.
func (t *borrowedTable) readIndex() (_ *fb.TableIndex, sum uint32, _ error) {
	tail, err := t.read(t.indexAt, t.info.Size()-t.indexAt)
	if err != nil {
		return nil, 0, err
	}
	rest, checksum := cutLast(tail)
	rest, index := cutLast(rest)
	if rest == nil || !hasChecksum(index, checksum) {
		return nil, 0, t.damaged(errTableIndex)
	}
	return fb.GetRootAsTableIndex(index, 0), crc32.Checksum(tail, castagnoli), nil
}

// index returns the index, and reads it again if the garbage collector has freed it.
func (t *borrowedTable) index() (*fb.TableIndex, error) {
	if index := t.cachedIndex.Load().Value(); index != nil {
		return index, nil
	}
	index, sum, err := t.readIndex()
	if err != nil {
		return nil, err
	}
	if sum != t.indexSum {
		return nil, t.damaged(errOtherTable)
	}
	t.cachedIndex.Store(new(weak.Make(index)))
	return index, nil
}

// block returns the verified block with a number.
func (t *borrowedTable) block(index *fb.TableIndex, number int) (*borrowedBlock, error) {
	if b := t.cachedBlock.Load(); b != nil && b.number == number {
		return b, nil
	}
	e := entryOf(index, number)
	stored, err := t.read(int64(e.offset), int64(e.length))
	if err != nil {
		return nil, err
	}
	b := parseBlock(stored, number)
	if b == nil || !bytes.Equal(b.firstKey, e.key) {
		return nil, t.damaged(fmt.Errorf("block %d is damaged", number))
	}
	t.cachedBlock.Store(b)
	return b, nil
}

// verify reads and verifies all blocks, and returns the blocksSum of the table's fingerprint.
func (t *borrowedTable) verify() (sum uint32, err error) {
	index, err := t.index()
	if err != nil {
		return 0, err
	}
	for number := range index.OffsetsLength() {
		b, err := t.block(index, number)
		if err != nil {
			return 0, err
		}
		sum = crc32.Update(sum, castagnoli, b.stored[len(b.stored)-blockEndBytes:])
	}
	return sum, nil
}

// borrowedBlock is a verified block. A block consists of its records, their offsets (4 bytes each)
// and their number (4). A record has the number of bytes that its key shares with the block's first
// key (2), the number of bytes that follow (2), those bytes, and the value. Badger writes the
// offsets and these two lengths in the byte order of the machine.
type borrowedBlock struct {
	number                          int
	stored, data, offsets, firstKey []byte
}

// parseBlock parses a block as it is stored. It returns nil if the checksum is wrong.
func parseBlock(stored []byte, number int) *borrowedBlock {
	body, checksum := cutLast(stored)
	if body == nil || !hasChecksum(body, checksum) {
		return nil
	}
	countAt := len(body) - 4
	offsetsAt := countAt - 4*int(binary.BigEndian.Uint32(body[countAt:]))
	return &borrowedBlock{
		number: number, stored: stored, data: body[:offsetsAt], offsets: body[offsetsAt:countAt],
		firstKey: body[4:][:binary.NativeEndian.Uint16(body[2:])],
	}
}

func (b *borrowedBlock) records() int { return len(b.offsets) / 4 }

// record returns the key of the i-th record with its version, in the memory of buffer, and its
// encoded value.
func (b *borrowedBlock) record(i int, buffer []byte) (key, value []byte) {
	order, r := binary.NativeEndian, b.data
	if i+1 < b.records() {
		r = r[:order.Uint32(b.offsets[4*(i+1):])]
	}
	r = r[order.Uint32(b.offsets[4*i:]):]
	shared, valueAt := order.Uint16(r), 4+int(order.Uint16(r[2:]))
	return append(append(buffer[:0], b.firstKey[:shared]...), r[4:valueAt]...), r[valueAt:]
}

// runCursor iterates over the records of a run of tables.
type runCursor struct {
	borrowedItem
	// tables is the rest of the run, and is empty at its end. The current record is in tables[0].
	tables []*borrowedTable
	// index is the index of that table, block is the current block, and at is the number of the
	// record in the block.
	index *fb.TableIndex
	block *borrowedBlock
	at    int
}

// seek goes to the first record of a run at or after the position from. If that record is after the
// position end, seek may go to the end of the run instead.
func (c *runCursor) seek(run []*borrowedTable, from, end place) (err error) {
	c.tables = nil
	run = run[sort.Search(len(run), func(i int) bool { return from.compare(run[i].last) >= 0 }):]
	if len(run) == 0 || end.compare(run[0].first) > 0 {
		return nil
	}
	if c.index, err = run[0].index(); err != nil {
		return err
	}
	// An end that is not wide means a search for a single key, which the Bloom filter may exclude.
	filter := y.Filter(c.index.BloomFilterBytes())
	if !end.wide && len(filter) > 0 && !filter.MayContain(y.Hash(end.key)) {
		return nil
	}
	// The position is in the last block that begins at or before it, or else in the first block.
	after := sort.Search(c.index.OffsetsLength(), func(i int) bool {
		return from.compare(entryOf(c.index, i).key) > 0
	})
	if c.block, err = run[0].block(c.index, max(after, 1)-1); err != nil {
		return err
	}
	c.tables = run
	return c.goTo(sort.Search(c.block.records(), func(i int) bool {
		c.stored, _ = c.block.record(i, c.stored)
		return from.compare(c.stored) >= 0
	}))
}

// goTo goes to the i-th record of the current block. If the block has only i records, it goes to
// the first record of the next block, which may be in the next table.
func (c *runCursor) goTo(i int) (err error) {
	c.at = i
	if i == c.block.records() {
		number := c.block.number + 1
		if number == c.index.OffsetsLength() {
			if c.tables, number = c.tables[1:], 0; len(c.tables) == 0 {
				return nil
			}
			if c.index, err = c.tables[0].index(); err != nil {
				return err
			}
		}
		if c.block, err = c.tables[0].block(c.index, number); err != nil {
			return err
		}
		c.at = 0
	}
	if !c.set(c.block.record(c.at, c.stored)) {
		return c.tables[0].damaged(fmt.Errorf("record %.80q is deleted or expires", c.Key()))
	}
	return nil
}
