package transaction

import (
	"context"
	"errors"
	"slices"
	"time"

	"juno"
	"juno/internal/access/scope"
	"juno/internal/command/cost"
	"juno/internal/command/journal"
	"juno/internal/query"
	"juno/internal/query/nearby"
	"juno/internal/write/submit"
)

// expectationsAtOnce is the largest number of preconditions in one command of an atomic batch.
const expectationsAtOnce = 150

// Commit ends a block, and sends its buffered writes atomically. It returns the outcome of their
// last command, or the zero outcome if there are none. After an error this call has not applied
// them, unless the error is a juno.ErrUnknown. A block that has failed is rolled back.
func (s *Session) Commit(ctx context.Context) (o juno.Outcome, err error) {
	defer s.end()
	defer func() { err = OfWrite(err) }()
	if s.state == Failed {
		return o, nil
	}
	if s.blamed != nil {
		return o, s.blamed
	}
	b := &s.buffer
	if b.count == 0 {
		return o, s.checkReplay(ctx)
	}
	// The last argument asks for a separate log entry for each item. That is done for an implicit
	// block without a request number whose RETURNING rows are awaited, because applications use
	// log_index as the key of such a row.
	v, err := s.commit(ctx, b, len(s.awaited) > 0 && b.request == 0)
	s.repeated.note(repetition{numbered: b.request != 0}, v.Outcome)
	switch o = v.Outcome; {
	case err != nil:
	// The outcome of an atomic batch is unknown. Count stays 0, since it cannot be sent again.
	case errors.Is(o.Err, juno.ErrUnknown) && v.each != nil:
		err = &UnknownError{Err: o.Err, First: o.Request}
	case errors.Is(o.Err, juno.ErrUnknown):
		err = &UnknownError{Err: o.Err, First: o.Request, Count: 1}
	case o.Err != nil:
		err = o.Err
	case v.isRace():
		// The application was told that the row is new, and may have acted on that.
		err = insertedRowConflict()
	case isRefused(o):
		err = refusedItem(v.culprit, o)
	// A write of an explicit block repeated a reference. The block may have run before, so its
	// other writes must not be reported as new; see reference.go.
	case o.Replayed && b.request == 0 && !b.independent && b.count > 1:
		err = repeatedWithOtherWrites(o.Index)
	case o.Replayed && b.shownAsNew:
		err = s.overtaken(ctx, b, o)
	case len(s.awaited) > 0:
		s.completeAwaited(&v)
	}
	return o, err
}

// overtaken returns the error of a commit that is the replay o, although RETURNING has shown its
// rows as new. Another session has made the same writes meanwhile, and only one of the two may act
// on having paid.
func (s *Session) overtaken(ctx context.Context, b *buffer, o juno.Outcome) error {
	// After a serialization failure, the application would take a new number and pay again.
	if b.request != 0 && s.isRequest(ctx, o) {
		return fail("23505", "request number %d was used by entry %d, for the same writes",
			b.request, o.Index).advise("They are applied. Do not send them under a new number.")
	}
	return insertedRowConflict()
}

// checkReplay checks the reads of a block that has nothing to send. That matters only if its write
// was a replay of an entry after its first read. If the reads have changed, another transaction has
// made that write meanwhile, and both have acted on the same rows.
func (s *Session) checkReplay(ctx context.Context) (err error) {
	if s.repeated.inBlock && s.reads.any() && s.repeated.entry > s.reads.oldest {
		_, err = s.validate(ctx)
	}
	return err
}

// verdict is the result of items that were sent together.
type verdict struct {
	// Outcome is the refusal that ended them, or else the outcome of their last command.
	juno.Outcome
	items   []*item
	culprit *item          // the item that was refused, or nil if that is not known
	each    []juno.Outcome // one outcome for each item, if they were an atomic batch
}

// isRace reports whether the items were refused because another writer has taken a reference, an id
// or an account name after the trial, in a row that ON CONFLICT would have skipped.
func (v *verdict) isRace() bool {
	return isDuplicate(v.Outcome) && slices.ContainsFunc(v.items, func(it *item) bool {
		return it.skips(v.Outcome, false) && (v.culprit == nil || v.culprit == it)
	})
}

