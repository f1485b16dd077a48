package views

import (
	"fmt"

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
	var all []hopper.Op
	make := func(rows []sql.OperationRow, e *decoded) ([]sql.OperationRow, error) {
		all = e.appendOperations(all[:0])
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
	// A join asks for single entries, which the windows of the view serve best.
	if kind == string(hopper.OpEvent) && !v.fromLog && scan.To > scan.From+chunkEntriesMin {
		return rowsOfEntries(v, v.newEventScan(scan), scan.Descending, make)
	}
	return rowsOfStatements(v, scan, false, make)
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

// appendOperations appends what a command did, whether it was a program or a verb.
func (e *decoded) appendOperations(all []hopper.Op) []hopper.Op {
	if !e.applied() {
		return all
	}
	if e.command.Language == juno.LanguageJournal || len(e.statements) > 0 {
		for i := range e.statements {
			all = e.statements[i].AppendOperations(all)
		}
		return all
	}
	st, refusal := state.Parse(e.command.Language, e.command.Text)
	if refusal != nil {
		return all // a change of keys is no statement
	}
	return append(all, st.Did()...)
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
