package state

import (
	"cmp"
	"slices"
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
		over.below = !isZeroTotal(&below)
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

// storedCondition is a form of a program that compares a stored amount with a number, as in
//
//	(require (<= (balance "till" "USD") 100) MESSAGE)
type storedCondition struct {
	// amount is "balance" or "available", and bound is journal.Min or journal.Max.
	amount, bound string
	account       string
	positive      bool // the number is above zero
}

// checkStoredConditions refuses a Do that consists only of storedConditions, if the sender probably
// means min or max by one of them. The gateway and the libraries write the conditions balance_min,
// balance_max and available_min as such a Do. The ledger makes this check, and not they, so that
// the retry of an applied write is still replayed.
func (j *journalRun) checkStoredConditions(language juno.Language, program string) error {
	// The search for the word saves reading most programs twice.
	if !j.progress.follows(juno.RulesControls) || language != juno.LanguageHopper ||
		!strings.Contains(program, "require") {
		return nil
	}
	for _, c := range storedConditions(program) {
		if !j.scope.Covers(c.account) {
			continue
		}
		a, err := j.account(c.account)
		if a == nil || err != nil {
			return err // the program refuses a missing account
		}
		if a.kind().DebitsRaise() && c.positive {
			return refuse(juno.CodeRange, "%s_%s compares credits less debits, and the %s %s "+
				"shows debits less credits: use the condition %[2]s", c.amount, c.bound, a.kind(),
				c.account)
		}
		if c.bound != journal.Max {
			continue
		}
		if below, err := j.members(c.account, 1); err != nil {
			return err
		} else if len(below) > 0 {
			return refuse(juno.CodeRange, "%s_max would not count the accounts below %s, such as "+
				"%s: use the condition max", c.amount, c.account, below[0].name)
		}
	}
	return nil
}

// storedConditions returns the forms of a program, or nil unless each is a storedCondition.
func storedConditions(program string) (all []storedCondition) {
	calls := func(f *hopper.Form, names ...string) bool {
		return len(f.List) == 3 && slices.Contains(names, f.List[0].Name)
	}
	forms, _ := hopper.Read(hopper.CommandSource, program) // the interpreter reports an error
	for _, f := range forms {
		if !calls(f, "require") || !calls(f.List[1], ">=", "<=") ||
			!calls(f.List[1].List[1], "balance", "available") {
			return nil
		}
		test, read := f.List[1].List, f.List[1].List[1].List
		account, named := read[1].Value.(hopper.Text)
		number, literal := literalAmount(test[2])
		if !named || !literal {
			return nil
		}
		c := storedCondition{read[0].Name, journal.Min, string(account), number.Sign() > 0}
		if test[0].Name == "<=" {
			c.bound = journal.Max
		}
		all = append(all, c)
	}
	return all
}

// literalAmount returns the amount that a form states, if it is a number.
func literalAmount(f *hopper.Form) (amount juno.Amount, ok bool) {
	var err error
	switch number := f.Value.(type) {
	case hopper.Int:
		amount, err = juno.ParseAmount(number.String())
	case hopper.Rat:
		amount, err = number.Amount()
	default:
		return amount, false
	}
	return amount, err == nil
}
