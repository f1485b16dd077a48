package diagnosis

import (
	"slices"
	"strings"
	"testing"

	"juno"
)

func TestQuorumCost(t *testing.T) {
	remove := func(c *juno.EpochConfig) { c.Voters = slices.Delete(c.Voters, 2, 3) }
	move := func(c *juno.EpochConfig) { c.Voters[2].Address = "elsewhere:1" }
	replace := func(c *juno.EpochConfig) { c.Voters[2].Public[0] = 1 }
	for name, c := range map[string]struct {
		change func(*juno.EpochConfig) // of node3
		silent juno.NodeID
		heard  bool
		engine string
		want   string
	}{
		"move, one down":       {move, 4, false, "", "2 of 4 voters run, and 3"},
		"replace another":      {replace, 4, false, "", "node3, node4"},
		"replace the lost one": {replace, 3, false, "", ""},
		"behind a firewall":    {move, 4, true, "", ""},
		"remove":               {remove, 4, false, "", ""},
		"remove on CometBFT":   {remove, 4, false, "cometbft", "2 of 3 voters run, and 3"},
	} {
		before, nodes := voters("aaaa")
		next, _ := voters("aaaa")
		c.change(next)
		for i := range nodes {
			nodes[i].Report.Engine = c.engine
			nodes[i].Report.Peers = []juno.PeerReport{{Node: c.silent, Connected: c.heard}}
		}
		nodes[c.silent-1].Err = juno.ErrNoQuorum
		got := QuorumCost(before, next, nodes)
		if !strings.Contains(got, c.want) || c.want == "" && got != "" {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}
