package transaction

import (
	"cmp"
	"context"
	"slices"

	"juno"
	"juno/internal/command/statekey"
	"juno/internal/query"
)

// amounts sums up, by account, what the tried items of a buffer have moved. A query that reads only
// balances gets these sums instead of the items, so the nodes need not execute a long block again
// for each query. The net changes in summary serve trials, and cover only plain items. These sums
// also cover other items, such as a capture, a refund or a program, for which the trial reports
// them.
type amounts struct {
	upto int // the number of items that it covers
	// exact is the index after the last item that sums cannot replace. Queries execute the items
	// before it.
	exact int
	// The following fields describe the items from exact on.
	sums   map[string][]query.Sum // by account
	opened map[string]*item       // the items that open accounts, by account
	// pending has the keys of the pending entries that those items change. The value is the log
	// entry after which the first such item was tried.
	pending map[statekey.Key]juno.Index
	// checked is the log entry up to which no other command is known to have changed one of those
	// pending entries; see outdated.
	checked juno.Index
}

// restart discards the sums, so that queries execute the first n items as commands.
func (a *amounts) restart(n int) {
	*a = amounts{
		upto: n, exact: n, sums: map[string][]query.Sum{}, opened: map[string]*item{},
		pending: map[statekey.Key]juno.Index{},
	}
}

// sumUp adds the items that were tried since the last call to the buffer's amounts, and returns
// them.
func (b *buffer) sumUp() *amounts {
	a := &b.summarize().amounts
	if a.sums == nil {
		a.restart(0)
	}
	for a.upto < b.tried {
		it := b.items[a.upto]
		a.upto++
		if it.dropped == 0 && !it.incomplete() && !a.add(it) {
			a.restart(a.upto)
		}
	}
	return a
}

// add adds an item, and reports whether sums can replace it.
func (a *amounts) add(it *item) bool {
	sums := it.sums
	switch {
	case it.opens != "":
		a.opened[it.opens] = it
	case it.plain:
		for c := range it.eachChange {
			sums = append(sums, query.Sum{Change: c})
		}
	// Any other item needs the keys from its trial, to show that it has changed only amounts.
	case it.keys == nil || !a.addKeys(it):
		return false
	}
	for _, s := range sums {
		all := a.sums[s.Account]
		i := slices.IndexFunc(all,
			func(t query.Sum) bool { return t.Currency == s.Currency && t.Of == s.Of })
		if i < 0 {
			a.sums[s.Account] = append(all, s)
			continue
		}
		var err error
		if all[i].Amount, err = all[i].Amount.Add(s.Amount); err != nil {
			return false
		}
	}
	return true
}

// addKeys notes the pending entries that an item changes. It reports false if the item changes
// something that a query of balances may show and that is not an amount, such as the settings of an
// account.
func (a *amounts) addKeys(it *item) bool {
	for _, k := range slices.Concat(it.keys.Created, it.keys.Written) {
		switch kind := k.Kind(); {
		case kind == statekey.Settings, kind == statekey.Element && k != statekey.Labels:
			return false
		case kind == statekey.Pending && a.pending[k] == 0:
			a.pending[k], a.checked = it.triedAt, min(cmp.Or(a.checked, it.triedAt), it.triedAt)
		}
	}
	return true
}

// attachSums attaches the buffered writes to a query that reads only the balances of the given
// accounts. It sends sums in place of the items where it can.
func (s *Session) attachSums(ctx context.Context, q juno.Query, accounts []string) juno.Query {
	b := &s.buffer
	a := b.sumUp()
	if s.outdated(ctx, a, q.At) {
		a.restart(a.upto)
	}
	w := s.writes(nil, complete(b.items[:a.exact]))
	for _, account := range slices.Compact(slices.Sorted(slices.Values(accounts))) {
		if it := a.opened[account]; it != nil {
			w.Steps = append(w.Steps, query.Step{Command: it.Text})
		}
		w.Sums = append(w.Sums, a.sums[account]...)
	}
	// query.Writes requires an empty last step, in whose entry it applies the sums.
	w.Steps = append(w.Steps, query.Step{})
	return w.Attach(q)
}

// outdated reports whether another command may have changed one of the pending entries in
// a.pending, after the item's trial and up to the log entry at. The sums would then be stale: the
// pin of a capture fixes the money that it pays, but not the rest that it releases. An error counts
// as a change.
func (s *Session) outdated(ctx context.Context, a *amounts, at juno.Index) bool {
	if len(a.pending) == 0 || at <= a.checked {
		return false
	}
	rows, _, err := s.ask(ctx, juno.Query{
		Text: "SELECT reference, max(log_index) FROM pending_changes " +
			"WHERE log_index > ? GROUP BY reference",
		Args: juno.Args(juno.IndexValue(a.checked)), At: at,
	})
	a.checked = at
	return err != nil || slices.ContainsFunc(rows, func(row []juno.Value) bool {
		tried := a.pending[statekey.Pending.Key(row[0].Text)]
		return tried != 0 && tried < juno.Index(row[1].Integer)
	})
}
