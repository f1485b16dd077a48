package state

import (
	"juno"
	"juno/db/effects"
	"juno/db/hopper"
	"juno/internal/command/journal"
)

// book executes the i-th statement, which is of a kind that may have a reference. It fills in the
// postings of the statement where the text does not list them, and then stores the reference.
func (j *journalRun) book(i int, st *effects.Applied) error {
	e := &st.Entry
	if err := j.checkUnused(i); err != nil {
		return err
	}
	// An entry without a date is dated by its commit day, which is never closed.
	if e.Date != 0 {
		if err := j.admitDate(e.Date); err != nil {
			return err
		}
	}
	// The value of this statement will begin at this offset in the value of the command.
	valueAt := len(j.value)
	if e.Sweeps() {
		if err := j.sweep(i, st); err != nil {
			return err
		}
	}
	var err error
	switch {
	case e.Program != "":
		err = j.runProgram(i, st, juno.LanguageHopper, e.Program)
	case st.Verb == journal.Reverse:
		err = j.reverse(i, st)
	// This is a Post that places a pending entry.
	case e.Hold != nil:
		err = j.place(i, e)
	case st.Verb == journal.Annotate:
		err = j.annotate(st.Target, e.Tags[0])
	case st.Verb == journal.SetPrice:
		err = j.setPrice(st.Price)
	case st.Verb == journal.Assert:
		err = j.assert(st.Assertion)
	// The remaining statements with a target are Capture, Adjust and Void.
	case st.Target != nil:
		err = j.settle(i, st)
	case e.Force:
		err = j.payForced(e.Postings)
	default:
		err = j.post(e.Postings)
	}
	if err == nil && st.Pays() && j.isFuture(e.Date) {
		err = j.sumFuture(e.Date, e.Postings)
	}
	if err == nil && e.Program == "" && j.unified() {
		err = j.warnOfDate(i, st)
	}
	if err != nil {
		return err
	}
	if e.Reference == "" {
		return j.keepByID(i, st)
	}
	ref := j.newReference(i, st)
	ref.Content = j.content(i)
	// The statement may later be sent again on its own, and its replay then needs its own value.
	if e.Reference != j.lead && j.progress.follows(juno.RulesHold) {
		ref.Value = string(j.value[valueAt:])
	} else if len(j.value) > 0 && j.isLoneSweep() {
		ref.Value = string(j.value)
	}
	return j.putReference(e.Reference, &ref)
}

// newReference returns the record of the i-th statement, with the fields that a later reversal
// needs.
func (j *journalRun) newReference(i int, st *effects.Applied) journal.Reference {
	ref := journal.Reference{Statement: i, Date: j.dated, Refunds: j.refunds[i]}
	if st.Pays() {
		ref.Postings, ref.Contracted = st.Entry.Postings, j.unified() && isContracted(st)
	}
	return ref
}

// runProgram executes the program of the i-th statement, a "Post … run" or a Do.
func (j *journalRun) runProgram(
	i int, st *effects.Applied, language juno.Language, text string,
) error {
	// A limit of 0 would mean the default limit. No program that pays is cheap enough for a limit
	// of 1.
	out, err := j.interpret(language, st.Entry.Memo, text, max(j.gas-j.did.Gas, 1))
	if err != nil {
		return err
	}
	value, fits := "", true
	if out.Err == nil && out.Value != (hopper.Unit{}) {
		if value, fits = hopper.FormatWithin(out.Value, j.valueBytesMax()); !fits {
			out.Err = atStart(juno.CodeSize, valueTooLong)
		}
	}
	if j.did.Gas += out.Gas; out.Err != nil {
		j.did.Err = out.Err
		return errProgram
	}
	st.Ops, j.did.Diff = out.Ops, append(j.did.Diff, out.Diff...)
	// The postings of a "Post … run" are the payments that its program has made.
	for n := 0; n < len(out.Ops) && st.Verb == journal.Post; n++ {
		st.Entry.Postings = effects.AppendPostings(st.Entry.Postings, &out.Ops[n])
	}
	if err := j.answer(i, j.notify(j.unclaimedNotice(out), value)); err != nil {
		return err
	}
	return j.record(i, out.Ops)
}

