package transaction

import (
	"context"
	"strconv"

	"juno"
)

// learnRules finds out the rules version of the ledger, once for each transaction until it is one
// that no upgrade changes anything about.
func (s *Session) learnRules(ctx context.Context) error {
	if s.coordinator.batches.Load() {
		s.rules = juno.RulesAtomic
	}
	if s.rules != 0 {
		return nil
	}
	rows, _, err := s.ask(ctx, juno.Query{
		Text: "SELECT value FROM settings WHERE name = 'rules_version'",
	})
	if err != nil {
		return err
	}
	version := 0
	if len(rows) > 0 { // nodes of earlier releases have no such row
		version, _ = strconv.Atoi(rows[0][0].Text)
	}
	s.rules = uint8(min(max(version, juno.ContractsVersion), juno.RulesAtomic))
	if s.rules == juno.RulesAtomic {
		s.coordinator.batches.Store(true)
	}
	return nil
}

// Mode returns the mode that is in force if one is wanted: Immediate on a ledger without groups.
func (s *Session) Mode(ctx context.Context, wanted Mode) (Mode, error) {
	if wanted == Immediate {
		return wanted, nil
	}
	if s.state == Idle {
		s.rules = 0
	}
	if err := s.learnRules(ctx); err != nil || s.rules < juno.RulesJournal {
		return Immediate, err
	}
	return wanted, nil
}

// Batches reports whether the ledger executes atomic batches.
func (s *Session) Batches(ctx context.Context) (bool, error) {
	_, err := s.Mode(ctx, Atomic)
	return s.rules >= juno.RulesAtomic, err
}
