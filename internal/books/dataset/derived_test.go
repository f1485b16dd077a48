package dataset

import (
	"context"
	"strings"
	"sync/atomic"
	"testing"

	"juno"
	"juno/internal/query"
	"juno/internal/sys/vfs"
)

// blockCounter counts the queries of transfers that may read column blocks, and the others.
type blockCounter struct {
	*books
	blocks, log atomic.Int64
}

func (c *blockCounter) Query(ctx context.Context, q juno.Query) (juno.Rows, error) {
	if strings.Contains(q.Text, "FROM transfers") {
		if r, _ := query.Decode(q); r.FromLog {
			c.log.Add(1)
		} else {
			c.blocks.Add(1)
		}
	}
	return c.books.Query(ctx, q)
}

func TestWrittenFromBlocksAndComparedWithTheLog(t *testing.T) {
	b, to := openBooks(t), storeOf(t, vfs.NewMem())
	b.tables = []string{"log", "transfers"}
	writing, comparing := &blockCounter{books: b}, &blockCounter{books: b}
	o := b.options(to)
	o.Ledger = writing
	if _, err := Update(t.Context(), o); err != nil || writing.blocks.Load() == 0 {
		t.Fatalf("%d queries that may read blocks: %v", writing.blocks.Load(), err)
	}
	found := problem(t, to, Checks{Pinned: b.dir.Genesis.ID(), Against: comparing})
	if found != "" || comparing.blocks.Load() != 0 || comparing.log.Load() == 0 {
		t.Errorf("%d queries of the comparison may read blocks: %s", comparing.blocks.Load(), found)
	}
}