// checkBalanced refuses postings whose debits and credits differ.
func (r *run) checkBalanced(postings []journal.Posting) error {
	currency, excess, err := journal.Imbalance(postings)
	if err != nil {
		return refuse(juno.CodeNumSize, "the sum in %s needs more than %d bits", currency,
			juno.AmountBitsMax)
	}
	if currency == "" {
		return nil
	}
	more, less := "debits", "credits"
	if excess.Sign() < 0 {
		more, less = less, more
	}
	return r.refuseIn(currency, juno.CodeBalance,
		"the entry does not balance: %s exceed %s by %s %s", more, less, excess.Abs(), currency)
}

// post applies the postings of a journal entry, which must balance. The limits are checked after
// all of them.
func (j *journalRun) post(postings []journal.Posting) error {
	if err := j.checkBalanced(postings); err != nil {
		return err
	}
	if j.unified() {
		return j.payEntry(postings)
	}
	j.m.changes = j.m.changes[:0]
	for i := range postings {
		if err := j.apply(&postings[i]); err != nil {
			return err
		}
	}
	for i := range j.m.changes {
		if err := j.checkChange(&j.m.changes[i]); err != nil {
			return err
		}
	}
	return nil
}

// apply writes the balance after one posting, and records the change for the check of the limits.
// It serves only juno.RulesJournal: later rules use pay.
func (j *journalRun) apply(p *journal.Posting) error {
	if reserved(p.Account) {
		return refuseReserved(p.Account)
	}
	if p.Debit {
		if err := within(j.scope, "debit account", p.Account); err != nil {
			return err
		}
	}
	if err := j.currency(p.Currency, p.Amount, false); err != nil {
		return err
	}
	j.m.slots = j.m.slots[:0]
	if _, err := j.slot(p.Account, p.Currency); err != nil {
		return err
	}
	s := &j.m.slots[0]
	if !s.exists {
		return j.refuseMissing(p.Account)
	}
	if p.Debit {
		if err := j.checkDebit(s); err != nil {
			return err
		}
	}
	after, err := s.balance.Amount.Add(p.Change())
	if err != nil {
		return refuseRange(p.Account, &Op{Currency: p.Currency})
	}
	j.change(s, p.Currency).after = after
	return j.putBalance(AppendBalanceKey(j.m.key[:0], p.Account, p.Currency), s.before, after)
}

// change returns the journal entry's change of a balance, which it creates at the first call for
// that balance.
func (j *journalRun) change(s *slot, currency string) *balanceChange {
	for i := range j.m.changes {
		if c := &j.m.changes[i]; c.account == s.name && c.currency == currency {
			return c
		}
	}
	j.m.changes = append(j.m.changes, balanceChange{
		account: s.name, currency: currency, before: s.balance.Amount, floor: s.floor,
		terms: s.terms,
	})
	return &j.m.changes[len(j.m.changes)-1]
}

// checkDebit refuses signers who may not debit an account. Unlike mayDebit, it also accepts the
// owner as a cosigner.
func (r *run) checkDebit(s *slot) error {
	if s.guard == nil && (s.public || s.owner == r.client) {
		return nil
	}
	g := (&Account{Owner: s.owner, Guard: s.guard}).DebitGuard()
	if ok, err := r.authorized(g); ok || err != nil {
		return err
	}
	if r.unified() {
		return refusalOf(r.refuseSigners(s.name, g))
	}
	return r.refuseDebit(s)
}

func (j *journalRun) refuseMissing(account string) *Refusal {
	return j.missing(account, "create it with Open "+journal.Quote(account))
}
