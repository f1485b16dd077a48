package forge

import "testing"

// TestOpinionsOnAtomicBatches wants every verifier to accept an atomic batch only if it is whole,
// has one time, and the rules allow it.
func TestOpinionsOnAtomicBatches(t *testing.T) {
	others := newOpinions(t)
	sound := committedLog(atomicRules, func(l *keyLog) { l.atomic(0) })
	cases := []ruleForgery{{"", anExport, sound}}
	for _, c := range keyForgeries {
		if c.rule == "atomic-rules" || c.rule == "atomic-time" || c.rule == "atomic-whole" {
			cases = append(cases, c)
		}
	}
	for _, c := range cases {
		n := c.try(t, scratchDir(t), func(f *forger, run func() *outcome) bool {
			want := c.rule == ""
			if out := run(); out.verified != want {
				t.Errorf("%q: Go: %s", c.rule, out)
			}
			for _, said := range others.on(t, "export/"+pinned(f), f.p.exportFile()) {
				if (said.Refused == "") != want {
					t.Errorf("%q: %s: %q, %q", c.rule, said.Language, said.Refused, said.Proven)
				}
			}
			return false
		})
		if n == 0 {
			t.Errorf("%q: no ledger fits", c.rule)
		}
	}
}
