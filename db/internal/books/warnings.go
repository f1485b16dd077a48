package books

import (
	"cmp"
	"fmt"
	"slices"

	"juno"
	"juno/internal/command/conversion"
	"juno/internal/command/journal"
)

// This file gives the warnings of reports: that the figures of a closed period were restated, that
// a converted result depends on a guess, or that a closing entry looks wrong.
//
// The signature of a query result covers its rows, but not these warnings. So nodes of different
// releases still agree on a result if their warnings differ.

// namedMax is how many entries or accounts the warnings of one kind name in a report.
const namedMax = 3

func (r *Reader) warnf(format string, args ...any) {
	r.Host.Warn(fmt.Sprintf(format, args...))
}

func (r *Reader) informf(format string, args ...any) {
	r.Host.Inform(fmt.Sprintf(format, args...))
}

// warnOfRestatements warns if the inputs of a report were changed after one of its periods was
// closed. The inputs are the values that a report depends on and that later commands can change:
// the kinds of accounts, the prices, and which entries are closing entries. The function inputs
// returns them for one period.
//
// The periods are in ascending order. A period without a beginning stands for the balances at its
// end.
func (r *Reader) warnOfRestatements(
	inputs func(Period) Inputs, periods ...Period,
) error {
	closes, err := r.Source.Closes()
	first, closed := closes.Of(periods[0])
	if !closed || err != nil {
		return err
	}
	// Read the restatements once for all periods: those that were made after the close of the first
	// period, and that may concern the inputs of any period.
	var all []Restatement
	widest := inputs(periods[0]).Through(inputs(periods[len(periods)-1]))
	rows, err := r.Source.Restatements(Range{From: first.Index + 1, To: r.At + 1}, widest)
	err = ForEach(rows, err, func(row *Restatement) error {
		all = append(all, *row)
		return r.keep(len(row.Name))
	})
	// The newest period comes first, because its close also covers all earlier periods. named holds
	// the restatements found so far, by their log index and their number within the command. Only
	// the first namedMax get a warning of their own.
	named := map[Position]bool{}
	for _, p := range slices.Backward(periods) {
		c, closed := closes.Of(p)
		if !closed || len(all) == 0 || len(named) > namedMax {
			continue
		}
		for _, change := range inputs(periods[0]).Through(inputs(p)).ChangedSince(c, all) {
			at := Position{LogIndex: change.LogIndex, Entry: change.Step}
			if !named[at] && len(named) < namedMax {
				r.warnOfRestatement(&change, c)
			}
			named[at] = true
		}
	}
	if len(named) > namedMax {
		r.informf("the table restatements lists further changes of the closed period")
	}
	return err
}

// warnOfRestatement warns of one change that was made after the close c.
func (r *Reader) warnOfRestatement(change *Restatement, c Close) {
	by := fmt.Sprint("entry ", change.LogIndex)
	if r.Host.IsPending(change.LogIndex) {
		by = "this transaction"
	} else if change.Actor != "" {
		by += ", signed by " + change.Actor + ","
	}
	remedy := ""
	// The remedy names the log index of the close. That index is 0 if the close lies before the
	// retained history, and may still change if the close is not committed yet.
	if c.Index != 0 && !r.Host.IsPending(c.Index) {
		remedy = fmt.Sprintf("; AS OF %d gives the figures as closed", c.Index)
	}
	r.informf("restated: %s changed %s after the books were closed through %s%s", by,
		change.Subject, c.Through, remedy)
}

// warnOfInputs is warnOfRestatements for one period. It does nothing if the inputs cover no days.
func (r *Reader) warnOfInputs(p Period, in Inputs) error {
	if in.Closing.To == 0 && in.Kinds.To == 0 && in.Prices.To == 0 {
		return nil
	}
	return r.warnOfRestatements(func(Period) Inputs { return in }, p)
}

// warnOfAccount warns if the kind of an account or of a subaccount was changed after a close. The
// kind matters because it gives the balances of an account statement their sign.
func (r *Reader) warnOfAccount(root string, to journal.Date) error {
	days := Period{To: cmp.Or(to, LastDate)}
	err := r.warnOfInputs(days, Inputs{Kinds: days, Accounts: Only(root)})
	if err != nil {
		return err
	}
	below := Keys{From: root + Separator, To: PrefixEnd(root + Separator)}
	return r.warnOfInputs(days, Inputs{Kinds: days, Accounts: below})
}

// kindsUpTo returns the days whose postings a list of balances classifies by kind: none if the
// query reads no column that depends on a kind.
func (r *Reader) kindsUpTo(day journal.Date) Period {
	if r.NoKind {
		return Period{}
	}
	return Period{To: day}
}

// warnOfRestated is warnOfRestatements for a financial statement. The function inputs takes a
// period and the reporting currency.
func (r *Reader) warnOfRestated(
	reporter *Reporter, inputs func(Period, string) Inputs,
	periods ...Period,
) error {
	l := reporter.ledger
	paired, err := reporter.HasSides()
	if err != nil {
		return err
	}
	return r.warnOfRestatements(func(p Period) Inputs {
		in := inputs(p, l.currency)
		// If the report pairs the two sides of exchanges, the pairing depends on the prices and
		// closing entries of all earlier days.
		if paired {
			in.Prices.From, in.Closing.From = 0, 0
		}
		return in
	}, periods...)
}

