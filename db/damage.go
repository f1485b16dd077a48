package db

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"io/fs"
	"os"
	"path/filepath"
	"strconv"
	"strings"

	badger "github.com/dgraph-io/badger/v4"
	"github.com/dgraph-io/badger/v4/options"
	"github.com/dgraph-io/badger/v4/table"
)

// Badger opens its tables in goroutines of its own, where a damaged end of one ends the process, at
// every start again. So the ends are looked at here first. What is damaged elsewhere is found when
// it is read; where badger reads it by itself, to merge tables, that can end the process, too.

// startsName is the file that counts the starts since the store was last closed. A killed process
// leaves it as well, so that only several of them in a row are a reason to look at everything.
const (
	startsName = "STARTS"
	startsMany = 3
)

// checkFiles returns an error if anything in a store's directory is no regular file. Badger would
// wait for a pipe, and write through a link to wherever it leads, and the directory may have come
// from a stranger. It also refuses a store that has failed.
func checkFiles(dir string) error {
	names, err := os.ReadDir(dir)
	if err != nil {
		return err
	}
	for _, n := range names {
		if n.Name() == failedName {
			return errors.New("a write, sync or read of it has failed")
		}
		if !n.Type().IsRegular() {
			return fmt.Errorf("%s: want regular files only", filepath.Join(dir, n.Name()))
		}
	}
	return nil
}

// checkTables returns an error if a table cannot be opened, or if after many starts without an end
// any byte of one is damaged.
func checkTables(o *badger.Options) error {
	list, err := os.Open(filepath.Join(o.Dir, manifestName))
	if errors.Is(err, fs.ErrNotExist) {
		return nil // a new store
	}
	if err != nil {
		return err
	}
	defer list.Close()
	m, _, err := badger.ReplayManifestFile(list, 0, *o)
	if err != nil {
		return err
	}
	name := filepath.Join(o.Dir, startsName)
	text, err := os.ReadFile(name)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	starts, _ := strconv.Atoi(strings.TrimSpace(string(text))) // one that cannot be read counts 0
	for id, t := range m.Tables {
		file := table.NewFilename(id, o.Dir)
		if err := checkTable(file, id, t.Compression, starts >= startsMany); err != nil {
			return fmt.Errorf("%s: %w", file, err)
		}
	}
	if starts >= startsMany {
		starts = 0
	}
	return os.WriteFile(name, []byte(strconv.Itoa(starts+1)+"\n"), 0o600)
}

// checkTable does to a table what badger does when it opens it, and reads all of it if it is told
// to.
func checkTable(file string, id uint64, c options.CompressionType, whole bool) (err error) {
	f, err := os.Open(file)
	if err != nil {
		return err
	}
	defer f.Close()
	st, err := f.Stat()
	if err != nil {
		return err
	}
	if st.Size() == 0 {
		return errTableEnd
	}
	b, unmap, err := mapFile(f, int(st.Size()))
	if err != nil {
		return &os.PathError{Op: "map", Path: file, Err: err}
	}
	defer func() {
		if r := recover(); r != nil {
			err = errors.New("a block of it is damaged")
		}
		err = errors.Join(err, unmap())
	}()
	if err := checkTableEnd(b); err != nil {
		return err
	}
	t, err := table.OpenInMemoryTable(b, id, &table.Options{
		Compression: c, BlockSize: badger.DefaultOptions("").BlockSize,
		ChkMode: options.OnBlockRead,
	})
	if err != nil || !whole {
		return err
	}
	return t.VerifyChecksum()
}

var errTableEnd = errors.New("its end is damaged")

// checkTableEnd looks at the end of a table: index, length of the index, checksum of the index,
// length of the checksum.
func checkTableEnd(b []byte) error {
	rest, checksum := cutLast(b)
	rest, index := cutLast(rest)
	if rest == nil {
		return errTableEnd
	}
	// A message of protocol buffers, whose field 2 is a CRC-32C.
	sum := crc32.Checksum(index, crc32.MakeTable(crc32.Castagnoli))
	if want := binary.AppendUvarint([]byte{2 << 3}, uint64(sum)); !bytes.Equal(checksum, want) {
		return errTableEnd
	}
	return nil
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
