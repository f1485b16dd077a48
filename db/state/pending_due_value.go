package state

import (
	"fmt"

	"juno"
	"juno/db/effects"
	"juno/internal/command/journal"
)

// Since juno.RulesControls, the value of a step names the pending entries that it has ended. Nodes
// sign that value, so the step's receipt proves it to every verifier. The wording is a part of the
// rules.

// dueValueCut ends a value whose remaining items would exceed juno.ResultTextBytesMax.
const dueValueCut = ", and more"

// dueValue returns the value of a step, which has ended at least one pending entry:
//
//	captured "rent" of bank: debit "a" 9 USD, credit "b" 9 USD
//	expired "card-1" of bank, "card-2" of shop
func dueValue(ended []effects.Applied) string {
	name := func(st *effects.Applied) string {
		return journal.Quote(st.Target.Reference) + " of " + st.Target.Client
	}
	var items []string
	if st := &ended[0]; st.Verb == journal.Capture {
		for _, p := range st.Entry.Postings {
			side := "credit"
			if p.Debit {
				side = "debit"
			}
			items = append(items,
				fmt.Sprintf("%s %s %s %s", side, journal.Quote(p.Account), p.Amount, p.Currency))
		}
		return joinWithin("captured "+name(st)+": ", items)
	}
	for i := range ended {
		items = append(items, name(&ended[i]))
	}
	return joinWithin("expired ", items)
}

// joinWithin lists as many items after a head as a value can hold.
func joinWithin(head string, items []string) string {
	b := []byte(head)
	for i, item := range items {
		if i > 0 {
			item = ", " + item
		}
		if len(b)+len(item)+len(dueValueCut) > juno.ResultTextBytesMax {
			return string(b) + dueValueCut
		}
		b = append(b, item...)
	}
	return string(b)
}
