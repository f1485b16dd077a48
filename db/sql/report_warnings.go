package sql

import (
	"cmp"
	"fmt"
	"slices"

	"juno"
	"juno/db/internal/books"
	"juno/internal/books/conversion"
	"juno/internal/command/journal"
)

// The warnings of reports are not signed, so nodes of different releases still agree on the rows.

// namedMax is how many entries or accounts the warnings of one kind name in a report.
const namedMax = 3

func (r *report) warnf(format string, args ...any) {
	r.run.doubts.Warn(fmt.Sprintf(format, args...))
}

// warnOfRestatements warns if the inputs of a report were changed after one of its periods was
// closed. The periods ascend, and one that has no beginning stands for balances.
func (r *report) warnOfRestatements(
	inputs func(books.Period) books.Inputs, periods ...books.Period,
) error {
	closes, err := r.books.Closes()
	first, closed := closes.Of(periods[0])
	if !closed || err != nil {
		return err
	}
	var all []books.Restatement
	widest := inputs(periods[0]).Through(inputs(periods[len(periods)-1]))
	rows, err := r.books.Restatements(Range{From: first.Index + 1, To: r.at + 1}, widest)
	err = forEach(rows, err, func(row *books.Restatement) error {
		all = append(all, *row)
		return r.keep(len(row.Name))
	})
	// The newest period comes first: at its close, all earlier ones are complete too.
	named := map[books.Position]bool{}
	for _, p := range slices.Backward(periods) {
		c, closed := closes.Of(p)
		if !closed || len(all) == 0 || len(named) > namedMax {
			continue
		}
		for _, change := range inputs(periods[0]).Through(inputs(p)).ChangedSince(c, all) {
			at := books.Position{LogIndex: change.LogIndex, Entry: change.Step}
			if !named[at] && len(named) < namedMax {
				r.warnOfRestatement(&change, c)
			}
			named[at] = true
		}
	}
	if len(named) > namedMax {
		r.warnf("the table restatements lists further changes of the closed period")
	}
	return err
}

func (r *report) warnOfRestatement(change *books.Restatement, c books.Close) {
	by := fmt.Sprint("entry ", change.LogIndex)
	if r.run.isPending(int64(change.LogIndex)) {
		by = "this transaction"
	} else if change.Actor != "" {
		by += ", signed by " + change.Actor + ","
	}
	remedy := ""
	if c.Index != 0 && !r.run.isPending(int64(c.Index)) {
		remedy = fmt.Sprintf("; AS OF %d gives the figures as closed", c.Index)
	}
	r.warnf("restated: %s changed %s after the books were closed through %s%s", by, change.Subject,
		c.Through, remedy)
}

// warnOfInputs is warnOfRestatements for one period.
func (r *report) warnOfInputs(p books.Period, in books.Inputs) error {
	if in.Closing.To == 0 && in.Kinds.To == 0 && in.Prices.To == 0 {
		return nil
	}
	return r.warnOfRestatements(func(books.Period) books.Inputs { return in }, p)
}

// warnOfAccount warns if the kind of an account or of a subaccount has changed, which gives the
// balances of a statement their sign.
func (r *report) warnOfAccount() error {
	_, to, err := r.period("account_statement", 1, true)
	root := r.arguments[0].text
	if err != nil || root == "" {
		return err
	}
	days := books.Period{To: cmp.Or(to, lastDate)}
	err = r.warnOfInputs(days, books.Inputs{Kinds: days, Accounts: books.Only(root)})
	if err != nil {
		return err
	}
	below := books.Keys{From: root + books.Separator, To: prefixEnd(root + books.Separator)}
	return r.warnOfInputs(days, books.Inputs{Kinds: days, Accounts: below})
}

// kindsUpTo returns the days whose postings a list of balances classifies: none if the statement
// reads no column that depends on a kind.
func (r *report) kindsUpTo(day journal.Date) books.Period {
	if r.omits(needKind) {
		return books.Period{}
	}
	return books.Period{To: day}
}

