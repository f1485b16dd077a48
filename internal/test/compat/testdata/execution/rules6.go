package main

import (
	"fmt"

	"juno"
)

// step6 draws what rules version 6 added or changed. Most of it needs several related commands.
func (d *draw) step6() {
	payer, payee := d.client, 1+d.IntN(2)
	till := clients[payee] + "-till"
	open := fmt.Sprintf("Open %q owner %q if not exists", till, clients[payee])
	name, part := fmt.Sprint("sale-", len(d.entries)), d.sometimes(2, " amount %d USD", d.IntN(12))
	postings := fmt.Sprintf(" debit %q 9 USD, credit %q 9 USD", d.account(), till)
	post := fmt.Sprintf("Post ref %q", name)

	d.client = 0
	d.batch(true, open, fmt.Sprintf("SetScope %q %s", clients[payee], d.of("none", `"`+till+`"`)))
	d.client = payer
	switch d.IntN(6) {
	case 0: // The payee spends the money before the chargeback.
		d.single(post + postings)
		d.single(fmt.Sprintf(`Post force debit %q 9 USD, credit "a1" 9 USD`, till))
		d.single(fmt.Sprintf("Reverse %q%s force", name, part))
	case 1:
		d.single(post + postings)
		d.client = payee
		d.single(fmt.Sprintf("Reverse %q%s%s", name, d.sometimes(2, " index %d", d.LastIndex()), part))
	case 2:
		d.single(post + " pending" + postings)
		d.client = payee
		d.single(fmt.Sprintf("Void %q index %d", name, d.LastIndex()))
	case 3:
		d.single(post + " pending" + postings)
		d.single(fmt.Sprintf("Capture %q", name))
		d.single(fmt.Sprintf("Reverse %q%s", name, part))
	case 4:
		for range 2 {
			d.batch(true, fmt.Sprintf("Open %q", name), post+postings)
		}
	default:
		d.deals(name, payee)
	}
	d.client = 0
	d.single(fmt.Sprintf("SetScope %q none", clients[payee]))
}

// deals submits some deals twice each. The operator cosigns them, and some expire or are withdrawn.
func (d *draw) deals(prefix string, sender int) {
	const dealTag = 5 << 48 // see docs/internals/FORMATS.md
	d.client = sender
	for n := range 4 {
		name := fmt.Sprint("deal-", n, "-", prefix)
		deadline := dealTag + uint64(d.time) + uint64(d.IntN(4)) - 1
		c := juno.Command{
			Language: juno.LanguageJournal, Request: juno.RequestID(deadline), Expires: 1,
			Text: fmt.Sprintf("Post ref %q debit %q 9 USD, credit %q 9 USD", name, d.account(),
				d.account()),
		}
		check(c.NameCosigners(d.keys[sender].Public().ID(), d.keys[0].Public().ID()))
		check(c.Cosign(d.keys[0], d.hashes[0]))
		for range 2 {
			if d.oneIn(4) {
				d.single(fmt.Sprintf("Group ref %q { }", name))
			}
			d.requests[sender]++
			c.Request, c.Expires = d.requests[sender], juno.Index(deadline)
			d.add(juno.EntryCommand, c.Payload())
		}
	}
}
