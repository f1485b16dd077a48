package state

import (
	"cmp"
	"errors"
	"slices"

	"juno"
	"juno/db/effects"
	"juno/db/hopper"
	"juno/internal/command/journal"
)

// pendingEntry is a decoded pending entry. name is the name that it is stored under, and before is
// the value that it was read from.
type pendingEntry struct {
	journal.Pending
	name   journal.Name
	before []byte
}

func (r *run) pendingKey(q journal.Name) []byte {
	return journal.AppendPairKey(r.m.key[:0], journal.PendingPrefix, q.Reference, q.Client)
}

// pendingEntry returns the pending entry with a name, also if it has ended. It returns nil if there
// never was one.
func (r *run) pendingEntry(q journal.Name) (*pendingEntry, error) {
	value, err := r.view.Get(r.pendingKey(q))
	if value == nil || err != nil {
		return nil, err
	}
	p := &pendingEntry{name: q, before: value}
	p.Pending, err = journal.ParsePending(value)
	return p, err
}

func (r *run) putPending(p *pendingEntry) {
	r.m.staged.put(r.pendingKey(p.name), p.before, journal.AppendPending(r.m.value[:0], &p.Pending))
}

// lines returns the postings that a capture of the whole pending amount would book. p.Postings has
// one sum for each side, and p.Lines the postings as they were written, if those differ.
func (p *pendingEntry) lines() []journal.Posting {
	if len(p.Lines) > 0 {
		return p.Lines
	}
	return journal.WithoutZeros(p.Postings)
}

// setLines stores the pending postings as they were written. It stores nothing if the sums in
// p.Postings, after journal.WithoutZeros, have the same sides in the same order, or under the rules
// before juno.RulesHold.
func (r *run) setLines(p *pendingEntry, lines []journal.Posting) {
	same := func(a, b journal.Posting) bool { return a.Side() == b.Side() }
	p.Lines = nil
	if r.progress.follows(juno.RulesHold) && !slices.EqualFunc(lines, p.lines(), same) {
		p.Lines = lines
	}
}

// place executes the i-th statement, a Post that places a pending entry.
func (j *journalRun) place(i int, e *journal.Entry) error {
	if err := j.checkBalanced(e.Postings); err != nil {
		return err
	}
	// Check each posting, because a sum may fit the scale of its currency although its parts do
	// not.
	for _, p := range e.Postings {
		if err := j.currency(p.Currency, p.Amount, false); err != nil {
			return err
		}
	}
	postings, err := journal.Summed(e.Postings)
	if err != nil {
		return refuseSum
	}
	if len(postings) > journal.PendingPostingsMax {
		return refuse(juno.CodeSize, "a pending entry has at most %d postings",
			journal.PendingPostingsMax)
	}
	p := &pendingEntry{name: journal.Name{Reference: e.Reference, Client: j.client}}
	p.Pending = journal.Pending{
		State: journal.StatePending, Scheduled: e.Hold.Scheduled,
		Holder: cmp.Or(e.Hold.Holder, j.client), Index: j.entry.Index, Time: j.entry.Time,
		Memo: e.Memo, Tags: e.Tags, Postings: postings,
		Captured: make([]juno.Amount, len(postings)),
		Authored: j.scope.Limited() && j.progress.follows(juno.RulesShares),
	}
	j.setLines(p, e.Postings)
	j.noteSigners(p)
	if err := j.checkClient(p.Holder); err != nil {
		return err
	}
	if err := j.reserve(p, postings); err != nil {
		return err
	}
	if err := j.setDeadline(i, p, e.Hold.Deadline); err != nil {
		return err
	}
	j.putPending(p)
	return nil
}

// setDeadline gives a pending entry the deadline of the i-th statement, if that has one.
func (j *journalRun) setDeadline(i int, p *pendingEntry, d journal.Deadline) error {
	at := d.At(j.entry.Time)
	switch passed, err := j.hasPassed(at); {
	case at == 0 || at == p.Expires || err != nil:
		return err
	case passed:
		return refuse(juno.CodeDeadline, "the deadline %s has passed: the ledger's time is %s",
			journal.FormatTime(at), journal.FormatTime(j.entry.Time))
	}
	p.Expires = at
	j.enqueue(journal.Place{Time: at, Index: j.entry.Index, Statement: i}, p.name)
	// While deadlines are held, a deadline that is set now cannot pass either. That may be
	// intended, if the command is sent again after a restore, and the ledger cannot tell. So it
	// only warns.
	if j.heldAt != 0 && at > j.entry.Time {
		return j.warn(i, "deadlines are held, so this one does not pass before juno resume")
	}
	return nil
}