// commit sends the live items of a buffer, with the locks and preconditions that the block needs.
// separate says that each item is to be a command with a request number of its own, rather than a
// statement of one group. It is ignored if the block depends on reads. A refusal by the ledger is
// normally in the verdict, and not in the error.
func (s *Session) commit(ctx context.Context, b *buffer, separate bool) (v verdict, err error) {
	items := b.live()
	// The log has the request number already. Send the logged text, with its nonce and
	// preconditions, so that the ledger returns the first outcome.
	if b.logged != "" && !separate {
		if !sameWrites(b.logged, items) {
			return v, errReused(b)
		}
		v.Outcome, err = s.send(ctx, b.request, b.logged, false)
		return v.located(items), err
	}
	if err := s.learnKeys(ctx, items); err != nil {
		return v, err
	}
	d := s.dependence(items)
	// Release the locks that the commit takes, and keep the ones that the block had before.
	defer s.unlock(len(s.locker.held))
	read, _ := s.reads.keys() // without those that returned values have added to the dependence
	if err := s.lockWritten(ctx, writtenKeys(items), read, lockWrite); err != nil {
		return v, err
	}
	// Only a write that depends on reads or on guarded keys needs preconditions.
	if s.depends() || d.any() && !separate {
		v, err = s.sendChecked(ctx, b, items, d)
	} else if release, refused := s.coordinator.Admit(ctx); refused != nil {
		err = refused
	} else {
		v, err = s.sendItems(ctx, b, items, nil, separate)
		release()
	}
	// The ledger reports a repeated reference with the same content as a success. For a unique item
	// it is a duplicate key, unless the application has only resent its own numbered request.
	if i := slices.IndexFunc(items, func(it *item) bool { return it.unique }); i >= 0 &&
		v.Replayed && !isRefused(v.Outcome) &&
		(b.request == 0 || !s.isRequest(ctx, v.outcomeOf(i))) {
		v.Outcome, v.culprit = duplicate(items[i], v.outcomeOf(i)), items[i]
	}
	return v, err
}

// outcomeOf returns the outcome of the i-th item.
func (v *verdict) outcomeOf(i int) juno.Outcome {
	if v.each != nil {
		return v.each[i]
	}
	return v.Outcome
}

// located completes the verdict on items that were sent as one command. It finds the item that a
// refusal is about, and removes statement numbers that the application has not written.
func (v verdict) located(items []*item) verdict {
	v.items = items
	if len(items) == 1 {
		v.Result.Value = items[0].ownValue(v.Result.Value)
	}
	if len(items) == 1 && (items[0].Journal == nil || !items[0].Journal.Group) {
		v.culprit = items[0]
	} else if _, owners, err := group(items); err == nil && isRefused(v.Outcome) {
		v.culprit = locate(&v.Result, owners)
	}
	return v
}

// sendChecked sends items under the preconditions of a dependence. If a concurrent write defeats
// the preconditions, it checks the dependence again and may retry, with at most attemptsMax
// attempts.
func (s *Session) sendChecked(
	ctx context.Context, b *buffer, items []*item, d *dependence,
) (v verdict, err error) {
	admit := s.coordinator.Admit
	if d.whole {
		// Validate once before other writers have to wait. That finds most conflicts, and computes
		// the digests of the reads.
		if _, err := s.validate(ctx); err != nil {
			return v, err
		}
		admit = s.coordinator.exclusive
	}
	release, err := admit(ctx)
	if err != nil {
		return v, err
	}
	defer release()
	failed := attempts{began: time.Now()}
	ctx = nearby.With(ctx, &failed.hint)
	for failed.count < attemptsMax && !(d.whole && failed.hopeless()) {
		expect, at, err := s.check(ctx, d)
		if err == nil {
			v, err = s.sendItems(ctx, b, items, expect, false)
		}
		// The ledger checks no preconditions of a replay. If another transaction has made this
		// write after the check, check again, so that both do not act on the same reads.
		if err == nil && v.Replayed && v.Index > at && !s.isRequest(ctx, v.Outcome) {
			_, _, err = s.check(ctx, d)
		}
		// Retry only if a precondition of the transaction failed. In an atomic batch, a conflict
		// with a culprit is the failure of that item's own condition.
		if err != nil || v.Result.Code != juno.CodeConflict || v.each != nil && v.culprit != nil {
			return v, err
		}
		failed.add(at, v.Index)
		// A chosen request number is used up now, and under another one a resend could pay twice.
		// Discarded reads cannot be checked at a later entry, so a retry would fail too.
		if b.request != 0 || s.reads.dropped {
			break
		}
		// The conflict may be that the program now moves other money, which no retry can fix. For
		// several items, pinGroup finds that out in the next attempt.
		if len(items) == 1 && items[0].moves != "" {
			if err := s.checkPin(ctx, items[0]); err != nil {
				return v, err
			}
		}
	}
	return v, s.reads.overtaken()
}

