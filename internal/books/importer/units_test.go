package importer

import (
	"fmt"
	"strings"
	"testing"
)

const (
	walletOptions = "create; payments wallets"
	centsList     = "date,from,to,amount_cents,currency\n2026-03-01,world,ann,2550,USD\n"
	annsBalances  = "SELECT balance FROM accounts WHERE name = 'ann' ORDER BY currency"
)

func TestUnits(t *testing.T) {
	b := newBench(t)
	b.do("CreateCurrency PTS 1", "CreateCurrency CHF 4")
	row := func(cells string) string { return centsList + "2026-03-02,world,ann," + cells + "\n" }
	const minor, third = walletOptions + "; unit minor", "line 3, column 4 (amount_cents)…"
	b.want(row("1.5,USD"), minor, third+"no fraction")
	b.want(row("15,GOLD"), minor, third+"no known minor unit")
	b.want(row("15,CHF"), minor, third+"--unit 0.0001 or --unit 0.01")
	b.want(centsList, walletOptions+"; unit 0.000001", "line 2, column 4…E-SCALE")
	for _, currency := range []string{"JPY", "KWD", "PTS"} {
		b.want(row("1234,"+currency), minor, " added")
	}
	b.wantCells(annsBalances, "1234 1.234 123.4 25.5")

	b.want("date,from,to,amount,fee,currency,target amount,target currency\n"+
		"2026-03-03,bob,cy,1000,25,USD,1500,JPY\n", minor+"; conversion-account fx", "1 added")
	b.wantCells("SELECT balance FROM accounts WHERE name IN ('bob', 'cy') ORDER BY name",
		"-10.25 1500")
}

// A later file of the same table has no row that the ledger knows, and may have any name.
func TestLaterFileKeepsTheUnit(t *testing.T) {
	b := newBench(t)
	month := func(m string) string {
		return "date,from,to,amount,currency\n2026-" + m + "-01,world,ann,2550,USD\n"
	}
	b.name = "jan.csv"
	b.want(month("01"), walletOptions+"; unit minor", "1 added")
	b.name = "feb.csv"
	b.want(month("02"), walletOptions, `"jan.csv" with --unit minor: give that`)
	b.wantCells(annsBalances, "25.5")
	b.name = "feb.csv"
	b.want(month("02"), walletOptions+"; unit 1", "1 added")
	b.name = "other.csv"
	b.want(strings.Replace(month("03"), "from,to", "source,target", 1),
		walletOptions, "1 added")
	b.wantCells(annsBalances, "5125.5")
}

// Balances, totals, fees and the shares of a rule have the unit of the file, and --balance has not.
func TestStatementInAUnit(t *testing.T) {
	const statement = "Opening balance,10000\nDate,Text,Amount,Fee,VAT,Balance,Currency\n" +
		"2026-03-01,Sale,11900,30,1900,21870,EUR\n2026-03-02,Rent,-900,,,20970,EUR\n" +
		"Total,,11000,30\n"
	for unit, want := range map[string]string{
		"minor; balance 209.70": "209.7 0.3 19", "1000": "20970000 30000 1900000",
	} {
		b := newBench(t)
		b.want(statement, "create; post-opening; account assets:bank; "+
			"when in -> liabilities:vat = VAT, income:sales; unit "+unit, "3 added")
		b.wantCells("SELECT book_balance FROM accounts WHERE name IN ('assets:bank', "+
			"'expenses:fees', 'liabilities:vat') ORDER BY name", want)
	}
}

func TestHeaderInCamelCase(t *testing.T) {
	b := newBench(t)
	b.want("date,from,to,amount,currency\n2026-02-01,world,ann,1,USD\n", walletOptions, "1 added")
	camel := strings.Replace(centsList, "amount_cents", "amountCents", 1)
	b.want(camel, walletOptions+"; unit minor", "1 added")
	b.want(centsList, walletOptions+"; unit minor", "0 added, 1 known")
	b.want("postedOnDate,debitCents,creditCents\n2026-03-02,,450\n2026-03-03,1000,\n",
		"account ann; create; unit minor", "2 added")
	b.want("date,from,to,amountEUR\n2026-03-04,world,ann,7\n", walletOptions+"; unit 1",
		"1 added")
	b.wantCells(annsBalances, "7 32")
}

func TestAClosingKeyDoesNotHideIncome(t *testing.T) {
	b := newBench(t)
	const sales = "id,date,source,target,amount,meta\n" +
		"p1,2026-03-14,income:sales,assets:bank,100,[]\n" +
		"p2,2026-03-14,income:sales,assets:bank,20,\\N\n" +
		`p3,2026-03-14,income:sales,assets:bank,9000,"{""closing"":false}"` + "\n"
	const income = "SELECT total FROM income_statement('2026-01-01', '2026-12-31', 'USD') " +
		"WHERE section = 'net income'"
	b.want(sales, "create; columns meta=tags", "3 added")
	b.wantCells("SELECT reference FROM journal WHERE tags IS NOT NULL", "p3")
	b.wantCells(`SELECT "key" FROM journal_tags`, "source.closing")
	b.wantCells(income, "9120")
}

