package bookfile

import (
	"cmp"
	"strings"
)

// A download that has only charges does not show how its bank marks a refund. The user chooses
// --unmarked or --negate for it, and that flag stays in the rules file, although it may not fit the
// marks of the next download. This file detects that.

// amountForms holds, for each way to mark an amount, the first cell in the amount column that is
// marked so, or nil.
type amountForms struct{ unmarked, minus, debit, plus, credit *Cell }

func (f *File) amountForms() (forms amountForms, _ error) {
	column := f.at[f.mainAmount()]
	err := f.eachRow(func(r *row) error {
		first := &forms.unmarked
		switch n, ok := lexNumber(r.raw(column)); {
		case !ok || !strings.ContainsAny(n.digits, "123456789"):
			return nil
		case n.side == debitSide:
			first = &forms.debit
		case n.side == creditSide:
			first = &forms.credit
		case n.negative:
			first = &forms.minus
		case strings.Contains(r.raw(column), "+"):
			first = &forms.plus
		}
		if *first == nil {
			*first = new(r.cell(column))
		}
		return nil
	})
	return forms, err
}

// inferUnmarked may set UnmarkedOut, or else UnmarkedAmbiguity, for a table that is read
// without --unmarked and --negate.
func (f *File) inferUnmarked() {
	switch c := &f.mainColumn().numbers; {
	case f.source != nil:
	// Only credits have a suffix, so the unmarked amounts go out.
	case c.impliedSide() == debitSide:
		f.UnmarkedOut = true
	// No debit has a suffix, so the unmarked amounts come in. The caller compares that with earlier
	// downloads, unless --negate=false has answered the question.
	case c.sides[debitSide] == 0 && c.positive > 0 && f.options.negation == "":
		answer := "unmarked out"
		if c.negative > 0 {
			answer = "negate true"
		}
		f.UnmarkedAmbiguity = Ask(f.Errorf(Cell{int(f.order[0]), noColumn},
			"amounts without a mark come in here, but go out in other downloads of the account: "+
				"give --unmarked out or --negate in its rules file, or give --unmarked in if the "+
				"signs are right"),
			answer, "unmarked in")
	}
}

// compareSignFlags reports marks in the file that do not fit --unmarked or --negate. Such a mark
// can set f.Ambiguity only if the file also has amounts without a mark; otherwise it gives a note.
func (f *File) compareSignFlags() error {
	o := &f.options
	out := o.unmarked == "out"
	if f.Shape != Statement || f.hasSideColumn() {
		return nil
	}
	if !o.negate && !out && !f.signsGiven {
		f.inferUnmarked()
		return nil
	}
	// --unmarked out and --negate cancel each other.
	f.UnmarkedOut = out != o.negate && f.source == nil
	c := &f.mainColumn().numbers
	forms, err := f.amountForms()
	// outgoing and incoming are a cell that is marked as going out, and one that is marked as
	// coming in.
	outgoing, incoming := cmp.Or(forms.minus, forms.debit), cmp.Or(forms.plus, forms.credit)
	// report records a serious finding as the ambiguity if the file has amounts without a mark. Any
	// other finding becomes a note. Each case below is a flag that contradicts a mark or the other
	// flag, as its message explains.
	report := func(at *Cell, serious bool, text string) {
		if fault := f.Errorf(*at, "%s", text); serious && forms.unmarked != nil {
			f.Ambiguity = fault
		} else {
			f.note("%v", fault)
		}
	}
	switch {
	case out && outgoing != nil && o.minus != minusOut &&
		(forms.unmarked != nil || incoming == nil):
		remedy := "leave that flag out, and give --negate"
		if f.recall != nil {
			remedy = f.reversal()
		}
		report(outgoing, true, "--unmarked out gives amounts without a mark the direction of this "+
			"one: "+remedy+" if this money comes in; or add --minus out if all of them go out")
	case o.negate && incoming != nil && outgoing == nil && !f.signsGiven:
		report(incoming, f.isDebtAccount(), "--negate makes this amount go out, against its mark: "+
			"if only the amounts without a mark go out, give --unmarked out without --negate")
	case o.negate && out && forms.unmarked != nil:
		report(forms.unmarked, f.isDebtAccount(), "--negate cancels --unmarked out, so this "+
			"amount comes in: give only one of them, or only --unmarked in")
	case o.negate && !f.signsGiven &&
		(f.source != nil || f.isDebtAccount() && c.negative > c.positive):
		f.note("--negate posts negative amounts as money that comes in: %s if they go out",
			f.reversal())
	case !out && !o.negate && incoming != nil && outgoing == nil && forms.unmarked != nil:
		stored := f.recall != nil && f.recall.given.unmarked == ""
		report(forms.unmarked, stored, "--unmarked in makes this amount come in, as the marked "+
			"ones do: give --unmarked out if it goes out")
	}
	return err
}
