package sql

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"juno"
	"juno/internal/sql/schema"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// This file warns of conditions that can never be true. For example, side = 'debit' is valid but
// finds nothing, because the column holds only D and C. The resolver lists such conditions with the
// domain of their column, its possible values. Each execution checks them, because a plan knows
// neither the values of its arguments nor the ledger's currencies. A check that cannot be made
// gives no warning and no error: nodes must agree on a result whether they check or not.

// currenciesShown is how many currencies a warning lists.
const currenciesShown = 20

// warnOfImpossible checks the conditions of a plan, after its arguments are bound.
func (a *answer) warnOfImpossible(p *plan) {
	if len(p.domainTests) == 0 {
		return
	}
	d := domainChecker{engine: a.engine, run: a.run, env: a.run.env, sentinels: p.sentinels}
	d.env.Budget, d.env.Warnings = &checkBudget{left: checkCostMax}, nil
	// A check must not fix the statement's time, which the first use of the real clock would do.
	d.env.Now, d.env.StatementTime = func() time.Time { return time.Unix(0, 0) }, nil
	for i := range p.domainTests {
		switch warning := d.check(&p.domainTests[i]); {
		case warning == "":
		case d.listsCurrencies(&p.domainTests[i], p.domainTests):
			a.run.harmless.Warn(warning)
		default:
			a.run.warnings.Warn(warning)
		}
		a.run.giveBack()
	}
}

// checkCostMax bounds the steps and bytes of the checks of one execution together.
const checkCostMax = 8 << 20

var errCheckCost = errors.New("the check costs too much")

// checkBudget is a types.Budget separate from the statement's, so that a check cannot use that up.
type checkBudget struct{ left int }

// Work implements types.Budget.
func (b *checkBudget) Work(steps int) error {
	if steps > b.left {
		return errCheckCost
	}
	b.left -= steps
	return nil
}

// Borrow implements types.Budget.
func (b *checkBudget) Borrow(bytes int) error { return b.Work(bytes) }

// Keep implements types.Budget.
func (b *checkBudget) Keep(bytes int) error { return b.Work(bytes) }

// domainChecker checks the conditions of one execution.
type domainChecker struct {
	engine     *Engine
	run        *run
	env        types.Env // the statement's, but with a checkBudget
	sentinels  []string
	currencies *currencyList // as the statement sees them; nil until it is needed
}

// check returns a warning for the first value of a condition that its column never has, or "".
func (d *domainChecker) check(test *tree.DomainTest) string {
	for _, e := range test.Values {
		if d.hasSentinel(e) {
			continue
		}
		for _, text := range d.texts(e) {
			verb, possible := "is never", ""
			if test.Matcher == nil {
				possible = d.unlessEqual(test, text)
			} else {
				verb, possible = "never matches", d.unlessMatched(test, text)
			}
			if possible != "" {
				return fmt.Sprintf("%s.%s %s '%.40s': %s", test.Table, test.Column, verb,
					strings.ToValidUTF8(text, "?"), possible)
			}
		}
	}
	return ""
}

// listsCurrencies reports whether a statement compares the column of a test with several currency
// codes, some of which the ledger has. For example, currency IN ('USD', 'EUR') is right before the
// first euro, and so its warning must not stop a write.
func (d *domainChecker) listsCurrencies(of *tree.DomainTest, all []tree.DomainTest) bool {
	if !schema.DomainOf(of.Table, of.Column).IsCurrency() || of.Matcher != nil {
		return false
	}
	var codes []string
	for _, test := range all {
		if test.Table != of.Table || test.Column != of.Column || test.Matcher != nil {
			continue
		}
		for _, e := range test.Values {
			if !d.hasSentinel(e) {
				codes = append(codes, d.texts(e)...)
			}
		}
	}
	isInvalid := func(code string) bool { return !juno.ValidCurrency(code) }
	return !slices.ContainsFunc(codes, isInvalid) &&
		d.unlessCurrency(of, func(code string) bool { return slices.Contains(codes, code) }) == ""
}

// hasSentinel reports whether an expression is computed from a sentinel, an argument value that
// turns a condition off. An example is 'all' in $1 = 'all' OR side = upper($1).
func (d *domainChecker) hasSentinel(e *tree.Expr) bool {
	if e.Op == tree.OpParam && e.Index < len(d.run.params) {
		v := d.run.params[e.Index]
		return v.Class == types.String && slices.Contains(d.sentinels, v.Text)
	}
	return slices.ContainsFunc(e.Args, d.hasSentinel)
}

// texts returns the text of an expression, or the texts of an array, without NULL.
func (d *domainChecker) texts(e *tree.Expr) (all []string) {
	v, err := constantValue(&d.env, e, d.run.params)
	// There are no texts to check in an expression that fails or is not constant.
	switch {
	case err != nil || v.IsNull():
	case e.Type.Element() != 0:
		list, err := d.env.List(v)
		if err != nil {
			return nil
		}
		for _, item := range list.Items {
			if item.Value.Class == types.String {
				all = append(all, item.Value.Text)
			}
		}
	case v.Class == types.String:
		all = append(all, v.Text)
	}
	return all
}

// unlessEqual returns a description of the values that a column can have, or "" if text is one of
// them.
func (d *domainChecker) unlessEqual(test *tree.DomainTest, text string) string {
	switch domain := schema.DomainOf(test.Table, test.Column); {
	case !domain.Contains(text):
		return "its values are " + domain.String()
	case domain.IsCurrency():
		return d.unlessCurrency(test, func(code string) bool { return code == text })
	}
	return ""
}