func TestHeaderThatNamesAUnit(t *testing.T) {
	b := newBench(t)
	for header, unit := range map[string]string{
		"amount_cents": "minor", "amount_minor": "minor", "Amount (cents)": "minor",
		"Amount in pence": "minor", "amount_micros": "0.000001", "Amount (thousands)": "1000",
		"Betrag in TEUR": "1000",
	} {
		b.want(strings.Replace(centsList, "amount_cents", header, 1), walletOptions,
			"line 2, column 4…give --unit "+unit+" ")
	}
	b.want("date,from,to,amount,asset\n2026-03-01,world,ann,2550,USD/2\n",
		walletOptions+"; currency USD", "line 2, column 5…give --unit 0.01 ")
	b.wantCells("SELECT count(*) FROM journal", "0")

	// These currencies count in the unit that the header names.
	with := func(pairs ...string) string { return strings.NewReplacer(pairs...).Replace(centsList) }
	b.do("CreateCurrency EUR 0")
	b.want(with("world,ann", "a,b", "USD", "EUR"), walletOptions, "1 added")
	b.want(with("world,ann", "e,f", "USD", "CENTS"), walletOptions, "1 added")

	const refused = "give --unit minor"
	b.want(with("2550", "25.50"), walletOptions, refused)
	b.want(centsList, walletOptions+"; columns amount_cents=amount", refused)
	b.want("All amounts in cents\n"+with("amount_cents", "amount"), walletOptions, refused)
	b.wantCells(annsBalances, "")
	b.want(centsList, walletOptions+"; unit 1", "1 added")
	b.want(with("03-01", "03-02"), walletOptions, refused)
	b.wantCells(annsBalances, "2550")
}

func TestAnotherUnitBooksNoRowAgain(t *testing.T) {
	for _, c := range []struct{ header, row, options string }{
		{"date,from,to,amount", "2026-03-0%d,world,ann,2500", walletOptions},
		{"id,date,from,to,amount", "%d,2026-03-0%[1]d,world,ann,2500", walletOptions},
		{"id,date,from,to,amount", "t%d,2026-03-0%[1]d,world,ann,2500", walletOptions},
		{"payment_id,date,from,to,amount", "t%d,2026-03-0%[1]d,world,ann,2500", walletOptions},
		{"date,account,amount", "2026-03-0%d,world,2500\n2026-03-0%[1]d,ann,-2500", "create"},
		{"date,text,amount", "2026-03-0%d,Rent,-2500", "create; account ann; new-reading"},
	} {
		for first, want := range map[string]string{"1": "5000", "minor": "50"} {
			b, options := newBench(t), c.options+"; currency USD; unit "
			short := c.header + "\n" + fmt.Sprintf(c.row+"\n", 1)
			long := short + fmt.Sprintf(c.row+"\n", 2)
			b.want(short, options+first, "1 added")
			undo := "--undo " + b.last
			for _, other := range []string{"1", "minor", "2.5"} {
				if other != first {
					b.want(short, options+other, undo)
					b.want(long, options+other, "--unit "+first+"…"+undo)
				}
			}
			if first == "minor" {
				b.want(long, c.options+"; currency USD", "give that flag again")
				b.want(strings.ReplaceAll(short, "2500", "25.00"), options+"1", "0 added, 1 known")
				first = "0.01"
			}
			b.want(long, options+first, "1 added, 1 known")
			b.wantCells(annsBalances, want)
		}
	}
}

// A payment id never changes its entry, so after an undo it would name the wrong amount.
func TestCorrectedLoadNeedsOtherPaymentIDs(t *testing.T) {
	const rows = "id,date,from,to,amount,currency\np-1,2026-03-01,world,ann,100,USD\n"
	const minor = walletOptions + "; unit minor"
	b := newBench(t)
	b.want("payment_"+rows, walletOptions, "1 added")
	wrong := b.last
	b.want("payment_"+rows, minor, "frees no payment id")
	b.undo(wrong, "1 reversed")
	b.want("payment_"+rows, minor, "E-ID…a new ledger")
	b.want(rows, minor, "1 added")
	b.wantCells(annsBalances, "1")

	const signed = "payment_id,date,account,amount\nt-1,2026-03-01,ann,5\nt-1,2026-03-01,world,-5\n"
	const whole = "create; currency USD; unit 1"
	b = newBench(t)
	b.want(signed, whole, "1 added")
	wrong = b.last
	b.want(signed, whole+"; negate", "frees no payment id")
	b.undo(wrong, "1 reversed")
	b.want(signed, whole+"; negate", "E-ID…a new ledger")

	newBench(t).want("payment_"+strings.Replace(rows, "p-1", "order#12", 1), minor,
		"1 added…line 2 is posted without its payment id")
}
