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
	{"ObserveAccounts", 1, 1, true, (*draw).observeAccounts},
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
	{"CloseBooks", 3, 1, true, (*draw).closeBooks},
	{"SetQuota", 3, 1, true, (*draw).setQuota},
	{"SetScope", 3, 1, true, (*draw).setScope},
	{"Post", 4, 12, false, (*draw).reserve},
	{"Capture", 4, 10, false, (*draw).capture},
	{"Adjust", 4, 6, false, (*draw).adjust},
	{"Void", 4, 3, false, (*draw).void},
	{"Tag", 4, 3, false, (*draw).tag},
	{"Price", 4, 2, true, (*draw).price},
	{"Assert", 4, 3, true, (*draw).assert},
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
		text += fmt.Sprintf(" tag %q %q", oneOf(d.Rand, "order", "project"), d.text(hidden))
	}
	return name, text
}

func journalEntry(name entryName, text string, postings []posting, date string) command {
	return referenced(name, text, func(m *model) bool {
		m.entries[name] = entry{left: postings}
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
			m.entries[name] = entry{slices.Concat(first, second), true}
		}
		return m.pay(name.client, first, "") && m.pay(name.client, second, "")
	})
	c.alone = true
	return c
}

func (d *draw) reverse() command {
	of, found := known(d, d.m.entries, func(n entryName, e entry) bool {
		return n.client == d.client && e.left != nil && !slices.ContainsFunc(e.left,
			func(p posting) bool { return d.m.accounts[p.account].owner != d.client })
	})
	if !found {
		return command{}
	}
	e := d.m.entries[of]
	name, header := d.header(of.hidden() && outOfScope(e.left))
	amount, part := d.part(e.left)
	return referenced(name, fmt.Sprintf("Reverse %q %s%s", of.reference, header, part),
		func(m *model) bool { return of.client == name.client && m.reverse(of, amount) })
}

func (d *draw) tag() command {
	of, found := known(d, d.m.entries, func(n entryName, _ entry) bool {
		return n.client == d.client || d.client == operator
	})
	if !found || d.m.entries[of].group {
		return command{}
	}
	client, value := d.client, oneOf(d.Rand, "", d.text(of.hidden()), d.text(of.hidden()))
	return command{
		text: fmt.Sprintf(`Tag %q "order" %q of %q`, of.reference, value, of.client),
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
