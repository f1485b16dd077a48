package db

import (
	"sync/atomic"

	"juno/db/internal/columns"
	"juno/db/internal/store"
	"juno/internal/storage/readers"
	"juno/vfs"
)

func init() { readers.Borrow = borrow }

// readerState implements readers.State.
type readerState struct{ loan atomic.Pointer[store.Loan] }

// borrow copies a store that cannot be read in place, such as one that needs a migration.
func borrow(from, to string) (readers.State, error) {
	r := &readerState{}
	names, _ := vfs.OS{}.List(from) // missing column blocks are made again from the log
	loan, err := store.Borrow(from, columns.Files(names))
	if err != nil {
		return r, CopyTables(from, to)
	}
	r.loan.Store(loan)
	return r, nil
}

// Use implements readers.State.
func (r *readerState) Use(options any) { options.(*Options).reader = r }

// Close implements readers.State.
func (r *readerState) Close() { r.loan.Swap(nil).Close() }

func (o *Options) openStore() (*store.Store, error) {
	if o.reader == nil {
		return store.Open(o.Dir, o.memTableBytes, o.FreeBytes, o.Warn)
	}
	return store.OpenTemporary(o.Dir, o.reader.loan.Swap(nil), o.memTableBytes, o.FreeBytes, o.Warn)
}