// warnOfConversions warns where the converted results of some ascending periods depend on a guess:
// about which sides belong to one exchange, or which accounts are conversion accounts. It does
// nothing for a report that is not converted, which has no rates.
func (r *Reader) warnOfConversions(reporter *Reporter, periods ...Period) error {
	if reporter.Rates == nil {
		return nil
	}
	l, warned := reporter.ledger, 0
	// unmarked has the equity accounts that seem to be used as conversion accounts without being
	// named so. They are found once, for all days of the report (l.span).
	unmarked, err := reporter.UnmarkedConversions(l.span)
	if err != nil {
		return err
	}
	for _, p := range slices.Backward(periods) {
		s := conversion.Summary{
			Last: p.To, Currency: l.currency,
			Source: fmt.Sprintf("conversions('%s', '%s', '%s')", p.From, p.To, l.currency),
		}
		rows, err := reporter.Exchanges(p)
		for _, row := range slices.Concat(unmarked, rows) {
			err = cmp.Or(err, s.Add(row.Row))
		}
		if err != nil {
			return err
		}
		warnings := s.Warnings()
		// The unmarked accounts concern the whole report, so only the first summary gets them.
		// warned counts the periods that have a warning.
		unmarked, warned = nil, warned+min(len(warnings), 1)
		if warned > namedMax {
			r.warnf("earlier periods have open or paired sides too, the last in %s", s.Source)
			break
		}
		for _, text := range warnings {
			r.Host.Warn(text)
		}
	}
	if warned > 0 && r.First > 1 {
		r.warnf("the other side of an exchange may be among the entries that are not held")
	}
	return r.warnOfEarlierRules(reporter, periods)
}

// warnOfEarlierRules warns if the periods include a gain or loss from exchanges on days that were
// closed under a rules version before juno.RulesHold. The reports of that time showed it as equity
// and not in the result, and they may have been filed.
func (r *Reader) warnOfEarlierRules(reporter *Reporter, periods []Period) error {
	closes, err := r.Source.Closes()
	var last Close
	for _, c := range closes {
		if c.Rules < juno.RulesHold {
			last = c
		}
	}
	l := reporter.ledger
	p := Period{From: periods[0].From, To: min(periods[len(periods)-1].To, last.Through)}
	if err != nil || p.To == 0 || p.To < p.From {
		return err
	}
	// The error of Margin is ignored: it needs the balances of the closing day, which the report
	// itself does not need, so the report must not fail without them.
	if gain, err := reporter.Margin(p); err == nil && gain.Sign() != 0 {
		r.informf("the result from %s to %s includes %s %s from conversion accounts; these days "+
			"were closed under rules version %d, and Juno 0.4.0 reported that amount as equity",
			p.From, p.To, gain, l.currency, last.Rules)
	}
	return r.Host.Err()
}

// warnOfColumns gives the warnings of a report with one column for each period. The report is a
// balance sheet if sheet is true, and otherwise an income statement.
func (r *Reader) warnOfColumns(reporter *Reporter, columns []Column, sheet bool) error {
	var periods, results []Period
	for _, c := range columns {
		p, result := c.Period, c.Period
		// A column of a balance sheet shows the balances at the end of its period, and the result
		// of the calendar year up to that day.
		if sheet {
			p.From, result = 0, YearTo(p.To)
		}
		periods, results = append(periods, p), append(results, result)
	}
	inputs := IncomeInputs
	if sheet {
		inputs = func(p Period, currency string) Inputs {
			return SheetInputs(YearTo(p.To), currency)
		}
	}
	if err := r.warnOfRestated(reporter, inputs, periods...); err != nil {
		return err
	}
	return r.warnOfConversions(reporter, results...)
}

// warnOfClosing warns of a closing entry that takes income or expenses out of a report without
// moving them to equity. It does not warn of reversals. Nor does it warn a limited reader, from
// whom the posting to equity may be hidden.
func (l *reportLedger) warnOfClosing(c *closingEntry) {
	has := func(kinds ...journal.Kind) bool {
		return slices.ContainsFunc(c.movements, func(m Movement) bool {
			return slices.Contains(kinds, m.Kind) && m.Stored.Sign() != 0
		})
	}
	if l.Limited || c.reversed != nil || has(journal.Equity) ||
		!has(journal.Income, journal.Expense) || slices.Contains(l.warned, c) {
		return
	}
	if len(l.warned) == namedMax {
		l.warnf("further closing entries post to no equity account; closing_postings lists all")
		return
	}
	l.warned = append(l.warned, c)
	entry := fmt.Sprint("entry ", c.LogIndex)
	if l.Host.IsPending(c.LogIndex) {
		entry = "an entry of this transaction"
	}
	l.warnf("%s is left out of the result as a closing entry, but posts to no equity account; "+
		"if it is an ordinary entry, an operator removes its tag closing", entry)
}

// WarnOfBalances warns if the balances of some accounts at the end of a date were restated. The
// rates may be nil.
func (r *Reader) WarnOfBalances(date journal.Date, accounts Keys, rates *Rates) error {
	in := Inputs{Kinds: r.kindsUpTo(date), Accounts: accounts}
	if rates != nil {
		in.Prices, in.Currency = Period{From: date, To: date}, rates.Currency()
	}
	return r.warnOfInputs(Period{To: date}, in)
}
