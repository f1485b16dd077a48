package main

import (
	"fmt"
	"strings"
	"time"
)

const contract = `(module orders (guard-ref "ops") (defrecord Order (note Text)) ` +
	`(deftable items Order) (defpub note! ((id Text) (words Text)) Unit ` +
	`(put! items id (new Order (note words))) (emit! "noted" words)))`

func (d *draw) command() (text string) {
	switch n := d.IntN(20); {
	case n == 0:
		return d.recent(d.sent[d.client])
	case n < 5 || d.rules < 3 && n < 18:
		text = d.verb()
	case n < 8:
		text = d.group()
	default:
		text = d.statement()
	}
	d.sent[d.client] = append(d.sent[d.client], text)
	return text
}

// verb draws a command that is no journal command.
func (d *draw) verb() string {
	a, b, n, currency := d.account(), d.account(), d.number(), d.currency()
	call := fmt.Sprintf("(transfer! %q %q %q %s)", a, b, currency, n)
	return d.of(
		"CreateAccount "+d.newAccount(),
		fmt.Sprintf("CreateCurrency C%d %s", d.IntN(3), d.of("1", "3", "any")),
		fmt.Sprintf("AdjustAccount %s %s%s %s", a, d.of("", "", "-"), n, currency),
		fmt.Sprintf("AdjustAccount %s %s %s", a, d.largeNumber(), d.of("XXX", "WEI", "JPY")),
		fmt.Sprintf("transfer(%s->%s, %s %s)", a, b, n, currency),
		fmt.Sprintf("memo##CODEtransfer(%s->%s->%s, %s %s)", a, b, d.of(a, d.account()), n, currency),
		fmt.Sprintf(`(#transfer %q %q (%% %d %d) "label")`, a, b, d.IntN(50), 1+d.IntN(9)),
		fmt.Sprintf(`(create-account! %q %s)`, d.newAccount(), d.of("always", `(guard-ref "ops")`)),
		fmt.Sprintf(`(do (orders.note! "%d" %q) %s)`, d.IntN(5), a, call),
		call, d.scan(),
	)
}

// scan draws a command that reads a range of the state.
func (d *draw) scan() string {
	if d.oneIn(15) {
		return "ObserveAccounts"
	}
	return "ObserveAccount " + d.account()
}

func (d *draw) group() string {
	members := d.texts(1+d.IntN(3), func() string {
		if d.oneIn(4) {
			return fmt.Sprintf("Do %q", d.verb())
		}
		return d.statement()
	})
	if d.oneIn(4) {
		members = append(members, d.texts(d.IntN(12), d.plainPayment)...)
	}
	return "Group" + d.sometimes(3, " ref %q", d.reference(&d.posted)) +
		d.sometimes(3, ` key "k%d"`, d.IntN(300)) +
		d.sometimes(9, " expect %q USD version %d", d.account(), d.IntN(4)) +
		" { " + strings.Join(members, "; ") + " }"
}

func (d *draw) statement() string {
	if d.rules >= 5 && d.oneIn(4) {
		return d.statement5()
	}
	part := d.sometimes(2, " amount %s USD", d.number())
	switch n := d.IntN(24); {
	case n < 8:
		return "Post" + d.header(&d.posted) + d.sometimes(4, " date %s", d.date()) + d.postings()
	case n < 9:
		return fmt.Sprintf(`Post%s run (transfer! %q %q "USD" %s)`, d.header(&d.posted),
			d.account(), d.account(), d.number())
	case n < 11:
		return fmt.Sprintf("Reverse %q%s%s", d.recent(d.posted[d.client]), d.header(&d.posted), part)
	case n < 15:
		return "Post" + d.header(&d.held) + " pending" + d.of("", " for 20 minutes", " for 2 days",
			" for 1 hours then capture") + d.postings()
	case n < 17:
		return fmt.Sprintf("Capture %q%s%s%s", d.recent(d.held[d.client]), d.header(&d.posted), part,
			d.of("", "", " keep"))
	case n < 19:
		held := d.recent(d.held[d.client])
		return d.of(fmt.Sprintf("Adjust %q%s for 3 hours", held, part), fmt.Sprintf("Void %q", held),
			fmt.Sprintf(`Tag %q "k" "%d"`, d.of(held, d.recent(d.posted[d.client])), d.IntN(9)))
	case n < 22:
		return d.of(fmt.Sprintf("Open %q%s", d.newAccount(), d.setting()),
			fmt.Sprintf("SetAccount %q%s", d.busyAccount(), d.setting()),
			fmt.Sprintf("SetAccount %q status %s", d.busyAccount(),
				d.of("open", "open", "open", "open", "open", "frozen", "blocked", "closed")))
	}
	return d.of("CloseBooks "+d.of(d.date(), "ahead 2 days", "ahead none"),
		`SetQuota "bob" `+d.of("none", "none", "9 KiB", "1 MiB", "batch 2"),
		`SetScope "alice" `+d.of("none", fmt.Sprintf("%q %q", d.busyAccount(), d.busyAccount())),
		fmt.Sprintf("Price %s JPY %s USD", d.date(), d.number()),
		fmt.Sprintf("Assert %q 0 %s on %s", d.account(), d.of("USD", "JPY"), d.date()))
}

