package explorer_test

import (
	"fmt"
	"net/url"
	"strings"
	"testing"
)

// TestShownLimits has one more of everything than a page shows.
func TestShownLimits(t *testing.T) {
	r := serveBooks(t)
	statements, post := []string{`Open "many" kind asset floor none`}, `Post ref "wide"`
	var postings []string
	for i := range 7 {
		r.site.submit(t, "bank", fmt.Sprintf("CreateCurrency QQ%c 0", 'A'+i))
		statements = append(statements, fmt.Sprintf(`Open "other:p%d" kind liability`, i))
		post += fmt.Sprintf(` tag "k%d" "shown"`, i)
		postings = append(postings,
			fmt.Sprintf(`debit "many" 731 QQ%c, credit "other:p%d" 731 QQ%[1]c`, 'A'+i, i))
	}
	statements = append(statements, post+" "+strings.Join(postings, ", "))
	r.site.submit(t, "bank", "Group { "+strings.Join(statements, "; ")+" }")
	r.site.submit(t, "bank", `Post ref "long" `+strings.Repeat(`debit "assets:bank" 37 USD, `, 13)+
		`credit "income:sales" 481 USD`)
	rows := url.QueryEscape("SELECT 'ro' || 'w#' FROM generate_series(1, 501)")
	for _, c := range []struct {
		path, text string
		want       int
	}{
		{"/sql?sql=" + rows, "row#", 500},
		{"/journal?reference=wide", "shown", 6},
		{"/journal?reference=wide&format=print", "shown", 7},
		{"/journal?reference=long", "37.00", 12},
		{"/journal?reference=long", "481.00 USD 1 more posting", 1},
		{"/journal?reference=long&format=print", "37.00", 13},
		{"/tree?account=many", "731 QQ", 2 * 6}, // the account and the total
	} {
		if page := r.text(c.path); strings.Count(page, c.text) != c.want {
			t.Errorf("%s should have %q %d times: %.2000s", c.path, c.text, c.want, page)
		}
	}
}
