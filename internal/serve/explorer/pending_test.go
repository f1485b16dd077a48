package explorer_test

import (
	"context"
	"fmt"
	"html"
	"net/http"
	"net/http/cookiejar"
	"net/http/httptest"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"juno"
	"juno/cluster"
	"juno/internal/serve/gateway"
	"juno/internal/test/testenv"
)

// servePending serves pending entries in every state. The comments are the log indexes.
func servePending(t *testing.T, o gateway.Options) *reader {
	s := serveEmpty(t, o)
	pay := func(n int) string {
		return fmt.Sprintf(` debit "ann" %d USD, credit "shop" %[1]d USD`, n)
	}
	for _, text := range []string{
		"CreateCurrency USD 2",
		`Group { Do "CreateCurrency EUR 2"; Open "cash" kind asset floor none; ` +
			`Open "ann" kind liability; Open "shop" kind income currencies USD, EUR; Open "idle" }`,
		`Post ref "top" debit "cash" 2000 USD, credit "ann" 2000 USD`,
		`Post ref "auth" memo "` + scriptName + `" pending for 7 days` + pay(50), // 5
		`Adjust "auth" amount 70 USD for 9 days`,
		`Capture "auth" ref "c1" amount 30 USD keep`,
		`Capture "auth" ref "c2" date 2026-01-02 amount 35 USD`,
		`Reverse "c1" amount 10 USD`,
		`Group { Tag "c1" "why" "damaged"; Tag "c2" "why" "" }`, // 10
		`Post ref "v" pending holder "bob"` + pay(5),
		`Void "v" ref "undo"`,
		`Void "v" ref "undo"`,
		`Capture "v"`,
		`Group ref "g" { Post` + pay(1) + `; Post ref "m"` + pay(2) + ` }`, // 15
		`Reverse "g"`,
		`Post ref "open" pending debit "ann" 7 USD, credit "shop" 4 USD, credit "cash" 3 USD`,
		`Post ref "x" pending for 1 hour` + pay(8),
		`Post ref "rent" pending for 2 hours then capture` + pay(1200),
		`SetAccount "idle" status blocked`, // 20
	} {
		s.submit(t, "bank", text)
	}
	s.pass(3 * time.Hour) // 21 expires x, and 22 captures rent
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	err := s.ledger.Watch(ctx, func(c *cluster.Status) bool { return c.Applied.Index >= 22 })
	if err != nil {
		t.Fatal(err)
	}
	jar, err := cookiejar.New(nil)
	if err != nil {
		t.Fatal(err)
	}
	return &reader{t: t, site: s, Client: http.Client{Jar: jar}}
}

// says checks that pages have some texts, and lack those that begin with "!".
func (r *reader) says(pages map[string][]string) {
	r.t.Helper()
	for path, wants := range pages {
		got := r.text(path)
		for _, want := range wants {
			if text, not := strings.CutPrefix(want, "!"); strings.Contains(got, text) == not {
				r.t.Errorf("%s: want %q in\n%s", path, want, got)
			}
		}
	}
}

