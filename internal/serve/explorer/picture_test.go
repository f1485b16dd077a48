//go:build integration

package explorer_test

import (
	"flag"
	"fmt"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"juno/internal/serve/gateway"
)

var pictureFlag = flag.String("picture", "", "with -browser: make the README's picture, a `file`")

// year is the entries of a workshop by the day of the month: memo, debit, credit, typical amount.
var year = map[int]struct {
	memo, debit, credit string
	amount              int
}{
	2:  {"Rent", "expenses:workshop:rent", "assets:bank", 1240},
	5:  {"Repairs", "assets:bank", "income:services:repairs", 3900},
	9:  {"Spare parts", "expenses:workshop:parts", "assets:bank", 1100},
	14: {"Bicycles sold", "assets:bank", "income:sales", 2600},
	21: {"Bicycle hire", "assets:bank", "income:services:hire", 900},
	26: {"Wages", "expenses:wages", "assets:bank", 3400},
}

// TestBrowserPicture makes the picture in the README: an income statement, as it was in autumn.
func TestBrowserPicture(t *testing.T) {
	if *pictureFlag == "" {
		t.Skip("only with -picture: make picture")
	}
	b := openBrowser(t)
	s := serveEmpty(t, gateway.Options{})
	s.submit(t, "bank", "CreateCurrency USD 2")
	for kind, names := range map[string]string{
		"asset":   "assets:bank",
		"income":  "income:services:repairs income:sales income:services:hire",
		"expense": "expenses:workshop:rent expenses:workshop:parts expenses:wages",
	} {
		for name := range strings.FieldsSeq(names) {
			s.submit(t, "bank", fmt.Sprintf("Open %q kind %s floor none", name, kind))
		}
	}
	for range 360 {
		day := time.UnixMilli(s.clock.Load()).UTC()
		if e, found := year[day.Day()]; found {
			month := int(day.Month())
			if day.Day() > 2 && day.Day() < 26 { // these follow the season
				e.amount = e.amount * (50 + 14*min(month, 13-month) + month*day.Day()*7%25) / 100
			}
			s.submit(t, "bank", fmt.Sprintf("Post memo %q debit %q %d USD, credit %q %d USD",
				e.memo, e.debit, e.amount, e.credit, e.amount))
		}
		s.pass(24 * time.Hour)
	}
	b.look(look{width: 1460, height: 1000, theme: "light"})
	b.open(s.URL + "/income-statement?moment=2026-10-31")
	b.await(`document.querySelector("canvas") !== null`)
	picture, err := chromedp.Run(b.ctx, chromedp.CaptureScreenshot())
	if err == nil {
		err = os.WriteFile(*pictureFlag, picture, 0o644)
	}
	if err != nil {
		t.Fatal(err)
	}
}
