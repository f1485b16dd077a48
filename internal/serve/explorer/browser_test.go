//go:build integration

package explorer_test

import (
	"context"
	"flag"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"juno/internal/serve/gateway"
)

var (
	browserFlag = flag.Bool("browser", false, "look at the pages in Chromium, too")
	shotsFlag   = flag.String("shots", "", "with -browser: keep pictures in this `directory`")
)

// browserTime bounds all that a test does in a browser.
const browserTime = 10 * time.Minute

// browser is Chromium without a window.
type browser struct {
	t   *testing.T
	ctx context.Context

	mu   sync.Mutex
	said map[string][]string // on the console, by the address that it is about
}

func openBrowser(t *testing.T, more ...chromedp.ExecAllocatorOption) *browser {
	t.Helper()
	if !*browserFlag {
		t.Skip("only with -browser: make test-clients")
	}
	o := append(chromedp.DefaultExecAllocatorOptions[:], chromedp.WSURLReadTimeout(browserTime),
		chromedp.Flag("disable-component-update", true), chromedp.Flag("disable-quic", true))
	if os.Getuid() == 0 { // its sandbox wants another user
		o = append(o, chromedp.NoSandbox)
	}
	b := &browser{t: t, said: make(map[string][]string)}
	var cancel context.CancelFunc
	b.ctx, cancel = chromedp.NewExecAllocator(t.Context(), append(o, more...)...)
	t.Cleanup(cancel)
	b.ctx, cancel = chromedp.NewContext(b.ctx)
	t.Cleanup(cancel)
	b.ctx, cancel = context.WithTimeout(b.ctx, browserTime)
	t.Cleanup(cancel)
	b.open("about:blank")
	messages := chromedp.Console(b.ctx)
	go func() {
		for m, err := range messages {
			if err != nil {
				return
			}
			b.mu.Lock()
			b.said[m.URL] = append(b.said[m.URL], m.String())
			b.mu.Unlock()
		}
	}()
	return b
}

// open loads a page.
func (b *browser) open(url string) {
	b.t.Helper()
	if _, err := chromedp.Run(b.ctx, chromedp.Navigate(url)); err != nil {
		b.t.Fatalf("%s: %v", url, err)
	}
}

// eval returns the value of an expression in the page. It waits for a promise.
func eval[T any](b *browser, expression string) T {
	b.t.Helper()
	v, err := chromedp.Run(b.ctx, chromedp.Evaluate[T](expression, chromedp.EvalAwaitPromise))
	if err != nil {
		b.t.Fatalf("%.100s: %v", expression, err)
	}
	return v
}

// look is how a page is looked at.
type look struct {
	width, height int64
	theme         string
	rules         string // what axe checks; colours change with the theme, little else does
}

var looks = []look{
	{360, 740, "light", "{}"},
	{360, 740, "dark", ""},
	{1440, 900, "light", ""},
	{1440, 900, "dark", `{runOnly: ["color-contrast"]}`},
}

func (b *browser) look(l look) {
	b.t.Helper()
	_, err := chromedp.Call(b.ctx, emulation.SetDeviceMetricsOverride,
		emulation.SetDeviceMetricsOverrideParams{
			Width: l.width, Height: l.height, DeviceScaleFactor: 1, Mobile: l.width < 500,
		})
	if err != nil {
		b.t.Fatal(err)
	}
	_, err = chromedp.Call(b.ctx, emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{
		Features: []*emulation.MediaFeature{{Name: "prefers-color-scheme", Value: l.theme}},
	})
	if err != nil {
		b.t.Fatal(err)
	}
}

// violations runs axe with some rules, and returns what it finds, a line for each element.
const violations = `axe.run(%s).then(found => found.violations.flatMap(
	v => v.nodes.map(n => v.id + ": " + n.html + " " + n.failureSummary)))`

