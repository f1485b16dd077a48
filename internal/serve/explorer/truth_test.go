package explorer_test

import (
	"fmt"
	"html"
	"net/http"
	"net/url"
	"strings"
	"testing"
	"time"

	"juno"
	"juno/internal/serve/gateway"
	"juno/internal/test/testenv"
)

func withTokens(t *testing.T, lines string) gateway.Options {
	tokens, err := gateway.ReadTokens(strings.NewReader(lines))
	if err != nil {
		t.Fatal(err)
	}
	return gateway.Options{Tokens: tokens}
}

// shopToken is the line of a token that is limited to the account shop. Its secret is testpassword.
const shopToken = "shop 9f735e0df9a1ddc702bf0a1a7b83033f9f7153a00c29de82cedadc9957289b05 " +
	"accounts=shop read"

// cosign submits a command that two clients have signed.
func (s *site) cosign(t *testing.T, client, cosigner, text string) {
	key, errKey := s.ledger.Directory().ClientKey(client)
	other, err := s.ledger.Directory().ClientKey(cosigner)
	if errKey != nil || err != nil {
		t.Fatal(errKey, err)
	}
	s.sent++
	c := juno.Command{Request: s.sent, Language: juno.CommandLanguage(text), Text: text}
	if err = c.NameCosigners(key.Public().ID(), other.Public().ID()); err == nil {
		err = c.Cosign(other, s.ledger.Genesis().ID())
	}
	c.Sign(key, s.ledger.Genesis().ID())
	outcome, errSubmit := s.ledger.Carry(t.Context(), c.Payload())
	if err != nil || errSubmit != nil || outcome.Err != nil {
		t.Fatal(err, errSubmit, outcome.Err)
	}
}

func TestCosignersAreNamed(t *testing.T) {
	r := serveCommands(t, gateway.Options{},
		`Group { Open "a" owner "alice"; Open "b" owner "bob" floor none }`)
	r.site.cosign(t, "alice", "bob", `Post memo "deal" debit "b" 5 USD, credit "a" 5 USD`)
	r.says(map[string][]string{
		"/entries/4": {"Client alice Cosigned by bob"}, "/entries/3": {"!Cosigned"},
		"/entries": {"Cosigned by", "alice bob Post"}, "/journal": {"by alice , cosigned by bob"},
		"/account?name=b":  {"Signed by Cosigned by", "alice bob"},
		"/keys?client=bob": {"alice bob Post memo"},
	})
	for _, path := range []string{"/journal", "/transfers"} {
		if file := r.saved(path, "CSV for spreadsheets"); !strings.Contains(file, "alice,bob") {
			t.Errorf("the file of %s lacks the cosigner:\n%s", path, file)
		}
	}
}

// TestMomentInAtomicBatch wants a page to name the entry whose state it shows. The ledger has no
// state between two commands of an atomic batch.
func TestMomentInAtomicBatch(t *testing.T) {
	r := serveCommands(t, gateway.Options{}, opening("asset/x", "income/y"))
	bank, err := r.site.ledger.Client("bank")
	if err != nil {
		t.Fatal(err)
	}
	outcomes, err := bank.SubmitEach(t.Context(), []string{
		posting("2025-01-01", "x", "y", "5 USD"), posting("2025-01-02", "x", "y", "7 USD"),
	}, juno.Atomic, nil)
	if err != nil {
		t.Fatal(err)
	}
	r.site.submit(t, "alice", `Open "later"`)
	first, last := outcomes[0].Index, outcomes[1].Index
	for _, param := range []string{"at", "moment"} {
		path := fmt.Sprintf("/balance-sheet?%s=%d", param, first)
		r.checkPage(path, fmt.Sprint(last), false)
		r.reads(path, fmt.Sprintf("Assets 12.00 USD…as of entry %d,", last))
	}
	r.reads(fmt.Sprint("/balance-sheet?at=", first-1), fmt.Sprintf("as of entry %d,", first-1))
}

func TestOpenItemsOfACard(t *testing.T) {
	r := serveCommands(t, gateway.Options{}, opening("liability/card", "expense/food"),
		posting("2025-01-01", "food", "card", "175 USD"))
	r.reads("/open-items?account=card", "card USD 0.00 175.00 175.00…2025-01-01 4 175.00 USD")
}

