package transaction

import (
	"context"

	"juno"
)

// This is the only file of the package that compares rules versions.

// protocol returns the protocol of the rules version that learnRules has found.
func (s *Session) protocol() protocol {
	switch batches := (batchProtocol{s}); {
	case s.rules >= juno.RulesHold:
		return keyProtocol{batches}
	case s.batches():
		return batches
	default:
		return groupProtocol{batches}
	}
}

// groups reports whether the ledger executes a group, and with that any transaction.
func (s *Session) groups() bool { return s.rules >= juno.RulesJournal }

// batches reports whether the ledger executes atomic batches and keeps payment ids.
func (s *Session) batches() bool { return s.rules >= juno.RulesAtomic }

// returnsIDs reports whether RETURNING gives a payment an id also outside a transaction.
func (s *Session) returnsIDs() bool { return s.rules >= juno.RulesParties }

// reportsSums reports whether the rules version guarantees that all nodes can report the sums of a
// trial (query.Sum).
func (s *Session) reportsSums() bool { return s.rules >= juno.RulesParties }

// learnRules finds out the rules version of the ledger, once for each transaction. Nodes of early
// releases report none, and count as juno.ContractsVersion, so that s.rules is not 0 afterwards.
func (s *Session) learnRules(ctx context.Context) error {
	if s.rules != 0 {
		return nil
	}
	version, err := s.coordinator.rules.At(ctx, s.ledger.Query, 0)
	if err == nil {
		s.rules = max(version, juno.ContractsVersion)
	}
	return err
}

// Mode returns the mode that is in force if wanted is requested. It is Immediate on a ledger
// without groups.
func (s *Session) Mode(ctx context.Context, wanted Mode) (Mode, error) {
	if wanted == Immediate {
		return wanted, nil
	}
	// Outside a block, each statement asks again, because the ledger may have been upgraded.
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

// checkWords refuses items whose verbs or clauses need juno.RulesAtomic on a ledger with earlier
// rules, which would log them as refused commands.
func (s *Session) checkWords(ctx context.Context, items []*item) error {
	for _, it := range items {
		what := it.Needs()
		if it.id != "" {
			what = "giving a " + idColumn
		}
		if what == "" {
			continue
		}
		if err := s.learnRules(ctx); err != nil || s.rules >= juno.RulesAtomic {
			return err
		}
		return fail("0A000", "%s needs rules version %d", what, juno.RulesAtomic).
			advise("An administrator runs juno upgrade.")
	}
	return nil
}