// pageWidth returns the width of the page at the moment when its charts are still as wide as a
// larger window was. They follow a window later than the rest.
const pageWidth = `(charts => {
	charts.forEach(c => c.style.width = "1400px");
	const width = document.documentElement.scrollWidth;
	charts.forEach(c => c.style.width = "");
	return width;
})(document.querySelectorAll(".u-wrap"))`

// TestBrowserPages looks at every page on a telephone and on a desk, by day and by night.
func TestBrowserPages(t *testing.T) {
	b := openBrowser(t)
	site := serve(t, gateway.Options{})
	expected := map[string]bool{}
	for _, s := range sights {
		if s.name == "" {
			continue
		}
		expected[site.URL+s.path] = s.status != http.StatusOK // the browser says that, too
		b.inspect(s.name, site.URL+s.path)
	}
	pending := servePending(t, gateway.Options{}).site
	b.inspect("pending", pending.URL+"/pending?state=all")
	b.inspect("capture", pending.URL+"/entries/8")
	b.inspect("search", pending.URL+"/find?q=sh")
	eval[any](b, `document.querySelector("#find input[name=q]").focus()`)
	b.press("auth")
	if _, err := chromedp.RunResponse(b.ctx, chromedp.KeyEvent(kb.Enter)); err != nil {
		t.Fatal(err)
	}
	b.await(`location.pathname === "/entries/5"`)
	b.silent(expected)
}

// inspect loads a page with its charts, and checks its width and accessibility in every look.
func (b *browser) inspect(name, url string) {
	b.t.Helper()
	axe, err := os.ReadFile(filepath.Join("testdata", "axe.min.js"))
	if err != nil {
		b.t.Fatal(err)
	}
	b.open(url)
	b.await(`[...document.querySelectorAll("[data-chart]")].every(c => c.querySelector("canvas"))`)
	eval[any](b, string(axe)+";null")
	for _, l := range looks {
		b.look(l)
		if wide := eval[int](b, pageWidth); wide > int(l.width) {
			b.t.Errorf("%s: %d pixels wide on a screen of %d", url, wide, l.width)
		}
		if l.rules != "" {
			for _, v := range eval[[]string](b, fmt.Sprintf(violations, l.rules)) {
				b.t.Errorf("%s, %d %s: %s", url, l.width, l.theme, v)
			}
		}
		b.shoot(fmt.Sprintf("%s-%d-%s.png", name, l.width, l.theme))
	}
}

// silent fails if the console has messages, except about the addresses that are expected.
func (b *browser) silent(expected map[string]bool) {
	b.t.Helper()
	b.mu.Lock()
	defer b.mu.Unlock()
	for url, lines := range b.said {
		if !expected[url] {
			b.t.Errorf("the console says of %s: %s", url, lines)
		}
	}
}

// shoot keeps a picture of the page, if somebody wants to see it.
func (b *browser) shoot(name string) {
	b.t.Helper()
	b.keep(name, chromedp.FullScreenshot(100))
}

// glance is shoot for only the first screen of a long page.
func (b *browser) glance(name string) {
	b.t.Helper()
	b.keep(name, chromedp.CaptureScreenshot())
}

func (b *browser) keep(name string, take chromedp.Action[[]byte]) {
	b.t.Helper()
	if *shotsFlag == "" {
		return
	}
	picture, err := chromedp.Run(b.ctx, take)
	if err == nil {
		err = os.WriteFile(filepath.Join(*shotsFlag, name), picture, 0o600)
	}
	if err != nil {
		b.t.Fatal(err)
	}
}

// press types keys, as somebody without a mouse does.
func (b *browser) press(keys string, o ...chromedp.KeyOption) {
	b.t.Helper()
	if _, err := chromedp.Run(b.ctx, chromedp.KeyEvent(keys, o...)); err != nil {
		b.t.Fatal(err)
	}
}

