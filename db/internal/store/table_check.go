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

// tableCheck verifies parts of one of badger's tables. It has its own mapping of the file, and so
// sees the same bytes as badger. It is safe for concurrent use.
//
// A table consists of its blocks, the index, the length of the index, the checksum of the index,
// and the length of that checksum. A block ends with its checksum and the length of that checksum.
// In this file, the index is always the table's own, and an entry is its description of one block.
// The index has the offset and the first key of each block, and a Bloom filter. It is too long to
// be verified at each read, so its parts get checksums in memory when the table is opened.
type tableCheck struct {
	file        string
	id          uint64
	level       uint32
	size        int64
	modified    uint64 // the file's modification time, in Unix nanoseconds
	records     uint64
	first, last []byte      // the first and the last key, each with its version
	unlisted    atomic.Bool // a compaction has replaced the table
	// blocksSum is the checksum of the blocks' checksums, or nil until it is known. It is a part of
	// the table's fingerprint (see tablePrint).
	blocksSum atomic.Pointer[uint32]

	// data is the mapped file. It is nil on systems where files are not mapped. There the whole
	// table was verified when it was opened.
	data  []byte
	unmap func() error

	index *fb.TableIndex
	// indexAt is the offset of the index, and indexSum is the checksum of the file from there on.
	indexAt  int64
	indexSum uint32
	// entrySums has the checksum of each block's entry in the index.
	entrySums []uint16
	// packedSums has the checksum of each block if the table is compressed, because a block's own
	// checksum is then compressed with it.
	packedSums []uint32
	// filter is the Bloom filter, and filterSums has a checksum for every filterPartBytes of it.
	filter     []byte
	filterSums []uint16
	// filterTests is the last byte of the filter: the number of bits that a lookup tests.
	filterTests byte
}

// filterPartBytes is the number of bytes of a Bloom filter that share one checksum.
const filterPartBytes = 128

var (
	errTableEnd   = errors.New("its end is damaged")
	errTableIndex = errors.New("its index is damaged")
	errTableRead  = errors.New("it is damaged, cut short or unreadable")
)

// openTableCheck opens a table, and reads the parts that badger reads when it opens it. Badger does
// that in its own goroutines, where a damaged end of a table could end the process at every start.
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
	// On this system data is a copy of the whole file. Verify it once, and do not keep it.
	if !mapsLazily {
		err = t.verifyMapped()
		t.data, t.index, t.filter, t.unmap = nil, nil, nil, func() error { return nil }
		return t, err
	}
	// A read may still use the table after a compaction has replaced it and badger has truncated
	// its file. So the table is unmapped only when it is unreachable, or by tableList.release.
	runtime.AddCleanup(t, func(unmap func() error) { _ = unmap() }, t.unmap)
	return t, nil
}

// tableDamage is an error that names a damaged table.
type tableDamage struct {
	table *tableCheck
	error
}

// Error implements error.
func (d *tableDamage) Error() string { return d.table.file + ": " + d.error.Error() }

// blame must be deferred by each function that reads the mapping, or by its caller. It turns the
// function's error or panic into a *tableDamage.
func (t *tableCheck) blame(err *error) {
	if recover() != nil {
		*err = errTableRead
	}
	if *err != nil {
		*err = &tableDamage{t, *err}
	}
}

// load reads the index and verifies the blocks at both ends. Badger reads the index and the last
// block while opening.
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
	// The blocks of a compressed table can be verified only by decompressing them. That is done
	// once, here, and later reads compare packedSums.
	if c != options.None {
		return opened.VerifyChecksum()
	}
	return errors.Join(t.verifyBlock(0), t.verifyBlock(len(t.entrySums)-1))
}

// readOptions returns the options for opening a table outside badger.
func readOptions(c options.CompressionType) *table.Options {
	return &table.Options{
		Compression: c, BlockSize: badger.DefaultOptions("").BlockSize,
		ChkMode: options.OnBlockRead,
	}
}

// sumIndex computes the checksums of the parts of the index. The argument packed is true for a
// compressed table.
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

