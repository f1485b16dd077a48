package db

import (
	"errors"

	"juno"
	"juno/db/internal/columns"
	"juno/vfs"
)

// wholeLog is the log of a ledger that is replayed as far as necessary before its entries are read.
type wholeLog struct{ *columnBlocks }

// Bounds implements columns.Log.
func (w wholeLog) Bounds() (first, end juno.Index) {
	return w.l.FirstEntry(), w.l.options.Log.LastIndex() + 1
}

// listBlocks returns the column blocks in a directory, which stay where they are, as l would find
// them there. The comparison then reaches to their end.
func (c *comparison) listBlocks(l *Ledger, dir string) (*columns.Store, error) {
	blocks := columns.NewStore(columns.Options{
		FS: vfs.OS{}, Dir: dir, Log: wholeLog{&columnBlocks{l: l}},
		BlockEntries: columns.BlockEntriesMax,
		Writable:     func() error { return errors.ErrUnsupported },
	})
	end, err := blocks.End(c.ctx)
	c.to = max(c.to, max(end, 1)-1)
	return blocks, err
}

// blocks compares column blocks with the log, and with results that were compared before.
func (c *comparison) blocks(blocks *columns.Store) error {
	err := blocks.Verify(c.ctx)
	c.damaged = blocks.Damaged()
	if m := (*columns.Mismatch)(nil); errors.As(err, &m) {
		return &difference{m.From, m.Error(), "the rows of the log", "other rows"}
	}
	return err
}
