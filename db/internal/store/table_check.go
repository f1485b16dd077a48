package store

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"math/bits"
	"os"
	"runtime"
	"runtime/debug"
	"slices"
	"sync"
	"sync/atomic"

	badger "github.com/dgraph-io/badger/v4"
	"github.com/dgraph-io/badger/v4/fb"
	"github.com/dgraph-io/badger/v4/options"
	"github.com/dgraph-io/badger/v4/table"
	"github.com/dgraph-io/badger/v4/y"
)

// tableCheck verifies parts of one of badger's tables, in a mapping of its own: it sees the bytes
// that badger sees. It is safe for concurrent use.
//
// A table is its blocks, the index, the index's length, its checksum, and the checksum's length. A
// block ends with its checksum and that one's length. The index has the place and the first key of
// each block, and a Bloom filter. It is too long to be verified at each read, so its parts get
// checksums in memory when the table is opened.
type tableCheck struct {
	file        string
	id          uint64
	level       uint32
	size        int64
	modified    uint64 // nanoseconds
	records     uint64
	first, last []byte      // keys, with versions
	unlisted    atomic.Bool // a compaction has replaced it
	// blocksSum is the checksum of the blocks' checksums, nil until it is known (tablePrint).
	blocksSum atomic.Pointer[uint32]

	data  []byte // nil where files are not mapped: all of it was verified when it was opened
	unmap func() error

	index       *fb.TableIndex
	indexAt     int64
	indexSum    uint32   // of the file from indexAt on
	entrySums   []uint16 // by block, of its entry in the index
	packedSums  []uint32 // by block, if blocks are compressed together with their checksums
	filter      []byte
	filterSums  []uint16 // by filterPartBytes
	filterTests byte
}

// filterPartBytes is how much of a Bloom filter has one checksum.
const filterPartBytes = 128

var (
	errTableEnd   = errors.New("its end is damaged")
	errTableIndex = errors.New("its index is damaged")
	errTableRead  = errors.New("it is damaged, cut short or unreadable")
)

// openTableCheck does to a table what badger does when it opens it. Badger does that in goroutines
// of its own, where a damaged end of a table ends the process, at every start again.
func openTableCheck(dir string, listed listedTable) (_ *tableCheck, err error) {
	t := &tableCheck{file: table.NewFilename(listed.id, dir), id: listed.id, level: listed.level}
	f, err := os.Open(t.file)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	st, err := f.Stat()
	if err != nil {
		return nil, err
	}
	t.modified = uint64(st.ModTime().UnixNano())
	if t.size = st.Size(); t.size == 0 {
		return nil, &tableDamage{t, errTableEnd}
	}
	data, unmap, err := mapFile(f, int(t.size))
	if err != nil {
		return nil, &os.PathError{Op: "map", Path: t.file, Err: err}
	}
	t.data, t.unmap = data, sync.OnceValue(unmap)
	if err := t.load(listed.compression); err != nil {
		return nil, errors.Join(err, t.unmap())
	}
	if !mapsLazily {
		err = t.verifyMapped()
		t.data, t.index, t.filter, t.unmap = nil, nil, nil, func() error { return nil }
		return t, err
	}
	// Reads may still use a table that was replaced, and badger has emptied its file by then.
	runtime.AddCleanup(t, func(unmap func() error) { _ = unmap() }, t.unmap)
	return t, nil
}

// tableDamage is what is wrong with a table.
type tableDamage struct {
	table *tableCheck
	error
}

// Error implements error.
func (d *tableDamage) Error() string { return d.table.file + ": " + d.error.Error() }

// blame is deferred by what reads the mapping. It makes a *tableDamage of an error or a panic.
func (t *tableCheck) blame(err *error) {
	if recover() != nil {
		*err = errTableRead
	}
	if *err != nil {
		*err = &tableDamage{t, *err}
	}
}

