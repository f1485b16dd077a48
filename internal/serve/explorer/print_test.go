//go:build integration

package explorer_test

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"
)

// The printable widths of A4 in pixels, within the margins of the stylesheet.
const portraitWidth, landscapeWidth = 688, 1016

// cutOff returns the tables that are wider than their place.
const cutOff = `[...document.querySelectorAll(".scroll")].filter(
	e => e.scrollWidth > e.clientWidth + 1).map(e => e.ariaLabel)`

// TestBrowserHandOver requires that reports show all their columns on a laptop, on a telephone and
// on paper. Only a telephone scrolls through twelve months.
func TestBrowserHandOver(t *testing.T) {
	b, site := openBrowser(t), serveWorkshop(t).site
	for _, p := range handedOver {
		if p.name == "" {
			continue
		}
		whole := func(where any) {
			if cut := eval[[]string](b, cutOff); len(cut) > 0 {
				t.Errorf("%s, %v: cut off: %q", p.path, where, cut)
			}
		}
		b.look(looks[0])
		if slices.Contains([]string{"trial", "open", "restatements"}, p.name) { // axe is slow
			b.inspect(p.name, site.URL+p.path)
		} else {
			b.open(site.URL + p.path)
		}
		paper := int64(portraitWidth)
		if p.name == "months" {
			paper = landscapeWidth
		}
		for _, width := range []int64{1280, 390} {
			b.look(look{width: width, height: 800, theme: "light"})
			if width > paper || paper == portraitWidth {
				whole(width)
			}
			b.shoot(fmt.Sprintf("%s-%d.png", p.name, width))
		}
		b.print(p.name, paper)
		whole("printed")
		if !eval[bool](b, `document.querySelector(".source").checkVisibility() &&
			![...document.querySelectorAll("nav, form, button")].some(e => e.checkVisibility())`) {
			t.Errorf("%s is printed with controls, or without its ledger and entry", p.path)
		}
	}
	b.silent(nil)
}

// print lays the page out for paper, and keeps a PDF file if somebody wants to see it.
func (b *browser) print(name string, width int64) {
	b.t.Helper()
	b.look(look{width: width, height: 800, theme: "dark"})
	_, err := chromedp.Call(b.ctx, emulation.SetEmulatedMedia,
		emulation.SetEmulatedMediaParams{Media: "print"})
	if err != nil {
		b.t.Fatal(err)
	}
	if *shotsFlag != "" {
		b.pdf(name)
	}
}

// pdf prints the page as the browser's own command does, and keeps the file if somebody wants to
// see it.
func (b *browser) pdf(name string) []byte {
	b.t.Helper()
	pdf, err := chromedp.Call(b.ctx, page.PrintToPDF,
		page.PrintToPDFParams{PreferCSSPageSize: new(true)})
	if err == nil && *shotsFlag != "" {
		err = os.WriteFile(filepath.Join(*shotsFlag, name+".pdf"), pdf.Data, 0o600)
	}
	if err != nil {
		b.t.Fatal(err)
	}
	return pdf.Data
}
