package gateway

import (
	"net/http"
	"path/filepath"
	"slices"
	"sync/atomic"
	"testing"
)

func TestClientsSignEachAsOneBatch(t *testing.T) {
	dear := inner("post", pay("alice", "bob", "900"))
	calls := slices.Concat(everyCall, []any{dear, inner("command", "(+ 1 2)"), dear})
	eachLibrary(t, func(t *testing.T, d *driver) {
		var outcomes [2][]struct{ Status, Code, Message, Value string }
		s := signingSite(t)
		s.options.Sign = nil
		var batches atomic.Int64
		l := d.open(s, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if r.URL.Path == "/v1/batches/each" {
				batches.Add(1)
			}
			s.ServeHTTP(w, r)
		}), true)
		l.get(&outcomes[0], "apply_each", calls...)
		if got := batches.Load(); got != 2 { // the program begins a second batch
			t.Errorf("%d batches, want 2", got)
		}
		s.wantCell("17.5", bobBalance)

		// A batch has no cosigners, so a cosigned list is sent one command at a time.
		s = signingSite(t)
		bob := filepath.Join(s.ledger.Directory().Path, "keys", "bob.key")
		d.open(s, s, true).get(&outcomes[1], "with_options", inner("apply_each", calls...),
			named{"cosigners": []string{bob}})
		s.wantCell("17.5", bobBalance)
		if len(outcomes[0]) != len(calls) || !slices.Equal(outcomes[0], outcomes[1]) {
			t.Errorf("in batches: %+v\none by one: %+v", outcomes[0], outcomes[1])
		}
	})
}

func TestClientsContinueEachBeyondItsBudget(t *testing.T) {
	calls := slices.Repeat([]any{inner("command", "ObserveAccounts")}, 1030)
	eachLibrary(t, func(t *testing.T, d *driver) {
		s := signingSite(t)
		var got []outcome
		d.open(s, s, true).get(&got, "apply_each", calls...)
		wrong := func(o outcome) bool { return o.Status != statusApplied || o.Time < got[0].Time }
		over := s.count("SELECT count(*) FROM commands WHERE error_code = 'E-BATCH'")
		if i := slices.IndexFunc(got, wrong); len(got) != len(calls) || i >= 0 || over == 0 {
			t.Errorf("%d outcomes, first wrong one %d, %d beyond a budget", len(got), i, over)
		}
	})
}
