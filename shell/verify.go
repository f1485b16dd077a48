package shell

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"juno"
)

// verify is \verify: it runs all checks and ends with a verdict of one line.
func (s *session) verify(ctx context.Context, args []string) error {
	var from, to uint64
	if len(args) > 0 {
		if len(args) != 2 {
			return errors.New(`usage: \verify [from to]; the entries from <= N < to are checked`)
		}
		var err1, err2 error
		from, err1 = parseIndex(args[0])
		to, err2 = parseIndex(args[1])
		if err := errors.Join(err1, err2); err != nil {
			return err
		}
		if from >= to {
			return fmt.Errorf("nothing lies in %d <= N < %d", from, to)
		}
	}
	started := s.now()
	bar := s.bar("verify")
	checks, err := s.ledger.Verify(ctx, juno.Index(from), juno.Index(to), bar.Report)
	bar.Stop()
	if err != nil {
		return err
	}
	if err := s.printChecks(checks); err != nil {
		return err
	}
	return s.verdict(checks, s.now().Sub(started))
}

// printChecks prints one row for each check. People get the columns that describe a fault only if
// there is one, and find its detail in the verdict. Programs always get all columns.
func (s *session) printChecks(checks []juno.Finding) error {
	if !s.format.forPeople() {
		return s.answer(checkRows(checks))
	}
	names := []string{"check", "from", "last", "items", "ok"}
	fault := slices.ContainsFunc(checks, func(c juno.Finding) bool { return !c.OK })
	if fault {
		names = append(names, "first bad", "expected", "found")
	}
	t := table(names...)
	for _, c := range checks {
		ok := textValue("yes")
		if !c.OK {
			ok = textValue("NO")
		}
		row := []juno.Value{
			// c.To is exclusive, but people see the last entry that was checked.
			textValue(c.Check), integerValue(c.From), integerValue(max(c.To, 1) - 1),
			integerValue(c.Items), ok,
		}
		switch {
		case fault && c.OK:
			row = append(row, textValue(""), textValue(""), textValue(""))
		case fault && c.FirstBad == 0:
			row = append(row, textValue(""), textValue(c.Expected), textValue(c.Actual))
		case fault:
			row = append(row, integerValue(c.FirstBad), textValue(c.Expected), textValue(c.Actual))
		}
		t.Add(row...)
	}
	return s.plain("", t, FormatTable)
}

// checkRows returns the checks with the columns that the table-valued functions of SQL use.
func checkRows(checks []juno.Finding) *juno.FixedRows {
	t := table("check", "from_index", "to_index", "items", "ok", "first_bad_index", "expected",
		"actual", "detail")
	for _, c := range checks {
		ok := 0
		if c.OK {
			ok = 1
		}
		t.Add(textValue(c.Check), integerValue(c.From), integerValue(c.To), integerValue(c.Items),
			integerValue(ok), indexOrNull(c.FirstBad), textOrNull(c.Expected), textOrNull(c.Actual),
			textOrNull(c.Detail))
	}
	return t
}

// verdict prints a summary of the checks in one line, and returns errFault if any found a fault.
func (s *session) verdict(checks []juno.Finding, elapsed time.Duration) error {
	var items uint64
	for _, c := range checks {
		items += c.Items
	}
	worst := earliestFailure(checks)
	style := s.screen.errStyle
	if worst < 0 {
		s.say(style.good("verified:"), fmt.Sprintf("%s, %s, %s",
			count(len(checks), "check", "checks"), count(items, "item", "items"), took(elapsed)))
		return nil
	}
	c := checks[worst]
	text := c.Check
	if c.FirstBad > 0 {
		text += fmt.Sprintf(", first bad entry %d", c.FirstBad)
	}
	if c.Expected != "" || c.Actual != "" {
		text += fmt.Sprintf(": expected %s, found %s", c.Expected, c.Actual)
	}
	if c.Detail != "" {
		text += "; " + c.Detail
	}
	s.say(style.bad("VERIFICATION FAILED:"), text)
	return errFault
}

// earliestFailure returns the index of the failed check that names the earliest bad entry. If no
// failed check names an entry, it returns the first of them, and if none has failed, -1.
func earliestFailure(checks []juno.Finding) int {
	worst := -1
	for i, c := range checks {
		switch {
		case c.OK: // only failed checks count
		case worst < 0:
			worst = i
		case c.FirstBad > 0 && (checks[worst].FirstBad == 0 || c.FirstBad < checks[worst].FirstBad):
			worst = i
		}
	}
	return worst
}