func (d *draw) setting() string {
	return d.of(" kind asset", " kind liability", " floor none", " floor none", " floor 0",
		" floor -50 JPY", " floor 99900 USD", " ceiling 100100 USD", " ceiling none",
		" currencies USD, JPY", " currencies any", fmt.Sprintf(` tag "k" "%0*d"`, d.IntN(1000), 1))
}

func (d *draw) header(names *[3][]string) string {
	text := d.sometimes(3, ` memo "%s"`, d.of("rent", `\"é\u{41}\t\\`, "#1", "a\tb", "")) +
		d.sometimes(4, ` tag "z" "1" tag "order" "%d"`, d.IntN(9)) + d.sometimes(9, ` nonce "n"`) +
		d.sometimes(9, ` id "01J%023d"`, d.IntN(2000))
	if d.oneIn(8) {
		return text
	}
	reference := fmt.Sprintf(" ref %q", d.reference(names))
	return d.of(reference+text, reference+text, text+"\n"+reference)
}

func (d *draw) postings() string {
	all := d.texts(1+d.IntN(1+d.IntN(1+d.IntN(6))), func() string {
		amount := d.number() + " " + d.currency()
		return fmt.Sprintf(" debit %q %s, credit %q %[2]s", d.account(), amount, d.account())
	})
	return strings.Join(all, ",") + d.sometimes(30, ", credit %q 1 USD", d.account()) +
		d.sometimes(6, ", credit %q 0.3 USD, debit %q 1.00 USD, credit %q 0.70 USD", d.account(),
			d.account(), d.account())
}

// plainPayment draws a payment that applies if the operator sends it.
func (d *draw) plainPayment() string {
	a, b := accountName(d.IntN(plainAccounts)), accountName(d.IntN(plainAccounts))
	amount := fmt.Sprintf("%d.%02d USD", d.IntN(20), d.IntN(100))
	if d.rules < 3 {
		return fmt.Sprintf("transfer(%s->%s, %s)", a, b, amount)
	}
	names, pending := &d.posted, ""
	if d.rules >= 4 && d.oneIn(10) {
		names, pending = &d.held, " pending for 1 days"
	}
	return fmt.Sprintf("Post ref %q%s debit %q %s, credit %q %[4]s", d.reference(names), pending, a,
		amount, b)
}

func (d *draw) account() string {
	switch n := d.IntN(100); {
	case n == 0:
		return d.of("sys:issuance", "sys:transit")
	case n < 8:
		return d.newAccount()
	case n < 40:
		return accountName(d.IntN(plainAccounts))
	}
	return d.busyAccount()
}

func (d *draw) busyAccount() string {
	return accountName(plainAccounts + d.IntN(allAccounts-plainAccounts))
}

// newAccount draws an account that may not exist yet.
func (d *draw) newAccount() string {
	return accountName(allAccounts + len(d.entries)/150 + d.IntN(4))
}

func (d *draw) currency() string {
	if d.oneIn(4) {
		return d.of("XXX", "XXX", "JPY", "WEI", "WEI", "C0", "C1")
	}
	return "USD"
}

func (d *draw) number() string {
	if d.oneIn(8) {
		return d.of(d.largeNumber(), d.largeNumber(), "0", "007", "1%3", "2%4", "1%101", "0.001",
			"0.000000000000000001", "9.223372036854775807")
	}
	return fmt.Sprint(d.IntN(200)) + d.of("", "", ".5", ".10", ".25", ".00", ".99")
}

// largeNumber draws one at a limit of 32, 56, 63, 64 or 256 bits.
func (d *draw) largeNumber() string {
	return d.of("4294967296", "72057594037927935", "92233720368547758.07", "9223372036854775807",
		"9223372036854775808", "18446744073709551616", strings.Repeat("9", 76+d.IntN(3)))
}

func (d *draw) date() string {
	return d.time.Time().AddDate(0, 0, d.IntN(9)-5).Format(time.DateOnly)
}

// reference draws a new one, and adds it to the names of the client.
func (d *draw) reference(names *[3][]string) string {
	name := fmt.Sprintf("%0*x", 1+d.IntN(1+d.IntN(120)), d.Uint64())
	names[d.client] = append(names[d.client], name)
	return name
}

// recent draws one of some texts, mostly of the last few.
func (d *draw) recent(all []string) string {
	if len(all) == 0 {
		return "none"
	}
	return all[len(all)-1-d.IntN(min(len(all), 2<<d.IntN(9)))]
}

func (d *draw) sometimes(oneIn int, format string, args ...any) string {
	if d.oneIn(oneIn) {
		return fmt.Sprintf(format, args...)
	}
	return ""
}
