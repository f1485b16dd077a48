package main

import (
	"crypto/sha256"
	"fmt"
	"reflect"

	"juno"
)

// statement5 draws a statement that rules version 5 added or changed.
func (d *draw) statement5() string {
	other, part := d.IntN(len(clients)), d.sometimes(2, " amount %s USD", d.number())
	switch d.IntN(8) {
	case 0:
		return "Post" + d.header(&d.posted) + " force" + d.postings()
	case 1:
		return fmt.Sprintf("Capture %q%s%s force", d.recent(d.held[d.client]), d.header(&d.posted), part)
	case 2, 3:
		return fmt.Sprintf("Reverse %q of %q%s%s", d.recent(d.posted[other]), clients[other],
			d.header(&d.posted), part)
	case 4:
		return fmt.Sprintf(`Post id %q debit %q 200 USD, credit %q 200 USD`, d.reference(&d.ids),
			d.account(), d.account())
	case 5:
		return fmt.Sprintf("Reverse id %q%s%s", d.recent(d.ids[other]), d.header(&d.posted), part)
	case 6: // The money passes through an account that may be empty.
		return fmt.Sprintf(`Post%s pending for 1 hours then capture debit %q 9 USD, credit %q 9 USD, `+
			`debit %[3]q 9 USD, credit %q 9 USD`, d.header(&d.held), d.account(), d.newAccount(), d.account())
	}
	return fmt.Sprintf("Assert %q 0 USD on %s cleared", d.account(), d.date())
}

// conditionalGroup draws a group that expects a reference to be unused.
func (d *draw) conditionalGroup() string {
	kind := d.of("ref", "pending")
	name := d.of("unused", d.recent(d.posted[d.client]), d.recent(d.held[d.client]))
	digest := sha256.Sum256(juno.AppendText([]byte("juno1/key-state"), kind+"\t"+name))
	return fmt.Sprintf(`Group expect %q state "%s:%x" { %s }`, name, kind, digest[:20], d.plainPayment())
}

// step5 draws what rules version 5 added beside statements.
func (d *draw) step5() {
	switch d.IntN(4) {
	case 0:
		d.resume(d.oneIn(3))
	case 1:
		first, second := d.plainPayment(), d.plainPayment()
		d.single("Group { " + first + "; " + second + " }")
		d.single(d.of(second, "Group { "+second+"; "+first+" }"))
	default:
		d.single(d.conditionalGroup())
	}
}

// resume sets its field by name, because release 64830f6 lacks it and must compile this file.
func (d *draw) resume(holdDeadlines bool) {
	change := &juno.ModeChange{Nonce: uint64(len(d.entries))}
	reflect.ValueOf(change).Elem().FieldByName("HoldDeadlines").SetBool(holdDeadlines)
	d.add(juno.EntryMode, change.Payload())
}