// sendItems sends items under preconditions: as one command if they fit, because that can be sent
// again under one request number, and otherwise as an atomic batch. With separate, several items
// are always sent as a batch.
func (s *Session) sendItems(
	ctx context.Context, b *buffer, items []*item, expect []journal.Expectation, separate bool,
) (v verdict, err error) {
	if len(items) == 1 && len(expect) == 0 {
		v.Outcome, err = s.send(ctx, b.request, items[0].text(), false)
		v.items, v.culprit = items, items[0]
		return v, err
	}
	// A request number, cosigners and a gas limit each apply to one command. Unless the items are
	// sent separately, any of them rules out a batch.
	oneCommand := !separate && (b.request != 0 || b.untried)
	if !oneCommand && (separate || !fitsGroup(ctx, b, items, expect)) {
		return s.sendBatch(ctx, b.request, items, expect)
	}
	if err := checkGroup(items); err != nil {
		return v, err
	}
	c, owners, err := group(items)
	if err == nil {
		err = s.pinGroup(ctx, c, items, owners)
	}
	if e, ok := errors.AsType[*Error](err); ok && b.untried && e.Hint == "" {
		e.Hint = "After a query has shown a program, all writes must apply without cosigners " +
			"and with the default gas. Query before the first program."
	}
	if err != nil {
		return v, err
	}
	c.Nonce, c.Expect = randomName(), expect
	v.Outcome, err = s.send(ctx, b.request, c.String(), true)
	return v.located(items), err
}

// fitsGroup reports whether items fit into one command, by size, by gas and by the length of the
// values that they return. Gas and values are known only from trials, so their limits have a
// margin.
func fitsGroup(ctx context.Context, b *buffer, items []*item, expect []journal.Expectation) bool {
	if b.bytes > bytesMax {
		return false
	}
	// The pin of a group covers all its payments, and so would also pin a sweep.
	if slices.ContainsFunc(items, (*item).isPinned) &&
		slices.ContainsFunc(items, (*item).isUnpinnedSweep) {
		return false
	}
	c, _, err := group(items)
	if err != nil {
		return false
	}
	gas, values := uint64(0), 0
	for _, it := range items {
		gas, values = gas+it.gas, values+len(it.value)
	}
	c.Expect = expect
	space := bytesMax - pinBytes - journal.AuthorityBytes(scope.From(ctx))
	return len(c.String()) <= space && gas <= cost.Program/2 && values <= journal.ValueBytesMax/4
}

// sendBatch sends items as an atomic batch that begins with the preconditions.
func (s *Session) sendBatch(
	ctx context.Context, first juno.RequestID, items []*item, expect []journal.Expectation,
) (v verdict, err error) {
	texts := make([]string, 0, len(items))
	for part := range slices.Chunk(expect, expectationsAtOnce) {
		texts = append(texts, (&journal.Command{Group: true, Expect: part}).String())
	}
	// guards is the number of commands that have only preconditions.
	guards := len(texts)
	for _, it := range items {
		texts = append(texts, it.text())
	}
	if err := submit.CheckMode(texts, juno.Atomic); err != nil {
		return v, fail("54000", "%s", err.(*juno.RefusalError).Message).advise(writeLess)
	}
	outcomes, err := s.ledger.Submit(ctx, first, texts, juno.Atomic)
	if err != nil {
		return v, err
	}
	v = verdict{Outcome: outcomes[len(outcomes)-1], items: items, each: outcomes[guards:]}
	if err := juno.Unanswered(outcomes); err != nil {
		v.Outcome = juno.Outcome{Err: err, Request: outcomes[0].Request}
	} else if i := submit.Culprit(outcomes); i >= 0 {
		v.Outcome = outcomes[i]
		query.RestateUnapplied(&v.Result, v.Index-juno.Index(i))
		if i >= guards {
			v.culprit = items[i-guards]
		}
	}
	return v, nil
}
