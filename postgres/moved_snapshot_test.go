package postgres

import "testing"

// A write that is sent at once moves the snapshot of its transaction. A balance that was read
// before that must still be compared with the value that the application has seen.
func TestRepeatableReadAfterAWriteThatWasSentAtOnce(t *testing.T) {
	const (
		named      = "SELECT balance FROM accounts WHERE name = 'w'"
		everything = "SELECT sum(balance) FROM accounts WHERE currency = 'USD'"
		unrelated  = "PAY ('y', 'z', 1, 'USD') RETURNING log_index"
		own        = "PAY ('w', 'z', 1, 'USD') RETURNING log_index"
		concurrent = "PAY ('w', 'x', 5, 'USD')"
		elsewhere  = "PAY ('x', 'v', 5, 'USD')"
	)
	ledger, alice := shop(t)
	for _, name := range []string{"v", "w", "x", "y", "z"} {
		ledger.send(t, `Open "`+name+`" floor none`)
	}
	url := listen(t, ledger, Options{Sign: alice})
	for name, c := range map[string]struct {
		// The other session runs concurrent and elsewhere, and the transaction runs the rest.
		steps []string
		want  string
	}{
		"lost update":           {[]string{named, concurrent, unrelated}, "40001"},
		"unconfined query":      {[]string{everything, concurrent, unrelated}, "40001"},
		"after its own write":   {[]string{named, own, concurrent, unrelated}, "40001"},
		"only its own writes":   {[]string{named, own, unrelated, own}, ""},
		"another account":       {[]string{everything, elsewhere, own, unrelated}, ""},
		"read after the change": {[]string{unrelated, concurrent, unrelated, named}, ""},
		"never read":            {[]string{unrelated, concurrent, unrelated}, ""},
	} {
		t.Run(name, func(t *testing.T) {
			conn, other := connect(t, url), connect(t, url)
			wantAnswer(t, conn, "SET juno.transactions = atomic; "+
				"BEGIN ISOLATION LEVEL REPEATABLE READ", "SET\nBEGIN\n")
			for _, step := range append(c.steps, "PAY ('w', 'z', 2, 'USD')") {
				session := conn
				if step == concurrent || step == elsewhere {
					session = other
				}
				if _, err := session.Exec(t.Context(), shorthands.Replace(step)); err != nil {
					t.Fatalf("%s: %v", step, err)
				}
			}
			got := ""
			if _, err := conn.Exec(t.Context(), "COMMIT"); err != nil {
				got = stateOf(err)
			}
			if got != c.want {
				t.Errorf("COMMIT ends with %q, want %q", got, c.want)
			}
		})
	}
}