// settle executes a Capture, an Adjust or a Void, the i-th statement.
func (j *journalRun) settle(i int, st *effects.Applied) error {
	p, err := j.findPending(st)
	if err != nil {
		return err
	}
	j.cost += int64(scannedCost * len(p.Postings))
	if err := j.chargeElement(p.before); err != nil {
		return err
	}
	switch st.Verb {
	case journal.Capture:
		err = j.capture(i, p, st)
	case journal.Adjust:
		if st.Entry.Prorata {
			err = j.adjustProrata(i, p, st)
		} else {
			err = j.adjustPending(i, p, &st.Statement)
		}
	default:
		err = j.void(p)
	}
	if err != nil {
		return err
	}
	if st.Entry.HasPart() && j.client != p.name.Client {
		p.Authored = false
	}
	j.putPending(p)
	// The text does not name the client whose entry was found, so the result must record it.
	if st.Found != "" {
		return j.record(i, nil)
	}
	return nil
}

// mayKnow reports whether the signers may learn that a pending entry exists.
func (j *journalRun) mayKnow(p *pendingEntry) bool {
	holds := func(k *juno.KeyRecord) bool { return k.Subject == p.Holder }
	covered := func(l journal.Posting) bool { return j.scope.Covers(l.Account) }
	return j.owns(p.name.Client) || j.owns(p.Holder) ||
		slices.ContainsFunc(j.cosigners, holds) || slices.ContainsFunc(p.Postings, covered)
}

// checkHolder refuses the signers unless they include the holder of a pending entry, or satisfy the
// guard other, which may be nil. The text deed names the action in the refusal.
func (j *journalRun) checkHolder(p *pendingEntry, other *hopper.Guard, deed string) error {
	// The client may hold the entry for another of its tokens (authority.go).
	if j.confined() {
		if err := j.checkPayersInScope(p, p.Postings); err != nil {
			return err
		}
	}
	if p.Holder == j.client {
		return nil
	}
	g := hopper.ClientGuard(p.Holder)
	if other != nil {
		g = &hopper.Guard{Kind: hopper.GuardAny, Parts: []*hopper.Guard{g, other}}
	}
	if ok, err := j.authorized(g); ok || err != nil {
		return err
	}
	if j.scope.Limited() && j.client != p.name.Client {
		return refuse(juno.CodeAuth, "only its holder may %s %q", deed, p.name.Reference)
	}
	return refuse(juno.CodeAuth, "only its holder %s may %s %q", p.Holder, deed, p.name.Reference)
}

// checkOpen refuses a pending entry that has ended. A deadline that has passed (see hasPassed) ends
// it at once, even before the ledger has released or captured it.
func (j *journalRun) checkOpen(p *pendingEntry) error {
	name := p.name.Reference
	switch over, err := j.hasPassed(p.Expires); {
	case err != nil:
		return err
	case p.State == journal.StateCaptured || p.State == journal.StateVoided:
		return refuse(juno.CodeSettled, "%q was %s by %s", name, p.State,
			j.writerOf(j.pendingKey(p.name), p.Ended))
	case over && p.Scheduled && p.State == journal.StatePending:
		return refuse(juno.CodeDeadline, "%q was due at %s, and the ledger is capturing it",
			name, journal.FormatTime(p.Expires))
	case over || p.State == journal.StateExpired:
		return refuse(juno.CodeDeadline, "%q expired at %s", name, journal.FormatTime(p.Expires))
	}
	return nil
}

// checkPayable refuses a pending entry that has ended, or that can only be voided or expire.
func (j *journalRun) checkPayable(p *pendingEntry) error {
	if err := j.checkOpen(p); err != nil {
		return err
	}
	return j.checkUnrevoked(p)
}

func (j *journalRun) void(p *pendingEntry) error {
	if err := j.checkMayVoid(p); err != nil {
		return err
	}
	if err := j.checkOpen(p); err != nil {
		return err
	}
	return j.end(p, journal.StateVoided)
}

// checkMayVoid refuses signers who are not the holder, an operator or, since juno.RulesParties, the
// sole payee.
func (j *journalRun) checkMayVoid(p *pendingEntry) error {
	err := j.checkHolder(p, hopper.OperatorGuard(), "void")
	if _, refused := errors.AsType[*Refusal](err); refused &&
		j.progress.follows(juno.RulesParties) {
		if payee, err := j.isSolePayee(p); payee || err != nil {
			return err
		}
	}
	return err
}

// isSolePayee reports whether the signers own every account that a pending entry credits, and no
// account that it debits. Here they own an account if they satisfy its DebitGuard. Without the
// second condition, a payer could take back money that it has pledged between its own accounts. The
// credited accounts must also be in the sender's scope.
func (j *journalRun) isSolePayee(p *pendingEntry) (receives bool, _ error) {
	// The postings come from the state, so their guards are charged as for a reversal.
	j.chargeReversal(p.Postings)
	for _, l := range journal.WithoutZeros(p.Postings) {
		a, err := j.account(l.Account)
		if a == nil || err != nil || !l.Debit && !j.scope.Covers(l.Account) {
			return false, err
		}
		// The signers must own the account of a credit, and must not own the account of a debit.
		if owns, err := j.authorized(a.DebitGuard()); owns == l.Debit || err != nil {
			return false, err
		}
		receives = receives || !l.Debit
	}
	return receives, nil
}

