package oracle

import (
	"cmp"
	"os"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5/pgconn"

	"juno/internal/sql/types"
	"juno/internal/test/testenv"
)

// TestCorners runs the rare cases of testdata/corners.txt on the PostgreSQL port.
func TestCorners(t *testing.T) {
	_, conn := serve(t, 1)
	checkCorners(t, conn, "")
}

// TestCornersOnPostgreSQL checks the answers that TestCorners expects.
func TestCornersOnPostgreSQL(t *testing.T) {
	testenv.Long(t)
	checkCorners(t, Start(t).conn, types.FeatureNotSupported)
}

func checkCorners(t *testing.T, conn *pgconn.PgConn, skipped string) {
	text, err := os.ReadFile("testdata/corners.txt")
	check(t, err)
	lines := strings.Split(string(text), "\n")
	for i, line := range lines {
		want, isAnswer := strings.CutPrefix(line, "\t")
		if !isAnswer || want == skipped {
			continue
		}
		o := ask(t, conn, "SET TIME ZONE 'UTC'; "+lines[i-1])
		var rows []string
		for _, row := range o.rows {
			rows = append(rows, strings.Join(row, "|"))
		}
		if got := cmp.Or(o.code, strings.Join(rows, "; "), "no rows"); got != want {
			t.Errorf("%s\n got %s %s\nwant %s", lines[i-1], got, o.message, want)
		}
	}
}
