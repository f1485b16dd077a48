package verify

import (
	"testing"

	"juno"
)

// A certificate proves its own entry and the earlier ones, but not a later base state.
func TestAttestedProvesTheHead(t *testing.T) {
	proven := &ProvenPosition{pos: juno.Pos{Index: 5}, nodes: []juno.NodeID{1, 2, 3}}
	base := func(i juno.Index) *ProvenState { return &ProvenState{pos: juno.Pos{Index: i}} }
	for name, c := range map[string]struct {
		verdict Verdict
		voters  int
	}{
		"an earlier base":  {Verdict{Base: base(4)}, 3},
		"the same base":    {Verdict{Base: base(5)}, 3},
		"a later base":     {Verdict{Base: base(6)}, 0},
		"witnessed before": {Verdict{Witnessed: &juno.Pos{Index: 3}}, 3},
	} {
		c.verdict.Proven = proven
		if got := c.verdict.Record().Attested; len(got) != c.voters {
			t.Errorf("%s: attested by %v, want %d voters", name, got, c.voters)
		}
	}
}