func TestCashNamesItsAccounts(t *testing.T) {
	const current = "Assets:Current Assets:"
	r := serveCommands(t, gateway.Options{},
		opening("asset/"+current+"Checking", "asset/"+current+"Inventory", "equity/capital",
			"asset/"+current+"Accounts Receivable", "asset/Assets:Petty Cash"),
		posting("2025-01-01", "capital", current+"Checking", "610 USD"),
		posting("2025-01-01", current+"Inventory", "capital", "20000 USD"),
		posting("2025-01-01", current+"Accounts Receivable", "capital", "5000 USD"),
		posting("2025-01-01", "Assets:Petty Cash", "capital", "50 USD"))
	r.reads("/", "Cash -560.00 USD…in "+current+"Checking, Assets:Petty Cash")
	r.reads(r.link("/", "Cash"), "Checking -610.00 USD Petty Cash 50.00 USD Total -560.00 USD")
}

func TestCashCountsNothingElse(t *testing.T) {
	names := []string{"Bank shares", "Loans:Bank", "assets:bank:giro", "Cashew stock", "paypal"}
	r := serveCommands(t, gateway.Options{}, opening("equity/capital"))
	for i, name := range names {
		r.site.submit(t, "bank", opening("asset/"+name))
		r.site.submit(t, "bank", posting("2025-01-01", name, "capital", fmt.Sprint(1<<i, " USD")))
	}
	r.reads("/", "Cash Not known…without 4 accounts, which may be cash")
	for name, cash := range map[string]string{
		"assets:bank:giro": "yes", "paypal": "Yes", "Loans:Bank": "no", "Cashew stock": "perhaps",
	} {
		r.site.submit(t, "bank", fmt.Sprintf(`SetAccount %q tag "cash" %q`, name, cash))
	}
	r.reads("/", "Cash 20.00 USD…in assets:bank:giro, paypal, without Bank shares, Cashew stock,")
	r.reads("/cash", `tag "cash" "yes"…Total 20.00 USD Not counted, but may be cash…Total 9.00 USD`)
}

