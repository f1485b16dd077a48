package state

import (
	"cmp"
	"strings"

	"juno"
	"juno/db/hopper"
	"juno/internal/command/journal"
)

// checkExpectedBounds refuses a group that leaves the total of a tree beyond one of its conditions
// min and max, as in: expect "cust:1" max 350 USD.
func (j *journalRun) checkExpectedBounds() error {
	for i := range j.parsed.Expect {
		if e := &j.parsed.Expect[i]; e.Bound != "" {
			if err := j.checkExpectedBound(e); err != nil {
				// The refusal concerns the whole group, so it must not name a statement.
				j.fx.statements = j.fx.statements[:0]
				return err
			}
		}
	}
	return nil
}

func (j *journalRun) checkExpectedBound(e *journal.Expectation) error {
	a, err := j.existing(e.Account)
	if err != nil {
		return err
	}
	if _, err := j.readCurrency(e.Currency); err != nil {
		return err
	}
	over := excess{root: e.Account, currency: e.Currency, whose: "the expected"}
	total, err := j.totalOf(a, e.Account, e.Currency)
	if err != nil {
		return err
	}
	var below journal.Total
	var all []member
	if _, summed := a.terms.Bounds(e.Currency); !summed {
		below, all, err = j.sumBelow(e.Account, e.Currency)
		over.below = len(all) > 0
	} else if stored, failed := j.view.Get(j.belowKey(e.Account, e.Currency)); failed != nil {
		err = failed
	} else {
		below, err = journal.ParseTotal(stored)
		over.below = stored != nil
	}
	addTotal(&total, &below)
	b := journal.Bounds{
		Kind: a.kind(), Min: e.Amount, Max: e.Amount,
		HasMin: e.Bound == journal.Min, HasMax: e.Bound == journal.Max,
	}
	// As in reports, a root without a kind has the first kind below it.
	for i := range all {
		b.Kind = cmp.Or(b.Kind, all[i].kind())
	}
	if err != nil || !over.find(&b, &total, nil) {
		return err
	}
	return j.refuseBeyond(hopper.CodeRequire, &over)
}

// checkStoredConditions refuses the conditions balance_min, balance_max and available_min where the
// sender probably means min or max. The libraries write them as a program with one form for each,
// whose text is fixed (docs/internals/FORMATS.md):
//
//	(require (<= (balance "till" "USD") 100) "expect[0].balance_max: till would have …")
//
// The ledger makes this check, and not the libraries, so that the retry of an applied write is
// still replayed. Any other program passes.
func (j *journalRun) checkStoredConditions(program string) error {
	if !j.progress.follows(juno.RulesControls) || !strings.HasPrefix(program, "(require (") {
		return nil
	}
	forms, _ := hopper.Read(hopper.CommandSource, program)
	for _, f := range forms {
		field, account, amount, ok := storedCondition(f)
		if !ok || !j.scope.Covers(account) {
			continue
		}
		a, err := j.account(account)
		if a == nil || err != nil {
			return err // the program refuses a missing account
		}
		// The last three letters of the field are min or max.
		meant := field[len(field)-len(journal.Min):]
		if a.kind().DebitsRaise() && amount.Sign() > 0 {
			return refuse(juno.CodeRange, "%s compares credits less debits, and the %s %s shows "+
				"debits less credits: use the condition %s", field, a.kind(), account, meant)
		}
		if meant != journal.Max {
			continue
		}
		if below, err := j.members(account, 1); err != nil {
			return err
		} else if len(below) > 0 {
			return refuse(juno.CodeRange, "%s would not count the accounts below %s, such as %s: "+
				"use the condition max", field, account, below[0].name)
		}
	}
	return nil
}

// storedCondition returns the parts of a form of checkStoredConditions. field is such as
// "expect[0].balance_max".
func storedCondition(f *hopper.Form) (field, account string, amount juno.Amount, ok bool) {
	if len(f.List) != 3 || len(f.List[1].List) != 3 || len(f.List[1].List[1].List) != 3 {
		return "", "", amount, false
	}
	test := f.List[1].List
	message, _ := f.List[2].Value.(hopper.Text)
	name, _ := test[1].List[1].Value.(hopper.Text)
	field, _, _ = strings.Cut(string(message), ": ")
	var err error
	switch number := test[2].Value.(type) {
	case hopper.Int:
		amount, err = juno.ParseAmount(number.String())
	case hopper.Rat:
		amount, err = number.Amount()
	}
	ok = err == nil && strings.HasPrefix(field, "expect[") &&
		(strings.HasSuffix(field, "_min") || strings.HasSuffix(field, "_max"))
	return field, string(name), amount, ok
}
