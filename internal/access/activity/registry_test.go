package activity

import (
	"slices"
	"testing"

	"juno/internal/access/caller"
)

// Visible is behind pg_stat_activity, and Find behind pg_cancel_backend and pg_terminate_backend.
func TestSessionsReachOnlyTheirOwnToken(t *testing.T) {
	r := &Registry{}
	open := func(token string, monitor bool) *Session {
		who := &caller.Caller{Token: token, Rights: caller.Rights{Monitor: monitor}}
		s := r.Open(Client{Caller: who})
		t.Cleanup(s.Close)
		return s
	}
	web, webAgain, bi := open("web", false), open("web", false), open("bi", false)
	monitor := open("ops", true)
	all := []*Session{web, webAgain, bi, monitor}
	for s, reached := range map[*Session][]*Session{web: {web, webAgain}, bi: {bi}, monitor: all} {
		for _, other := range all {
			sees, finds := slices.Contains(s.Visible(), other), s.Find(other.Process) == other
			if want := slices.Contains(reached, other); sees != want || finds != want {
				t.Errorf("%s and a session of %s: visible is %t and found is %t, want %t",
					s.Caller.Token, other.Caller.Token, sees, finds, want)
			}
		}
	}
}
