package views

import (
	"fmt"
	"slices"
	"strings"

	"juno"
	"juno/db/hopper"
	"juno/db/sql"
	"juno/db/state"
)

// Diffs returns the rows of the table diffs. Each has one item of the state, such as a balance,
// with its values before and after an entry that changed it.
func (v *View) Diffs(scan sql.DiffScan) (sql.Cursor[sql.DiffRow], error) {
	d := &differ{
		v: v, noValues: scan.NoValues, balances: newCarried(v, true),
		accounts: v.newAccountReader(scan.Range),
	}
	d.sums.held = v.buffer()
	c := rowsOfStatements(v, scan.Range, true, d.ofEntry)
	c.end = func() {
		c.scan.close()
		d.forget()
		d.accounts.close()
	}
	return c, nil
}

// differ makes the rows of the table diffs. What an entry has left is what the next one finds, so
// a scan in the order of the log carries the values from entry to entry.
type differ struct {
	v        *View
	noValues bool // the caller reads neither Before nor After
	// balances and sums, the texts of pending sums, are right after the entry last.
	last     juno.Index
	balances *carried
	sums     scanCache[balanceOf, string]
	accounts accountReader
	// moved and items are reusable memory for one entry.
	moved movedBalances
	items []hopper.Item
}

// forget drops the carried values.
func (d *differ) forget() {
	d.balances.forgetAll()
	d.sums.reset()
}

// ofEntry appends the rows of an entry.
func (d *differ) ofEntry(rows []sql.DiffRow, e *decoded) ([]sql.DiffRow, error) {
	if e.Index != d.last+1 || d.v.fromLog {
		d.forget()
	}
	d.last = e.Index
	d.balances.begin()
	d.sums.trim()
	did, err := e.effects()
	if err != nil {
		return nil, d.v.l.store.Damaged(err)
	}
	// The result of a program lists its changes. That list is used unless the program was part of a
	// journal command, or the list lacks the values of balances outside the sender's scope.
	if did != nil && e.command.Language != juno.LanguageJournal &&
		!slices.ContainsFunc(did.Diff, state.Concealed) {
		for _, m := range d.moved.touched(e) {
			d.balances.remove(m.balanceOf)
		}
		for _, c := range did.Diff {
			rows = append(rows, d.row(e, c))
		}
		return rows, nil
	}
	if !e.applied() {
		return rows, nil
	}
	for _, item := range d.itemsOf(e, did) {
		c, changed, err := d.change(item, e.Index)
		if err != nil {
			return nil, err
		}
		if changed {
			rows = append(rows, d.row(e, c))
		}
	}
	if rows, err = d.appendBookDiffs(rows, e); err != nil {
		return nil, err
	}
	return d.appendHeldDiffs(rows, e)
}

func (d *differ) row(e *decoded, c hopper.Change) sql.DiffRow {
	row := sql.DiffRow{
		LogIndex: e.Index, Item: c.Item.String(), Actor: e.actor, CommittedAt: e.Time,
	}
	if !d.noValues {
		row.Before, row.After = formatItem(c.Before), formatItem(c.After)
	}
	return row
}

func formatItem(v hopper.Value) string {
	if v == nil {
		return ""
	}
	return hopper.Format(v)
}

// itemsOf returns the items that an entry may have changed, and sets d.moved. programs is the
// effects of the programs within the command; it may be nil.
func (d *differ) itemsOf(e *decoded, programs *hopper.Effects) []hopper.Item {
	items := d.items[:0]
	switch e.verb {
	case createVerb:
		items = append(items, hopper.Item{Kind: hopper.ItemAccount, Name: e.created})
	case juno.VerbCreateCurrency:
		items = append(items, hopper.Item{Kind: hopper.ItemCurrency, Name: e.currency})
	// This verb sets the rules version.
	case juno.VerbContracts:
		items = append(items, hopper.Item{Kind: hopper.ItemParam, Name: state.ParamContracts})
	}
	for i := range e.statements {
		for _, o := range e.statements[i].Ops {
			if o.Kind == hopper.OpCurrency {
				items = append(items, hopper.Item{Kind: hopper.ItemCurrency, Name: o.Currency})
			}
		}
	}
	for _, name := range e.opened() {
		items = append(items, hopper.Item{Kind: hopper.ItemAccount, Name: name})
	}
	for _, of := range d.moved.touched(e) {
		if of.currency != "" {
			items = append(items,
				hopper.Item{Kind: hopper.ItemBalance, Name: of.account, Part: of.currency})
		}
	}
	if programs != nil {
		for _, c := range programs.Diff {
			items = append(items, c.Item)
		}
	}
	if len(e.statements) > 0 {
		slices.SortFunc(items, hopper.Item.Compare)
		items = slices.Compact(items)
	}
	d.items = items
	return items
}

