package sql

import (
	"context"
	"testing"

	"juno"
)

// settingsView has only the methods of the released View.
type settingsView struct {
	View
	rows []SettingRow
}

func (v *settingsView) Settings() (Cursor[SettingRow], error) { return v, nil }

func (v *settingsView) Close() {}

func (v *settingsView) Next() (row *SettingRow, _ error) {
	if len(v.rows) > 0 {
		row, v.rows = &v.rows[0], v.rows[1:]
	}
	return row, nil
}

type oneView struct {
	Source
	view View
}

func (s oneView) View(context.Context, juno.Index) (View, error) { return s.view, nil }

func TestAWrappedViewKeepsItsRules(t *testing.T) {
	for want, rows := range map[uint8][]SettingRow{
		2:                   {{Name: "open", Value: "1"}, {Name: "rules_version", Value: "2"}},
		juno.RulesVersion(): nil,
	} {
		e := &Engine{source: oneView{view: &settingsView{rows: rows}}}
		if got, err := e.rulesAt(t.Context(), 1, false); got != want || err != nil {
			t.Errorf("%v: version %d, %v, want %d", rows, got, err, want)
		}
	}
}
