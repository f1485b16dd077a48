package store

import (
	"bytes"
	"encoding/binary"
	"errors"
	"hash/crc32"
	"os"
	"path/filepath"
	"testing"

	"github.com/dgraph-io/badger/v4/fb"
)

// forgeIndex returns a table with a changed index, and the checksum that fits it.
func forgeIndex(data []byte, change func(*fb.TableIndex)) []byte {
	signed, _ := cutLast(bytes.Clone(data))
	_, index := cutLast(signed)
	change(fb.GetRootAsTableIndex(index, 0))
	sum := binary.AppendUvarint([]byte{2 << 3}, uint64(crc32.Checksum(index, castagnoli)))
	return binary.BigEndian.AppendUint32(append(signed, sum...), uint32(len(sum)))
}

func TestCheckLookups(t *testing.T) {
	dir := numberedStore(t)
	tables, _ := filepath.Glob(filepath.Join(dir, "*"+tableSuffix))
	name := tables[0]
	sound := readFile(t, name)
	block := func(index *fb.TableIndex, i int) *fb.BlockOffset {
		var b fb.BlockOffset
		index.Offsets(&b, i)
		return &b
	}
	for _, c := range []struct {
		name   string
		change func(*fb.TableIndex)
		want   error
	}{
		{"no change", func(*fb.TableIndex) {}, nil},
		{"a filter that lacks keys", func(x *fb.TableIndex) {
			clear(x.BloomFilterBytes()[:16])
		}, ErrDamaged},
		{"a later first key", func(x *fb.TableIndex) { block(x, 0).KeyBytes()[3]++ }, ErrDamaged},
		{"the key of the block before", func(x *fb.TableIndex) {
			copy(block(x, 2).KeyBytes(), block(x, 1).KeyBytes())
		}, ErrDamaged},
		{"a key inside the block before", func(x *fb.TableIndex) {
			key, n := block(x, 2).KeyBytes(), numberedKeys-1
			for bytes.Compare(numberedKey(n), key[:6]) >= 0 ||
				!bytes.Contains(sound, numberedValue(n)) {
				n--
			}
			copy(key, numberedKey(n))
		}, ErrDamaged},
		{"blocks out of order", func(x *fb.TableIndex) {
			b := block(x, 1)
			block(x, 2).MutateOffset(b.Offset())
			block(x, 2).MutateLen(b.Len())
		}, ErrDamaged},
	} {
		if err := os.WriteFile(name, forgeIndex(sound, c.change), 0o600); err != nil {
			t.Fatal(err)
		}
		if err := CheckLookups(t.Context(), dir); !errors.Is(err, c.want) {
			t.Errorf("%s: %v, want %v", c.name, err, c.want)
		}
	}
}
