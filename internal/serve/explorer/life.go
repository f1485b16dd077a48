package explorer

import (
	"context"
	"slices"
	"strconv"
	"strings"

	"juno"
	"juno/internal/write/typed"
)

// paramPayment chooses one of the payments that a log entry concerns, counted from 1.
const paramPayment = "payment"

// payment is a pending entry, or if it has no name, the journal entry at a place of the page's log
// entry.
type payment struct {
	title string
	name  pendingName
	place int64
}

// payments returns the payments that the entry concerns. A capture belongs to its pending entry.
func (e *entryPage) payments() (all []payment) {
	for _, s := range e.Settled {
		p := payment{title: oneLine(s.name.reference), name: s.name}
		if !slices.Contains(all, p) {
			all = append(all, p)
		}
	}
	for i, p := range e.Posted {
		if !p.captures || e.Settled == nil {
			all = append(all, payment{title: "Journal entry " + strconv.Itoa(i+1), place: p.place})
		}
	}
	return all
}

// life adds the history of a payment, from its pending entry to its refunds. If the entry concerns
// several payments, the reader chooses one, and by default sees the first.
func (e *entryPage) life(v *visit) (err error) {
	payments := e.payments()
	if len(payments) == 0 {
		return nil
	}
	chosen, _ := strconv.Atoi(v.values.Get(paramPayment)) // anything else chooses the first
	chosen = min(max(chosen, 1), len(payments))
	for i := 1; i <= len(payments) && len(payments) > 1; i++ {
		e.Payments = append(e.Payments,
			NavLink{payments[i-1].title, v.here(paramPayment, strconv.Itoa(i)), i == chosen})
	}
	var events []juno.PaymentEvent
	query := func(_ context.Context, q juno.Query) (juno.Rows, error) { return v.start(q) }
	if p := payments[chosen-1]; p.name.index != 0 {
		events, err = typed.LifeOfPending(v.ctx, query, p.name.reference, juno.Index(p.name.index),
			v.At)
	} else {
		events, err = typed.LifeOfEntry(v.ctx, query, e.Index, p.place, v.At)
	}
	// A single event would only repeat what the page shows.
	if len(events) < 2 {
		events = nil
	}
	e.Life = Table{Caption: "History of the payment", Stack: true, Columns: []Heading{
		{"Entry", classNumber},
		{"Event", ""},
		{"Reference", ""},
		{"Refers to", ""},
		{"Amount", classMoney},
	}}
	e.Life.Empty = "The payment has no other events."
	if err != nil {
		return err
	}
	for _, event := range pageOf(v, &e.Life, partsMax, events) {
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
