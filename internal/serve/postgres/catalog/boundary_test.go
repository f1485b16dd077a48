package catalog

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"juno"
	"juno/internal/test/testenv"
)

// A schema that is too large is refused with a QueryError, so that the port does not try again.
func TestBuildBoundary(t *testing.T) {
	whole := newBuilder(buildBytesMax)
	whole.tables(testSchema)
	size := whole.relations.Bytes()
	for limit, ok := range map[int]bool{size: true, size / 2: false} {
		b := newBuilder(limit)
		b.tables(testSchema)
		if _, refused := errors.AsType[*juno.QueryError](b.err); refused == ok {
			t.Errorf("%d of %d bytes: %v", limit, size, b.err)
		}
	}
}

// Temporary tables count as memory, with the overhead of their pages, and do not go to files.
func TestTemporaryTablesAreCounted(t *testing.T) {
	testenv.Slow(t)
	c := mustNew(t, testSchema)
	for mib, ok := range map[int]bool{24: true, 66: false} {
		_, err := c.Query(t.Context(), &Session{}, Query{
			Text: counting(mib*16) + " SELECT count(DISTINCT $1::text || i) FROM s",
			Args: []juno.Value{juno.TextValue(strings.Repeat("x", 64<<10))},
		})
		if (err == nil) != ok || err != nil && !strings.Contains(err.Error(), "more memory") {
			t.Errorf("%d MiB: %v", mib, err)
		}
	}
}

func TestRowsBoundary(t *testing.T) {
	testenv.Slow(t)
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