// load reads the index and verifies the blocks at both ends, which badger reads while opening.
func (t *tableCheck) load(c options.CompressionType) (err error) {
	defer debug.SetPanicOnFault(debug.SetPanicOnFault(true))
	defer t.blame(&err)
	rest, checksum := cutLast(t.data)
	rest, index := cutLast(rest)
	if rest == nil || !hasChecksum(index, checksum) {
		return errTableEnd
	}
	opened, err := table.OpenInMemoryTable(t.data, t.id, readOptions(c))
	if err != nil {
		return err
	}
	t.first, t.last = bytes.Clone(opened.Smallest()), bytes.Clone(opened.Biggest())
	t.indexAt, t.indexSum = int64(len(rest)), crc32.Checksum(t.data[len(rest):], castagnoli)
	t.index = fb.GetRootAsTableIndex(index, 0)
	t.records = uint64(t.index.KeyCount())
	t.sumIndex(c != options.None)
	if c != options.None {
		return opened.VerifyChecksum()
	}
	return errors.Join(t.verifyBlock(0), t.verifyBlock(len(t.entrySums)-1))
}

// readOptions are those of a table that is read beside badger.
func readOptions(c options.CompressionType) *table.Options {
	return &table.Options{
		Compression: c, BlockSize: badger.DefaultOptions("").BlockSize,
		ChkMode: options.OnBlockRead,
	}
}

func (t *tableCheck) sumIndex(packed bool) {
	t.entrySums = make([]uint16, t.index.OffsetsLength())
	for i := range t.entrySums {
		e := t.uncheckedEntry(i)
		t.entrySums[i] = e.sum()
		if packed {
			t.packedSums = append(t.packedSums, crc32.Checksum(e.of(t.data), castagnoli))
		}
	}
	if t.filter = t.index.BloomFilterBytes(); len(t.filter) > 0 {
		t.filterTests = t.filter[len(t.filter)-1]
	}
	for part := range slices.Chunk(t.filter, filterPartBytes) {
		t.filterSums = append(t.filterSums, uint16(crc32.Checksum(part, castagnoli)))
	}
}

// indexEntry is the place and the first key of a block.
type indexEntry struct {
	key            []byte
	offset, length uint32
}

func (e indexEntry) of(data []byte) []byte { return data[e.offset:][:e.length] }

func (e indexEntry) sum() uint16 {
	sum := crc32.Update(e.offset, castagnoli, e.key) ^ e.length*0x9e3779b1
	return uint16(sum ^ sum>>16)
}

func (t *tableCheck) uncheckedEntry(i int) indexEntry { return entryOf(t.index, i) }

func entryOf(index *fb.TableIndex, i int) indexEntry {
	var b fb.BlockOffset
	index.Offsets(&b, i)
	return indexEntry{b.KeyBytes(), b.Offset(), b.Len()}
}

func (t *tableCheck) entry(i int) (indexEntry, error) {
	e := t.uncheckedEntry(i)
	if e.sum() != t.entrySums[i] {
		return e, errTableIndex
	}
	return e, nil
}

func (t *tableCheck) verifyBlock(i int) error {
	e, err := t.entry(i)
	if err != nil {
		return err
	}
	return t.verifyBytes(i, e.of(t.data))
}

func (t *tableCheck) verifyBytes(i int, block []byte) error {
	sound := false
	if t.packedSums != nil {
		sound = crc32.Checksum(block, castagnoli) == t.packedSums[i]
	} else if rest, checksum := cutLast(block); rest != nil {
		sound = hasChecksum(rest, checksum)
	}
	if !sound {
		return fmt.Errorf("block %d is damaged", i)
	}
	return nil
}

