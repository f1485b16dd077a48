package views

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"juno"
	"juno/db/hopper"
	"juno/db/sql"
	"juno/db/state"
)

// Operations returns the rows of the table operations, one for each action of an applied command,
// such as a transfer or the creation of an account, and for each action of the ledger at a
// deadline. If kind is not empty, it returns only the operations of that kind.
func (v *View) Operations(scan sql.Range, kind string) (sql.Cursor[sql.OperationRow], error) {
	return v.operations(scan, kind, nil), nil
}

// operations is Operations with a filter. keep, unless nil, decides which rows are returned, and
// may modify them.
func (v *View) operations(
	scan sql.Range, kind string, keep func(*sql.OperationRow, *hopper.Op) (bool, error),
) sql.Cursor[sql.OperationRow] {
	make := func(rows []sql.OperationRow, e *decoded) ([]sql.OperationRow, error) {
		all := e.operations()
		for i := range all {
			if kind != "" && kind != string(all[i].Kind) {
				continue
			}
			row := operationRow(i, &all[i])
			row.LogIndex, row.Actor, row.CommittedAt = e.Index, e.actor, e.Time
			// The ledger itself has expired these pending entries. Each expiry is one operation,
			// whose actor is the client that placed the entry.
			if !e.isCommand && len(e.moves) == 0 { // each expiry is one operation
				row.Actor = e.statements[i].Target.Client
			}
			rows = append(rows, row)
			if keep == nil {
				continue
			}
			if kept, err := keep(&rows[len(rows)-1], &all[i]); err != nil {
				return nil, err
			} else if !kept {
				rows = rows[:len(rows)-1]
			}
		}
		return rows, nil
	}
	if kind == string(hopper.OpEvent) {
		return rowsOfRare(v, scan, depthOps, v.emittingEntries, make)
	}
	return rowsOfRange(v, scan, depthOps, make)
}

// emittingEntries returns a superset of the entries of a range that have emitted an event. Only a
// program can do so, and its result then spells out the operation. Searching the results is cheap,
// because the store has none for plain payments.
func (v *View) emittingEntries(in span) (found spans, _ error) {
	for from := in.from; from < in.to && v.ctx.Err() == nil; from += chunkEntries {
		chunk, d := span{from, min(from+chunkEntries, in.to)}, v.newDecoder(depthResult)
		d.bytesMax = chunkBytesScarce
		results, err := d.results(chunk.from, chunk.to)
		// Such long results mostly come from programs, so the search would save little.
		if errors.Is(err, errChunkTooLong) {
			found = append(found, chunk)
			continue
		}
		if err != nil {
			return nil, err
		}
		for index, r := range results { // order: the caller sorts the spans
			if strings.Contains(r.Program, string(hopper.OpEvent)) {
				found = append(found, span{index, index + 1})
			}
		}
	}
	return found, v.ctx.Err()
}

// effects returns what a program did, nil for every other entry.
func (e *decoded) effects() (*hopper.Effects, error) {
	if !e.isCommand || e.result.Status != juno.StatusOK || e.result.Gas == 0 {
		return nil, nil
	}
	did, err := hopper.ParseEffects([]byte(e.result.Program))
	if err != nil {
		return nil, fmt.Errorf("result of entry %d: %w", e.Index, err)
	}
	return did, nil
}

// operations returns what a command did, whether it was a program or a verb.
func (e *decoded) operations() []hopper.Op {
	if !e.applied() {
		return nil
	}
	if e.command.Language == juno.LanguageJournal || !e.isCommand {
		var all []hopper.Op
		for i := range e.statements {
			all = append(all, e.statements[i].Operations()...)
		}
		return all
	}
	if len(e.statements) > 0 {
		return e.statements[0].Ops
	}
	st, refusal := state.Parse(e.command.Language, e.command.Text)
	if refusal != nil {
		return nil // a change of keys is no statement
	}
	return st.Did()
}

func operationRow(number int, o *hopper.Op) sql.OperationRow {
	row := sql.OperationRow{
		Op: uint32(number), Kind: string(o.Kind), Account: o.Account, Target: o.Target,
		Currency: o.Currency, Name: o.Name,
	}
	switch o.Kind {
	case hopper.OpPut, hopper.OpDelete:
		row.Name = o.Item.String()
	}
	if o.MovesMoney() {
		row.Amount = hopper.CellOf(o.Amount)
	}
	if o.Value != nil {
		row.Value = hopper.Format(o.Value)
	}
	return row
}

// Diffs returns the rows of the table diffs. Each has one item of the state, such as a balance,
// with its values before and after an entry that changed it.
func (v *View) Diffs(scan sql.Range) (sql.Cursor[sql.DiffRow], error) {
	make := func(rows []sql.DiffRow, e *decoded) ([]sql.DiffRow, error) {
		did, err := e.effects()
		if err != nil {
			return nil, v.l.store.Damaged(err)
		}
		var all []hopper.Change
		// The result of a program lists its changes. That list is used unless the program was part
		// of a journal command, or the list lacks the values of balances outside the sender's
		// scope. Otherwise the changes are read from the store.
		if did != nil && e.command.Language != juno.LanguageJournal &&
			!slices.ContainsFunc(did.Diff, state.Concealed) {
			all = did.Diff
		} else if all, err = v.nativeDiff(e, did); err != nil {
			return nil, err
		}
		for i := range all {
			rows = append(rows, sql.DiffRow{
				LogIndex: e.Index, Item: all[i].Item.String(), Before: formatItem(all[i].Before),
				After: formatItem(all[i].After), Actor: e.actor, CommittedAt: e.Time,
			})
		}
		if rows, err = v.appendBookDiffs(rows, e); err != nil {
			return nil, err
		}
		return v.appendHeldDiffs(rows, e)
	}
	return rowsOfRange(v, scan, depthOps, make), nil
}

func formatItem(v hopper.Value) string {
	if v == nil {
		return ""
	}
	return hopper.Format(v)
}

// nativeDiff returns what a command changed, by reading its elements right before and right after
// the entry. programs is the effects of the programs within the command; it may be nil.
func (v *View) nativeDiff(e *decoded, programs *hopper.Effects) ([]hopper.Change, error) {
	if !e.applied() {
		return nil, nil
	}
	// Collect the items that the entry may have changed. The store tells below which of them it
	// did.
	var items []hopper.Item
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
	for _, of := range new(movedBalances).touched(e) {
		items = append(items,
			hopper.Item{Kind: hopper.ItemBalance, Name: of.account, Part: of.currency})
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
	var all []hopper.Change
	for _, item := range items {
		key := state.AppendItemKey(nil, item)
		after, changed, err := v.l.store.Element(key, e.Index)
		if err != nil {
			return nil, err
		}
		if after == nil || changed != e.Index {
			continue
		}
		before, _, err := v.l.store.Element(key, e.Index-1)
		if err != nil {
			return nil, err
		}
		c, err := state.ItemChange(item, before, after)
		if err != nil {
			return nil, v.l.store.Damaged(fmt.Errorf("element %.80q: %w", key, err))
		}
		// The first pending entry of an account changes the account's element, but nothing that is
		// shown.
		if item.Kind != hopper.ItemAccount || formatItem(c.Before) != formatItem(c.After) {
			all = append(all, c)
		}
	}
	return all, nil
}
