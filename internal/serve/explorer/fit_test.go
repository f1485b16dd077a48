//go:build integration

package explorer_test

import (
	"fmt"
	"net/url"
	"slices"
	"strings"
	"testing"

	"juno/internal/serve/explorer"
	"juno/internal/serve/gateway"
)

// screens are a laptop and a phone.
var screens = []look{{width: 1280, height: 800, theme: "light"}, {390, 740, "light", ""}}

// misfits returns a line for each way in which a page does not fit its screen. Only a query's
// result and a report with many periods may scroll within their frames.
const misfits = `(width => {
	const all = [], main = document.querySelector("main"), root = document.documentElement;
	if (getComputedStyle(document.body).marginLeft !== "0px") all.push("it has no stylesheet");
	if (root.scrollWidth > width) all.push("it is " + root.scrollWidth + " pixels wide");
	if (main.offsetWidth < Math.min(width, 500)) all.push("its content has only " +
		main.offsetWidth + " pixels");
	for (const e of document.querySelectorAll("h1, a, button, input, select, .warning, .book")) {
		const box = e.getBoundingClientRect();
		if (e.checkVisibility() && !e.closest(".scroll") && (box.left < 0 || box.right > width + 1))
			all.push("off the screen: " + e.outerHTML.slice(0, 100));
	}
	for (const e of main.querySelectorAll(".scroll:not(.console ~ *, :has(.many))")) {
		if (e.scrollWidth > e.clientWidth + 1) all.push("a table is cut off: " + e.ariaLabel);
	}
	const texts = document.createTreeWalker(main.querySelector("h1:not(.quiet)") ??
		document.createElement("p"), NodeFilter.SHOW_TEXT);
	for (let text; text = texts.nextNode();) {
		for (const word of text.data.matchAll(/[A-Za-z]{2,20}/g)) {
			const range = new Range();
			range.setStart(text, word.index);
			range.setEnd(text, word.index + word[0].length);
			if (range.getClientRects().length > 1) all.push("the heading breaks " + word[0]);
		}
	}
	return all;
})(%d)`

// postingsInView counts the lines of a statement that are whole on the first screen.
const postingsInView = `[...document.querySelectorAll('[aria-label="Postings by date"] tbody tr')]
	.filter(row => row.getBoundingClientRect().bottom <= innerHeight).length`

// checkFit loads a page on every screen, and checks it. It loads the page anew, because a phone
// folds the filters only then. A page with a name is photographed.
func (b *browser) checkFit(name string, load func()) {
	b.t.Helper()
	for _, screen := range screens {
		b.look(screen)
		load()
		b.await(`[...document.querySelectorAll("[data-chart]:not(.hint)")].every(
			c => c.querySelector("canvas"))`)
		for _, problem := range eval[[]string](b, fmt.Sprintf(misfits, screen.width)) {
			b.t.Errorf("%s on a screen of %d: %s", eval[string](b, "location.href"), screen.width,
				problem)
		}
		if name != "" {
			b.shoot(fmt.Sprintf("fit-%s-%d.png", name, screen.width))
		}
	}
}

// TestBrowserFit opens every page of a gateway with several books on a laptop and on a phone. That
// includes the sign-in page and the error pages, which have another frame than the rest.
func TestBrowserFit(t *testing.T) {
	b, longBook := openBrowser(t), "workshop-"+strings.Repeat("m", 54)
	address := hostBooks(t, map[string]*site{
		"north": serve(t, gateway.Options{}), "south": serveWorkshop(t).site,
		longBook: servePending(t, gateway.Options{}).site,
	})
	var visited []string
	visit := func(name, book, path, heading string) {
		t.Helper()
		b.checkFit(name, func() { b.open(address + "/" + book + path) })
		got := eval[string](b, `document.querySelector("h1").innerText`)
		if heading != "" && got != heading {
			t.Errorf("/%s%s has the heading %q, want %q", book, path, got, heading)
		}
		visited = append(visited, path)
	}
	enter := func(book, token string) {
		t.Helper()
		b.open(address + "/" + book + "/")
		b.enter("[name=token]", token)
	}

	visit("no-book", "", "", "Not found")
	visit("sign-in", "north", "/", "Sign in")
	visit("sign-in-long", longBook, "/", "Sign in")
	visit("unsigned-nowhere", "north", "/nowhere", "Not found")
	b.checkFit("wrong-token", func() { enter("north", "wrong") })
	enter("damaged", "accountant")
	visit("unavailable", "damaged", "/journal", "Temporarily unavailable")
	enter("north", "clerk")
	visit("limited", "north", "/", "")
	visit("forbidden", "north", "/nodes", "Not allowed")
	b.look(screens[0])
	b.enter(".sign-out button", "")

	enter("north", "accountant")
	for _, s := range sights {
		if !strings.HasPrefix(s.path, "/chart") || s.status != 200 {
			visit(s.name, "north", s.path, "")
		}
	}
	enter(longBook, "operator")
	visit("operator", longBook, "/", "")
	visit("pending", longBook, "/pending?state=all", "")
	visit("search", longBook, "/find?q=sh", "")
	enter("south", "accountant")
	visit("books", "south", "/", "")
	visit("quarters", "south", "/income-statement"+year2025+"&by=quarter&convert=EUR", "")
	for _, p := range handedOver {
		visit(p.name, "south", p.path, "")
	}
	for i, least := range []int{7, 2} {
		b.look(screens[i])
		b.open(address + "/south/statement?account=assets:cash")
		if got := eval[int](b, postingsInView); got < least {
			t.Errorf("a screen of %d shows %d postings of a statement, want at least %d",
				screens[i].width, got, least)
		}
	}
	wantEveryPage(t, visited)
}

// TestBrowserFitOfLargeAmounts opens the pages whose tables are widest with millions and a hold.
func TestBrowserFitOfLargeAmounts(t *testing.T) {
	b, r := openBrowser(t), serveCommands(t, gateway.Options{},
		opening("asset/assets:bank", "income/income:sales"),
		posting("2025-01-01", "assets:bank", "income:sales", "27404272.25 USD"),
		`Post ref "h" pending debit "assets:bank" 1234567.89 USD, `+
			`credit "income:sales" 1234567.89 USD`)
	for path := range strings.FieldsSeq(`/accounts /account?name=income:sales /entries/4 /entries/5
		/journal /pending /trial-balance /transfers`) {
		b.checkFit("", func() { b.open(r.site.URL + path) })
	}
}

// wantEveryPage fails if the site has a page that none of the paths leads to.
func wantEveryPage(t *testing.T, paths []string) {
	for _, pattern := range explorer.Patterns() {
		prefix, _, variable := strings.Cut(strings.TrimSuffix(pattern, "{$}"), "{")
		found := slices.ContainsFunc(paths, func(path string) bool {
			u, _ := url.Parse(path)
			return u.Path == prefix || variable && strings.HasPrefix(u.Path, prefix)
		})
		if !found && prefix != explorer.StaticPath {
			t.Errorf("the page %s was not looked at", pattern)
		}
	}
}
