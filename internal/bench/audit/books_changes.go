package audit

import "fmt"

// Unknown is an account that the books lack. The commands that name it are refused.
const Unknown = "unknown"

// Savings is the account for which the books have a bank's statement.
const Savings = "assets:savings"

// changeEvery is the number of journal entries between two of the less common commands.
const changeEvery = 25

// orders is a contract whose calls leave an event and a record.
const orders = `(module orders (guard-ref "audit") (defrecord Order (courier Text))
	(deftable items Order) (defpub ship! ((id Text) (courier Text)) Unit
	(put! items id (new Order (courier courier))) (emit! "shipped" (tuple id courier))))`

// prepareChanges makes what the changes refer to.
func (k *bookkeeper) prepareChanges() {
	k.add(`(define-guard! "audit" operators)`)
	k.add("%s", orders)
	k.add(`Open %q kind asset floor none`, Savings)
	k.statement.WriteString("Date,Description,Amount\n")
	k.add(`Open "equity:retained" kind equity floor none`)
}

// change adds the day's price, and occasionally one of the less common commands. Together they give
// rows to the tables that invoices and payments leave empty.
func (k *bookkeeper) change() {
	if today := k.number * days / k.Entries; today != (k.number-1)*days/k.Entries || k.number == 0 {
		k.add("Price %s EUR 1.%02d USD", day(today), k.rng.IntN(25))
	}
	if k.number%changeEvery != 0 {
		return
	}
	someone := customer(k.rng.IntN(k.customers()))
	switch k.number / changeEvery % 8 {
	case 0:
		k.add(`SetAccount %q tag "risk" %q`, someone, pick(k.rng, "low", "high", "review"))
	case 1:
		k.refund()
	case 2:
		k.changedHold()
	case 3:
		k.add(`(orders.ship! "o%d" %q)`, k.number, pick(k.rng, "post", "courier"))
	case 4:
		k.add(`Assert %q 0 USD on %s`, someone, day(-1-k.rng.IntN(30)))
	case 5:
		k.add(`Post debit %q 1 USD, credit %q 1 USD`, Unknown, someone)
	case 6:
		k.save()
	case 7:
		k.add(`SetAccount %q ceiling %d USD`, someone, 1_000_000+k.number)
	}
}

// save moves money to the savings account, whose bank clears nine transfers of ten.
func (k *bookkeeper) save() {
	date, cents := day(k.number*days/k.Entries), 100_000+k.number
	k.add(`Post ref "save-%07d" id "s%[1]d" date %s force debit %q %s, credit %q %[4]s`, k.number,
		date, Savings, money(cents, "USD"), bank(0))
	if k.rng.IntN(10) > 0 {
		fmt.Fprintf(&k.statement, "%s,Transfer save-%07d,%s\n", date, k.number, money(cents, ""))
	}
}

// refund posts a sale, and takes back a part of it.
func (k *bookkeeper) refund() {
	cents, currency := k.amount()
	k.add(`%s debit %q %s, credit %q %[3]s`, k.head("sale"), bank(0), money(cents, currency),
		revenue(0))
	k.add(`Reverse "sale-%07d" ref "refund-%07[1]d" date %s amount %s`, k.number,
		day(k.number*days/k.Entries), money(cents/3, currency))
}

// changedHold reserves an amount with a distant deadline, lowers it, and usually releases it.
func (k *bookkeeper) changedHold() {
	cents, currency := k.amount()
	k.add(`Post ref "auth-%07d" memo "hotel" tag "cc" "cc1" pending for 3000 days `+
		`debit %q %s, credit %q %[3]s`, k.number, card(k.rng.IntN(k.cards())),
		money(cents, currency), bank(banks-1))
	k.add(`Adjust "auth-%07d" amount %s`, k.number, money(cents/2, currency))
	if k.rng.IntN(4) > 0 {
		k.add(`Void "auth-%07d"`, k.number)
	}
}

// closeYear closes the first year, and then restates it by corrected prices.
func (k *bookkeeper) closeYear() {
	for i := range revenues {
		k.add(`Post ref "close-%d" date %s tag "closing" "2021" debit %q 1000 USD, `+
			`credit "equity:retained" 1000 USD`, i, day(364), revenue(i))
	}
	k.add("CloseBooks %s", day(364))
	for i := range 10 {
		k.add("Price %s EUR 1.3%d USD", day(30*i), i)
	}
}
