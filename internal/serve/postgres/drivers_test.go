package postgres

import (
	"crypto/sha256"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5"

	"juno/internal/access/scope"
	"juno/internal/test/testenv"
)

// guarded is a ledger that accepts limited logins.
type guarded struct{ books }

func (guarded) Guards(scope.Scope) {}

// TestLimitedLogin: tools call set-returning functions, and read every table that is listed.
func TestLimitedLogin(t *testing.T) {
	testenv.Slow(t)
	secret := sha256.Sum256([]byte("secret"))
	url := listen(t, guarded{open(t)}, Options{Logins: map[string]Login{
		"all": {Password: secret}, "cash": {Password: secret, Limit: "accounts=cash"},
	}})
	port := regexp.MustCompile(`:(\d+)/`).FindStringSubmatch(url)[1]
	for _, user := range []string{"all", "cash", "all"} {
		conn := connect(t, "postgres://"+user+":secret@127.0.0.1:"+port+"/juno")
		for text, want := range map[string]string{
			"SELECT count(*) FROM generate_series(1, 2) a, unnest(ARRAY[1, 2, 3]) b":          "6",
			"SELECT unnest(conkey) FROM pg_constraint WHERE conname = 'modules_pkey' LIMIT 1": "1",
		} {
			if got := simple(t, conn, text); got != want+"\nSELECT 1\n" {
				t.Errorf("%s, %s: got %q, want %s", user, text, got, want)
			}
		}
		rows, _ := conn.Query(t.Context(),
			"SELECT tablename::text FROM pg_tables WHERE schemaname = 'public'")
		tables, err := pgx.CollectRows(rows, pgx.RowTo[string])
		if err != nil || !slices.Contains(tables, "postings") ||
			slices.Contains(tables, "proofs") != (user == "all") {
			t.Errorf("%s is told of %v, %v", user, tables, err)
		}
		for _, table := range tables {
			if _, err := conn.Exec(t.Context(), "SELECT * FROM "+table); err != nil {
				t.Errorf("%s, %s: %v", user, table, err)
			}
		}
		got := simple(t, conn, "SELECT * FROM proofs, generate_series(1, 2)")
		if strings.HasPrefix(got, "42501") != (user == "cash") {
			t.Errorf("%s, proofs: got %q", user, got)
		}
	}
}

func TestShowKnowsTheSettingsOfTheCatalog(t *testing.T) {
	conn := connect(t, listen(t, open(t), Options{}))
	if got := simple(t, conn, "SHOW lc_collate"); got != "C.UTF-8\nSHOW\n" {
		t.Errorf("got %q", got)
	}
}

// messages keeps what is written, one element for each write.
type messages []string

func (m *messages) Write(data []byte) (int, error) {
	*m = append(*m, string(data))
	return len(data), nil
}

func TestBinaryCopyHasNoMessageForItsSignature(t *testing.T) {
	conn := connect(t, listen(t, open(t), Options{}))
	const row, end = "\x00\x01\x00\x00\x00\x01a", "\xff\xff"
	for count, want := range map[string]messages{
		"0": {copySignature + end}, "2": {copySignature + row, row, end},
	} {
		var got messages
		_, err := conn.PgConn().CopyTo(t.Context(), &got,
			"COPY (SELECT 'a' FROM generate_series(1, "+count+")) TO STDOUT (FORMAT binary)")
		if err != nil || !slices.Equal(got, want) {
			t.Errorf("%s rows: got %q, %v, want %q", count, got, err, want)
		}
	}
}
