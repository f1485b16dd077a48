package transaction

import (
	"cmp"
	"context"
	"slices"

	"juno"
	"juno/internal/command/journal"
	"juno/internal/command/replay"
	"juno/internal/query"
	"juno/internal/sql/reach"
)

// groupProtocol is the frozen protocol of rules version 3. A transaction is one group, and each
// trial executes all of it, by a query of the table trial. Preconditions on the versions of
// balances work as in batchProtocol.
type groupProtocol struct{ batchProtocol }

// attach implements protocol. The buffered writes are attached as one command.
func (s groupProtocol) attach(
	ctx context.Context, q juno.Query, _ *reach.Query,
) (juno.Query, error) {
	b := &s.buffer
	items := complete(b.items)
	if err := s.see(ctx, b, q.At, len(b.items)); err != nil || len(items) == 0 {
		return q, err
	}
	c, err := together(items)
	return query.Writes{Client: s.ledger.Client(), Time: s.time, Command: c.Text}.Attach(q), err
}

// widen implements protocol. No precondition of this version can name a read or the payments of a
// program, so a commit that depends on either expects the whole ledger to be unchanged.
func (s groupProtocol) widen(d *dependence, b *buffer) {
	d.whole = s.reads.any() || s.seenItems(b) != nil
}

// sender implements protocol. If the application has seen the effects of a program, widen has made
// the only precondition one on the whole ledger, and the commit gets a postcondition.
func (s groupProtocol) sender(ctx context.Context, b *buffer, items []*item) (sendFunc, error) {
	seen, err := s.pinOf(ctx, b)
	if seen == nil {
		return s.batchProtocol.sender(ctx, b, items)
	}
	return func(expect []journal.Expectation) (verdict, error) {
		return s.sendSeen(ctx, b, items, seen, expect[0].Since)
	}, err
}

// try implements protocol. It reports on one item at most, because a group stops at its first
// refusal.
func (s groupProtocol) try(ctx context.Context, b *buffer, at juno.Index) (r report, err error) {
	// Try the new items after all earlier ones. Take new items until their texts exceed bytesMax,
	// and then shrink the range by a quarter until they fit into one command with the earlier ones.
	// Not all need to fit now, because ON CONFLICT may still drop some.
	before, size := complete(b.items[:b.tried]), 0
	for r.upto = b.tried; r.upto < len(b.items) && size <= bytesMax; r.upto++ {
		size += len(b.items[r.upto].Text)
	}
	var items []*item
	for {
		items = slices.Concat(before, probing(b.items[b.tried:r.upto]))
		if len(items) == 0 || checkGroup(items) == nil {
			break
		}
		if r.upto = b.tried + (r.upto-b.tried)*3/4; r.upto == b.tried {
			return r, cmp.Or(checkGroup(b.live()), checkGroup(items))
		}
	}
	f, err := s.tryTogether(ctx, items, moment{at, s.time}, &r.at)
	if err != nil || len(items) == 0 {
		return r, err
	}
	// The group was refused for the reference of a CALL. That may be a replay, which only a trial
	// of the item alone can show.
	if f.Result.Code == juno.CodeReference && f.item != nil && f.item.entry == nil {
		alone, err := s.tryAsRetry(ctx, f.item, moment{r.at.Index, s.time})
		if err != nil {
			return r, err
		}
		if alone.Replayed { // the group's refusal would speak of other content
			f = alone
		}
	}
	// The value of a successful trial belongs to the newest item.
	if !isRefused(f.Outcome) && !f.Replayed {
		f.item = items[len(items)-1]
	}
	f.item = f.item.probed()
	i := slices.Index(b.items[b.tried:r.upto], f.item)
	if i >= 0 {
		r.upto = b.tried + i + 1 // the group has ended there
	}
	f.earlier = i < 0 && f.item != nil
	r.findings = []finding{f}
	return r, nil
}

// tryAsRetry tries alone an item whose reference is used, to find out whether it is a replay. The
// ledger compares a group as a whole, so if a transaction has committed the item, it is tried again
// with the conditions that it had in that commit.
func (s groupProtocol) tryAsRetry(ctx context.Context, it *item, m moment) (finding, error) {
	f, err := s.tryTogether(ctx, []*item{it}, m, new(juno.Head))
	first, used := query.FirstUse(&f.Result)
	if err != nil || !used {
		return f, err
	}
	// The refusal stands if that entry cannot be read.
	rows, _, _ := s.ask(ctx, juno.Query{
		Text: "SELECT body FROM commands WHERE log_index = ?",
		Args: juno.Args(juno.IndexValue(first)),
	})
	if len(rows) == 0 || !sameWrites(rows[0][0].Text, []*item{it}) {
		return f, nil
	}
	logged := *it
	logged.Text = rows[0][0].Text
	f, err = s.tryTogether(ctx, []*item{&logged}, m, new(juno.Head))
	f.item = it
	return f, err
}

// readsClock reports whether the effect of an item may depend on the commit time.
func readsClock(it *item) bool { return !it.plain }

// tryTogether asks what items would do as one command at the moment m. It stores the entry after
// which they were tried in head.
func (s groupProtocol) tryTogether(
	ctx context.Context, items []*item, m moment, head *juno.Head,
) (f finding, err error) {
	if len(items) == 0 {
		_, *head, err = s.ask(ctx, juno.Query{Text: "SELECT 1", At: m.at})
		return f, err
	}
	text, owners := items[0].Text, items
	if len(items) > 1 {
		c, all, err := group(items)
		if err != nil {
			return f, err
		}
		c.Reference = randomName() // never a replay, so that a used reference is located
		text, owners = c.String(), all
	}
	// The table trial has one row for each part of the result. Pinning a program also needs its
	// operations, and the balances that it has changed.
	wanted := "what IN ('status', 'code', 'message', 'value', 'gas')"
	if slices.ContainsFunc(items, (*item).runsProgram) {
		wanted += " OR what = 'operation' OR what = 'change' AND item LIKE 'bal/%'"
	}
	q := juno.Query{
		Text: "SELECT what, item, after FROM trial WHERE command = ? AND signers = ? " +
			"AND (" + wanted + ")",
		Args: juno.Args(juno.TextValue(text), juno.TextValue(s.ledger.Client())), At: m.at,
	}
	if slices.ContainsFunc(items, readsClock) {
		// A trial has the time of the entry before it, which is old on an idle ledger. So attach a
		// command without effect that has the wanted time.
		q = query.Writes{Client: s.ledger.Client(), Command: "(now)", Time: m.time}.Attach(q)
	}
	rows, read, err := s.ask(ctx, q)
	if err != nil {
		return f, err
	}
	*head, f.Result, f.payments = read, query.TrialResult(rows), paymentsOf(rows)
	f.balances = balanceTests(rows)
	replay.Resolve(&f.Outcome)
	if f.item = items[0]; len(items) > 1 {
		f.item = locate(&f.Result, owners)
		f.Result.Value = valueOf(f.Result.Value, len(owners))
	}
	return f, nil
}

// valueOf returns the value of the n-th statement, from 1, of the value of a group.
func valueOf(group string, n int) string {
	for _, v := range journal.Values(group) {
		if v.Statement == n-1 {
			return v.Value
		}
	}
	return ""
}
