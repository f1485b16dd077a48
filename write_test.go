package juno_test

import (
	"errors"
	"strings"
	"testing"

	"juno"
)

// TestUnanswered: as soon as one row may be in the log, sending all of them again as new ones would
// pay it twice.
func TestUnanswered(t *testing.T) {
	busy := juno.Outcome{Err: juno.ErrBusy}
	unknown := juno.Outcome{Err: juno.ErrUnknown}
	stands := juno.Outcome{Index: 7, Result: juno.Result{Status: juno.StatusRefused}}
	for _, c := range []struct {
		outcomes      []juno.Outcome
		fine, unknown bool
	}{
		{nil, true, false},
		{[]juno.Outcome{stands, stands}, true, false},
		{[]juno.Outcome{busy, busy}, false, false},
		{[]juno.Outcome{busy, unknown}, false, true},
		{[]juno.Outcome{stands, busy}, false, true},
		{[]juno.Outcome{busy, stands}, false, true},
	} {
		err := juno.Unanswered(c.outcomes)
		if (err == nil) != c.fine || errors.Is(err, juno.ErrUnknown) != c.unknown {
			t.Errorf("%v: %v", c.outcomes, err)
		}
	}
}

// TestWriteRow: the answer shows an amount as one, whichever way it came.
func TestWriteRow(t *testing.T) {
	w := juno.Write{
		Into: "transfers", Columns: []string{"source", "target", "amount", "currency"},
		Returning: []juno.Returned{{Of: "amount"}, {Of: "status"}, {Of: "error_code"}},
	}
	for _, amount := range []juno.Value{
		juno.IntegerValue(3), juno.TextValue("3.00"), juno.AmountValue(juno.NewAmount(3)),
	} {
		row := []juno.Value{juno.TextValue("a"), juno.TextValue("b"), amount, juno.TextValue("USD")}
		if err := w.Add(row); err != nil {
			t.Fatal(err)
		}
	}
	refused := juno.Outcome{
		Index: 7, Result: juno.Result{Status: juno.StatusRefused, Code: juno.CodeFunds},
	}
	for i := range w.Texts {
		row := w.Row(i, &refused)
		if row[0].Kind != juno.Exact || row[0].Text != "3" || row[1].Text != "refused" ||
			row[2].Text != "E-FUNDS" {
			t.Errorf("row %d: %+v", i, row)
		}
	}
}

// TestWrittenValueBoundary pads tags with blanks, which the command does not keep.
func TestWrittenValueBoundary(t *testing.T) {
	add := func(n int) error {
		const tags = `{"a":"b"}`
		w := juno.Write{Into: "accounts", Columns: []string{"name", "tags"}}
		padded := juno.TextValue(tags + strings.Repeat(" ", n-len(tags)))
		return w.Add([]juno.Value{juno.TextValue("shop"), padded})
	}
	if at, above := add(512<<10), add(512<<10+1); at != nil || above == nil {
		t.Errorf("a value of 512 KiB: %v; one byte more: %v", at, above)
	}
}