func TestReversedPairIsNotCleared(t *testing.T) {
	testenv.Slow(t)
	r := serveWorkshop(t)
	r.site.sent = 1 << 40 // beyond the request numbers of the commands so far
	cheque := func(ref, amount string) string {
		return fmt.Sprintf(`Post ref %q debit "expenses:wages" %s, credit "assets:bank" %[2]s`, ref,
			amount)
	}
	for _, text := range []string{
		cheque("void", "31 EUR"), `Reverse "void"`, cheque("kept", "32 EUR"),
		`Group ref "g" { ` + cheque("g1", "33 EUR") + "; " + cheque("g2", "34 EUR") + " }",
		`Reverse "g"`, cheque("part", "35 EUR"), `Reverse "part" amount 5 EUR`,
	} {
		r.site.submit(t, "bank", text)
	}
	var marks []string
	for _, row := range r.csvRows("/statement?account=assets:bank&from=2026-01-01&reversed=shown") {
		if strings.HasPrefix(row[0], "20") {
			marks = append(marks, row[6]+row[7]+" "+row[len(row)-1])
		}
	}
	const want = "31.00 reversed, 31.00 reversed, 32.00 open, 33.00 reversed, 34.00 reversed, " +
		"33.00 reversed, 34.00 reversed, 35.00 open, 5.00 open"
	if got := strings.Join(marks, ", "); got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

func TestHiddenMissingAndEmpty(t *testing.T) {
	testenv.Slow(t)
	r := servePending(t, gateway.Options{})
	r.says(map[string][]string{
		"/pending?account=shpo":  {`There is no account "shpo"`},
		"/journal?account=shpo":  {`There is no account "shpo"`},
		"/journal?currency=usx":  {"There is no currency usx"},
		"/keys?client=nobody":    {"There is no client nobody"},
		"/pending?account=idle":  {"No pending entries in the state pending match"},
		"/account?name=idle":     {"The balance has never changed."},
		"/pending?reference=x":   {"x expired at entry 21"},
		"/contracts":             {"Nobody has deployed", "!hidden"},
		"/journal?reference=top": {"!hidden"},
	})
	const tab = `href="/pending?account=ann&amp;at=8&amp;state=all">Pending entries`
	if _, page, _ := r.get("/account?name=ann&at=8"); !strings.Contains(page, tab) {
		t.Errorf("an account without an open hold has no link to the ended ones:\n%s", page)
	}

	r = signIn(t, servePending(t, withTokens(t, shopToken)).site.URL, "testpassword")
	r.says(map[string][]string{
		"/account?name=ann":      {`The account "ann" is hidden from you, if it exists`},
		"/account?name=nobody":   {`The account "nobody" is hidden from you, if it exists`},
		"/account?name=shop:no":  {`There is no account "shop:no"`},
		"/statement?account=ann": {`The account "ann" is hidden from you`},
		"/keys?client=bank":      {"The client bank is hidden from you"},
		"/contracts":             {"You see no contracts here", "!Nobody"},
		"/contract?name=tip":     {"The contract tip is hidden from you"},
		"/":                      {"Totals cover only your accounts", "!Suspense"},
		"/imports":               {"You see no imports here"},
		"/journal?reference=top": {"You see no journal entries here"},
		"/entries":               {"hidden from you"},
		"/entries/4":             {"The command of this entry is hidden from you"},
		"/entries/21":            {"x expired here", "shop credit 8.00 8.00 0.00 USD", "!ann"},
		"/journal?at=9":          {"For a receipt, go back to now", "!Receipt"},
	})
}

// TestEveryPageLimitedAndEarlier opens every page with a limited token, now and in the past, and
// follows the links of its files.
func TestEveryPageLimitedAndEarlier(t *testing.T) {
	testenv.Slow(t)
	s := serve(t, withTokens(t, tokenLines()))
	for _, token := range []string{"clerk", "accountant"} {
		r := signIn(t, s.URL, token)
		for _, sight := range sights {
			if sight.status != http.StatusOK || strings.Contains(sight.path, "at=") ||
				strings.HasPrefix(sight.path, "/chart") {
				continue
			}
			for _, at := range []string{"at=", "at=2", "at=12"} {
				mark := map[bool]string{false: "?", true: "&"}[strings.Contains(sight.path, "?")]
				r.checkPage(sight.path+mark+at, strings.TrimPrefix(at, "at="), token == "clerk")
			}
		}
	}
}

// checkPage checks what holds for any page. at is the entry that its address names, or "".
func (r *reader) checkPage(path, at string, limited bool) {
	r.t.Helper()
	status, page, _ := r.get(path)
	text := words(page)
	if status != http.StatusOK && status != http.StatusNotFound &&
		!(limited && status == http.StatusForbidden) {
		r.t.Errorf("%s: status %d: %s", path, status, text)
	}
	if limited != strings.Contains(text, "Your access is limited.") ||
		limited && strings.Contains(text, "300.50") {
		r.t.Errorf("%s, for a reader who is limited (%t): %s", path, limited, text)
	}
	if at != "" && (!strings.Contains(text, "As it was after entry "+at+" ") ||
		!strings.Contains(page, `class="brand" href="/?at=`+at+`"`)) {
		r.t.Errorf("%s loses its point in time: %s", path, text)
	}
	if at != "" && strings.Contains(page, ">Excel<") && !strings.HasPrefix(path, "/sql") {
		if file := r.saved(path, "CSV for spreadsheets"); limited &&
			strings.Contains(file, "300.50") || !strings.Contains(file, "as of entry "+at+",") {
			r.t.Errorf("the file of %s:\n%s", path, file)
		}
	}
}

func TestFunctionsOfAVersion(t *testing.T) {
	const module = `(module m (guard-ref "ops") (defpub older ((n Rat)) Rat n)`
	r := serveCommands(t, gateway.Options{}, module+")", module+" (defpub newer ((n Rat)) Rat n))")
	r.says(map[string][]string{
		"/contract?name=m&version=1": {"m.older", "!m.newer"},
		"/contract?name=m&version=2": {"m.older", "m.newer"},
		"/contract?name=m":           {"m.older", "m.newer"},
	})
	r.reads("/contract?name=m&version=3", "There is no version 3")
}

func TestFinancialYearByPeriod(t *testing.T) {
	r := serveCommands(t, gateway.Options{}, opening("asset/bank", "income/sales"),
		posting("2024-07-31", "bank", "sales", "1 USD"),
		posting("2024-08-01", "bank", "sales", "20 USD"),
		posting("2025-02-01", "bank", "sales", "300 USD"),
		posting("2025-08-01", "bank", "sales", "4000 USD"))
	const path = "/balance-sheet?by=quarter&from=2024-10-01&to=2025-09-30&year=2024-08-01"
	r.reads(path, "Retained earnings 1.00 1.00 1.00 321.00 "+
		"Current year earnings 20.00 320.00 320.00 4,000.00")
	r.reads(r.link(path, "4,000.00"), "2025-08-01 to 2025-09-30…Net income 4,000.00")
	r.reads("/balance-sheet?by=prior+year&to=2025-09-30&year=2020-08-01",
		"Current year earnings 20.00 4,000.00")
}

func TestLinksOfTotals(t *testing.T) {
	r := serveCommands(t, gateway.Options{},
		opening("asset/bank", "expense/Staff", "expense/Staff:Wages", "income/sales"),
		posting("2025-02-01", "Staff", "bank", "11 USD"),
		posting("2025-02-02", "Staff:Wages", "bank", "500 USD"),
		posting("2025-02-03", "bank", "sales", "9000 USD"))
	const income = "/income-statement?from=2025-01-01&to=2025-12-31"
	r.says(map[string][]string{
		r.link(income, "Staff itself"):                    {"Staff 11.00", "!500.00"},
		r.link(income, "511.00"):                          {"11.00", "500.00", "!9,000.00"},
		r.link("/balance-sheet?to=2025-02-02", "-511.00"): {"!9,000.00", "bank 500.00"},
		r.link(income+"&convert=usd", "Balance sheet"):    {"converted to USD"},
		"/statement?account=bank&from=2025-02-02":         {"Net change", "8,489.00 8,500.00"},
	})
}

func TestYearOfAReport(t *testing.T) {
	r := serveCommands(t, gateway.Options{}, opening("asset/bank", "expense/rent"),
		posting("2024-02-01", "rent", "bank", "900 USD"), "CloseBooks 2024-12-31",
		posting("2025-02-01", "rent", "bank", "1850 USD"))
	for _, link := range []string{"rent", "1,850.00"} {
		r.reads(r.link("/trial-balance", link), "rent From 2025-01-01…2,750.00 1,850.00")
	}
	r.reads("/balance-sheet", "current year since 2026-01-01")
}

func TestMomentOfAShownTime(t *testing.T) {
	r := serveCommands(t, gateway.Options{})
	for i := range 2 {
		r.site.pass(time.Minute + 437*time.Millisecond)
		r.site.submit(t, "bank", fmt.Sprint("CreateAccount a", i))
	}
	for moment, want := range map[string]string{
		"2026-01-05 09:01:00": "3", "2026-01-05 09:01:00 UTC": "3", "2026-01-05 09:00:59": "2",
		"2026-01-05 18:01:00 +09:00": "3", "2026-01-05 09:02:00": "4", "AS OF 3": "3",
	} {
		if _, _, led := r.get("/tree?moment=" + url.QueryEscape(moment)); led != "/tree?at="+want {
			t.Errorf("%s leads to %s, want entry %s", moment, led, want)
		}
	}
	const mistyped = "/account?name=a1&at=3&moment=soon"
	r.checkPage("/account?name=a1&at=3", "3", false)
	if _, page, _ := r.get(mistyped); !strings.Contains(page, "after entry 3") ||
		r.link(mistyped, "Back to now") != "/account?name=a1" {
		t.Errorf("the error loses the page or the point in time:\n%s", page)
	}
}

func TestSmallTruths(t *testing.T) {
	r := serveCommands(t, gateway.Options{})
	r.says(map[string][]string{
		"/": {"!XXX"}, "/currencies": {"USD", "!XXX"}, "/tree": {"!sys:"},
		"/accounts": {"There is no account yet.", "!sys:"},
		"/sql?sql=" + url.QueryEscape("SELECT exact(2000) AS sum, 'USD' AS currency"): {"2,000.00"},
		"/sql?sql=" + url.QueryEscape("SELECT 1,\r\n  nam"):                           {`!\x0d`},
	})
	_, page, _ := r.get("/sql?sql=" + url.QueryEscape("SELECT 1,\r\n2"))
	if strings.Contains(html.UnescapeString(page), `\r`) {
		t.Errorf("the receipt has a carriage return:\n%s", page)
	}
	for _, text := range []string{
		`Group { Open "a" floor none; Open "b" }`,
		`Post ref "Poor-1" debit "b" 1 USD, credit "a" 1 USD`, // 4 is refused
		`Post ref "h" pending debit "a" 9 USD, credit "b" 9 USD`,
		`Group { Post debit "a" 1 USD, credit "b" 1 USD; Capture "h" ref "c" }`,
	} {
		r.site.submit(t, "bank", text)
	}
	if _, _, led := r.get("/find?q=Poor-1"); led != "/entries/4" {
		t.Errorf("the reference of a refused payment leads to %s", led)
	}
	r.reads("/entries/6", "History of the payment…5 placed h 9.00 USD 6 captured c h 9.00 USD")
	r.reads(r.link("/entries/6", "Journal entry 1"), "The payment has no other events.")
}