// end releases the amount that is still pending, and gives a pending entry its final state.
func (r *run) end(p *pendingEntry, state journal.State) error {
	// A forced capture can follow the expiry, which has already released the amount.
	released := p.State == journal.StateExpired
	p.State, p.Ended = state, r.entry.Index
	// No capture can follow, so the fields that only a capture needs are dropped.
	if state != journal.StateExpired {
		p.Lines, p.Unfunded, p.Weights, p.Shared = nil, nil, nil, nil
	}
	if released {
		return nil
	}
	return r.release(p.Postings)
}

// exchanges reports whether a pending entry has postings in several currencies. Its holder alone
// must not change the rates between them (pending_exchange.go).
func (p *pendingEntry) exchanges() bool {
	return slices.ContainsFunc(p.Postings, func(l journal.Posting) bool {
		return l.Currency != p.Postings[0].Currency
	})
}

// adjustPending executes an Adjust, the i-th statement. A change that asks more of the payers needs
// their authority. A change that leaves the holder with less needs the holder's authority.
func (j *journalRun) adjustPending(i int, p *pendingEntry, st *journal.Statement) (err error) {
	wanted := p.Postings
	if st.Entry.HasPart() {
		if wanted, err = j.partOfPending(p, "", st); err != nil {
			return err
		}
	}
	raised, lowered := risesAndFalls(p.Postings, wanted)
	at := st.Target.Deadline.At(j.entry.Time)
	moved := at != 0 && at != p.Expires
	later := moved && p.Expires != 0 && at > p.Expires
	lowers := !journal.AllZero(lowered)
	// The payers must agree to a later deadline, to a higher amount, and to any lower amount in an
	// exchange.
	needsPayers := later || !journal.AllZero(raised) || (lowers && p.exchanges())
	// The holder must agree unless the change only asks more of the payers. A later deadline also
	// delays a scheduled payment, so the holder must agree to that too.
	needsHolder := !needsPayers || lowers || (moved && (!later || p.Scheduled))
	if needsHolder {
		if err := j.checkHolder(p, nil, "lower, shorten or reschedule"); err != nil {
			return err
		}
	}
	if err := j.checkPayable(p); err != nil {
		return err
	}
	if err := j.release(lowered); err != nil {
		return err
	}
	if needsPayers {
		if err := j.raise(p, raised); err != nil {
			return err
		}
		j.noteSigners(p)
	}
	if st.Entry.HasPart() {
		p.Postings = wanted
		j.setLines(p, j.linesOf(wanted, &st.Entry))
	}
	return j.setDeadline(i, p, st.Target.Deadline)
}

// adjustProrata executes an Adjust with the word prorata, and records the shares in the result.
func (j *journalRun) adjustProrata(i int, p *pendingEntry, st *effects.Applied) error {
	// An entry that has ended may have no proportions left, which must not hide the real cause.
	if err := j.checkOpen(p); err != nil {
		return err
	}
	if err := j.adjustPending(i, p, &st.Statement); err != nil {
		return err
	}
	st.Entry.Postings = p.lines()
	j.fx.reserved = append(j.fx.reserved, st.Entry.Postings...)
	return j.record(i, st.Recorded())
}

// raise reserves additional amounts for a pending entry. That needs the authority of every payer in
// it, so debits of zero are checked too.
func (j *journalRun) raise(p *pendingEntry, raised []journal.Posting) error {
	if err := j.checkPayersInScope(p, raised); err != nil {
		return err
	}
	j.chargeReversal(raised)
	return j.reserve(p, slices.DeleteFunc(raised, func(l journal.Posting) bool {
		return !l.Debit && l.Amount.Sign() == 0
	}))
}

// checkPayersInScope refuses debits outside the sender's scope, unless cosigners permit them (see
// scopeAllows). The postings come from the state, so the refusal does not name them.
func (j *journalRun) checkPayersInScope(p *pendingEntry, postings []journal.Posting) error {
	for _, l := range postings {
		if allowed, err := j.scopeAllows(&l); err != nil {
			return err
		} else if !allowed {
			return refuse(juno.CodeAuth, "%q debits an account outside the sender's scope",
				p.name.Reference)
		}
	}
	return nil
}

// risesAndFalls compares two lists of postings with the same sides. It returns by how much each
// posting rises, and by how much it falls.
func risesAndFalls(from, to []journal.Posting) (raised, lowered []journal.Posting) {
	raised, lowered = slices.Clone(from), slices.Clone(from)
	for i := range from {
		raised[i].Amount, lowered[i].Amount = juno.Amount{}, juno.Amount{}
		if d := beyond(to[i].Amount, from[i].Amount.Neg()); d.Sign() > 0 {
			raised[i].Amount = d
		} else {
			lowered[i].Amount = d.Neg()
		}
	}
	return raised, lowered
}
