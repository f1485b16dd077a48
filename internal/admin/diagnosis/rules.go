package diagnosis

import (
	"fmt"

	"juno"
	"juno/internal/write/typed"
)

// OldRules asks for the upgrade of a ledger whose rules version is too old for the front ends. It
// returns "" for any other version. dir is the directory to name, as a word of a shell.
func OldRules(version int, members *juno.EpochConfig, dir string) string {
	if typed.CheckRules(version) == nil {
		return ""
	}
	return fmt.Sprintf("the ledger has rules version %d, so it takes no writes other than plain "+
		"command texts; %s", version, howToUpgrade(members, dir))
}

// WeakTokens is like OldRules, for a ledger that works but cannot limit its tokens.
func WeakTokens(version int, members *juno.EpochConfig, dir string) string {
	if version >= juno.RulesControls || typed.CheckRules(version) != nil {
		return ""
	}
	return fmt.Sprintf("the ledger has rules version %d, so a submit token has all rights of its "+
		"gateway's client; give the role admin to the tokens that need them, and then %s", version,
		howToUpgrade(members, dir))
}

func howToUpgrade(members *juno.EpochConfig, dir string) string {
	if members.AdminThreshold == 0 {
		return "stop the process that serves it, and run: juno upgrade " + dir
	}
	return "run juno upgrade --connect DIR, where DIR is the client directory that has an " +
		"administrator's key"
}

// checkRules asks for an upgrade unless some node has executed one. The others may only be behind.
func (s *Cluster) checkRules() {
	version := -1
	for _, n := range s.answering() {
		// A stalled node may be unable to read its state, and then reports the version 0.
		if n.Report.Stalled == "" {
			version = max(version, n.Report.Rules)
		}
	}
	if text := OldRules(version, s.Config, "DIR"); text != "" && version >= 0 {
		s.add(ExitOldRules, nil, "%s", text)
	}
	if text := WeakTokens(version, s.Config, "DIR"); text != "" {
		s.Notes = append(s.Notes, Problem{Text: text})
	}
}
