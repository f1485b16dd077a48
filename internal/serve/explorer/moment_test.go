//go:build integration

package explorer_test

import (
	"fmt"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"juno/internal/serve/gateway"
)

// slideTo moves the slider to an entry.
const slideTo = `void (s => {
	s.value = %d;
	s.dispatchEvent(new Event("input", {bubbles: true}));
})(document.querySelector("input[type=range]"))`

// slide moves the slider, and waits until the page has a text.
func (b *browser) slide(entry int, want string) {
	b.t.Helper()
	eval[any](b, fmt.Sprintf(slideTo, entry))
	b.shows(want)
}

func (b *browser) shows(text string) {
	b.t.Helper()
	b.await(fmt.Sprintf("document.body?.innerText.includes(%q) === true", text))
}

const sliderWidth = `document.querySelector("input[type=range]").offsetWidth`

func TestBrowserSlider(t *testing.T) {
	b, site := openBrowser(t), serve(t, withTokens(t, tokenLines()))
	b.look(screens[0])
	b.open(site.URL + "/sql?sql=SELECT+count(*)+*+1000+FROM+log")
	b.enter("[name=token]", "accountant")
	b.await(`document.querySelector(".sign-out").getBoundingClientRect().bottom < innerHeight`)
	width := eval[int](b, sliderWidth)
	eval[any](b, `document.querySelector("textarea").focus()`)
	b.press("/* unsent */ ")
	b.slide(12, "12000")
	b.await(`document.querySelector(".brand").search === "?at=12"`)
	typed := eval[string](b, `document.querySelector("textarea").value`)
	if !strings.Contains(typed, "unsent") || eval[int](b, sliderWidth) != width {
		t.Errorf("the slider has changed its width, or erased the input: %q", typed)
	}

	b.open(site.URL + "/")
	site.submit(t, "alice", "transfer(alice->bob, 1 USD)")
	b.await(`document.querySelector("input[type=range]").max === "26"`)

	b.open(site.URL + "/account?name=alice")
	b.slide(2, `There is no account "alice" at entry 2`)
	b.slide(7, "1,250.00")
	eval[any](b, `fetch("/sign-out", {method: "POST"}).then(() => null)`)
	toSignIn := chromedp.Evaluate[chromedp.Void](fmt.Sprintf(slideTo, 11))
	if _, err := chromedp.RunResponse(b.ctx, toSignIn); err != nil {
		t.Fatal(err)
	}
	b.enter("[name=token]", "accountant")
	b.shows("As it was after entry 11")
	site.CloseClientConnections()
	site.Listener.Close()
	b.slide(9, "The page could not be loaded")
	b.await(`!document.querySelector("main table")`)
}

// TestBrowserDownloads saves a file, and then one whose query fails after many rows.
func TestBrowserDownloads(t *testing.T) {
	b, site := openBrowser(t), serveEmpty(t, gateway.Options{})
	click := func(link string) {
		eval[any](b, fmt.Sprintf(`HTMLAnchorElement.prototype.click = () => {};
			[...document.querySelectorAll("a")].find(a => a.innerText === %q).dispatchEvent(
				new MouseEvent("click", {bubbles: true, cancelable: true}))`, link))
	}
	b.open(site.URL + "/tree")
	click("Excel")
	b.shows("Saved accounts.xlsx.")
	for link, want := range map[string]string{
		"Exact CSV": "the transfer ended", "Excel": "division by zero",
	} {
		b.open(site.URL + "/sql?dialect=postgres&sql=" + url.QueryEscape(
			"SELECT 1 / (n - 2999), repeat('x', 100) FROM generate_series(1, 3000) n"))
		click(link)
		b.shows("Nothing was saved: " + want)
	}
}

// TestBrowserVerifiesAnEditedFile chooses the same path three times, with other content.
func TestBrowserVerifiesAnEditedFile(t *testing.T) {
	b, r := openBrowser(t), newReader(t, gateway.Options{})
	_, receipt, _ := r.get("/v1/entries/11/receipt")
	_, rows, _ := r.get("/v1/query?sql=SELECT+1")
	path := filepath.Join(t.TempDir(), "rent.json")
	b.open(r.site.URL + "/verify")
	for _, c := range [][2]string{
		{receipt, "Proven\nFile: rent.json"},
		{strings.ReplaceAll(receipt, "412.50", "912.50"), "Not proven"},
		{rows, "neither a receipt nor an export"},
	} {
		if err := os.WriteFile(path, []byte(c[0]), 0o600); err != nil {
			t.Fatal(err)
		}
		_, err := chromedp.Run(b.ctx, chromedp.SetUploadFiles("#evidence", []string{path}))
		if err != nil {
			t.Fatal(err)
		}
		b.shows(c[1])
	}
}
