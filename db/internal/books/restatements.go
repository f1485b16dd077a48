package books

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"juno"
	"juno/internal/command/journal"
)

// Close is one CloseBooks that moved the closing date.
type Close struct {
	Through journal.Date
	Index   juno.Index // 0: before the retained history
	Rules   uint8      // the rules version at that entry, or where that history begins
}

// Closes lists closes in log order, which is also the order of their dates.
type Closes []Close

// Of returns the close that fixed the figures of a period: the first one that covers its last day,
// or else the newest. It reports false if no day of the period is closed.
func (all Closes) Of(p Period) (Close, bool) {
	if len(all) == 0 || all[len(all)-1].Through < p.From {
		return Close{}, false
	}
	if i := slices.IndexFunc(all, func(c Close) bool { return c.Through >= p.To }); i >= 0 {
		return all[i], true
	}
	return all[len(all)-1], true
}

// Position names a journal entry.
type Position struct {
	LogIndex juno.Index
	Entry    uint32 // place in its command, from 0
}

// Position returns the position of the entry.
func (e *Entry) Position() Position { return Position{e.LogIndex, e.Entry} }

// Compare orders positions as in the log.
func (p Position) Compare(other Position) int {
	return cmp.Or(cmp.Compare(p.LogIndex, other.LogIndex), cmp.Compare(p.Entry, other.Entry))
}

// The values of Restatement.Change.
const (
	ChangeClosing = "closing"
	ChangeKind    = "kind"
	ChangePrice   = "price"
)

// Restatement is a change that alters reports of days that were closed when it was made. There are
// three kinds: the tag "closing" of an entry is set or removed, an account gets another kind, or a
// price is set.
type Restatement struct {
	Subject
	Old, New    string // empty: none
	Days        Period // the closed days that it affects
	Close       Close  // the newest close before its command or atomic batch
	LogIndex    juno.Index
	Step        uint32 // position among the restatements of the command
	Actor       string
	CommittedAt juno.Millis
	// Uncertain is set if only entries that are not held could confirm the restatement.
	Uncertain bool
}

// Subject is the value that a restatement changes.
type Subject struct {
	Change string       // ChangeClosing, ChangeKind or ChangePrice
	Name   string       // a reference, an account, or a pair such as USD/EUR
	Date   journal.Date // the date of a price
	Tagged Position     // the position of a closing entry
}

// String describes the subject for a message.
func (s Subject) String() string {
	switch s.Change {
	case ChangePrice:
		return fmt.Sprintf("the price %s of %s", s.Name, s.Date)
	case ChangeKind:
		return fmt.Sprintf("the kind of %.80q", s.Name)
	}
	return fmt.Sprintf("the tag closing of %.80q", s.Name)
}

// Inputs are the changeable values that a report depends on. The zero Period has no days.
type Inputs struct {
	// Closing has the days whose closing entries the report leaves out.
	Closing Period
	// Prices has the days whose rates the report uses, from or to Currency. An empty Currency
	// stands for any.
	Prices   Period
	Currency string
	// Kinds has the days whose postings to Accounts the report classifies by kind of account.
	Kinds    Period
	Accounts Keys
	// OnlyResults is set if the report depends only on accounts of income and expenses.
	OnlyResults bool
}

// Through returns in with each period extended to its end in last, the inputs of a later period of
// the same report.
func (in Inputs) Through(last Inputs) Inputs {
	in.Closing.To, in.Prices.To, in.Kinds.To = last.Closing.To, last.Prices.To, last.Kinds.To
	return in
}

// has reports whether a restatement changes one of the inputs.
func (in Inputs) has(r *Restatement) bool {
	switch r.Change {
	case ChangePrice:
		base, quote, _ := strings.Cut(r.Name, "/")
		return in.Prices.Overlaps(r.Days) && slices.Contains([]string{"", base, quote}, in.Currency)
	case ChangeKind:
		results := []string{journal.Income.String(), journal.Expense.String()}
		return in.Kinds.Overlaps(r.Days) && in.Accounts.Covers(r.Name) &&
			(!in.OnlyResults || slices.Contains(results, r.Old) || slices.Contains(results, r.New))
	}
	return in.Closing.Overlaps(r.Days)
}

// ChangedSince returns the restatements that changed the inputs after the close c. It leaves out
// subjects that have returned to the value they had at the close, unless the restatement is
// uncertain. all must be in log order.
func (in Inputs) ChangedSince(c Close, all []Restatement) (changes []Restatement) {
	// closed has the value that each subject had at the close, and now its newest value.
	closed, now := map[Subject]string{}, map[Subject]string{}
	for _, r := range all {
		if r.Close.Through < c.Through {
			// The change was made before the close c, so the closed figures include it.
			continue
		}
		if _, seen := closed[r.Subject]; !seen {
			closed[r.Subject] = r.Old
		}
		now[r.Subject] = r.New
		if in.has(&r) {
			changes = append(changes, r)
		}
	}
	// An uncertain restatement is kept even if the value seems unchanged.
	return slices.DeleteFunc(changes, func(r Restatement) bool {
		return closed[r.Subject] == now[r.Subject] && !r.Uncertain
	})
}

// IncomeInputs returns the inputs of an income statement. currency is empty without conversion.
func IncomeInputs(p Period, currency string) Inputs {
	if currency == "" {
		return Inputs{Closing: p, Kinds: p, OnlyResults: true}
	}
	// The exchange difference revalues the balances of the day before.
	return Inputs{
		Closing: p, Kinds: Period{To: p.To}, Prices: Period{p.eve(), p.To}, Currency: currency,
	}
}

// SheetInputs returns the inputs of Reporter.BalanceSheet. currency is empty without conversion.
func SheetInputs(year Period, currency string) Inputs {
	in := Inputs{Kinds: Period{To: year.To}, Currency: currency}
	if year.From != 0 {
		in.Closing = year
	}
	if currency != "" {
		in.Prices = in.Kinds
	}
	return in
}
