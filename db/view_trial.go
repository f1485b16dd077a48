package db

import (
	"errors"
	"fmt"
	"strings"

	"juno"
	"juno/db/sql"
	"juno/db/state"
)

// Try returns what a command would do right after the view, line by line.
func (v *view) Try(command string, signers []string) (sql.Cursor[sql.TrialRow], error) {
	var records []*juno.KeyRecord
	for _, name := range signers {
		record, err := v.keyOf(name, v.at)
		if err != nil {
			return nil, err
		}
		if record == nil {
			return nil, &juno.QueryError{
				Message: fmt.Sprintf("no client %.80q has a valid key", name),
				Offset:  -1, Hint: "SELECT DISTINCT subject FROM keys",
			}
		}
		records = append(records, record)
	}
	next, err := v.nextEntry()
	if err != nil {
		return nil, err
	}
	c := juno.Command{
		Key: records[0].ID, Language: juno.CommandLanguage(command), Text: command,
	}
	t, err := v.apply().Try(pointView{v.l.store, v.at}, next, records, &c)
	if err != nil {
		return nil, fmt.Errorf("db: try a command: %w", err)
	}
	return rowsOf(v, trialRows(t), nil)
}

func trialRows(t *state.Trial) []sql.TrialRow {
	status := "applied"
	if t.Result.Status != juno.StatusOK {
		status = "refused"
	}
	rows := []sql.TrialRow{{What: "status", Item: status}}
	for _, part := range []struct{ what, text string }{
		{"code", string(t.Result.Code)}, {"message", t.Result.Message}, {"value", t.Result.Value},
	} {
		for line := range strings.Lines(part.text) { // one row each: a table has no room for more
			rows = append(rows, sql.TrialRow{What: part.what, Item: strings.TrimRight(line, "\n")})
		}
	}
	if t.Result.Gas != 0 {
		rows = append(rows, sql.TrialRow{What: "gas", Item: fmt.Sprint(t.Result.Gas)})
	}
	for _, o := range t.Ops {
		rows = append(rows, sql.TrialRow{What: "operation", Item: o.String()})
	}
	for _, c := range t.Diff {
		rows = append(rows, sql.TrialRow{
			What: "change", Item: c.Item.String(), Before: formatItem(c.Before),
			After: formatItem(c.After),
		})
	}
	return rows
}

// nextEntry returns the entry that would come after the view.
func (v *view) nextEntry() (*juno.Entry, error) {
	t, err := v.l.times.at(v.at)
	return &juno.Entry{Index: v.at + 1, Time: t, Type: juno.EntryCommand}, err
}

func (v *view) apply() *state.Machine {
	if v.machine == nil {
		v.machine = state.NewMachine()
	}
	return v.machine
}

// Call returns what a contract's function gives.
func (v *view) Call(function string, args []juno.Value) (juno.Value, error) {
	next, err := v.nextEntry()
	if err != nil {
		return juno.Value{}, err
	}
	value, err := v.apply().Call(pointView{v.l.store, v.at}, next, function, args)
	if refusal := (*state.Refusal)(nil); errors.As(err, &refusal) {
		message := string(refusal.Code) + ": " + refusal.Message
		return value, &juno.QueryError{Message: message, Offset: -1}
	}
	return value, err
}
