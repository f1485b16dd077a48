package metamorphic

import (
	"fmt"
	"slices"
	"strings"
)

// command is a text and its effect on the model. The zero command means that none could be drawn.
type command struct {
	text  string
	apply func(*model) bool
	// row is the same payment as a row of insertTransfers, if it can be one.
	row string
	// alone keeps the command out of groups, batches and transactions.
	alone bool
	// repeatable says that it has a reference, so that a retry changes nothing.
	repeatable bool
}

const insertTransfers = "INSERT INTO transfers (source, target, amount, currency, reference, " +
	"memo) VALUES "

// generator draws one kind of command.
type generator struct {
	verb         string // as the product lists it
	rules        uint8  // the first version that has it
	weight       int
	operatorOnly bool
	draw         func(*draw) command
}

var generators = []generator{
	{"CreateAccount", 1, 1, false, (*draw).createAccount},
	{"CreateCurrency", 1, 1, true, (*draw).createCurrency},
	{"AdjustAccount", 1, 3, true, (*draw).issue},
	{"ObserveAccount", 1, 1, false, (*draw).observeAccount},
	{"ObserveAccounts", 1, 3, true, (*draw).observeAccounts},
	{"transfer", 1, 3, false, (*draw).transfer},
	{"#transfer", 1, 1, false, (*draw).primitiveTransfer},
	{"program", 2, 3, false, (*draw).program},
	{"Open", 3, 2, false, (*draw).openAccount},
	{"SetAccount", 3, 6, true, (*draw).setAccount},
	{"Post", 3, 8, false, (*draw).post},
	{"Post", 3, 3, false, (*draw).postRow},
	{"Post", 3, 2, false, (*draw).postProgram},
	{"Reverse", 3, 9, false, (*draw).reverse},
	{"Group", 3, 6, false, (*draw).group},
	{"CloseBooks", 3, 3, true, (*draw).closeBooks},
	{"SetQuota", 3, 1, true, (*draw).setQuota},
	{"SetScope", 3, 4, true, (*draw).setScope},
	{"Post", 4, 12, false, (*draw).reserve},
	{"Capture", 4, 10, false, (*draw).capture},
	{"Adjust", 4, 6, false, (*draw).adjust},
	{"Void", 4, 3, false, (*draw).void},
	{"Tag", 4, 3, false, (*draw).tag},
	{"Price", 4, 2, true, (*draw).price},
	{"Post", 4, 8, true, (*draw).exchangeSide},
	{"Assert", 4, 3, true, (*draw).assert},
	{"Post", 5, 3, false, (*draw).postWithID},
	{"Post", 5, 3, false, (*draw).postForced},
	{"Capture", 5, 6, false, (*draw).captureForced},
	{"Reverse", 5, 12, false, (*draw).returnRefund},
	{"Reverse", 5, 8, false, (*draw).refundShare},
	{"Post", 7, 8, false, (*draw).postSale},
	{"Post", 7, 4, false, (*draw).sweep},
	{"Reverse", 7, 10, false, (*draw).refundProrata},
	{"Capture", 7, 10, false, (*draw).captureProrata},
	{"Adjust", 7, 8, false, (*draw).adjustProrata},
	{"SetAccount", 8, 4, true, (*draw).boundTeam},
	{"Post", 8, 12, true, (*draw).payTeam},
	{"Post", 8, 10, false, (*draw).fill},
	{"Group", 8, 3, false, (*draw).captureExchange},
}

// always returns a command that applies, and changes nothing in the model.
func always(format string, args ...any) command {
	return command{text: fmt.Sprintf(format, args...), apply: func(*model) bool { return true }}
}

// referenced returns a command that applies at most once under a name.
func referenced(name entryName, text string, apply func(*model) bool) command {
	return command{text: text, repeatable: true, apply: func(m *model) bool {
		replayed := m.used[name]
		m.used[name] = true
		return replayed || apply(m)
	}}
}

