//go:build unix

package backend

import (
	"path/filepath"
	"testing"

	"juno"
	"juno/datadir"
)

// The holder of a directory does not tell a limited client the hash of its head.
func TestLimitedClientReadsAfterWritingThroughTheHolder(t *testing.T) {
	check := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	path, o := filepath.Join(t.TempDir(), "books"), Options{Err: t.Output()}
	_, err := datadir.Create(path, datadir.Options{Clients: []string{"bank", "kiosk"}})
	check(err)
	ledger, err := OpenLedger(o, path)
	check(err)
	defer func() { check(ledger.Close()) }()
	stop, err := Share(ledger, func(err error) { t.Error(err) })
	check(err)
	defer stop()
	for n, step := range []struct{ client, command string }{
		{"bank", `Group { Open "kiosk" owner "kiosk"; SetScope "kiosk" "kiosk" }`},
		{"kiosk", `Open "kiosk:till"`},
	} {
		s, err := OpenSession(o, path, step.client)
		check(err)
		defer func() { check(s.Close()) }()
		check(s.Open())
		all, err := s.SubmitEach(t.Context(), []string{step.command}, juno.Single, nil)
		check(err)
		check(all[0].Err)
		count := juno.Query{Text: "SELECT count(*) FROM accounts WHERE name LIKE 'kiosk%'"}
		got, err := OneInteger(t.Context(), s, count)
		check(err)
		if want := int64(n + 1); got != want {
			t.Errorf("%s sees %d accounts after its write, want %d", step.client, got, want)
		}
	}
}