func TestPendingPages(t *testing.T) {
	testenv.Slow(t)
	r := servePending(t, gateway.Options{})
	r.says(map[string][]string{
		"/accounts":               {"ann USD 745.00 7.00 738.00", "cash USD 2,000.00 3.00 asset"},
		"/accounts?at=4":          {"ann USD 2,000.00", "!Pending", "!Available"},
		"/account?name=ann":       {"Pending debits Available", "745.00 7.00 738.00"},
		"/account?name=ann&at=5":  {"2,000.00 50.00 1,950.00", "Pending entries"},
		"/account?name=ann&at=8":  {"1,935.00", "!Pending debits", "!Available"},
		"/account?name=cash":      {"2,000.00 -2,000.00 3.00 -2,000.00", "!Available"},
		"/account?name=shop&at=5": {"USD 0.00 50.00 0.00", "Currencies EUR, USD"},
		"/account?name=idle":      {"Status blocked", "!Currencies"},

		"/pending": {"debit ann 7.00 USD credit cash 3.00 USD credit shop 4.00 USD", "!auth"},
		"/pending?at=7": {
			"pending Entry 5 by bank , holder bank , deadline 2026-01-14 09:00:00 UTC",
			"debit ann 40.00 USD 30.00 USD",
		},
		"/pending?at=20":                  {"scheduled for 2026-01-05 11:00:00 UTC"},
		"/pending?state=captured":         {"at entry 8", "ann 65.00 USD 5.00 USD", "!open"},
		"/pending?state=expired":          {"x expired at entry 21"},
		"/pending?state=all&reference=v":  {"voided at entry 12", "holder bob", "!auth"},
		"/pending?state=all&account=cash": {"open pending", "!auth"},
		"/pending?after=a&in=x":           {"x is not the number of an entry"},

		"/entries/5": {
			"auth was placed here, which moved no money", "ann debit 50.00 USD", "!Journal",
		},
		"/entries/6": {
			"auth was adjusted here", "ann debit 50.00 70.00 USD",
			"Deadline before (UTC) 2026-01-12 09:00:00 Deadline (UTC) 2026-01-14 09:00:00",
		},
		"/entries/7": {
			"Captures auth Reversed so far 10.00", "State after pending", "Tags as posted none",
			"Pending before Captured Pending after Currency ann debit 70.00 30.00 40.00",
			"!no money",
		},
		"/entries/8":  {"State after captured", "ann debit 40.00 35.00 5.00 0.00 USD"},
		"/entries/9":  {"Reverses a part of 7", "shop 10.00 USD"},
		"/entries/10": {"c1 bank why damaged c2 bank why removed", "!Pending entry"},
		"/entries/12": {
			"v was voided here", "Released Pending after Currency ann debit 5.00 5.00 0.00",
		},
		"/entries/13": {"!Pending entry"},
		"/entries/14": {"refused", "!Pending entry"},
		"/entries/16": {"Reverses 15", "!a part"},
		"/entries/21": {"x expired here, which moved no money", "ann debit 8.00 8.00 0.00"},
		"/entries/22": {"Captures rent", "ann 1,200.00 USD", "rent was captured here."},
		"/entries":    {`payment "rent" of bank is made`, `"x" of bank expires`},
		"/journal": {
			"reverses a part of entry 7", "10.00 reversed captures auth", "reverses entry 15",
			"!open",
		},
	})
	if rows := r.download("/pending?state=captured"); len(rows) != 4 ||
		strings.Join(rows[0][9:], " ") != "ann D USD 0.00 65.00 5.00" {
		t.Errorf("the file of captured entries: %q", rows)
	}
	for _, path := range []string{"/pending?state=all", "/entries/7", "/account?name=ann"} {
		_, page, _ := r.get(path)
		_, page, _ = strings.Cut(page, "<main")
		for _, m := range links.FindAllStringSubmatch(page, -1) {
			if status, _, _ := r.get(html.UnescapeString(m[1])); status != http.StatusOK {
				t.Errorf("%s links to %s: status %d", path, m[1], status)
			}
		}
	}
}

// TestReportsWithCaptures: reports have what was captured, on its date, and nothing pending.
func TestReportsWithCaptures(t *testing.T) {
	servePending(t, gateway.Options{}).says(map[string][]string{
		"/statement?account=shop":         {"USD 0.00 13.00 1,268.00 1,255.00", "rent ann 1,200"},
		"/statement?account=shop&at=6":    {"No postings."},
		"/trial-balance":                  {"ann 745.00 cash 2,000.00 shop 1,255.00"},
		"/trial-balance?at=21":            {"ann 1,945.00 cash 2,000.00 shop 55.00"},
		"/trial-balance?to=2026-01-04":    {"ann 35.00 shop 35.00 Total 35.00 35.00"},
		"/balance-sheet":                  {"1,255.00 USD Liabilities and equity 2,000.00 USD"},
		"/income-statement":               {"Net income 1,255.00 USD"},
		"/income-statement?to=2026-01-04": {"Net income 35.00 USD"},
	})
}

func TestPendingPagesOfLimitedToken(t *testing.T) {
	tokens, err := gateway.ReadTokens(strings.NewReader("shop " +
		"9f735e0df9a1ddc702bf0a1a7b83033f9f7153a00c29de82cedadc9957289b05 accounts=shop read"))
	if err != nil {
		t.Fatal(err)
	}
	r := servePending(t, gateway.Options{Tokens: tokens})
	answer, err := r.PostForm(r.site.URL+"/token", url.Values{"token": {"testpassword"}})
	if err != nil {
		t.Fatal(err)
	}
	answer.Body.Close()
	r.says(map[string][]string{
		"/pending": {
			"open pending Entry 17 credit shop 4.00 USD", "!ann", "!bank", "!7.00",
		},
		"/find?q=top":        {"Nothing that you can see"},
		"/find?q=4.0":        {"Nothing that you can see"},
		"/find?q=nn":         {"Nothing that you can see"},
		"/find?q=auth":       {"captured at entry 8", "credit shop 65.00 USD", "!ann"},
		"/pending?at=7":      {"credit shop 40.00 USD 30.00 USD", "!ann"},
		"/account?name=shop": {"1,255.00 4.00 1,255.00"},
		"/entries":           {"deadline: captured rent"},
		"/entries/5":         {"pending/shop/USD", "!ann"},
		"/entries/9":         {"Reverses a part of 7", "!ann"},
		"/entries/22":        {"Captures rent", "shop 1,200.00 USD", "!ann", "!bank"},
	})
}