// await waits until an expression is true in the page. chromedp.Poll would use a cached execution
// context, which right after a navigation can still belong to the previous page.
func (b *browser) await(expression string) {
	b.t.Helper()
	deadline := time.Now().Add(browserTime / 4)
	for !eval[bool](b, expression) {
		if time.Now().After(deadline) {
			b.t.Fatalf("timed out waiting for %s; the page is\n%s", expression,
				eval[string](b, "location.href + document.body.innerText"))
		}
		eval[any](b, "new Promise(requestAnimationFrame)")
	}
}

// focused names the element that has the focus, and says if nobody can see that.
const focused = `(e => (e.name || e.innerText) + (e.matches(":focus-visible") &&
	getComputedStyle(e).outlineStyle !== "none" ? "" : " unseen"))(document.activeElement)`

// TestBrowserKeyboard walks through the site with the keyboard alone: by Tab to everything, and
// with the slider through the past.
func TestBrowserKeyboard(t *testing.T) {
	b := openBrowser(t)
	site := serve(t, gateway.Options{})
	b.look(looks[2])
	b.open(site.URL + "/accounts")
	reached := map[string]bool{}
	for range 70 {
		b.press(kb.Tab)
		reached[eval[string](b, focused)] = true
	}
	for _, want := range []string{
		"Skip to the content", "q", "moment", "Go", "Transfers", "SQL", "prefix", "alice", "bob",
	} {
		if !reached[want] {
			t.Errorf("Tab does not lead to %q, or nobody sees it: %v", want, reached)
		}
	}
	eval[any](b, `document.querySelector("input[type=range]").focus()`)
	for range 5 {
		b.press(kb.ArrowLeft)
	}
	b.await(`document.querySelector("#when").innerText.includes("after entry 20")`)
	b.await(`location.search === "?at=20"`)
	b.await(`document.querySelector("#nav a").search === "?at=20"`)
	b.await(`document.querySelector("#main").innerText.includes("801.20")`)
	b.press(kb.End)
	b.await(`document.querySelector("#when").innerText.startsWith("Now") && location.search === ""`)

	b.open(site.URL + "/sql")
	eval[any](b, `document.querySelector("textarea").focus()`)
	b.press("SELECT 6 * 7 AS answer")
	// The form loads a new page, and an element that is found before it has loaded may be gone.
	submit := chromedp.KeyEvent(kb.Enter, chromedp.KeyModifiers(chromedp.ModifierCtrl))
	if _, err := chromedp.RunResponse(b.ctx, submit); err != nil {
		t.Fatal(err)
	}
	if answer := eval[string](b, `document.querySelector("td").innerText`); answer != "42" {
		t.Errorf("the answer is %q", answer)
	}
}

// TestBrowserVerify drops receipts into the page that checks them.
func TestBrowserVerify(t *testing.T) {
	b := openBrowser(t)
	site := serve(t, gateway.Options{})
	b.open(site.URL + "/verify")
	const drop = `(async () => {
		const receipt = await (await fetch("/v1/entries/11/receipt")).text();
		const given = new DataTransfer(), input = document.querySelector("#evidence");
		given.items.add(new File([receipt.replaceAll(%q, %q)], "receipt.json"));
		input.files = given.files;
		input.dispatchEvent(new Event("change", {bubbles: true}));
	})()`
	for _, c := range []struct{ from, to, want string }{
		{"alice", "alice", "proven: entry 11 (command) of"},
		{"412.50", "912.50", "Not proven The file was changed"},
		{"alice", "alice", "transfer(alice->bob, 412.50 USD)"},
	} {
		eval[any](b, fmt.Sprintf(drop, c.from, c.to))
		b.await(fmt.Sprintf(`document.querySelector("#verdict").innerText.includes(%q)`, c.want))
	}
	edit := strings.Replace(drop, "receipt.replaceAll(%q, %q)",
		"JSON.stringify({...JSON.parse(receipt), %s})", 1)
	for _, c := range []struct{ fields, badge, want string }{
		{"answers: []", "bad", "Not proven the result is not proven"},
		{"answers: [], result: undefined", "bad", "was applied: it has no result"},
		{"", "good", "proven: its result is ok"},
	} {
		eval[any](b, fmt.Sprintf(edit, c.fields))
		b.await(fmt.Sprintf(`document.querySelector("#verdict").innerText.includes(%q) &&
			!!document.querySelector("#verdict .badge.%s")`, c.want, c.badge))
	}
	// Entry 14 is a payment that was refused.
	eval[any](b, fmt.Sprintf(strings.Replace(drop, "/11/", "/14/", 1), "alice", "alice"))
	b.await(`document.querySelector("#verdict .badge.bad")?.innerText === "Not applied" &&
		document.querySelector("#verdict").innerText.includes("it was refused with E-FUNDS")`)
}