// unlessMatched returns a description of the values that a column can have, or "" if the pattern
// may match one of them.
func (d *domainChecker) unlessMatched(test *tree.DomainTest, pattern string) string {
	w, matches := d.matcher(test, pattern)
	domain := schema.DomainOf(test.Table, test.Column)
	prefixes := domain.Prefixes()
	switch {
	case matches == nil:
		return ""
	case domain.IsCurrency():
		return d.unlessCurrency(test, matches)
	case slices.ContainsFunc(domain.Values(), matches):
		return ""
	// A regular expression (w is nil) cannot be shortened as below, and may match whatever follows
	// a prefix.
	case w == nil && len(prefixes) > 0: // a regular expression may match the key after tag/
		return ""
	}
	// Some domains have, besides their fixed values, every text with a prefix such as "tag/". The
	// pattern can match such a text if a beginning of the pattern matches the prefix: for
	// tag/cost%, that beginning is tag/. So shorten the pattern element by element, and try each
	// beginning. The function matches reads w, and sees the shortened pattern.
	for ; w != nil && len(w.elements) > 0; w.elements = w.elements[:len(w.elements)-1] {
		if slices.ContainsFunc(prefixes, matches) {
			return ""
		}
	}
	return "its values are " + domain.String()
}

// matcher returns a function that tests a text against a pattern, or nil if the pattern cannot be
// checked. If the test ends with an error, the function reports a match, so that there is no
// warning. The first result is the compiled pattern of LIKE, ILIKE or GLOB, and nil for a regular
// expression.
func (d *domainChecker) matcher(
	test *tree.DomainTest, pattern string,
) (*wildcards, func(string) bool) {
	// A negated operator, such as !~, has a leading "!". The question is still whether the pattern
	// matches.
	name, negated := strings.CutPrefix(test.Matcher.Name, "!")
	args := []types.Value{{Class: types.String}, {Class: types.String, Text: pattern}}
	subject, match := 0, test.Matcher.Scalar
	// The regular expressions are tested by their own functions below. The function regexp takes
	// the pattern first.
	switch name {
	case "regexp":
		slices.Reverse(args)
		subject, match = 1, d.run.Native("regexp")
	case "~", "~*", "regexp_like":
	default:
		w := d.compile(test, pattern)
		if w == nil {
			return nil, nil
		}
		return w, func(text string) bool {
			found, err := w.match(&d.env, text)
			return found || err != nil
		}
	}
	if test.Option != nil {
		flags := d.texts(test.Option)
		if len(flags) == 0 {
			return nil, nil
		}
		args = append(args, types.Value{Class: types.String, Text: flags[0]})
	}
	call := &types.Call{Env: &d.env, Args: test.Matcher.Args, Result: types.Bool}
	return nil, func(text string) bool {
		args[subject].Text = text
		found, err := match(call, args)
		return err != nil || found != types.Boolean(negated)
	}
}

// compile returns a pattern as its operator reads it, or nil if it is invalid or very long.
func (d *domainChecker) compile(test *tree.DomainTest, pattern string) *wildcards {
	m, known := matcherOf(strings.TrimPrefix(test.Matcher.Name, "!"),
		strings.Replace(test.Matcher.Native, "is_not_", "is_", 1))
	w := &wildcards{pattern: pattern, escape: m.escape, folding: m.folding}
	if test.Option != nil {
		w.escape, _ = utf8.DecodeRuneInString(strings.Join(d.texts(test.Option), ""))
	}
	if !known || len(pattern) > prefixBytesMax || w.compile() != nil {
		return nil
	}
	return w
}

// currencyList holds the currencies at some entry. No currency is ever removed, and limited readers
// see all of them, so statements share the list.
type currencyList struct {
	codes []string
	since juno.Index // the entry that created the newest one
}

// unlessCurrency returns a text that lists the ledger's currencies, or "" if wanted accepts one of
// them, if they cannot be read, or if the test is on the table currencies. It does not read them if
// the engine's shared list has an accepted one and is not newer than the head.
func (d *domainChecker) unlessCurrency(test *tree.DomainTest, wanted func(string) bool) string {
	if test.Table == "currencies" { // the query asks whether the currency exists
		return ""
	}
	committed, seen := d.run.head.Index, d.engine.currencies.Load()
	if seen != nil && seen.since <= committed && slices.ContainsFunc(seen.codes, wanted) {
		return ""
	}
	if d.currencies == nil {
		d.currencies = d.readCurrencies()
	}
	codes := d.currencies.codes
	// Share the list with later statements if it is longer than theirs, and has no currency that an
	// uncommitted write has created.
	if d.currencies.since <= committed && (seen == nil || len(codes) > len(seen.codes)) {
		d.engine.currencies.Store(d.currencies)
	}
	if len(codes) == 0 || slices.ContainsFunc(codes, wanted) {
		return ""
	}
	shown := codes[:min(len(codes), currenciesShown)]
	list := "the ledger's currencies are '" + strings.Join(shown, "', '") + "'"
	if more := len(codes) - len(shown); more > 0 {
		list += fmt.Sprintf(" and %d more", more)
	}
	return list
}

// readCurrencies returns an empty list if the currencies cannot be read.
func (d *domainChecker) readCurrencies() *currencyList {
	var list currencyList
	err := d.run.eachCurrency(func(row *CurrencyRow) {
		list.codes = append(list.codes, strings.Clone(row.Name))
		list.since = max(list.since, row.CreatedIndex)
	})
	if err != nil {
		return &currencyList{}
	}
	return &list
}