func (d *draw) payment(text string, postings []posting) command {
	client := d.client
	return command{text: text, apply: func(m *model) bool { return m.pay(client, postings, "") }}
}

func (d *draw) transfer() command {
	p := d.pair(d.currency())
	return d.payment(fmt.Sprintf("transfer(%s->%s, %s)", p[0].account, p[1].account,
		money(total(p), p[0].currency)), p)
}

func (d *draw) primitiveTransfer() command {
	p := d.pair("XXX")
	return d.payment(fmt.Sprintf("(#transfer %q %q (%% %d 100) %q)", p[0].account, p[1].account,
		total(p), d.text(outOfScope(p))), p)
}

func transferCall(p []posting) string {
	return fmt.Sprintf("(transfer! %q %q %q %s)", p[0].account, p[1].account, p[0].currency,
		decimal(total(p)))
}

// contract has a table and an event. Every script deploys it.
const contract = `(module orders (guard-ref "ops") (defrecord Order (note Text)) ` +
	`(deftable items Order) (defpub note! ((id Text) (words Text)) Unit ` +
	`(put! items id (new Order (note words))) (emit! "noted" words)))`

func (d *draw) program() command {
	p := d.pair(d.currency())
	if d.oneIn(2) {
		return d.payment(transferCall(p), p)
	}
	return d.payment(fmt.Sprintf(`(do (orders.note! "%s%d" %q) %s)`, d.client, d.IntN(2),
		d.text(true), transferCall(p)), p)
}

// header returns a new name, and its clause with some other clauses of an entry's header.
func (d *draw) header(hidden bool) (entryName, string) {
	name := d.name(hidden)
	text := fmt.Sprintf("ref %q", name.reference)
	if d.oneIn(2) {
		text += fmt.Sprintf(` memo "Zoë's; -- %s"`, d.text(hidden))
	}
	if d.oneIn(2) {
		text += fmt.Sprintf(" tag %q %q", oneOf(d.Rand, "order", "closing"), d.text(hidden))
	}
	return name, text
}

func journalEntry(name entryName, text string, postings []posting, date string) command {
	return referenced(name, text, func(m *model) bool {
		m.entries[name] = newEntry(postings)
		return m.pay(name.client, postings, date)
	})
}

func (d *draw) post() command {
	postings, date := d.postings(), ""
	name, header := d.header(outOfScope(postings))
	if !d.oneIn(3) {
		date = d.date()
		header += " date " + date
	}
	return journalEntry(name, "Post "+header+" "+postingsText(postings), postings, date)
}

func (d *draw) postRow() command {
	p := d.pair(d.currency())
	name, memo := d.name(outOfScope(p)), d.text(outOfScope(p))
	c := journalEntry(name,
		fmt.Sprintf("Post ref %q memo %q %s", name.reference, memo, postingsText(p)), p, "")
	c.row = fmt.Sprintf("('%s', '%s', %s, '%s', '%s', '%s')", p[0].account, p[1].account,
		decimal(total(p)), p[0].currency, name.reference, memo)
	return c
}

func (d *draw) postProgram() command {
	p := d.pair(d.currency())
	name, header := d.header(outOfScope(p))
	return journalEntry(name, "Post "+header+" run "+transferCall(p), p, "")
}

// group draws payments under one reference, which a limited reader never sees.
func (d *draw) group() command {
	first, second, name := d.pair(d.currency()), d.pair(d.currency()), d.name(true)
	text := fmt.Sprintf("Group ref %q { Post %s; Post memo %q %s }", name.reference,
		postingsText(first), d.text(outOfScope(second)), postingsText(second))
	reversible := d.rules >= 4
	c := referenced(name, text, func(m *model) bool {
		if reversible {
			m.entries[name] = entry{left: slices.Concat(first, second), group: true, whole: true}
		}
		return m.pay(name.client, first, "") && m.pay(name.client, second, "")
	})
	c.alone = true
	return c
}

