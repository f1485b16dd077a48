package state

import (
	"errors"

	"juno"
	"juno/internal/command/journal"
)

// payForced applies the postings of a forced journal entry. It books a payment that has already
// happened outside the ledger, so its payers may go below their floors, and may have the status
// blocked. In return, the signers need the authority to lift those limits.
func (j *journalRun) payForced(postings []journal.Posting) error {
	if err := j.checkBalanced(postings); err != nil {
		return err
	}
	j.m.slots = j.m.slots[:0]
	if err := j.pay(postings); err != nil {
		return err
	}
	for i := range j.m.slots {
		s := &j.m.slots[i]
		if !s.debited {
			continue
		}
		// A cosigner can allow only an ordinary debit outside the sender's scope.
		if !j.scope.Covers(s.name) {
			return refuse(juno.CodeAuth, "force debits no account outside the sender's scope")
		}
		err := j.checkMayLift(s.name, s.currency)
		if refusal, ok := errors.AsType[*Refusal](err); ok && refusal.Code == juno.CodeAuth {
			return refuse(refusal.Code, "force needs signers who could lift the floor and the "+
				"status of account %s: %s", s.name, refusal.Message)
		} else if err != nil {
			return err
		}
		s.lift()
		if err := j.liftTrees(s); err != nil {
			return err
		}
	}
	if err := j.checkPayments(); err != nil {
		return err
	}
	return j.writeSlots()
}

// checkMayLift refuses signers who could not, by a SetAccount, give an account the status open and
// a negative floor. Any negative floor needs the same authority, so it tries -1. It ignores the
// balance, so that missing authority shows at the first forced payment, and not only at the first
// overdraft. pay has already checked that the signers may debit the account.
func (j *journalRun) checkMayLift(name, currency string) error {
	a, err := j.existing(name)
	if err != nil {
		return err
	}
	if a.terms == nil {
		a.terms = &journal.Terms{Status: journal.StatusOpen}
	}
	lifted := journal.Settings{
		Name: name, Status: journal.StatusOpen,
		Floors: []journal.Limit{{Currency: currency, Amount: juno.NewAmount(-1)}},
	}
	if err := j.checkDelegated("change those"); err != nil {
		return err
	}
	if err := j.checkMaySet(a, &lifted); err != nil {
		return err
	}
	return j.checkLimits(&lifted)
}

// lift removes the floors and the status blocked from a slot. The stored account keeps them. The
// bounds go too, because they can replace the floor; the slot's tree still has them.
func (s *slot) lift() {
	s.floor = false
	if s.terms == nil {
		return
	}
	// Accounts share their terms, so change a copy.
	s.terms = new(*s.terms)
	s.terms.Floors, s.terms.Mins, s.terms.Maxes = nil, nil, nil
	if s.terms.Status == journal.StatusBlocked {
		s.terms.Status = journal.StatusOpen
	}
}
