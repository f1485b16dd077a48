package main

import (
	"strings"
	"testing"

	"juno"
	"juno/client"
)

// A voter that cannot run the new rules would stop at the upgrade's entry.
func TestVoterWithOlderRulesBlocksAnUpgrade(t *testing.T) {
	rules := int(juno.RulesVersion())
	var voter client.NodeStatus
	voter.Report.RulesMax = rules
	if err := upgradeObstacle(&voter, rules); err != nil {
		t.Errorf("a voter that knows the rules: %v", err)
	}
	voter.Report.RulesMax = rules - 1
	const want = "cannot run rules version"
	if err := upgradeObstacle(&voter, rules); err == nil || !strings.Contains(err.Error(), want) {
		t.Errorf("a voter that lacks the rules: got %v, want %q", err, want)
	}
}
