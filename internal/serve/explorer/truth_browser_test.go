//go:build integration

package explorer_test

import (
	"encoding/json"
	"fmt"
	"net/url"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"juno"
	"juno/internal/serve/gateway"
)

// These tests take the steps by which pages once said something untrue beside right figures.

// sees opens a page, and wants texts in its main part. A text after "!" must be absent.
func (b *browser) sees(name, address string, texts ...string) {
	b.t.Helper()
	b.inspect(name, address)
	page := strings.Join(strings.Fields(eval[string](b, `main.innerText`)), " ")
	for _, text := range texts {
		if text, absent := strings.CutPrefix(text, "!"); strings.Contains(page, text) == absent {
			b.t.Errorf("%s: %q is there: %t, want %t:\n%s", address, text, absent, !absent, page)
		}
	}
}

// clickReceipt clicks the button of a query receipt. It returns the saved file, or "" if the page
// says that it has saved nothing.
func (b *browser) clickReceipt() string {
	eval[any](b, `window.saved = undefined;
		URL.createObjectURL = blob => (window.saved = blob, "#");
		HTMLAnchorElement.prototype.click = () => {};
		document.querySelector("[data-receipt]").click()`)
	b.await(`/Saved |Nothing was saved/.test(main.innerText)`)
	return eval[string](b, `window.saved?.text() ?? ""`)
}

// check gives a file to the page Verify.
func (b *browser) check(file string) {
	text, _ := json.Marshal(file)
	eval[any](b, fmt.Sprintf(`(given => {
		given.items.add(new File([%s], "receipt.json"));
		evidence.files = given.files;
		evidence.dispatchEvent(new Event("change", {bubbles: true}));
	})(new DataTransfer())`, text))
}

func TestBrowserReportWithoutAccounts(t *testing.T) {
	b := openBrowser(t)
	r := serveCommands(t, gateway.Options{}, "CreateCurrency EUR 2",
		opening("asset/dollars", "asset/euros", "equity/capital", "equity/trading"),
		"Price 2025-03-31 USD 0.90 EUR", "Price 2025-06-30 USD 0.80 EUR",
		posting("2025-03-31", "dollars", "capital", "2700 USD"))
	const page = "/income-statement?from=2025-04-01&to=2025-06-30&convert=EUR"
	for name, more := range map[string]string{"": "", "-months": "&by=month"} {
		b.sees("exchange"+name, r.site.URL+page+more, "Exchange difference", "Net income",
			"-270.00", "!No accounts")
	}
	r.reads(page+"&format=print", "Net income -270.00")
	b.sees("part-of-quarter", r.site.URL+"/balance-sheet?from=2025-01-01&to=2025-05-15&by=quarter",
		"2025 Q1 2025 Q2 to 05-15")
}

func TestBrowserNamesTheRightThing(t *testing.T) {
	b := openBrowser(t)
	const sale = `Post ref "sale" date 2025-02-01 debit "cash" 970 USD, debit "fees" 30 USD, ` +
		`credit "income" 840 USD, credit "vat" 160 USD`
	r := serveCommands(t, gateway.Options{},
		opening("asset/cash", "expense/fees", "income/income", "liability/vat",
			"equity/retained earnings"),
		sale, sale, "CloseBooks 2025-03-31", `SetAccount "vat" kind income`,
		"CloseBooks 2025-06-30", `SetAccount "fees" kind asset`, `SetAccount "fees" kind expense`,
		`Post date 2025-12-31 tag "closing" "2025" debit "income" 840 USD, `+
			`credit "retained earnings" 840 USD`)
	at := r.site.URL
	b.sees("counterparties", at+"/statement?account=fees", "sale income, vat 30.00")
	b.sees("account", at+"/account?name=fees", "income, vat")
	b.sees("replay", at+"/entries", "replay")
	b.sees("as-closed", at+"/income-statement?from=2025-01-01&to=2025-03-31",
		"Figures as closed through 2025-03-31", "!as closed through 2025-06-30")
	b.sees("closed-year", at+"/balance-sheet?to=2025-12-31", "retained earnings 840.00",
		"Earlier earnings, less closing entries -840.00", "!Retained earnings")
	b.sees("journal", at+"/journal?account=fees&from=2025-01-01&to=2025-03-31",
		"fees, 2025-01-01 to 2025-03-31")
	r.reads("/balance-sheet?to=2025-09-30&year=2024-07-01", "current year since 2025-07-01")
	r.reads("/balance-sheet?to=2025-03-31&year=2025-07-01", "current year since 2024-07-01")
}

