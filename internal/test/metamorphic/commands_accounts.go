package metamorphic

import (
	"fmt"
	"slices"
	"strings"
)

func opening(text, name, owner string, noFloor bool) command {
	return command{text: text, apply: func(m *model) bool { return m.open(name, owner, noFloor) }}
}

func issuance(name, currency string, amount int) command {
	return command{
		text: "AdjustAccount " + name + " " + money(amount, currency),
		apply: func(m *model) bool {
			change := []posting{{balanceKey{name, currency}, amount}}
			return m.pay(m.accounts[name].owner, change, "")
		},
	}
}

// setup returns the steps that prepare a ledger for the commands of a rules version.
func setup(rules uint8) (steps []step) {
	add := func(client string, commands ...command) {
		steps = append(steps, step{client: client, commands: commands, setup: true})
	}
	book := func(name, kind string) command {
		return opening(fmt.Sprintf("Open %q kind %s floor none", name, kind), name, operator, true)
	}
	switch rules {
	case 1:
		funds := []command{always("CreateCurrency USD 2"), always("CreateCurrency EUR 2")}
		for i, names := range [][]string{{"bank", "fees"}, {"ann", "shared"}, {"bob", "bob:card"}} {
			var accounts []command
			for _, name := range names {
				accounts = append(accounts, opening("CreateAccount "+name, name, clients[i], false))
				for _, currency := range []string{"USD", "EUR", "XXX"} {
					funds = append(funds, issuance(name, currency, 60_000))
				}
			}
			add(clients[i], accounts...)
		}
		add(operator, funds...)
	case 2:
		add(operator, always(`(define-guard! "ops" (client-guard "bank"))`), always("%s", contract))
	case 3:
		add(operator, append(privateOpenings(),
			book("sales", "income"), book(checking, "asset"), book(suspense, "expense"))...)
	case 4:
		add(operator, book(till, "asset"), book(conversions, "equity"),
			always("Price 2023-01-01 EUR 1.1 USD"), always("Price 2023-01-01 XXX 1 USD"))
	case 8:
		add(operator, teamOpenings()...)
	}
	return steps
}

// newAccount returns one of a few names, which may be taken.
func (d *draw) newAccount() string { return d.client + ":" + oneOf(d.Rand, "savings", "travel") }

func (d *draw) createAccount() command {
	name := d.newAccount()
	return opening("CreateAccount "+name, name, d.client, false)
}

func (d *draw) openAccount() command {
	name := d.newAccount()
	text := fmt.Sprintf(`Open %q kind %s tag "iban" %q`, name,
		oneOf(d.Rand, "liability", "equity", "income"), d.text(!inScope(name)))
	return opening(text, name, d.client, false)
}

func (d *draw) createCurrency() command {
	d.texts++
	return always("CreateCurrency C%d %d", d.texts, d.IntN(4))
}

func (d *draw) issue() command {
	return issuance(d.account(false), d.currency(), oneOf(d.Rand, 1, 1, -1)*d.amount())
}

func (d *draw) observeAccount() command {
	c := always("ObserveAccount %s", d.client)
	c.alone = true
	return c
}

func (d *draw) observeAccounts() command {
	c := always("ObserveAccounts")
	c.alone = true
	return c
}

func (d *draw) setAccount() command {
	name, limit := d.account(false), 50_000+d.IntN(20_000)
	status := oneOf(d.Rand, "frozen", "blocked")
	if d.rules < 4 {
		status = "frozen"
	}
	if d.rules >= 8 && d.oneIn(4) {
		name = oneOf(d.Rand, teamAccounts[:2]...)
	}
	// Rules version 8 gives the settings of a parent another meaning, and a script for earlier
	// rules may run under it. The account of each client can become a parent.
	parent := slices.Contains(clients, name) || slices.Contains(teamAccounts, name)
	for other, a := range d.m.accounts { // reopening it first keeps this to one account
		if a.status != "open" {
			name, status = other, "open"
		}
	}
	setting, change := "status "+status, func(a *account) { a.status = status }
	switch kind := d.IntN(4); {
	case status == "open" || kind == 0 && !parent || kind <= 1 && parent && d.rules >= 8:
	case kind == 1 && !parent && !d.m.accounts[name].noFloor:
		setting, change = "floor "+money(-limit, "USD"), func(a *account) { a.floor = -limit }
	case kind == 2 && !parent && name != till:
		setting, change = "ceiling "+money(limit, "USD"), func(a *account) { a.ceiling = limit }
	default:
		setting, change = fmt.Sprintf(`tag "iban" %q`, d.text(!inScope(name))), func(*account) {}
	}
	text := fmt.Sprintf("SetAccount %q %s", name, setting)
	return command{text: text, apply: func(m *model) bool {
		a, exists := m.accounts[name]
		change(&a)
		m.accounts[name] = a
		return exists
	}}
}

func (d *draw) closeBooks() command { return closingOn(min(d.date(), d.date(), d.date())) }

func closingOn(date string) command {
	return command{text: "CloseBooks " + date, apply: func(m *model) bool {
		m.undecided = m.undecided || date <= m.closed
		m.closed = date
		return true
	}}
}

func (d *draw) setQuota() command {
	return always("SetQuota %q %s", oneOf(d.Rand, clients[1:]...), oneOf(d.Rand, "none", "1 GiB"))
}

func (d *draw) setScope() command {
	prefixes := slices.Compact([]string{d.account(false), d.account(false)})
	text := `"` + strings.Join(prefixes, `" "`) + `"`
	if d.m.scope != nil && d.oneIn(3) {
		prefixes, text = nil, "none"
	}
	return command{text: fmt.Sprintf("SetScope %q %s", guest, text), apply: func(m *model) bool {
		m.scope = prefixes
		return true
	}}
}

func (d *draw) price() command {
	return always("Price %s EUR %s", d.date(), money(90+d.IntN(40), "USD"))
}

func (d *draw) assert() command {
	date := d.date()
	amount := d.m.tillOn(date) + oneOf(d.Rand, 0, 0, 0, 1)
	return command{
		text:  fmt.Sprintf("Assert %q %s on %s", till, money(amount, "USD"), date),
		apply: func(m *model) bool { return m.tillOn(date) == amount },
	}
}