// indexEntry is the first key of a block, and its position in the file.
type indexEntry struct {
	key            []byte
	offset, length uint32
}

// of returns the bytes of the block, given the bytes of the file.
func (e indexEntry) of(data []byte) []byte { return data[e.offset:][:e.length] }

// sum returns a 16-bit checksum of all three fields. It is kept only in memory. The constant is a
// multiplier that spreads the bits of the length.
func (e indexEntry) sum() uint16 {
	sum := crc32.Update(e.offset, castagnoli, e.key) ^ e.length*0x9e3779b1
	return uint16(sum ^ sum>>16)
}

// uncheckedEntry returns the index entry of block i, without verifying it.
func (t *tableCheck) uncheckedEntry(i int) indexEntry { return entryOf(t.index, i) }

func entryOf(index *fb.TableIndex, i int) indexEntry {
	var b fb.BlockOffset
	index.Offsets(&b, i)
	return indexEntry{b.KeyBytes(), b.Offset(), b.Len()}
}

// entry returns the index entry of block i, after verifying it.
func (t *tableCheck) entry(i int) (indexEntry, error) {
	e := t.uncheckedEntry(i)
	if e.sum() != t.entrySums[i] {
		return e, errTableIndex
	}
	return e, nil
}

// verifyBlock verifies block i in the mapping, and its index entry.
func (t *tableCheck) verifyBlock(i int) error {
	e, err := t.entry(i)
	if err != nil {
		return err
	}
	return t.verifyBytes(i, e.of(t.data))
}

// verifyBytes checks the bytes of block i against their checksum.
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

// excludes reports whether the Bloom filter proves that the table has no key with a hash. It
// verifies the bytes on which that answer rests.
func (t *tableCheck) excludes(hash uint32) (excluded bool, err error) {
	defer t.blame(&err)
	// A filter has at least one byte of bits and the byte filterTests. Anything shorter is no
	// filter.
	if len(t.filter) < 2 {
		return false, nil
	}
	f := t.index.BloomFilterBytes()
	// Badger finds the filter through the index, so the index must still lead to the same bytes.
	if len(f) != len(t.filter) || &f[0] != &t.filter[0] || f[len(f)-1] != t.filterTests {
		return false, errTableIndex
	}
	if y.Filter(f).MayContain(hash) {
		return false, nil
	}
	// The answer rests on one bit that is not set. Find that bit as badger does, and verify the
	// part of the filter that has it.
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
	// The bit that excludes the key lies in a damaged part of the filter.
	return false, errTableIndex
}

// tailPartBytes is the number of bytes of an index that are read at a time.
const tailPartBytes = 256 << 10

// eachBlock calls visit for each block in order. It gets the bytes of the file from read.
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

// verifyAll verifies the whole table. It gets the bytes of the file from read, in ascending order.
func (t *tableCheck) verifyAll(read func(offset, length int64) ([]byte, error)) (err error) {
	// A table that is not mapped was verified when it was opened.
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
	// The index and the trailer after it must still be as they were when the table was opened.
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

// compareToPrefix compares a key with the range of keys that have a prefix. It returns 0 if the key
// is in that range.
func compareToPrefix(key, prefix []byte) int {
	return bytes.Compare(key[:min(len(key), len(prefix))], prefix)
}

var castagnoli = crc32.MakeTable(crc32.Castagnoli)

// hasChecksum reports whether message is badger's checksum of b: a protocol buffer whose field 2 is
// the CRC-32C. That encoding leaves out a field whose value is zero.
func hasChecksum(b, message []byte) bool {
	sum := crc32.Checksum(b, castagnoli)
	if sum == 0 {
		return len(message) == 0 && len(b) > 0
	}
	// The first byte is the tag of field 2, with the wire type of a varint.
	want := [1 + binary.MaxVarintLen32]byte{2 << 3}
	return bytes.Equal(message, binary.AppendUvarint(want[:1], uint64(sum)))
}

// cutLast splits off the last field of b, which is followed by its length (4 bytes). It returns nil
// for rest if b is too short.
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
