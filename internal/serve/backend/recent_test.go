package backend

import (
	"testing"

	"juno"
	"juno/datadir"
)

func TestARecentTimeIsReadAfterThePauseOfAWriter(t *testing.T) {
	check := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	path := t.TempDir() + "/books"
	_, err := datadir.Create(path, datadir.Options{Clients: []string{"bank"}})
	check(err)
	s, err := OpenSession(Options{}, path, "")
	check(err)
	defer s.Close()
	_, err = s.SubmitEach(t.Context(), []string{`Open "a"`}, juno.Single, nil)
	check(err)
	for _, point := range []string{
		"", "AS OF (SELECT committed_at FROM commands)",
	} {
		check(s.ReleaseLock())
		rows, err := s.Query(t.Context(), juno.Query{Text: "SELECT name FROM accounts " + point})
		check(err)
		if row, ok := rows.Next(); !ok || row[0].Text != "a" || s.dir.started != (point != "") {
			t.Errorf("%q: got %v, %v; locked: %v", point, row, rows.Err(), s.dir.started)
		}
		check(rows.Close())
	}
}
