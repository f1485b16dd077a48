package state

import (
	"encoding/hex"
	"slices"

	"juno"
	"juno/internal/command/journal"
)

// checkExpectations refuses a group if one of its preconditions does not hold in the state before
// it. There are three forms:
//   - expect "alice" USD version 7: exactly 7 entries have written that balance.
//   - expect "alice" state "DIGEST": the account is as the client has read it (account_state.go).
//   - expect unchanged since 120: nothing has changed after entry 120. It has no account.
func (j *journalRun) checkExpectations() error {
	for i := range j.parsed.Expect {
		e, check := &j.parsed.Expect[i], j.checkVersion
		switch {
		case e.Bound != "":
			continue // see checkExpectedBounds
		case e.Account == "":
			check = j.checkUnchanged
		case e.State != "":
			check = j.checkState
		}
		if err := check(e); err != nil {
			return err
		}
	}
	return nil
}

// checkVersion refuses a group unless a balance has had the expected number of changes.
func (j *journalRun) checkVersion(e *journal.Expectation) error {
	if _, err := j.existing(e.Account); err != nil {
		return err
	}
	// A balance in a misspelt currency would have the version 0 for ever.
	if j.progress.follows(juno.RulesShares) {
		if _, err := j.readCurrency(e.Currency); err != nil {
			return err
		}
	}
	value, err := j.view.Get(AppendBalanceKey(j.m.key[:0], e.Account, e.Currency))
	if err != nil {
		return err
	}
	b, err := balanceOf(value)
	if err != nil {
		return err
	}
	if b.Changes != e.Version {
		return refuse(juno.CodeConflict, "the balance of %s in %s has version %d, not %d",
			e.Account, e.Currency, b.Changes, e.Version)
	}
	return nil
}

// checkUnchanged refuses a group if the ledger has changed after the entry e.Since (see
// lastChange).
func (j *journalRun) checkUnchanged(e *journal.Expectation) error {
	last := j.entry.Index - 1
	if e.Since >= last {
		return nil
	}
	changed, err := j.lastChange()
	switch {
	case err != nil:
		return err
	// This happens only in a trial, whose view may be older than the progress (see lastChange).
	case changed > last:
		return refuse(juno.CodeConflict, "the ledger has changed after entry %d, and a trial "+
			"cannot tell whether it had by entry %d", e.Since, last)
	case changed > e.Since:
		return refuse(juno.CodeConflict, "entry %d changed the ledger after entry %d", changed,
			e.Since)
	}
	return nil
}

// lastChange returns the newest entry that changed an element by a command or at a deadline, or
// that raised the rules version. The records of idempotency keys and of used quotas do not count.
// The progress has no history, so in a trial that entry may be later than the trial's view.
func (r *run) lastChange() (juno.Index, error) {
	if !r.trying {
		return r.progress.quiet - 1, nil
	}
	value, err := r.view.Get(keyProgress)
	if value == nil || err != nil {
		return r.entry.Index, err
	}
	p, err := ParseProgress(value)
	return p.quiet - 1, err
}

// checkMoves refuses a group whose payments differ from its "expect moves".
func (j *journalRun) checkMoves() error {
	if j.parsed.Moves == "" {
		return nil
	}
	ops := appendJournalOps(nil, &j.fx.movements, j.fx.statements)
	if j.parsed.Moves == j.movesDigest(ops) {
		return nil
	}
	// The refusal concerns the whole group, so it must not name a statement.
	j.fx.statements = j.fx.statements[:0]
	return refuse(juno.CodeConflict, "the command would move other money than it expects")
}

const movesTag = "juno1/moves"

// movesDigest returns the digest of the command's payments, ops, as "expect moves" takes it: the
// journal.Digest, in hex, of movesTag and each payment's source, target, currency (text each) and
// amount.
//
// The text of a pending sweep, or of an Adjust with prorata, does not say what it reserves. So its
// postings follow as payments that lack the source or the target.
func (r *run) movesDigest(ops []Op) string {
	ops, postings := slices.Clip(ops), r.fx.reserved
	if r.hashesOnlyVisible() && len(r.fx.statements) > 0 {
		ops, postings = r.visibleMoves()
	}
	for _, p := range postings {
		op := Op{Target: p.Account, Currency: p.Currency, Amount: p.Amount}
		if p.Debit {
			op.Source, op.Target = op.Target, ""
		}
		ops = append(ops, op)
	}
	b := []byte(movesTag)
	for i := range ops {
		op := &ops[i]
		b = juno.AppendText(juno.AppendText(b, op.Source), op.Target)
		b = juno.AppendAmount(juno.AppendText(b, op.Currency), op.Amount)
	}
	digest := journal.DigestOf(b)
	return hex.EncodeToString(digest[:])
}
