package bookfile

import (
	"cmp"
	"errors"
	"fmt"
	"math/big"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/text/unicode/norm"

	"juno"
	"juno/internal/text/lazy"
)

// rule chooses the counter accounts for the rows of a statement that meet all its conditions. It is
// a line of the rules file, such as "match rent -> expenses:rent", or "when out and text ~ hotel ->
// assets:vat = 19/119, expenses:travel", which has two conditions and one share.
type rule struct {
	line       string // as it was written
	conditions []condition
	shares     []share
	account    string // gets the amount that is left after the shares
}

// condition is one test of a rule: a pattern for a text, or, if pattern is nil, a comparison of the
// amount.
type condition struct {
	pattern *regexp.Regexp
	column  string // the column that pattern applies to; empty for every text

	signs []int // the results of comparing the amount with limit that meet it
	limit juno.Amount
}

// share is a part of a row's amount: a fraction of it, a fixed amount, or the cell of a column.
type share struct {
	account         string
	fraction, fixed *big.Rat
	column          string
}

// everyText is the name by which a condition refers to all texts of a row.
const everyText = "text"

const patternFlags = "(?im)"

// compilePattern compiles a pattern that ignores case, and in which ^ and $ match at each line of a
// cell.
func compilePattern(text string) (*regexp.Regexp, error) {
	return regexp.Compile(patternFlags + norm.NFC.String(strings.TrimSpace(text)))
}

// cutArrow splits a value at its last arrow. form names the left side in the error.
func cutArrow(value, form string) (left, right string, err error) {
	at := strings.LastIndex(value, "->")
	if at < 0 || strings.TrimSpace(value[:at]) == "" {
		return "", "", fmt.Errorf("want %s -> ACCOUNT", form)
	}
	return strings.TrimSpace(value[:at]), strings.TrimSpace(value[at+2:]), nil
}

// addMatch adds a rule from the text PATTERN -> ACCOUNT.
func (o *Options) addMatch(value string) error {
	left, right, err := cutArrow(value, "PATTERN")
	if err != nil {
		return err
	}
	pattern, err := compilePattern(left)
	if err != nil {
		return err
	}
	account, err := accountOption(unquote(right))
	o.rules = append(o.rules, rule{
		line: "match " + left + " -> " + right, conditions: []condition{{pattern: pattern}},
		account: account,
	})
	return err
}

// rowPatterns are the patterns of one kind of rule that chooses rows, such as "skip ^Subtotal$".
type rowPatterns []*regexp.Regexp

// add adds a pattern. It refuses one that matches the empty text, because most such patterns match
// every row.
func (p *rowPatterns) add(value string) error {
	pattern, err := compilePattern(value)
	switch {
	case err != nil:
		return err
	case pattern.MatchString("") || allDigits(value): // in hledger's rules, a number counts lines
		return errors.New("want a pattern for the text of the rows to leave out")
	}
	*p = append(*p, pattern)
	return nil
}

// find returns the column of a cell of r that a pattern matches, or noColumn.
func (p rowPatterns) find(r *row) int {
	for _, pattern := range p {
		if at := slices.IndexFunc(r.cells, pattern.MatchString); at >= 0 {
			return at
		}
	}
	return noColumn
}

// skipsRow reports whether a line "skip" or "skip-undated" of the rules applies to a row.
func (f *File) skipsRow(r *row) bool {
	return f.options.skips.find(r) != noColumn ||
		f.options.undatedSkips.find(r) != noColumn && f.isUndated(r)
}

// addWhen adds a rule from the text CONDITION [and CONDITION …] -> [ACCOUNT = SHARE, …] ACCOUNT.
func (o *Options) addWhen(value string) error {
	left, right, err := cutArrow(value, "CONDITION")
	if err != nil {
		return err
	}
	r := rule{line: "when " + left + " -> " + right}
	for text := range strings.SplitSeq(left, " and ") {
		c, err := parseCondition(strings.TrimSpace(text))
		if err != nil {
			return err
		}
		r.conditions = append(r.conditions, c)
	}
	parts := splitUnquoted(right, ',')
	for _, text := range parts[:len(parts)-1] {
		s, err := parseShare(text)
		if err != nil {
			return err
		}
		r.shares = append(r.shares, s)
	}
	rest := parts[len(parts)-1]
	if len(splitUnquoted(rest, '=')) > 1 {
		return errors.New("the last account gets the rest, so it has no share")
	}
	r.account, err = accountOption(unquote(rest))
	o.rules = append(o.rules, r)
	return err
}

