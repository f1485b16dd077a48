package archive

import (
	"context"
	"errors"
	"fmt"
	"io/fs"

	"juno"
	"juno/datadir"
	"juno/internal/storage/lineage"
	"juno/vfs"
)

// recordWriters records the takeovers among the entries after one, up to another. That comes before
// the entries, so that the previous writer never takes them for its own.
func (o *Options) recordWriters(ctx context.Context, after, to juno.Index) error {
	ledger, ok := o.Ledger.(interface{ Directory() *datadir.Directory })
	if !ok {
		return nil
	}
	all := lineage.Read(vfs.OS{}, ledger.Directory().Path).UpTo(to)
	for _, w := range all[len(all.UpTo(after)):] {
		if err := o.recordWriter(ctx, w); err != nil && !errors.Is(err, fs.ErrExist) {
			return fmt.Errorf("record writer %s: %w", w, err)
		}
	}
	return nil
}

func (o *Options) recordWriter(ctx context.Context, w lineage.Writer) error {
	file, err := o.To.CreateNew(ctx, w.ObjectName(o.ID))
	if err != nil {
		return err
	}
	defer file.Abort()
	if _, err := fmt.Fprintln(file, w); err != nil {
		return err
	}
	return file.Commit()
}