// excludes reports whether the Bloom filter says, with sound bytes, that no key has a hash.
func (t *tableCheck) excludes(hash uint32) (excluded bool, err error) {
	defer t.blame(&err)
	if len(t.filter) < 2 {
		return false, nil
	}
	f := t.index.BloomFilterBytes()
	if len(f) != len(t.filter) || &f[0] != &t.filter[0] || f[len(f)-1] != t.filterTests {
		return false, errTableIndex
	}
	if y.Filter(f).MayContain(hash) {
		return false, nil
	}
	// The answer rests on one bit that is not set. The tested bits are a rotated hash apart.
	for test := range uint32(t.filterTests) {
		bit := (hash + test*bits.RotateLeft32(hash, 15)) % uint32(8*(len(f)-1))
		if f[bit/8]>>(bit%8)&1 != 0 {
			continue
		}
		n := int(bit / 8 / filterPartBytes)
		part := f[n*filterPartBytes : min((n+1)*filterPartBytes, len(f))]
		if uint16(crc32.Checksum(part, castagnoli)) == t.filterSums[n] {
			return true, nil
		}
		break
	}
	return false, errTableIndex
}

// tailPartBytes is how much of an index is read at a time.
const tailPartBytes = 256 << 10

// eachBlock visits the blocks, whose bytes come from read.
func (t *tableCheck) eachBlock(
	read func(offset, length int64) ([]byte, error), visit func(i int, block []byte) error,
) (err error) {
	defer debug.SetPanicOnFault(debug.SetPanicOnFault(true))
	defer t.blame(&err)
	for i := range t.entrySums {
		e, err := t.entry(i)
		if err != nil {
			return err
		}
		block, err := read(int64(e.offset), int64(e.length))
		if err != nil {
			return err
		}
		if err := visit(i, block); err != nil {
			return err
		}
	}
	return nil
}

// verifyAll verifies the whole table, whose bytes come from read in ascending order.
func (t *tableCheck) verifyAll(read func(offset, length int64) ([]byte, error)) (err error) {
	if t.data == nil {
		return nil
	}
	blocksSum := uint32(0)
	err = t.eachBlock(read, func(i int, block []byte) error {
		blocksSum = t.addBlock(blocksSum, block)
		return t.verifyBytes(i, block)
	})
	if err != nil {
		return err
	}
	defer debug.SetPanicOnFault(debug.SetPanicOnFault(true))
	defer t.blame(&err)
	sum := uint32(0)
	for at := t.indexAt; at < t.size; at += tailPartBytes {
		part, err := read(at, min(tailPartBytes, t.size-at))
		if err != nil {
			return err
		}
		sum = crc32.Update(sum, castagnoli, part)
	}
	if sum != t.indexSum {
		return errTableIndex
	}
	return t.noteBlocksSum(blocksSum)
}

// verifyMapped verifies the whole table as badger sees it.
func (t *tableCheck) verifyMapped() error {
	return t.verifyAll(func(offset, length int64) ([]byte, error) {
		return t.data[offset:][:length], nil
	})
}

// compareToPrefix orders a key relative to all keys with a prefix; 0 says that it is one of them.
func compareToPrefix(key, prefix []byte) int {
	return bytes.Compare(key[:min(len(key), len(prefix))], prefix)
}

var castagnoli = crc32.MakeTable(crc32.Castagnoli)

// hasChecksum compares with a message of protocol buffers whose field 2 is a CRC-32C. A field that
// is zero is left out.
func hasChecksum(b, message []byte) bool {
	sum := crc32.Checksum(b, castagnoli)
	if sum == 0 {
		return len(message) == 0 && len(b) > 0
	}
	want := [1 + binary.MaxVarintLen32]byte{2 << 3}
	return bytes.Equal(message, binary.AppendUvarint(want[:1], uint64(sum)))
}

// cutLast cuts off bytes that stand before their length. rest is nil where there are fewer.
func cutLast(b []byte) (rest, last []byte) {
	if len(b) < 4 {
		return nil, nil
	}
	b, length := b[:len(b)-4], binary.BigEndian.Uint32(b[len(b)-4:])
	if uint64(length) > uint64(len(b)) {
		return nil, nil
	}
	return b[:len(b)-int(length)], b[len(b)-int(length):]
}