// splitUnquoted splits a text at each mark outside quotation marks, and trims the parts.
func splitUnquoted(text string, mark byte) (parts []string) {
	start, quoted := 0, false
	for i := range len(text) {
		if quoted = quoted != (text[i] == '"'); text[i] == mark && !quoted {
			parts, start = append(parts, strings.TrimSpace(text[start:i])), i+1
		}
	}
	return append(parts, strings.TrimSpace(text[start:]))
}

var (
	comparison  = lazy.Regexp(`^(?i:amount) *(<=|>=|<|>|=) *(-?\d+(?:\.\d+)?)$`)
	comparisons = map[string][]int{"<": {-1}, "<=": {-1, 0}, "=": {0}, ">=": {0, 1}, ">": {1}}
	shareNumber = lazy.Regexp(`^(\d{1,18}(?:\.\d{1,18})?)(%|/(\d{1,18}(?:\.\d{1,18})?))?$`)
)

// parseCondition reads COLUMN ~ PATTERN, a comparison such as amount < -9.99, or the words in and
// out.
func parseCondition(text string) (c condition, err error) {
	if column, pattern, ok := strings.Cut(text, "~"); ok && column != "" && pattern != "" {
		if c.column = strings.TrimSpace(column); c.column == everyText {
			c.column = ""
		}
		c.column = unquote(c.column)
		c.pattern, err = compilePattern(pattern)
		return c, err
	}
	text = cmp.Or(map[string]string{"in": "amount > 0", "out": "amount < 0"}[text], text)
	match := comparison().FindStringSubmatch(text)
	if match == nil {
		return c, fmt.Errorf("%q is no condition: want COLUMN ~ PATTERN, in, out, or one such as "+
			`amount < -9.99; in a pattern, write \sand\s`, text)
	}
	c.signs = comparisons[match[1]]
	c.limit, err = juno.ParseAmount(match[2])
	return c, err
}

// parseShare reads ACCOUNT = SHARE. The share is a fraction such as 19/119 or 30%, a fixed amount,
// or else the name of a column.
func parseShare(text string) (s share, err error) {
	sides := splitUnquoted(text, '=')
	if len(sides) != 2 || sides[1] == "" {
		return s, fmt.Errorf("%q has no share: want one such as assets:vat = 19/119", text)
	}
	if s.account, err = accountOption(unquote(sides[0])); err != nil {
		return s, err
	}
	match := shareNumber().FindStringSubmatch(sides[1])
	if match == nil {
		s.column = unquote(sides[1])
		return s, nil
	}
	number, _ := new(big.Rat).SetString(match[1])
	if match[2] == "" {
		s.fixed = number
		return s, nil
	}
	whole, _ := new(big.Rat).SetString(cmp.Or(match[3], "100"))
	if whole.Sign() == 0 || number.Cmp(whole) > 0 {
		return s, fmt.Errorf("the share %s is more than the whole", sides[1])
	}
	s.fraction = number.Quo(number, whole)
	return s, nil
}

func (o *Options) addSubaccount(value string) error {
	left, right, err := cutArrow(value, "VALUE")
	if err != nil {
		return err
	}
	if o.subaccounts == nil {
		o.subaccounts = map[string]string{}
	}
	o.subaccounts[strings.ToLower(cleanCell(unquote(left)))], err = accountOption(unquote(right))
	return err
}

// findRuleColumns finds the columns that rules name, by their names or else by their roles.
func (f *File) findRuleColumns() error {
	if f.Shape != Statement {
		return nil
	}
	f.ruleColumns = map[string]int{}
	for _, r := range f.options.rules {
		var names []string
		for _, c := range r.conditions {
			names = append(names, c.column)
		}
		for _, s := range r.shares {
			names = append(names, s.column)
		}
		for _, name := range slices.DeleteFunc(names, func(n string) bool { return n == "" }) {
			at := f.columnNamed(name)
			if of := slices.Index(roleNames[:], name); at < 0 && of > 0 {
				at = f.at[of]
			}
			if at < 0 {
				return f.Errorf(Cell{max(f.first-1, 0), noColumn}, "the file has no column %q, "+
					"which the rule %q names", name, r.line)
			}
			f.ruleColumns[name], f.columns[at].tested = at, true
		}
	}
	return nil
}

// Categories describes the values of [Entry.Category], from 1: each rule, and then the default
// account.
func (f *File) Categories() (all []string) {
	for _, r := range f.options.rules {
		all = append(all, r.line)
	}
	return append(all, "no rule -> "+f.defaultAccount())
}

func (f *File) defaultAccount() string {
	return cmp.Or(f.options.counterAccount, DefaultCounterAccount)
}
