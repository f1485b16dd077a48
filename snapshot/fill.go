package snapshot

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"iter"
	"os"
	"time"

	bolt "go.etcd.io/bbolt"

	"juno"
	"juno/internal/sys/vfs"
)

// Limits of elements and of how they are written.
const (
	// elementBytesMax limits a value, and so what a damaged length can make a reader allocate. It
	// allows for the large values of db/state, such as a membership of a thousand nodes or a
	// client's window of requests.
	elementBytesMax = 1 << 20
	// elementsPerTx and bytesPerTx limit the memory of a bbolt transaction, which keeps all its
	// data until it ends. They are part of the format: an import writes the file again, and must
	// get the bytes that were signed.
	elementsPerTx = 20_000
	bytesPerTx    = 8 << 20
	// openTimeout is how long bbolt waits for the lock of a file that nobody else should have.
	openTimeout = time.Second
	// pageBytes is the size of bbolt's pages. It is part of the format too.
	pageBytes = 4096
)

// otherPageBytes are the page sizes of other machines. Early releases, up to commit eb8a9c4, wrote
// snapshots with the page size of the machine.
var otherPageBytes = []int{16 << 10, 64 << 10, 8 << 10, 32 << 10}

var elementsBucket = []byte("elements")

// Element is one key and value of the state. Only package db/state interprets them.
type Element struct{ Key, Value []byte }

// checkElement checks that an element is within the limits, and that its key sorts after last, the
// previous key.
func checkElement(e Element, last []byte) error {
	if len(e.Key) == 0 || len(e.Key) > bolt.MaxKeySize || len(e.Value) > elementBytesMax {
		return fmt.Errorf("element with %d bytes of key and %d of value, at most %d and %d",
			len(e.Key), len(e.Value), bolt.MaxKeySize, elementBytesMax)
	}
	if len(last) > 0 && bytes.Compare(e.Key, last) <= 0 {
		return fmt.Errorf("element %x after %x: not in order", e.Key, last)
	}
	return nil
}

// fill writes elements into a new bbolt file with the given page size, syncs it, and returns their
// number.
func fill(
	ctx context.Context, path string, page int, elements iter.Seq2[Element, error],
) (n uint64, err error) {
	db, err := bolt.Open(path, 0o600, &bolt.Options{
		NoFreelistSync: true, NoGrowSync: true, NoStatistics: true, Timeout: openTimeout,
		PageSize: page,
	})
	if err != nil {
		return 0, err
	}
	db.NoSync = true // sync once at the end: an unfinished file is useless anyway
	w := &filler{db: db}
	for e, err := range elements {
		if err == nil {
			err = ctx.Err()
		}
		if err == nil {
			err = w.put(e)
		}
		if err != nil {
			return 0, errors.Join(err, w.abort())
		}
	}
	if err := w.commit(); err != nil {
		return 0, errors.Join(err, db.Close())
	}
	return w.n, errors.Join(db.Sync(), db.Close())
}

// refill tries to reproduce the file that want describes, by writing the elements of the file at
// path with other page sizes. If one gives want.FileHash, refill replaces the file and updates
// made. Otherwise it leaves the file as it is.
func refill(ctx context.Context, path string, made, want *Manifest) (err error) {
	f, err := vfs.OS{}.Open(path)
	if err != nil {
		return err
	}
	elements := (&Snapshot{Manifest: made, file: f}).Elements()
	other, found := path+otherSuffix, false
	for _, page := range otherPageBytes {
		if found || err != nil || want.FileBytes%uint64(page) != 0 {
			continue
		}
		found, err = fillsTo(ctx, other, page, elements, want.FileHash)
	}
	if err = errors.Join(err, f.Close()); err != nil || !found {
		return errors.Join(err, ignoreMissing(os.Remove(other)))
	}
	if err := os.Rename(other, path); err != nil {
		return err
	}
	made.FileHash, made.FileBytes, err = hashFile(ctx, path)
	return err
}

// fillsTo writes the elements to a new file at path, and reports whether that file has the hash
// want.
func fillsTo(
	ctx context.Context, path string, page int, elements iter.Seq2[Element, error], want juno.Hash,
) (bool, error) {
	if err := ignoreMissing(os.Remove(path)); err != nil {
		return false, err
	}
	if _, err := fill(ctx, path, page, elements); err != nil {
		return false, err
	}
	got, _, err := hashFile(ctx, path)
	return got == want, err
}

// filler puts elements into bbolt in transactions of a bounded size.
type filler struct {
	db     *bolt.DB
	tx     *bolt.Tx
	bucket *bolt.Bucket
	n      uint64 // the number of elements written
	last   []byte // the previous key
	// These fields describe the open transaction. values holds copies of its values.
	elements, bytes int
	values          []byte
}

func (w *filler) put(e Element) error {
	if err := checkElement(e, w.last); err != nil {
		return err
	}
	if w.tx == nil {
		if err := w.begin(); err != nil {
			return err
		}
	}
	w.last = append(w.last[:0], e.Key...)
	// bbolt copies the key, but only refers to the value until the commit, so copy the value.
	w.values = append(w.values, e.Value...)
	if err := w.bucket.Put(e.Key, w.values[len(w.values)-len(e.Value):]); err != nil {
		return err
	}
	w.n++
	w.elements++
	w.bytes += len(e.Key) + len(e.Value)
	if w.elements >= elementsPerTx || w.bytes >= bytesPerTx {
		return w.commit()
	}
	return nil
}

func (w *filler) begin() (err error) {
	if w.tx, err = w.db.Begin(true); err != nil {
		return err
	}
	w.elements, w.bytes, w.values = 0, 0, w.values[:0]
	if w.bucket, err = w.tx.CreateBucketIfNotExists(elementsBucket); err != nil {
		return err
	}
	w.bucket.FillPercent = 1 // keys come in order, and nothing is put between them later
	return nil
}

// commit commits the open transaction, if there is one. For an empty state it commits a transaction
// that only creates the bucket.
func (w *filler) commit() error {
	if w.tx == nil && w.n > 0 {
		return nil
	}
	if w.tx == nil {
		if err := w.begin(); err != nil {
			return err
		}
	}
	err := w.tx.Commit()
	w.tx = nil
	return err
}

func (w *filler) abort() error {
	var err error
	if w.tx != nil {
		err = w.tx.Rollback()
	}
	return errors.Join(err, w.db.Close())
}
