package sql

import (
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"juno"
	"juno/internal/sql/emit"
	"juno/internal/sql/schema"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// A condition such as side = 'debit' is valid, and finds nothing. The resolver lists such
// conditions, and each execution checks them, because a plan knows neither the values of its
// arguments nor the ledger's currencies. A check that cannot be made gives no warning and no error:
// nodes must agree on a result whether they check or not.

// currenciesShown is how many currencies a warning lists.
const currenciesShown = 20

// warnOfImpossible checks the conditions of a plan, after its arguments are bound.
func (a *answer) warnOfImpossible(p *plan) {
	d := domainChecker{engine: a.engine, run: a.run, sentinels: p.sentinels}
	for i := range p.domainTests {
		if warning := d.check(&p.domainTests[i]); warning != "" {
			a.run.doubts.Warn(warning)
		}
		a.run.giveBack()
	}
}

// domainChecker checks the conditions of one execution.
type domainChecker struct {
	engine     *Engine
	run        *run
	sentinels  []string
	currencies *currencyList // at the statement's head; nil until it is needed
}

// check returns a warning for the first value of a condition that its column never has, or "".
func (d *domainChecker) check(test *tree.DomainTest) string {
	for _, e := range test.Values {
		for _, text := range d.texts(e) {
			if e.Op != tree.OpConst && slices.Contains(d.sentinels, text) {
				continue
			}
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

// texts returns the text of an expression, or the texts of an array, without NULL.
func (d *domainChecker) texts(e *tree.Expr) (all []string) {
	v, err := emit.Evaluate(&d.run.env, e, d.run.params)
	switch {
	case err != nil || v.IsNull():
	case e.Type.Element() != 0:
		list, err := d.run.env.List(v)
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

// unlessEqual describes the values of a column, unless a text is one of them.
func (d *domainChecker) unlessEqual(test *tree.DomainTest, text string) string {
	switch domain := schema.DomainOf(test.Table, test.Column); {
	case !domain.Contains(text):
		return "its values are " + domain.String()
	case domain.IsCurrency():
		return d.unlessCurrency(test, func(code string) bool { return code == text })
	}
	return ""
}

// unlessMatched describes the values of a column, unless a pattern matches one of them.
func (d *domainChecker) unlessMatched(test *tree.DomainTest, pattern string) string {
	w := d.compile(test, pattern)
	if w == nil {
		return ""
	}
	matches := func(text string) bool {
		found, err := w.match(d.run, text)
		return found || err != nil
	}
	domain := schema.DomainOf(test.Table, test.Column)
	if domain.IsCurrency() {
		return d.unlessCurrency(test, matches)
	}
	if slices.ContainsFunc(domain.Values(), matches) {
		return ""
	}
	// Any text may follow a prefix such as tag/, so the beginning of the pattern decides.
	prefixes := domain.Prefixes()
	for ; len(w.elements) > 0; w.elements = w.elements[:len(w.elements)-1] {
		if slices.ContainsFunc(prefixes, matches) {
			return ""
		}
	}
	return "its values are " + domain.String()
}

// compile returns a pattern as its operator reads it, or nil if it is invalid or very long.
func (d *domainChecker) compile(test *tree.DomainTest, pattern string) *wildcards {
	m, known := matcherOf(strings.TrimPrefix(test.Matcher.Name, "!"),
		strings.Replace(test.Matcher.Native, "is_not_", "is_", 1))
	w := &wildcards{pattern: pattern, escape: m.escape, folding: m.folding}
	if test.Escape != nil {
		w.escape, _ = utf8.DecodeRuneInString(strings.Join(d.texts(test.Escape), ""))
	}
	if !known || len(pattern) > prefixBytesMax || w.compile(nil) != nil {
		return nil
	}
	return w
}

// currencyList is the currencies at some entry. None is ever removed, and limited readers see all
// of them, so statements share the list.
type currencyList struct {
	codes []string
	since juno.Index // the entry that created the newest one
}

// unlessCurrency lists the ledger's currencies, unless one of them is wanted. It reads them only if
// no earlier statement has seen such a currency.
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
