package transaction

import (
	"slices"

	"juno/internal/command/journal"
	"juno/internal/command/lookalike"
	"juno/internal/command/statekey"
	"juno/internal/query"
)

// summary replaces the tried items of a buffer in the trial of further ones. A payment depends on
// earlier payments only through the balances of its accounts, so a trial gets their net changes.
// While all items are plain, it costs the same however long the transaction is. The zero value
// covers no item.
type summary struct {
	upto int // the number of items that it covers
	// exact is the index after the last item that is not plain, or that made a sum overflow. A
	// trial executes the items before it.
	exact int
	used  map[uniqueName]*item // the item that has used each reference and id
	// changes has the net changes of the items from exact on, by account.
	changes map[string][]query.Change
	// opened has the items among them that open accounts. Its key is the lookalike.Skeleton of the
	// name, so that a trial also finds a name that only looks the same.
	opened map[string]*item
	sweeps []*item // the items for which onlySweeps is true

	// kept identifies the writes that the nodes hold for the next trial, and amounts is the
	// corresponding summary for queries.
	kept    kept
	amounts amounts
	// written has the locks of all keys that the first writtenItems items write or create.
	written      map[statekey.Key]bool
	writtenItems int
}

// summarize brings the summary up to the tried items.
func (b *buffer) summarize() *summary {
	m := &b.summary
	if m.used == nil {
		m.used = make(map[uniqueName]*item)
		m.changes, m.opened = make(map[string][]query.Change), make(map[string]*item)
	}
	for ; m.upto < b.tried; m.upto++ {
		it := b.items[m.upto]
		if it.dropped != 0 || it.incomplete() {
			continue
		}
		for _, name := range it.names() {
			m.used[name] = it
		}
		if it.onlySweeps() {
			m.sweeps = append(m.sweeps, it)
		}
		if !it.plain || !m.add(it) {
			m.exact = m.upto + 1
			clear(m.changes)
			clear(m.opened)
		}
	}
	return m
}

// add adds a plain item. It reports false if a sum overflows.
func (m *summary) add(it *item) bool {
	if it.opens != "" {
		m.opened[lookalike.Skeleton(it.opens)] = it
	}
	for c := range it.eachChange {
		all := m.changes[c.Account]
		i := slices.IndexFunc(all, func(d query.Change) bool { return d.Currency == c.Currency })
		if i < 0 {
			m.changes[c.Account] = append(all, c)
			continue
		}
		var err error
		if all[i].Amount, err = all[i].Amount.Add(c.Amount); err != nil {
			return false
		}
	}
	return true
}

// stepsBefore returns the steps that replace the tried items in the trial of some new ones.
func (b *buffer) stepsBefore(items []*item) []query.Step {
	var accounts []string
	for _, it := range items {
		if !it.plain {
			return stepsOf(complete(b.items[:b.tried])) // a program may read anything
		}
		if it.opens != "" {
			accounts = append(accounts, it.opens)
		}
		for c := range it.eachChange {
			accounts = append(accounts, c.Account)
		}
	}
	return b.stepsFor(accounts)
}

// stepsFor returns steps that leave some accounts as the tried items do, except for their versions.
func (b *buffer) stepsFor(accounts []string) []query.Step {
	m := b.summarize()
	steps := stepsOf(complete(b.items[:m.exact]))
	var changes []query.Change
	seen, opened := make(map[string]bool), make(map[*item]bool)
	for _, account := range accounts {
		if seen[account] {
			continue
		}
		seen[account], changes = true, append(changes, m.changes[account]...)
		if len(m.opened) == 0 {
			continue
		}
		if it := m.opened[lookalike.Skeleton(account)]; it != nil && !opened[it] {
			opened[it], steps = true, append(steps, query.Step{Command: it.Text})
		}
	}
	if len(changes) > 0 {
		steps = append(steps, query.Step{Changes: changes})
	}
	return steps
}

// writesAny reports whether the tried items may change the result of a query that is confined to
// the given keys.
func (b *buffer) writesAny(keys []statekey.Key) bool {
	m := b.summarize()
	if m.written == nil {
		m.written = make(map[statekey.Key]bool)
	}
	items := liveOf(b.items[m.writtenItems:b.tried])
	written := writtenKeys(items)
	for _, it := range items {
		written = append(written, it.createdKeys()...)
	}
	for _, k := range written {
		if k.Kind() == statekey.Element { // a module, for example, gives its tables their columns
			k = statekey.Everything
		}
		m.written[k.Lock()] = true
	}
	m.writtenItems = b.tried
	return m.written[statekey.Everything] || slices.ContainsFunc(keys, func(k statekey.Key) bool {
		// Two kinds of keys always count as written. Payment ids are given after the trial. The
		// account journal.Transit, which stands for the other party if several accounts pay several
		// others, shows payments although it has no state that an item writes.
		return m.written[k.Lock()] || k.Kind() == statekey.ID || k == journal.Transit
	})
}

func stepsOf(items []*item) []query.Step {
	steps := make([]query.Step, len(items))
	for i, it := range items {
		steps[i].Command = it.text()
	}
	return steps
}
