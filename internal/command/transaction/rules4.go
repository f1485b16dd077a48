package transaction

import (
	"context"
	"slices"
	"strings"

	"juno"
	"juno/internal/command/journal"
	"juno/internal/command/statekey"
	"juno/internal/query"
	"juno/internal/sql/reach"
)

// batchProtocol is the frozen protocol of rules version 4. A transaction can be an atomic batch,
// and its preconditions name accounts and balances.
type batchProtocol struct{ *Session }

// versionsAtOnce is how many accounts one query for versions names.
const versionsAtOnce = 200

// try implements protocol. The trial gets the net changes of the earlier items where it can.
func (s batchProtocol) try(ctx context.Context, b *buffer, at juno.Index) (report, error) {
	return b.tryNext(func(items []*item) ([]finding, juno.Head, error) {
		return s.trySteps(ctx, query.Report{}, b.stepsBefore(items), items, at)
	})
}

// see has nothing to do, because "expect moves" holds a command to its trial.
func (batchProtocol) see(context.Context, *buffer, juno.Index, int) error { return nil }

// learn has nothing to do, because nodes of this version report no keys.
func (batchProtocol) learn(context.Context, []*item) error { return nil }

// attach implements protocol. It first pins any untried programs, because the query shows their
// effects.
func (s batchProtocol) attach(
	ctx context.Context, q juno.Query, of *reach.Query,
) (juno.Query, error) {
	b := &s.buffer
	if b.untried {
		if err := s.pinUntried(ctx, complete(b.items), q.At); err != nil {
			return q, err
		}
	}
	steps, err := s.stepsToRead(ctx, q, of)
	if err != nil || len(steps) == 0 {
		return q, err
	}
	return s.writes(steps, nil).Attach(q), checkBatch(b.count, b.bytes)
}

// stepsToRead returns the steps that represent the buffered writes in a query. If COMMIT would send
// one group, the only step is normally that group, because the grouping decides which rows share a
// log index, and their numbers.
func (s batchProtocol) stepsToRead(
	ctx context.Context, q juno.Query, of *reach.Query,
) ([]query.Step, error) {
	b := &s.buffer
	if accounts, ok := of.Balances(); ok && !b.untried {
		return b.stepsFor(accounts), nil
	}
	// A payment must have its id before the application can see it.
	if showsPayments(q.Text) {
		b.identify()
	}
	items := complete(b.items)
	if len(items) < 2 || b.logged != "" || !fitsGroup(b, items, nil) {
		return stepsOf(items), nil
	}
	if slices.ContainsFunc(items, (*item).runsProgram) {
		// A pin applies only to a step of its own, so check the pins with separate steps first. If
		// one fails, return those steps, so that the query fails too. Untried programs also stay
		// separate, as they may need more gas than one command has.
		found, _, err := s.trySteps(ctx, query.Report{}, nil, items, q.At)
		refused := slices.ContainsFunc(found, func(f finding) bool { return isRefused(f.Outcome) })
		if err != nil || refused || b.untried {
			return stepsOf(items), err
		}
	}
	c, err := together(items)
	return []query.Step{{Command: c.Text}}, err
}

// showsPayments reports whether a query may show the id of a payment.
func showsPayments(text string) bool {
	text = strings.ToLower(text)
	return strings.Contains(text, "transfers") || strings.Contains(text, "postings")
}

// guards implements protocol. A key is guarded if a query may have shown its account.
func (s batchProtocol) guards(k statekey.Key) bool { return s.observed.has(k) }

// widen implements protocol. A precondition of this version can name only accounts and balances. A
// read of any key other than an account makes the commit depend on the whole ledger.
func (batchProtocol) widen(d *dependence, _ *buffer) {
	d.whole = d.whole || !statekey.AreAccounts(d.read)
}

// sender implements protocol.
func (s batchProtocol) sender(ctx context.Context, b *buffer, items []*item) (sendFunc, error) {
	return func(expect []journal.Expectation) (verdict, error) {
		return s.sendItems(ctx, b, items, expect, false)
	}, nil
}

// preconditions implements protocol. It expects the versions of the guarded balances and a digest
// of each account that was read. An account for which the client gets no digest makes the commit
// depend on the whole ledger.
func (s batchProtocol) preconditions(
	ctx context.Context, d *dependence, at juno.Index,
) ([]journal.Expectation, error) {
	expect, err := s.unchangedBalances(ctx, d, at)
	if err != nil || d.whole || len(d.read) == 0 {
		return expect, err
	}
	accounts := accountsOf(d.read)
	rows, _, err := s.ask(ctx, query.States(s.ledger.Client(), accounts, at))
	if err != nil {
		return nil, err
	}
	states, err := query.ReadStates(rows)
	for _, name := range accounts {
		state, visible := states[name]
		d.whole = d.whole || !visible
		expect = append(expect, journal.Expectation{Account: name, State: state.Digest})
	}
	return expect, err
}

// accountsOf returns the sorted accounts of some keys, which must be keys of accounts, balances or
// settings.
func accountsOf(keys []statekey.Key) (names []string) {
	for _, k := range locksOf(keys) {
		names = append(names, string(k))
	}
	return names
}

// balance identifies the balance of an account in one currency.
type balance struct{ account, currency string }

// unchangedBalances returns preconditions on the versions of the guarded balances that the items
// change. It returns a serialization failure if one of them has changed between the snapshot and
// the entry at.
func (s batchProtocol) unchangedBalances(
	ctx context.Context, d *dependence, at juno.Index,
) (expect []journal.Expectation, err error) {
	accounts := accountsOf(d.guarded)
	now, err := s.versions(ctx, accounts, at)
	then := now
	if err == nil && at != s.snapshot {
		then, err = s.versions(ctx, accounts, s.snapshot)
	}
	if err != nil {
		return nil, err
	}
	seen := make(map[balance]bool)
	for _, it := range d.items {
		for c := range it.eachChange {
			b := balance{c.Account, c.Currency}
			if now[b] != then[b] {
				return nil, concurrentWrite(statekey.OfBalance(c.Account, c.Currency))
			}
			if _, visible := now[balance{account: c.Account}]; visible && !seen[b] {
				seen[b] = true
				expect = append(expect, journal.Expectation{
					Account: c.Account, Currency: c.Currency, Version: now[b],
				})
			}
		}
	}
	return expect, nil
}

// versions returns the versions of the accounts' balances at an entry. Each account that exists and
// can be read also has an element without a currency.
func (s batchProtocol) versions(
	ctx context.Context, accounts []string, at juno.Index,
) (map[balance]uint64, error) {
	all := make(map[balance]uint64)
	for part := range slices.Chunk(accounts, versionsAtOnce) {
		q := juno.Query{At: at, Text: "SELECT name, currency, version FROM accounts " +
			"WHERE name IN (?" + strings.Repeat(", ?", len(part)-1) + ")"}
		for _, name := range part {
			q.Args = append(q.Args, juno.Arg{Value: juno.TextValue(name)})
		}
		rows, _, err := s.ask(ctx, q)
		if err != nil {
			return nil, err
		}
		for _, row := range rows {
			all[balance{row[0].Text, row[1].Text}] = uint64(row[2].Integer)
			all[balance{account: row[0].Text}] = 0
		}
	}
	return all, nil
}
