package catalog

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"juno"
)

// TestMemoryBoundaries takes memory through the account that SQLite's allocator uses.
func TestMemoryBoundaries(t *testing.T) {
	c := mustNew(t, testSchema)
	for limit, want := range map[int64]int64{buildBytesMax: 96 << 20, queryBytesMax: 64 << 20} {
		conn, err := c.open(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		end := conn.limit(t.Context(), limit)
		at, above := conn.account.Take(want-conn.account.Bytes()), conn.account.Take(1)
		if at != nil || above == nil || errors.Is(above, juno.ErrBusy) {
			t.Errorf("%d MiB: %v; one byte more: %v", want>>20, at, above)
		}
		end()
		conn.discard()
	}
}

// Temporary tables count as memory, with the overhead of their pages, and do not go to files.
func TestTemporaryTablesAreCounted(t *testing.T) {
	c := mustNew(t, testSchema)
	for mib, ok := range map[int]bool{24: true, 66: false} {
		_, err := c.Query(t.Context(), &Session{}, Query{
			Text: counting(mib*16) +
				", m AS MATERIALIZED (SELECT i, ?1 b FROM s) SELECT count(b) FROM m",
			Args: []juno.Value{juno.TextValue(strings.Repeat("x", 64<<10))},
		})
		if (err == nil) != ok || err != nil && !strings.Contains(err.Error(), "more memory") {
			t.Errorf("%d MiB: %v", mib, err)
		}
	}
}

func TestRowsBoundary(t *testing.T) {
	c := mustNew(t, testSchema)
	for n, ok := range map[int]bool{100_000: true, 100_001: false} {
		_, err := c.Query(t.Context(), &Session{}, Query{Text: counting(n) + " SELECT i FROM s"})
		if (err == nil) != ok {
			t.Errorf("%d rows: %v", n, err)
		}
	}
}

// counting defines the table s of the numbers i from 1 to n.
func counting(n int) string {
	return fmt.Sprintf("WITH RECURSIVE s(i) AS (SELECT 1 UNION ALL SELECT i+1 FROM s WHERE i < %d)",
		n)
}