// TestBrowserLive: an entry that comes while somebody looks shows itself.
func TestBrowserLive(t *testing.T) {
	b := openBrowser(t)
	site := serve(t, gateway.Options{})
	b.open(site.URL + "/")
	for i, amount := range []string{"1.23", "4.56"} { // the list that came goes on, too
		site.submit(t, "alice", "transfer(alice->bob, "+amount+" USD)")
		b.await(`document.querySelector("#live").innerText.includes("` + amount + `")`)
		b.await(fmt.Sprintf(`document.querySelector("#when").innerText.includes("entry %d")`, 26+i))
	}
}

// TestBrowserReports folds a tree, moves the slider under it, and saves its receipt.
func TestBrowserReports(t *testing.T) {
	b, site := openBrowser(t), serveBooks(t).site
	b.inspect("trial-balance", site.URL+"/trial-balance")
	b.inspect("income-statement", site.URL+"/income-statement")
	b.inspect("balance-sheet", site.URL+"/balance-sheet")
	const shown = `document.querySelector(".tree").innerText.includes("yen")`
	b.await(shown)
	eval[any](b, `document.querySelector('.fold[value="Assets/assets:bank"]').focus()`)
	b.press(kb.Enter)
	b.await("!" + shown + ` && document.querySelector(".tree").innerText.includes("bank 2")`)
	eval[any](b, `document.querySelector("input[type=range]").focus()`)
	b.press(kb.ArrowLeft)
	b.await(`document.querySelector(".tree").innerText.includes("1,190.00") && !` + shown)
	eval[any](b, `document.querySelector("[data-fold=none]").click()`)
	b.await(shown)

	saved := eval[[]string](b, `new Promise(resolve => {
		URL.createObjectURL = blob => (window.saved = blob, "#");
		HTMLAnchorElement.prototype.click = async function() {
			resolve([this.download, await saved.text()]);
		};
		document.querySelector("[data-receipt]").click();
	})`)
	receipt := site.verified(t, saved[1])
	if saved[0] != "balance-sheet-7.receipt.json" || receipt.At != 7 {
		t.Errorf("%s is a receipt at entry %d", saved[0], receipt.At)
	}
	b.silent(nil)
}

// TestBrowserPhone: the header is low, the menu opens, and no list needs scrolling sideways.
func TestBrowserPhone(t *testing.T) {
	b, site := openBrowser(t), serve(t, gateway.Options{})
	b.look(looks[0])
	for _, path := range []string{
		"/", "/transfers", "/journal", "/account?name=alice", "/statement?account=alice",
		"/trial-balance?at=20", "/keys", "/currencies",
	} {
		b.open(site.URL + path)
		if top := eval[float64](b, `document.querySelector("main").offsetTop`); top > 100 {
			t.Errorf("%s: the header is %v pixels high", path, top)
		}
		if cut := eval[[]string](b, `[...document.querySelectorAll(".scroll, td")].filter(
			e => e.scrollWidth > e.clientWidth + 1).map(e => e.innerText)`); len(cut) > 0 {
			t.Errorf("%s: cut off: %q", path, cut)
		}
	}
	const menu = `document.querySelector("#nav a").checkVisibility()`
	b.await("!" + menu)
	eval[any](b, `document.querySelector(".menu").click()`)
	b.await(menu)
	b.shoot("menu-360-light.png")
}