// warnOfRestated is warnOfRestatements for a financial statement.
func (r *report) warnOfRestated(
	reporter *books.Reporter, inputs func(books.Period, string) books.Inputs,
	periods ...books.Period,
) error {
	l := reporter.Ledger.(*reportLedger)
	paired, err := reporter.HasSides()
	if err != nil {
		return err
	}
	return r.warnOfRestatements(func(p books.Period) books.Inputs {
		in := inputs(p, l.currency)
		if paired {
			in.Prices.From, in.Closing.From = 0, 0
		}
		return in
	}, periods...)
}

// warnOfConversions warns of the guesses in the converted results of some ascending periods.
func (r *report) warnOfConversions(reporter *books.Reporter, periods ...books.Period) error {
	if reporter.Rates == nil {
		return nil
	}
	l, warned := reporter.Ledger.(*reportLedger), 0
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
		unmarked, warned = nil, warned+min(len(warnings), 1)
		if warned > namedMax {
			r.warnf("earlier periods have open or paired sides too, the last in %s", s.Source)
			break
		}
		for _, text := range warnings {
			r.run.doubts.Warn(text)
		}
	}
	if warned > 0 && r.run.first > 1 {
		r.warnf("the other side of an exchange may be among the entries that are not held")
	}
	return r.warnOfEarlierRules(reporter, periods)
}

// warnOfEarlierRules warns of the gain of exchanges on days that were closed before RulesHold. The
// reports of that time had it in equity, and may have been filed.
func (r *report) warnOfEarlierRules(reporter *books.Reporter, periods []books.Period) error {
	closes, err := r.books.Closes()
	var last books.Close
	for _, c := range closes {
		if c.Rules < juno.RulesHold {
			last = c
		}
	}
	l := reporter.Ledger.(*reportLedger)
	p := books.Period{From: periods[0].From, To: min(periods[len(periods)-1].To, last.Through)}
	if err != nil || p.To == 0 || p.To < p.From {
		return err
	}
	// The report does not need the balances of the closing day, so it must not fail without them.
	if gain, err := reporter.Margin(p); err == nil && gain.Sign() != 0 {
		r.warnf("the result from %s to %s includes %s %s from conversion accounts; these days "+
			"were closed under rules version %d, and Juno 0.4.0 reported that amount as equity",
			p.From, p.To, gain, l.currency, last.Rules)
	}
	return r.run.ctx.Err()
}

// warnOfColumns gives the warnings of a balance sheet or an income statement by periods.
func (r *report) warnOfColumns(reporter *books.Reporter, columns []books.Column, sheet bool) error {
	var periods, results []books.Period
	for _, c := range columns {
		p, result := c.Period, c.Period
		if sheet {
			p.From, result = 0, books.YearTo(p.To)
		}
		periods, results = append(periods, p), append(results, result)
	}
	inputs := books.IncomeInputs
	if sheet {
		inputs = func(p books.Period, currency string) books.Inputs {
			return books.SheetInputs(books.YearTo(p.To), currency)
		}
	}
	if err := r.warnOfRestated(reporter, inputs, periods...); err != nil {
		return err
	}
	return r.warnOfConversions(reporter, results...)
}

// warnOfClosing warns of a closing entry that takes income or expenses out of a report without
// moving them to equity. A limited reader may not see the posting to equity.
func (l *reportLedger) warnOfClosing(c *closingEntry) {
	has := func(kinds ...journal.Kind) bool {
		return slices.ContainsFunc(c.movements, func(m books.Movement) bool {
			return slices.Contains(kinds, m.Kind) && m.Stored.Sign() != 0
		})
	}
	if l.run.limited || c.reversed != nil || has(journal.Equity) ||
		!has(journal.Income, journal.Expense) || slices.Contains(l.doubted, c) {
		return
	}
	if len(l.doubted) == namedMax {
		l.warnf("further closing entries post to no equity account; closing_postings lists all")
		return
	}
	l.doubted = append(l.doubted, c)
	entry := fmt.Sprint("entry ", c.LogIndex)
	if l.run.isPending(int64(c.LogIndex)) {
		entry = "an entry of this transaction"
	}
	l.warnf("%s is left out of the result as a closing entry, but posts to no equity account; "+
		"if it is an ordinary entry, an operator removes its tag closing", entry)
}