// change returns how the entry at index has changed an item, if it has.
func (d *differ) change(item hopper.Item, index juno.Index) (c hopper.Change, _ bool, _ error) {
	switch {
	case d.v.fromLog:
	case item.Kind == hopper.ItemBalance:
		of := balanceOf{item.Name, item.Part}
		if m := d.moved.find(of); m != nil && m.changed() {
			c, err := d.balanceChange(item, m, index)
			return c, true, err
		}
		d.balances.remove(of)
	// Each pending entry may have created its accounts, but few have.
	case item.Kind == hopper.ItemAccount:
		newest, err := d.accounts.versionOf(item.Name, d.v.at)
		if newest.Index < index || err != nil {
			return c, false, err
		}
	}
	return d.v.storedDiff(item, index)
}

// balanceChange returns the change of a balance that the postings of the entry at index prove.
func (d *differ) balanceChange(
	item hopper.Item, m *movedBalance, index juno.Index,
) (hopper.Change, error) {
	c := hopper.Change{Item: item}
	if d.noValues {
		return c, nil
	}
	b, err := d.balances.before(index, m.balanceOf)
	if err != nil {
		return c, err
	}
	if b.Changes > 0 {
		c.Before = hopper.RatOfAmount(b.Amount)
	}
	b.Changes++
	b.Amount, err = b.Amount.Add(m.delta)
	c.After = hopper.RatOfAmount(b.Amount)
	return c, err
}

// storedDiff is differ.change by reading the item's element right after and right before the
// entry.
func (v *View) storedDiff(item hopper.Item, index juno.Index) (c hopper.Change, _ bool, _ error) {
	key := state.AppendItemKey(nil, item)
	after, changed, err := v.l.store.Element(key, index)
	if err != nil || after == nil || changed != index {
		return c, false, err
	}
	before, _, err := v.l.store.Element(key, index-1)
	if err != nil {
		return c, false, err
	}
	if c, err = state.ItemChange(item, before, after); err != nil {
		return c, false, v.l.store.Damaged(fmt.Errorf("element %.80q: %w", key, err))
	}
	// The first pending entry of an account changes the account's element, but nothing that is
	// shown.
	return c, item.Kind != hopper.ItemAccount || formatItem(c.Before) != formatItem(c.After), nil
}

// heldItem is the prefix of the item that stands for an account's pending sums in the table diffs.
const heldItem = "pending/"

// appendHeldDiffs appends the pending sums that an entry changed.
func (d *differ) appendHeldDiffs(rows []sql.DiffRow, e *decoded) ([]sql.DiffRow, error) {
	var seen map[balanceOf]bool
	for i := range e.statements {
		name, ok := pendingOf(&e.statements[i], e.actor)
		if !ok {
			continue
		}
		p, _, err := d.v.pendingEntry(name, e.Index)
		if err != nil {
			return nil, err
		}
		if seen == nil {
			seen = make(map[balanceOf]bool)
		}
		for _, l := range p.Postings {
			of := balanceOf{l.Account, l.Currency}
			if seen[of] {
				continue
			}
			seen[of] = true
			before, after, err := d.heldChange(of, e.Index)
			if err != nil {
				return nil, err
			}
			if before != after {
				rows = append(rows, sql.DiffRow{
					LogIndex: e.Index, Item: heldItem + l.Account + "/" + l.Currency,
					Before: before, After: after, Actor: e.actor, CommittedAt: e.Time,
				})
			}
		}
	}
	return rows, nil
}

// heldChange returns the pending sums of a balance right before and right after an entry.
func (d *differ) heldChange(of balanceOf, index juno.Index) (before, after string, err error) {
	const sumsBytes = 192
	carried := d.sums.get(of)
	if carried == nil {
		if before, err = d.v.heldText(of, index-1); err != nil {
			return "", "", err
		}
		own := balanceOf{strings.Clone(of.account), strings.Clone(of.currency)}
		carried = d.sums.put(own, before, sumsBytes+len(of.account))
	}
	before = *carried
	*carried, err = d.v.heldText(of, index)
	return before, *carried, err
}
