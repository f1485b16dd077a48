package store

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"os"
	"sort"
	"sync"

	badger "github.com/dgraph-io/badger/v4"
	"github.com/dgraph-io/badger/v4/fb"
	"github.com/dgraph-io/badger/v4/options"
	"github.com/dgraph-io/badger/v4/table"
	"github.com/dgraph-io/badger/v4/y"
)

// tableCheck verifies the blocks of one of badger's tables, each once. It is safe for concurrent
// use.
//
// A table is its blocks, the index, the index's length, its checksum, and the checksum's length. A
// block ends with its checksum and that one's length.
type tableCheck struct {
	file        string
	size        int64
	first, last []byte // keys, without versions

	mu    sync.Mutex
	data  []byte // nil when every block is verified, or after release
	unmap func() error
	index *fb.TableIndex
	sound []bool // by block
}

// openTableCheck does to a table what badger does when it opens it. Badger does that in goroutines
// of its own, where a damaged end of a table ends the process, at every start again.
func openTableCheck(file string, id uint64, c options.CompressionType) (_ *tableCheck, err error) {
	f, err := os.Open(file)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	st, err := f.Stat()
	if err != nil {
		return nil, err
	}
	if st.Size() == 0 {
		return nil, errTableEnd
	}
	t := &tableCheck{file: file, size: st.Size()}
	if t.data, t.unmap, err = mapFile(f, int(t.size)); err != nil {
		return nil, &os.PathError{Op: "map", Path: file, Err: err}
	}
	defer func() {
		if recover() != nil {
			err = errors.New("a block of it is damaged")
		}
		if err != nil {
			err = errors.Join(err, t.release())
		}
	}()
	return t, t.load(id, c)
}

var errTableEnd = errors.New("its end is damaged")

// load reads the index and verifies the blocks at both ends, which badger also reads for keys
// outside of the table.
func (t *tableCheck) load(id uint64, c options.CompressionType) error {
	rest, checksum := cutLast(t.data)
	rest, index := cutLast(rest)
	if rest == nil || !hasChecksum(index, checksum) {
		return errTableEnd
	}
	opened, err := table.OpenInMemoryTable(t.data, id, &table.Options{
		Compression: c, BlockSize: badger.DefaultOptions("").BlockSize,
		ChkMode: options.OnBlockRead,
	})
	if err != nil {
		return err
	}
	t.first, t.last = y.ParseKey(opened.Smallest()), y.ParseKey(opened.Biggest())
	// In the compressed tables of an earlier release the checksums are compressed, too.
	if c != options.None || !mapsLazily {
		return errors.Join(opened.VerifyChecksum(), t.release())
	}
	t.index = fb.GetRootAsTableIndex(index, 0)
	t.sound = make([]bool, t.index.OffsetsLength())
	return errors.Join(t.verifyBlock(0), t.verifyBlock(len(t.sound)-1))
}

// verify verifies the blocks that badger reads for the keys with a prefix: those that can have such
// keys, and the next one, where an iterator learns that they have ended. nil stands for all.
func (t *tableCheck) verify(prefix []byte) (err error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.data == nil {
		return nil
	}
	defer func() {
		if recover() != nil {
			err = errors.New("its index is damaged")
		}
		if err != nil {
			err = fmt.Errorf("%s: %w", t.file, err)
		}
	}()
	var block fb.BlockOffset
	begins := func(i int) int {
		t.index.Offsets(&block, i)
		return compareToPrefix(y.ParseKey(block.KeyBytes()), prefix)
	}
	n := len(t.sound)
	from := max(sort.Search(n, func(i int) bool { return begins(i) >= 0 })-1, 0)
	upto := min(sort.Search(n, func(i int) bool { return begins(i) > 0 }), n-1)
	for i := from; i <= upto; i++ {
		if err := t.verifyBlock(i); err != nil {
			return err
		}
	}
	if from == 0 && upto == n-1 {
		return t.release()
	}
	return nil
}

func (t *tableCheck) verifyBlock(i int) error {
	if t.sound[i] {
		return nil
	}
	var block fb.BlockOffset
	t.index.Offsets(&block, i)
	rest, checksum := cutLast(t.data[block.Offset():][:block.Len()])
	if rest == nil || !hasChecksum(rest, checksum) {
		return fmt.Errorf("block %d is damaged", i)
	}
	t.sound[i] = true
	return nil
}

// release gives up the mapping. The caller holds mu, or is alone.
func (t *tableCheck) release() error {
	if t.data == nil {
		return nil
	}
	t.data, t.index, t.sound = nil, nil, nil
	return t.unmap()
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
	return bytes.Equal(message, binary.AppendUvarint([]byte{2 << 3}, uint64(sum)))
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
