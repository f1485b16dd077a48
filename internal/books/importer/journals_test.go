package importer

import (
	"strings"
	"testing"
)

func TestPricesOfAJournal(t *testing.T) {
	const entry = "2025-03-02 Sale\n  assets:bank  10 USD\n  income:sales\n"
	const journal = "P 2025-03-01 USD 0.8 EUR\nP 2025/3/1 18:00:00 $ €0,90 ; the last counts\n" +
		"P 2025-03-01 ACME 7 USD\nP 2025-03-01 GBP 0 EUR\n" + entry
	b := newBench(t)
	wantRates := func(want string) {
		t.Helper()
		if got := b.cells("SELECT base, rate FROM prices ORDER BY date, base"); got != want {
			t.Errorf("the prices are %q, want %q", got, want)
		}
	}
	// An earlier release imported as this option does.
	b.want(journal, "create; prices none", "1 added")
	b.want(journal, "create", "0 added…imported before: give --prices all")
	b.want(journal+"\n", "create; as ann", "0 added…E-AUTH only an operator")
	wantRates("")
	b.want(journal+entry, "create", "1 added…ACME…lacks a currency…a price is above zero")
	wantRates("USD 0.9")
	b.do("CloseBooks 2025-02-28")
	changed := strings.Replace(journal, "0,90", "0,95", 1) + "P 2025-02-01 USD 2 EUR\n" + entry
	b.want(changed, "create", "0 added…has another rate…closed for that day")
	b.want(changed+entry, "create; prices all", "1 added")
	wantRates("USD 2 ACME 7 USD 0.95")
}

func TestPricesBesideRatesByHand(t *testing.T) {
	const journal = "P 2025-03-01 USD 0.8 EUR\n2025-03-02 Sale\n  bank  10 USD\n  sales\n"
	b := newBench(t)
	b.do("CreateCurrency USD 2", "CreateCurrency EUR 2", "Price 2025-01-01 USD 0.9 EUR")
	b.want(journal, "create", "1 added")
	b.wantCells("SELECT rate FROM prices ORDER BY date", "0.9 0.8")
}

func TestAssignmentsAreComparedWithTheBooks(t *testing.T) {
	const march = "2025-03-01 Open\n  assets:cash:till  100 USD\n  equity:open\n"
	const april = "2025-04-01 Count\n  assets:cash:till  = 80 USD\n  expenses:misc\n"
	const later = "2025-04-01 Tea\n  assets:cash:till  -3 USD\n  expenses:misc\n"
	b := newBench(t)
	b.want(march, "create", "1 added")
	b.want(april, "create", "line 1…the books have 100.00 USD by then: write the amount -20.00 USD")
	b.want(strings.Replace(april, ":till  =", "  =*", 1), "create", "write the amount -20.00 USD")
	b.want(later, "create", "1 added")
	b.want(march+april+later, "create", "1 added, 2 known")
	b.want(march+april+later, "create", "0 added, 3 known")
}

func TestCostThatIsTooFine(t *testing.T) {
	const journal = "2025-03-02 x\n  assets:eur  33.33 EUR @ 1.0857 USD\n  assets:bank\n"
	b := newBench(t)
	b.want(journal, "create; conversion-account equity:fx", "E-SCALE…give --round-costs")
	b.want(journal, "create; conversion-account equity:fx; round-costs", "1 added")
	if got := b.cells("SELECT balance FROM accounts WHERE name = 'assets:bank'"); got != "36.19" {
		t.Errorf("the bank paid %s", got)
	}
}

func TestAssertionsHoldOnceTheOpeningEntryIsSkipped(t *testing.T) {
	const year = "2025-01-01 Opening\n  assets:bank  100 USD = 100 USD\n  suspense\n" +
		"2025-01-09 Dues\n  assets:bank  30 USD =* 130 USD\n  sales\n"
	b := newShop(t)
	b.want("2024-01-05 Dues\n  assets:bank  100 USD\n  sales\n", "", "1 added")
	b.want(year, "", "line 1 fails in the books…100.00 USD…200.00 USD")
	b.decide(b.plan(year, ""), "skip", "post")
	b.want(year, "", "1 added")
	b.wantBooks("bank 130 sales -130")
}
