package explorer_test

import (
	"html"
	"io"
	"net/http"
	"net/url"
	"regexp"
	"strings"
	"testing"

	"juno/internal/serve/gateway"
)

// TestDownloads follows the console's two links to CSV files. The rows to escape come after those
// that the page shows.
func TestDownloads(t *testing.T) {
	site := serveEmpty(t, gateway.Options{})
	site.submit(t, "bank", "CreateCurrency USD 2")
	fetch := func(path string) (string, http.Header) {
		t.Helper()
		answer, err := site.Client().Get(site.URL + path)
		if err != nil {
			t.Fatal(err)
		}
		defer answer.Body.Close()
		body, err := io.ReadAll(answer.Body)
		if err != nil || answer.StatusCode != http.StatusOK {
			t.Fatalf("%s: %s, %v: %s", path, answer.Status, err, body)
		}
		return string(body), answer.Header
	}
	page, _ := fetch("/sql?sql=" + url.QueryEscape(`SELECT iif(value = 600, '=1+1', 'a') AS "@x", `+
		`-5 AS n, fixed(-5, 'USD') AS amount FROM generate_series(1, 600)`))
	for _, c := range []struct{ link, first, last, disposition string }{
		{
			"CSV for spreadsheets", "\ufeff'@x", "'=1+1",
			`attachment; filename="answer-2-escaped.csv"`,
		},
		{"Exact CSV", "@x", `"=1+1"`, ""},
	} {
		link := regexp.MustCompile(`href="([^"]*)"[^>]*>` + c.link + `<`).FindStringSubmatch(page)
		if link == nil {
			t.Fatalf("the page has no link %q", c.link)
		}
		got, header := fetch(html.UnescapeString(link[1]))
		want := c.first + ",n,amount\n" + strings.Repeat("a,-5,\"-5.00\"\n", 599) +
			c.last + ",-5,\"-5.00\"\n"
		if got != want || header.Get("Content-Disposition") != c.disposition {
			t.Errorf("%s: %v\n%s", c.link, header, got)
		}
	}
}
