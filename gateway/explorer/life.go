package explorer

import (
	"context"
	"strings"

	"juno"
	"juno/internal/command/typed"
)

// life adds the history of a payment, from its pending entry to its refunds, to the page of an
// entry that concerns only one payment.
func (e *entryPage) life(v *visit) error {
	var events []juno.PaymentEvent
	var err error
	query := func(_ context.Context, q juno.Query) (juno.Rows, error) { return v.start(q) }
	// The page is about one payment if it has a single journal entry, or none and a single pending
	// entry.
	switch {
	case len(e.Posted) == 1:
		events, err = typed.LifeOfEntry(v.ctx, query, e.Index, e.Posted[0].place, v.At)
	case len(e.Posted) == 0 && len(e.Settled) == 1:
		var placed []juno.Value
		name := e.Settled[0].name
		placed, err = v.one("SELECT log_index FROM pending_entries WHERE reference = ? AND "+
			"actor = ?", juno.TextValue(name.Reference), juno.TextValue(name.Client))
		if placed != nil {
			index := juno.Index(placed[0].Integer)
			events, err = typed.LifeOfPending(v.ctx, query, name.Reference, index, v.At)
		}
	}
	// A single event would only repeat what the page shows.
	if err != nil || len(events) < 2 {
		return err
	}
	e.Life = Table{Caption: "History of the payment", Stack: true, Columns: []Heading{
		{"Entry", classNumber},
		{"Event", ""},
		{"Reference", ""},
		{"Refers to", ""},
		{"Amount", classMoney},
	}}
	if len(events) > partsMax {
		e.Life.Caption += ": the first " + counted(partsMax, "event")
		events = events[:partsMax]
	}
	for _, event := range events {
		if event.Force {
			event.Event += " with force"
		}
		amounts, err := v.amountsOf(event.Postings)
		if err != nil {
			return err
		}
		index := indexText(event.Index)
		e.Life.Rows = append(e.Life.Rows, []Cell{
			{Text: index, Href: toEntry(v, index), Class: classNumber},
			{Text: event.Event},
			{Text: oneLine(event.Reference)},
			{Text: oneLine(event.Of)},
			{Text: amounts, Class: classMoney},
		})
	}
	return nil
}

// amountsOf returns the total of some postings in each currency. It takes the larger of the debits
// and the credits, because a limited reader may see only one side.
func (v *visit) amountsOf(postings []juno.Posting) (_ string, err error) {
	debits, credits := map[string]juno.Amount{}, map[string]juno.Amount{}
	for _, p := range postings {
		sums := credits
		if p.Side == juno.Debit {
			sums = debits
		}
		if sums[p.Currency], err = sums[p.Currency].Add(p.Amount); err != nil {
			return "", err
		}
	}
	// From here on, debits holds the larger side of each currency.
	for currency, sum := range credits {
		if sum.Cmp(debits[currency]) >= 0 {
			debits[currency] = sum
		}
	}
	var all []string
	for _, currency := range sortedKeys(debits) {
		row, err := v.one("SELECT fixed(exact(?), ?)", juno.TextValue(debits[currency].String()),
			juno.TextValue(currency))
		if err != nil {
			return "", err
		}
		all = append(all, grouped(row[0].Text)+" "+currency)
	}
	return strings.Join(all, ", "), nil
}
