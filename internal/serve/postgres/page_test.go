package postgres

import (
	"encoding/binary"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5/pgtype"

	"juno/contracts"
)

// TestPage: the statements on the page for PostgreSQL's clients work, the last ones twice.
func TestPage(t *testing.T) {
	page, err := os.ReadFile(filepath.Join("..", "..", "..", "docs", "reference", "POSTGRES.md"))
	if err != nil {
		t.Fatal(err)
	}
	ledger := open(t)
	alice, err := ledger.Client("alice")
	if err != nil {
		t.Fatal(err)
	}
	conn := connect(t, listen(t, ledger, Options{Sign: alice}))
	done := regexp.MustCompile(`[A-Z0-9 ]+\n$`)
	blocks := regexp.MustCompile("(?s)```sql\n(.*?)```").FindAllSubmatch(page, -1)
	if len(blocks) == 0 {
		t.Fatal("no statements on the page")
	}
	for _, block := range blocks {
		got := simple(t, conn, string(block[1]))
		if strings.Contains(got, "refused") || !done.MatchString(got) {
			t.Errorf("%s\n%s", block[1], got)
		}
	}
	again := string(blocks[len(blocks)-1][1])
	if got, want := simple(t, conn, again), "SET\nt\nINSERT 0 1\n"; got != want {
		t.Errorf("%s\ngot %q, want %q", again, got, want)
	}
	hold, err := contracts.Text("hold")
	if err != nil {
		t.Fatal(err)
	}
	ledger.send(t, hold)
	call := regexp.MustCompile(`"(CALL hold.*?)"`).FindSubmatch(page)
	text := fmt.Sprintf(string(call[1]), "$1", "$2", "$3")
	until := binary.BigEndian.AppendUint64(nil, 4e15) // in 2126, as psycopg sends a datetime
	err = conn.PgConn().ExecParams(t.Context(), text, [][]byte{[]byte("h1"), until, []byte("2.50")},
		[]uint32{0, pgtype.TimestamptzOID, pgtype.NumericOID}, []int16{0, 1, 0}, nil).Read().Err
	if err != nil {
		t.Errorf("%s: %v", text, err)
	}
}
