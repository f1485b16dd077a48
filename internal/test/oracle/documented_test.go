package oracle

import (
	"math"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5/pgconn"

	"juno/internal/test/testenv"
)

// isDocumented recognizes two differences that docs/reference/POSTGRES.md lists, in a result of one
// value.
func isDocumented(t *testing.T, postgres *pgconn.PgConn, text string, got, want outcome) bool {
	if len(want.rows) != 1 || len(want.columns) != 1 {
		return false
	}
	if got.code == "" {
		return transcendental.MatchString(text) && differsInLastBit(got, want)
	}
	// The planner drops the other operands of a constant NULL. Alone, such an operand fails there.
	return want.rows[0][0] == "<NULL>" && strings.HasPrefix(got.code, "22") &&
		hasFailingOperand(t, postgres, text, got.code)
}

var (
	transcendental = regexp.MustCompile(`\b(power|exp|ln)\(`)
	operandStart   = regexp.MustCompile(`\w*\(`)
	operandEnd     = regexp.MustCompile(`\)(::\w+)?`)
)

func differsInLastBit(got, want outcome) bool {
	if len(got.rows) != 1 || got.columns[0] != want.columns[0] ||
		!strings.HasSuffix(want.columns[0], ":float8") {
		return false
	}
	a, errA := strconv.ParseFloat(got.rows[0][0], 64)
	b, errB := strconv.ParseFloat(want.rows[0][0], 64)
	return errA == nil && errB == nil && a != b && math.Nextafter(a, b) == b
}

// hasFailingOperand tries every text between two parentheses. Most are syntax errors.
func hasFailingOperand(t *testing.T, postgres *pgconn.PgConn, text, code string) bool {
	for _, start := range operandStart.FindAllStringIndex(text, -1) {
		rest := text[start[0]:]
		for _, end := range operandEnd.FindAllStringIndex(rest, -1) {
			if ask(t, postgres, "SELECT "+rest[:end[1]]).code == code {
				return true
			}
		}
	}
	return false
}

func TestDocumentedDifferences(t *testing.T) {
	testenv.Long(t)
	postgres := Start(t).conn
	const (
		dropped = "SELECT (to_char(1, 'RN'))::int + NULL"
		square  = "SELECT power(1::float8, 2)"
	)
	for _, c := range []struct {
		text, instead string // Juno is taken to answer the text as PostgreSQL answers the other
		want          bool
	}{
		{dropped, "SELECT 'x'::int", true},
		{dropped, "SELECT 1 / 0", false},
		{"SELECT (to_char(1, '9'))::int + NULL", "SELECT 'x'::int", false},
		{"SELECT coalesce(1, (to_char(1, 'RN'))::int)", "SELECT 'x'::int", false},
		{square, "SELECT 1.0000000000000002::float8 AS power", true},
		{square, "SELECT 1.0000000000000004::float8 AS power", false},
		{"SELECT 1::float8", "SELECT 1.0000000000000002::float8", false},
	} {
		got, want := ask(t, postgres, c.instead), ask(t, postgres, c.text)
		if isDocumented(t, postgres, c.text, got, want) != c.want {
			t.Errorf("%s, answered as %s: want %t", c.text, c.instead, c.want)
		}
	}
}
