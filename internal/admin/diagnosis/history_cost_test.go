package diagnosis

import (
	"strings"
	"testing"

	"juno"
)

func TestHistoryCost(t *testing.T) {
	// Each letter is one node. The first node leaves.
	kinds := map[rune]juno.HistoryReport{
		'w': {LogFrom: 1, From: 1, LogKept: "all"}, // whole
		'e': {LogFrom: 1, From: 1, LogKept: "all"}, // empty, because it has only just started
		'a': {LogFrom: 900, From: 1, LogKept: "archived", Verified: 950},
		'r': {LogFrom: 900, From: 900, LogKept: "archived", Rebuild: "at entry 0"},
		'c': {LogFrom: 900, From: 1, LogKept: "certified"},
		'd': {LogFrom: 800, From: 1, LogKept: "certified"},
		'n': {LogFrom: 900, From: 900, LogKept: "certified"}, // new
		'l': {},                                              // asked by a limited reader
		'-': {},                                              // silent
	}
	for cluster, warns := range map[string]bool{
		"wwww": false, "-www": false, "wwrr": false, "waaa": false, "-arr": false, "rrrr": false,
		"dccc": false, "-nnn": false, "llll": false, "w---": false, "nnnn": false,
		"wrrr": true, "arrr": true, "-rrr": true, "werr": true, "w-rr": true, "cnnn": true,
		"wccc": true,
	} {
		before, nodes := voters("aaaa")
		for i, kind := range cluster {
			before.Voters[i].Public[0] = 1
			nodes[i].Report.History = kinds[kind]
			if kind == '-' {
				nodes[i].Err = juno.ErrNoQuorum
			} else if kind != 'e' {
				nodes[i].Report.Executed = 1000
			}
		}
		if got := HistoryCost(before, before, nodes); got != "" {
			t.Errorf("%s, and no node leaves: %s", cluster, got)
		}
		removed := &juno.EpochConfig{Voters: before.Voters[1:]}
		replaced := &juno.EpochConfig{Voters: append([]juno.Member{{ID: 1}}, removed.Voters...)}
		for _, next := range []*juno.EpochConfig{removed, replaced} {
			got := HistoryCost(before, next, nodes)
			named := strings.HasPrefix(got, "node1 ") && strings.Contains(got, "up to 899,")
			if named != warns || !warns && got != "" {
				t.Errorf("%s: got %q, want a warning: %v", cluster, got, warns)
			}
		}
	}
}