func TestBrowserClearedAssertion(t *testing.T) {
	b, r := openBrowser(t), serveWorkshop(t)
	r.site.sent = 1 << 40 // beyond the request numbers of the commands so far
	// The overview shows the assertions of this year and the last.
	day := time.UnixMilli(r.site.clock.Load()).UTC().Format(time.DateOnly)
	r.site.submit(t, "bank", `Assert "assets:bank" 4988 EUR on `+day+` cleared`)
	b.sees("cleared", r.site.URL+"/", "4,988.00 EUR cleared balance holds")
	r.site.submit(t, "bank", posting(day, "expenses:wages", "assets:bank", "31 EUR"))
	r.reads("/", "4,988.00 EUR cleared balance holds")
}

func TestBrowserMerchant(t *testing.T) {
	b := openBrowser(t)
	r := serveCommands(t, withTokens(t, shopToken), opening("asset/ann", "liability/shop",
		"liability/other"),
		`Post ref "cart-1" pending for 9 days debit "ann" 7 USD, credit "shop" 3 USD, `+
			`credit "other" 4 USD`,
		`Capture "cart-1" keep debit "ann" 4 USD, credit "other" 4 USD`)
	b.open(r.site.URL + "/entries/5")
	b.enter("[name=token]", "testpassword")
	b.sees("other-seller", r.site.URL+"/entries/5", "no effect on your accounts",
		"!was captured here")
	b.sees("search", r.site.URL+"/find?q=pay-1", "hidden from you")

	b.open(r.site.URL + "/sql?sql=" + url.QueryEscape("SELECT * FROM balances('2025-12-31')"))
	r.site.submit(t, "bank", `Open "unrelated"`)
	if b.clickReceipt() == "" {
		t.Error("an entry that changes no row prevents the receipt")
	}
	r.site.submit(t, "bank", posting("2025-06-01", "ann", "shop", "5 USD"))
	if b.clickReceipt() != "" {
		t.Error("the receipt proves other rows than the page shows")
	}
	b.shows("have changed")
}

func TestBrowserScheduledPayment(t *testing.T) {
	b := openBrowser(t)
	r := serveCommands(t, gateway.Options{}, opening("asset/ann", "liability/shop"),
		`Post ref "rent" pending for 1 day then capture debit "ann" 9 USD, credit "shop" 9 USD`)
	r.site.pass(48 * time.Hour)
	r.site.submit(t, "bank", `Open "later"`)
	if err := r.site.ledger.AwaitExecuted(t.Context(), 6); err != nil {
		t.Fatal(err)
	}
	const paid = `the scheduled payment "rent" of bank is made: debit "ann" 9 USD`
	b.sees("entries", r.site.URL+"/entries", paid)
	b.sees("scheduled", r.site.URL+r.link("/journal", `Entry \d+`), paid)
	receipt := b.clickReceipt()
	b.open(r.site.URL + "/verify")
	b.check(receipt)
	b.shows(paid)
	b.shows("Still true")
	b.look(looks[2])
	b.shoot("verify-scheduled.png")
}

func TestBrowserChosenMoment(t *testing.T) {
	b := openBrowser(t)
	r, receipt := serveMarch(t)
	r.site.submit(t, "bank", marchEntry)
	b.open(r.site.URL + "/verify?at=5")
	b.check(string(receipt))
	b.shows("Changed")
	b.await(`[...recheck.querySelectorAll("a")].every(a => !a.search.includes("at="))`)
	b.sees("later", r.site.URL+"/entries/6?at=5", "comes after", "!There is no")
	if got, want := r.link("/entries/6?at=5", "Show entry 6"), "/entries/6?at=6"; got != want {
		t.Errorf("the link leads to %q, want %q", got, want)
	}

	bank, err := r.site.ledger.Client("bank")
	if err == nil { // entry 7 is the head of the batch
		_, err = bank.SubmitEach(t.Context(), []string{`Open "a"`, `Open "b"`, `Open "c"`},
			juno.Atomic, nil)
	}
	if err != nil {
		t.Fatal(err)
	}
	b.open(r.site.URL + "/accounts")
	eval[any](b, `document.querySelector("input[type=range]").focus()`)
	b.press(kb.ArrowLeft)
	b.await(`location.search === "?at=7"`)
	b.await(`document.querySelector("input[type=range]").value === "7"`)
	b.press(kb.ArrowRight)
	b.await(`document.querySelector("input[type=range]").value === "10"`)

	b.open(r.site.URL + "/sql?sql=SELECT+111")
	eval[any](b, `(t => (t.focus(), t.select()))(document.querySelector("textarea"))`)
	if _, err := chromedp.Run(b.ctx, chromedp.KeyEvent("SELECT 2 * 111")); err != nil {
		t.Fatal(err)
	}
	b.slide(5, "222")
}
