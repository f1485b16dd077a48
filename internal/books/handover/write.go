package handover

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"

	"juno"
	"juno/internal/query"
	"juno/internal/query/nearby"
	"juno/internal/sys/vfs"
	"juno/verify"
)

// Ledger answers queries with receipts. Write calls it concurrently only after it has reported,
// through nearby.Hint.Distant, that it is far away.
type Ledger interface {
	// QueryReceipt returns the receipt of a whole result, which belongs to the caller.
	QueryReceipt(ctx context.Context, q juno.Query) (*juno.QueryReceipt, error)
}

// Options say which package to write.
type Options struct {
	Period
	At       juno.Index // the entry to read the books at; 0 for the newest
	Progress Progress
	// After, if not nil, is the verified package that the new one continues.
	After *Report
	// Currency, if not empty, adds the financial statements in that reporting currency.
	Currency string

	pageRows int64     // for tests; 0 means the constant pageRows
	unsigned *unsigned // the ledger, if WriteUnsigned is the caller
}

// Write makes a package at path, a folder that must be empty or not exist. The package appears
// there complete or not at all. It has the newest version whose queries the ledger can answer.
func Write(ctx context.Context, ledger Ledger, path string, o Options) (*Report, error) {
	// claim has the writer's choices, which the manifest records.
	claim := Report{Period: o.Period, Currency: o.Currency, unsigned: o.unsigned != nil}
	if o.After != nil {
		if err := o.checkFollows(o.After.Period); err != nil {
			return nil, err
		}
		claim.After = o.After.Proof.Head.Pos
	}
	var err error
	if claim.First, claim.Version, err = survey(ctx, ledger); err != nil {
		return nil, explainLack(err, claim.First)
	}
	report, err := write(ctx, ledger, path, claim, &o)
	// The queries of the newest version may need entries that the ledger lacks. Version 1 can do
	// without them, but can neither continue a package nor convert to a currency.
	if query.StateOf(err) == query.StateNotHeld && o.After == nil && o.Currency == "" {
		claim.Version, claim.Reduced = 1, "the ledger lacks early entries"
		report, err = write(ctx, ledger, path, claim, &o)
	}
	if err != nil {
		return nil, explainLack(err, claim.First)
	}
	report.reviewWritten(ctx, ledger, &o)
	return report, nil
}

// write makes the package that claim describes in a temporary folder, and renames that to path.
func write(
	ctx context.Context, ledger Ledger, path string, claim Report, o *Options,
) (*Report, error) {
	path, err := filepath.Abs(path)
	if err != nil {
		return nil, err
	}
	held, err := os.ReadDir(path)
	if len(held) > 0 {
		return nil, fmt.Errorf("%s is not empty; name a new folder", path)
	} else if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	partial, err := os.MkdirTemp(filepath.Dir(path), filepath.Base(path)+".partial-")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(partial)
	receipts := filepath.Join(partial, receiptsName)
	if err := os.Mkdir(receipts, 0o777); err != nil {
		return nil, err
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	w := &writer{
		receipts: nearby.NewPrefetcher(ctx, ledger.QueryReceipt), path: partial, at: o.At,
		rows: cmp.Or(o.pageRows, pageRows), unsigned: claim.unsigned,
	}
	b, endReceipts := newBuilder(ctx, w, claim, o.Progress), syncFolder
	if claim.unsigned {
		b.prove, endReceipts = o.unsigned.accept, os.Remove
	}
	report, err := b.build()
	if err == nil && o.After != nil {
		err = report.checkContinues(o.After)
	}
	if err != nil {
		return nil, err
	}
	if err := errors.Join(endReceipts(receipts), syncFolder(partial)); err != nil {
		return nil, err
	}
	// Rename cannot replace a folder, so an existing one is removed first. Remove fails unless it
	// is empty.
	if err := os.Remove(path); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	if err := os.Rename(partial, path); err != nil {
		return nil, err
	}
	return report, syncFolder(filepath.Dir(path))
}

func newBuilder(ctx context.Context, f folder, r Report, progress Progress) *builder {
	if progress == nil {
		progress = func(string, int, int) {}
	}
	r.Zone, r.Version = cmp.Or(r.Zone, "UTC"), cmp.Or(r.Version, Version)
	return &builder{ctx: ctx, folder: f, prove: verify.QueryReceipt, progress: progress, report: r}
}

func syncFolder(path string) error { return vfs.OS{}.SyncDir(path) }

// writer implements folder for a new package: it gets the receipts from a ledger, and writes the
// files.
type writer struct {
	receipts *nearby.Prefetcher[*juno.QueryReceipt]
	path     string
	at       juno.Index // Options.At
	rows     int64      // the row limit to try first
	unsigned bool       // the receipts have no proof, and are not saved
}

// stateTooLarge is the SQLSTATE of a result that does not fit a receipt.
const stateTooLarge = "54000"

// receipt gets the receipt for q and saves it under name. It searches for a row limit that works: a
// lower one while the result is too large for a receipt, and a higher one while all rows of the
// page have the same key, since then no key is complete.
func (w *writer) receipt(_ context.Context, name string, q *question) (*juno.QueryReceipt, error) {
	q.at = cmp.Or(q.at, w.at)
	for rows, tooFew, tooMany := w.rows, int64(0), int64(0); ; {
		var text []byte
		r, err := w.receipts.Get(q.query(rows))
		if err == nil && !w.unsigned {
			text, err = juno.FormatQueryReceipt(r)
		}
		if e, ok := errors.AsType[*juno.QueryError](err); ok && e.Code == stateTooLarge {
			tooMany = rows
		} else if err != nil {
			return nil, err
		} else if whole, more := wholeKeys(r.Rows, rows); more && len(whole) == 0 {
			tooFew = rows
		} else if w.unsigned {
			return r, nil
		} else {
			return r, w.save(name, text)
		}
		// Double the limit until one is too large, and bisect from then on.
		if rows *= 2; tooMany > 0 {
			rows = (tooFew + tooMany) / 2
		}
		// No limit is left between one that is too low and one that is too high.
		if rows == tooFew {
			return nil, errors.Join(fmt.Errorf("the rows of one log entry or name do not fit a "+
				"receipt (%s)", describeArgs(q.args)), err)
		}
	}
}

func (w *writer) save(name string, text []byte) error {
	f, err := w.create(name)
	if err != nil {
		return err
	}
	_, err = f.Write(text)
	return cmp.Or(err, f.Close())
}

func (w *writer) create(name string) (io.WriteCloser, error) {
	f, err := os.Create(filepath.Join(w.path, name))
	return syncedFile{f}, err
}

func (*writer) wrong(err error) error {
	if errors.Is(err, errScope) {
		return errScope
	} else if errors.Is(err, errPartial) || errors.Is(err, errChain) {
		return err
	}
	return fmt.Errorf("the ledger's answers fail their check: %w", err)
}

// syncedFile is on the disk once it is closed.
type syncedFile struct{ *os.File }

// Close implements io.Closer.
func (f syncedFile) Close() error { return cmp.Or(f.Sync(), f.File.Close()) }