// postWithID draws a payment whose id is the text of its name. It may have no reference.
func (d *draw) postWithID() command {
	e := newEntry(d.postings())
	e.hasID = true
	name := d.name(outOfScope(e.left))
	apply := func(m *model) bool {
		m.entries[name] = e
		return m.pay(name.client, e.left, "")
	}
	rest := fmt.Sprintf("id %q %s", name.reference, postingsText(e.left))
	if d.oneIn(2) {
		return command{text: "Post " + rest, apply: apply}
	}
	return referenced(name, fmt.Sprintf("Post ref %q %s", name.reference, rest), apply)
}

func (d *draw) postForced() command {
	postings := d.postings()
	if len(postings) == 2 && d.oneIn(2) {
		postings = resized(postings, 70_000) // more than an account begins with
	}
	name, header := d.header(outOfScope(postings))
	return referenced(name, "Post "+header+" force "+postingsText(postings), func(m *model) bool {
		m.entries[name] = newEntry(postings)
		return m.force(name.client, postings)
	})
}

// refundable returns postings without the credits that the client cannot pay back.
func (d *draw) refundable(postings []posting) []posting {
	return slices.DeleteFunc(slices.Clone(postings), func(p posting) bool {
		return p.amount > 0 && d.m.accounts[p.account].owner != d.client
	})
}

func (d *draw) canReverse(e entry) bool { return len(d.refundable(e.left)) == len(e.left) }

func (d *draw) reverse() command { return d.refund(d.canReverse) }

func (d *draw) returnRefund() command {
	return d.refund(func(e entry) bool { return e.refunds != entryName{} && d.canReverse(e) })
}

// refundShare draws a refund by one of several payees.
func (d *draw) refundShare() command {
	return d.refund(func(e entry) bool { return e.many && total(d.refundable(e.left)) > 0 })
}

// refund draws a reversal of an entry, which is mostly a suitable one.
func (d *draw) refund(suitable func(entry) bool) command {
	anyClient := d.rules >= 5
	of, found := known(d, d.m.entries, func(n entryName, e entry) bool {
		return (n.client == d.client || anyClient) && len(e.left) > 0 && suitable(e)
	})
	if !found {
		return command{}
	}
	e, part := d.m.entries[of], portion{}
	name, header := d.header(of.hidden() && !e.whole)
	if e.many {
		part = d.part(d.refundable(e.left), true)
	} else if !e.whole {
		part = d.part(e.left, false)
	}
	original := fmt.Sprintf("%q", of.reference)
	if e.hasID {
		original = "id " + original
	} else if anyClient && of.client != d.client {
		original += fmt.Sprintf(" of %q", of.client)
	}
	return referenced(name, "Reverse "+original+" "+header+part.clause(true), func(m *model) bool {
		refund, ok := m.reverse(name.client, of, part)
		if anyClient { // under earlier rules its reversal restores nothing
			m.entries[name] = refund
		}
		return ok && (anyClient || of.client == name.client)
	})
}

func (d *draw) tag() command { return d.tagWith("order") }

func (d *draw) tagWith(key string) command {
	of, found := known(d, d.m.entries, func(n entryName, _ entry) bool {
		return n.client == d.client || d.client == operator
	})
	if !found || d.m.entries[of].group {
		return command{}
	}
	client, value := d.client, oneOf(d.Rand, "", d.text(of.hidden()), d.text(of.hidden()))
	return command{
		text: fmt.Sprintf(`Tag %q %q %q of %q`, of.reference, key, value, of.client),
		apply: func(m *model) bool {
			return m.used[of] && (client == of.client || client == operator)
		},
	}
}

// groupText returns commands as one group.
func groupText(commands []command) string {
	var statements []string
	for _, c := range commands {
		verb, _, _ := strings.Cut(c.text, " ")
		journal := slices.ContainsFunc(generators,
			func(g generator) bool { return g.verb == verb && g.rules >= 3 })
		if !journal {
			c.text = fmt.Sprintf("Do %q", c.text)
		}
		statements = append(statements, c.text)
	}
	return "Group { " + strings.Join(statements, "; ") + " }"
}
