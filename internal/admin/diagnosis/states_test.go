package diagnosis

import (
	"strings"
	"testing"

	"juno"
	"juno/client"
)

// voters returns the answers of healthy voters with the states that the letters name.
func voters(states string) (*juno.EpochConfig, []client.NodeStatus) {
	config, all := &juno.EpochConfig{}, make([]client.NodeStatus, len(states))
	for i := range all {
		all[i].Node.ID, all[i].Voter = juno.NodeID(i+1), true
		all[i].Report = juno.NodeReport{
			Rules:     int(juno.RulesVersion()),
			Reachable: true, DiskFreeBytes: -1, State: juno.Hash{states[i]},
		}
		config.Voters = append(config.Voters, juno.Member{ID: all[i].Node.ID})
	}
	return config, all
}

func TestTheMinorityIsNamed(t *testing.T) {
	for states, want := range map[string]string{
		"aaaa": "", "baaa": "node1;", "aaba": "node3;", "abca": "node2;node3;", "aabb": ";;",
		"ab": ";",
	} {
		config, all := voters(states)
		got := ""
		for _, p := range New(juno.ClusterID{}, config, all, 0).Problems {
			got += p.Node + ";"
			stops := strings.Contains(p.Text, "stop all")
			if p.Code != ExitContradiction || stops != (p.Node == "") {
				t.Errorf("%s: %+v", states, p)
			}
		}
		if got != want {
			t.Errorf("%s: problems of %q, want %q", states, got, want)
		}
	}
}

func TestOneHaltedNodeIsNoHalt(t *testing.T) {
	config, all := voters("aaaa")
	all[0].Report.Halted = true
	if s := New(juno.ClusterID{}, config, all, 0); s.Code() != ExitBehind {
		t.Errorf("one halted node: %+v", s.Problems)
	}
	all[1].Report.Halted = true
	if s := New(juno.ClusterID{}, config, all, 0); s.Code() != ExitHalted {
		t.Errorf("two halted nodes: %+v", s.Problems)
	}
}

func TestOldRulesAskForAnUpgrade(t *testing.T) {
	config, all := voters("aaaa")
	for i := range 3 {
		all[i].Report.Rules = juno.RulesHold
	}
	if s := New(juno.ClusterID{}, config, all, 0); len(s.Problems) > 0 {
		t.Errorf("one node has executed the upgrade: %v", s.Problems)
	}
	all[3].Report.Rules = juno.RulesHold
	if s := New(juno.ClusterID{}, config, all, 0); s.Code() != ExitOldRules || s.Transient(0) {
		t.Errorf("problems %v, transient: %t", s.Problems, s.Transient(0))
	}
}
