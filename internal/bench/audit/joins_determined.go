package audit

import (
	"regexp"
	"strings"
)

var (
	anyRows  = regexp.MustCompile(`DISTINCT ON \(2\) | LIMIT (100|3000)\b`)
	anyFirst = regexp.MustCompile(`( ORDER BY \S+( DESC)?)? LIMIT 1\)`)
	// Release 0.6.0 wrongly finds no rows if WHERE sets the moment of the right side.
	momentOfRight = regexp.MustCompile(`LEFT (JOIN .* WHERE .*t\d\.as_of)`)
	// It also ignores a condition on as_of if the table has an AS OF.
	secondMoment = regexp.MustCompile(`accounts AS OF (?:100|\([^<]*< 40\))( t\d .*\.as_of)`)
	// EXISTS ends at its first row, and may or may not have met one for which a key fails.
	withoutFailingKeys = strings.NewReplacer(" + 0 / (", " + 0 * (", ", 1)::int", ", 1)")
)

// Determined rewrites the parts of a statement of Join for which SQL allows several results, or
// releases up to 0.6.0 give a wrong one.
func Determined(text string) string {
	text = strings.ReplaceAll(text, "row_number() OVER () % 2", "1")
	text = anyFirst.ReplaceAllString(anyRows.ReplaceAllString(text, ""), " ORDER BY 1 LIMIT 1)")
	for momentOfRight.MatchString(text) {
		text = momentOfRight.ReplaceAllString(text, "$1")
	}
	for secondMoment.MatchString(text) {
		text = secondMoment.ReplaceAllString(text, "accounts$1")
	}
	if before, subquery, ok := strings.Cut(text, "EXISTS ("); ok {
		text = before + "EXISTS (" + withoutFailingKeys.Replace(subquery)
	}
	return text
}