// TestPendingInAtomicBatch: each command of an atomic batch shows its own change.
func TestPendingInAtomicBatch(t *testing.T) {
	r := servePending(t, gateway.Options{})
	bank, err := r.site.ledger.Client("bank")
	if err != nil {
		t.Fatal(err)
	}
	outcomes, err := bank.SubmitEach(t.Context(), []string{
		`Post ref "b" pending debit "ann" 9 USD, credit "shop" 9 USD`, `Void "b"`,
	}, juno.Atomic, nil)
	if err != nil {
		t.Fatal(err)
	}
	for i, want := range []string{"State after pending", "debit 9.00 9.00 0.00 USD"} {
		r.says(map[string][]string{fmt.Sprint("/entries/", outcomes[i].Index): {
			want, "debits 16 credits 0",
		}})
	}
}

// TestLongPendingList pages through references that two clients share.
func TestLongPendingList(t *testing.T) {
	r := &reader{t: t, site: serveEmpty(t, gateway.Options{})}
	r.site.submit(t, "bank", `Group { Do "CreateCurrency USD 2"; Open "shop"; `+
		`Open "bank" floor none; Open "bob" owner "bob" floor none }`)
	for first, client := range []string{"bank", "bob"} {
		var all []string
		for i := first; i < 40; i++ {
			all = append(all, fmt.Sprintf(
				`Post ref "r'%02d" pending debit %q 1 USD, credit "shop" 1 USD`, i, client))
		}
		r.site.submit(t, client, "Group { "+strings.Join(all, "; ")+" }")
	}
	var seen []string
	entry := regexp.MustCompile(`r'\d\d pending Entry \d by \w+ , holder \w+ debit`)
	for next := "/pending"; next != ""; next = r.link(next, "More") {
		seen = append(seen, entry.FindAllString(r.text(next), -1)...)
	}
	if n := len(seen); n != 79 || !slices.IsSorted(seen) || len(slices.Compact(seen)) != n {
		t.Errorf("%d entries: %q", n, seen)
	}
	r.says(map[string][]string{"/entries/3": {"r'19 was placed", "!r'20 was", "All their changes"}})
}

// TestPagesUnderEarlierRules: nodes of a release have none of the names that pending entries bring.
func TestPagesUnderEarlierRules(t *testing.T) {
	s := serveRules(t, gateway.Options{}, juno.RulesAtomic-1)
	s.submit(t, "bank", `Group { Do "CreateCurrency USD 2"; Open "a" floor none; Open "b" }`)
	s.submit(t, "bank", `Post ref "r" debit "a" 1 USD, credit "b" 1 USD`)
	unreleased := regexp.MustCompile(
		`pending_|available|captures_|refunded|original_tags|\(currencies`)
	ledger := s.ledger
	ledger.asked = func(q juno.Query) {
		if unreleased.MatchString(q.Text) {
			t.Errorf("a released node refuses %s", q.Text)
		}
	}
	server := httptest.NewServer(gateway.New(ledger, gateway.Options{}))
	defer server.Close()
	(&reader{t: t, site: &site{Server: server}}).says(map[string][]string{
		"/": {"Post ref"}, "/entries/1": {"term-start"}, "/entries/3": {"a 1.00 USD b 1.00 USD"},
		"/journal": {"reference r"}, "/accounts": {"b USD 1.00"}, "/account?name=b": {"USD 1.00"},
		"/pending": {"There are no pending entries"},
	})
}

func TestReversalsInSeveralCurrencies(t *testing.T) {
	r := servePending(t, gateway.Options{})
	const exchange = ` debit "fx" 11 USD, credit "fy" 11 USD, debit "fy" 2 GBP, credit "fx" 2 GBP`
	for _, text := range []string{
		`Group { Do "CreateCurrency GBP 2"; Open "fx" floor none; Open "fy" floor none }`,
		`Post ref "whole"` + exchange, `Reverse "whole"`,
		`Post ref "leg"` + exchange, `Reverse "leg" debit "fy" 11 USD, credit "fx" 11 USD`,
	} {
		r.site.submit(t, "bank", text)
	}
	last := r.site.ledger.Head().Index
	r.says(map[string][]string{
		fmt.Sprint("/entries/", last-2): {fmt.Sprint("Reverses ", last-3), "!a part"},
		fmt.Sprint("/entries/", last):   {fmt.Sprint("Reverses a part of ", last-1)},
		"/journal":                      {fmt.Sprint("reverses a part of entry ", last-1)},
	})
}

func TestLifeOfAPayment(t *testing.T) {
	r := servePending(t, gateway.Options{})
	r.site.submit(t, "bank", `Capture "x" ref "late" amount 9 USD force`)
	last := fmt.Sprint(r.site.ledger.Head().Index)
	const life = "5 placed auth 50.00 USD 6 adjusted auth 70.00 USD 7 captured c1 auth 30.00 USD " +
		"8 captured c2 auth 35.00 USD 8 released auth 5.00 USD 9 reversed c1 10.00 USD"
	r.says(map[string][]string{
		"/entries/4": {"!Life", "!Forced"},
		"/entries/5": {life},
		"/entries/9": {life},
		"/entries/" + last: {
			"Forced", "21 expired x 8.00 USD " + last + " captured with force late x 9.00 USD",
		},
		"/journal": {"forced captures x", "!forced captures rent"},
	})
}
