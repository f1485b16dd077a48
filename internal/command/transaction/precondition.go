package transaction

import (
	"context"
	"slices"
	"strings"

	"juno"
	"juno/internal/command/journal"
	"juno/internal/query"
)

const (
	// expectationsMax is how many accounts and balances a commit names. One that depends on more
	// expects the whole ledger to be unchanged.
	expectationsMax = 20_000
	// versionsAtOnce is how many accounts one query for versions names.
	versionsAtOnce = 200
)

// dependence is what a commit must find unchanged.
type dependence struct {
	// items change balances. If those were read, nobody may have changed them after the snapshot.
	items []*item
	// accounts are all that the recorded reads depend on, unless whole is set.
	accounts []string
	whole    bool
}

// depends reports whether a write of the block has preconditions.
func (s *Session) depends() bool { return s.reads.any() || s.guardsBalances() }

// guardsBalances reports whether the balances that the block has read and changes must be those of
// its snapshot. SERIALIZABLE does without: it checks what it has read, and payments commute.
func (s *Session) guardsBalances() bool {
	return s.level == RepeatableRead && s.snapshot != 0 && s.observed.any()
}

func (s *Session) dependence(items []*item) (d dependence) {
	if s.guardsBalances() {
		d.items = items
	}
	if s.reads.any() {
		accounts, confined := s.reads.accounts(s.rules)
		d.accounts, d.whole = accounts, !confined || s.rules < juno.RulesAtomic
	}
	return d
}

// preconditions checks a dependence at the newest entry, and returns the preconditions under which
// the commit applies to a state for which that check holds. Checking first keeps most lost races
// out of the log.
func (s *Session) preconditions(
	ctx context.Context, d *dependence,
) (expect []journal.Expectation, err error) {
	head, err := s.validate(ctx)
	if err == nil {
		expect, err = s.unchangedBalances(ctx, d.items, head)
	}
	if err == nil && !d.whole && len(d.accounts) > 0 {
		expect, err = s.appendStates(ctx, expect, d, head)
	}
	if d.whole = d.whole || len(expect) > expectationsMax; d.whole {
		return []journal.Expectation{{Since: head}}, err
	}
	return expect, err
}

// appendStates appends the states of the accounts that were read.
func (s *Session) appendStates(
	ctx context.Context, expect []journal.Expectation, d *dependence, at juno.Index,
) ([]journal.Expectation, error) {
	// No account can ever have another name.
	accounts := slices.DeleteFunc(slices.Clone(d.accounts), func(name string) bool {
		return juno.CheckName(name) != nil
	})
	if len(accounts) == 0 {
		return expect, nil
	}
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

// balance names one.
type balance struct{ account, currency string }

// unchangedBalances returns the versions of the balances that were read and that items change, and
// a serialization failure if one is another at an entry than at the snapshot.
func (s *Session) unchangedBalances(
	ctx context.Context, items []*item, at juno.Index,
) (expect []journal.Expectation, err error) {
	accounts := s.observed.among(changedAccounts(items))
	now, err := s.versions(ctx, accounts, at)
	then := now
	if err == nil && at != s.snapshot {
		then, err = s.versions(ctx, accounts, s.snapshot)
	}
	if err != nil {
		return nil, err
	}
	seen := make(map[balance]bool)
	for _, it := range items {
		for c := range it.eachChange {
			b := balance{c.Account, c.Currency}
			if now[b] != then[b] {
				return nil, serializationFailure("a concurrent write changed the balance of " +
					c.Account)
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

// versions returns those of the balances of accounts at an entry. Each account that exists and can
// be read is also there without a currency.
func (s *Session) versions(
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

// pinUntried gives programs the digests of what a query is about to show of them.
func (s *Session) pinUntried(ctx context.Context, items []*item, at juno.Index) error {
	if !slices.ContainsFunc(items, (*item).runsProgram) {
		return nil
	}
	found, _, err := s.trySteps(ctx, nil, items, at)
	if slices.ContainsFunc(found, func(f finding) bool { return isRefused(f.Outcome) }) {
		return nil // the query fails, and shows nothing
	}
	for _, f := range found {
		if f.item.runsProgram() {
			f.item.moves = f.moves
		}
	}
	return err
}

// pinGroup makes a group of items apply only if their programs move what their trials moved.
func (s *Session) pinGroup(ctx context.Context, c *journal.Command, items []*item) error {
	if !slices.ContainsFunc(items, func(it *item) bool { return it.moves != "" }) {
		return nil
	}
	if len(items) == 1 {
		c.Moves = items[0].moves
		return nil
	}
	// Only the ledger computes a digest. That of the group is the right one at an entry at which
	// each program has its own.
	whole := &item{}
	whole.Text = c.String()
	at := juno.Index(0)
	for _, tried := range [][]*item{items, {whole}} {
		found, head, err := s.trySteps(ctx, nil, tried, at)
		if err != nil {
			return err
		}
		for _, f := range found {
			if isRefused(f.Outcome) {
				return Refused(f.Outcome)
			}
			if f.item == whole {
				c.Moves = f.moves
			}
		}
		at = head.Index
	}
	return nil
}
