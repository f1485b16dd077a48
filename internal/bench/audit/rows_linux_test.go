package audit

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"juno/internal/test/pgserver"
	"juno/internal/test/testenv"
)

// Each query of the benchmark has the rows of PostgreSQL, which shares no code with Juno. Each
// subtest starts a new process on the same directory.
func TestRowsEqualThoseOfPostgres(t *testing.T) {
	testenv.Long(t)
	testenv.Need(t, filepath.Join(pgserver.Programs, "initdb"))
	// The books are large enough for column blocks.
	books := Books{Seed: 1, Entries: 5000, Holds: true, Changes: true}
	dir, peer := openSite(t).load(mainLedger, mainLedger, books, wholeSchema())
	queries := books.Queries(*seed, 10*len(books.Shapes()))
	want := make([][]string, len(queries))
	for i, q := range queries {
		var err error
		want[i], err = linesOf(peer.session, q.Shape, q.Peer)
		must(t, err)
	}
	// The first run computes the cells of a history table, the second keeps them, and the third
	// reads them.
	check := func(t *testing.T, g *gateway, runs int, skipped string) {
		for i, q := range queries {
			reader := g.session
			if q.Shape == Limited {
				reader = g.limited
			}
			for run := 0; run < runs && q.Shape != skipped; run++ {
				got, err := linesOf(reader, q.Shape, q.Text)
				if err != nil || !slices.Equal(got, want[i]) {
					t.Errorf("run %d of %s: %v\n got %.300s\nwant %.300s", run, q.Text, err,
						strings.Join(got, " "), strings.Join(want[i], " "))
				}
			}
		}
	}
	t.Run("as written", func(t *testing.T) { check(t, serve(t, ownProgram(t), dir), 3, "") })
	t.Run("repaired", func(t *testing.T) {
		damage(t, filepath.Join(dir, "state", "*.sst"))
		check(t, serve(t, ownProgram(t), dir), 3, "")
	})
	t.Run("rebuilt", func(t *testing.T) {
		must(t, os.RemoveAll(filepath.Join(dir, "state")))
		check(t, serve(t, ownProgram(t), dir), 3, "")
	})
	// A file in the place of the folder makes every temporary file fail.
	t.Run("as of before a payment, without temporary files", func(t *testing.T) {
		temporary := filepath.Join(dir, "tmp")
		must(t, errors.Join(os.RemoveAll(temporary), os.WriteFile(temporary, nil, 0o600)))
		g := serve(t, ownProgram(t), dir)
		head, err := g.rows("SELECT last_index()")
		must(t, err)
		_, errWrite := g.rows(Write)
		_, errAll := g.rows("SET juno.as_of = " + head[0][0])
		_, errLimited := g.limited.rows("SET juno.as_of = " + head[0][0])
		must(t, errors.Join(errWrite, errAll, errLimited))
		check(t, g, 2, Transaction)
		must(t, os.Remove(temporary))
		check(t, g, 2, Transaction)
	})
}

// linesOf returns the sorted rows of one run of a query.
func linesOf(s session, shape, text string) (_ []string, err error) {
	if shape == Transaction {
		_, errBegin := s.rows("BEGIN")
		_, errWrite := s.rows(Write)
		defer func() {
			_, errEnd := s.rows("ROLLBACK")
			err = errors.Join(errBegin, errWrite, err, errEnd)
		}()
	}
	rows, err := s.rows(text)
	return sortedLines(rows), err
}

// damage overwrites the middle third of some files.
func damage(t *testing.T, pattern string) {
	names, _ := filepath.Glob(pattern)
	if names == nil {
		t.Fatalf("no file is %s", pattern)
	}
	for _, name := range names {
		b, err := os.ReadFile(name)
		must(t, err)
		clear(b[len(b)/3 : 2*len(b)/3])
		must(t, os.WriteFile(name, b, 0o600))
	}
}
