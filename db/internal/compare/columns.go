package compare

import (
	"errors"

	"juno/db/internal/columns"
	"juno/vfs"
)

// listBlocks returns the column blocks in a directory, which stay where they are, as l would find
// them there. The comparison then reaches to their end.
func (c *comparison) listBlocks(l Ledger, dir string) (*columns.Store, error) {
	blocks := columns.NewStore(columns.Options{
		FS: vfs.OS{}, Dir: dir, Log: l.Rows(),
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
