package journal

import (
	"bytes"
	"slices"
	"strings"

	"juno"
)

// Since juno.RulesControls, the settings min and max bound the total of a tree, in the sign of its
// root's kind. A tree is an account and all accounts below it: the tree "loan:7" includes
// "loan:7:fees", but not "loan:70". A group can expect the same bounds of its outcome.

// The words of the bounds.
const (
	Min = "min"
	Max = "max"
)

// Parent returns the name before the last colon, which need not be an account's, or "".
func Parent(name string) string { return name[:max(strings.LastIndexByte(name, ':'), 0)] }

// InTree reports whether an account is the root of a tree, or below that root.
func InTree(root, account string) bool {
	rest, ok := strings.CutPrefix(account, root)
	return ok && (rest == "" || rest[0] == ':')
}

// DebitsRaise reports whether the kind shows debits less credits, as an asset does.
func (k Kind) DebitsRaise() bool { return k == Asset || k == Expense }

// Bounds are the min and the max of one account in one currency.
type Bounds struct {
	Kind           Kind
	Min, Max       juno.Amount
	HasMin, HasMax bool
}

// Bounds returns the bounds in a currency, and whether there is one. t may be nil.
func (t *Terms) Bounds(currency string) (b Bounds, ok bool) {
	if !t.Bounded() {
		return b, false
	}
	b.Kind = t.Kind
	b.Min, b.HasMin = find(t.Mins, currency)
	b.Max, b.HasMax = find(t.Maxes, currency)
	return b, b.HasMin || b.HasMax
}

// Bounded reports whether there is a min or a max in any currency. t may be nil.
func (t *Terms) Bounded() bool { return t != nil && len(t.Mins)+len(t.Maxes) > 0 }

// Controls reports whether the terms can stop a payment of an account below their own. t may be
// nil.
func (t *Terms) Controls() bool { return t != nil && t.Status != StatusOpen || t.Bounded() }

// Lowest returns the lowest stored amount that the bounds allow, if there is one.
func (b *Bounds) Lowest() (juno.Amount, bool) {
	if b.Kind.DebitsRaise() {
		return b.Max.Neg(), b.HasMax
	}
	return b.Min, b.HasMin
}

// ReplacesFloor reports whether Lowest takes the place of the account's default floor. That is so
// if the bounds allow a negative stored balance, as the min -50 of a liability does, or the max 500
// of an asset. An asset that has only a min has no floor at all.
func (b *Bounds) ReplacesFloor() bool {
	if lowest, ok := b.Lowest(); ok {
		return lowest.Sign() < 0
	}
	return b.HasMin
}

// bound takes what follows the setting min or max.
func (s *scanner) bound(word string, a *Settings) {
	none, limits := &a.MinNone, &a.Mins
	if word == Max {
		none, limits = &a.MaxNone, &a.Maxes
	}
	if s.takeLimit("none", AsWord) {
		*none = true
	} else {
		*limits = s.limit(word, *limits)
	}
}

// takesBounds reports whether the scanner's rules have min and max. Earlier rules refuse them as
// they refuse any unknown word.
func (s *scanner) takesBounds() bool { return s.rules >= juno.RulesControls }

// expectedBound takes the rest of the condition "expect ACCOUNT min AMOUNT", or max, if that is
// what follows the account.
func (s *scanner) expectedBound(e *Expectation) bool {
	// In the relaxed spelling, MIN could be the currency of a version.
	ahead := *s
	word := ahead.word()
	if !s.takesBounds() || word != Min && word != Max || ahead.takeWord("version") {
		return false
	}
	s.word()
	e.Bound = word
	e.Amount, e.Currency = s.amount()
	return true
}

// appendBound appends the settings of one bound.
func appendBound(b []byte, word string, none bool, limits []Limit) []byte {
	if none {
		b = append(b, " "+word+" none"...)
	}
	for _, l := range limits {
		b = appendAmount(append(b, " "+word...), l.Amount, l.Currency)
	}
	return b
}

// BoundClause returns Min or Max if the command has such a setting or condition, and otherwise "".
func (c *Command) BoundClause() string {
	if i := slices.IndexFunc(c.Expect, func(e Expectation) bool { return e.Bound != "" }); i >= 0 {
		return c.Expect[i].Bound
	}
	for i := range c.Statements {
		switch a := &c.Statements[i].Account; {
		case a.MinNone || len(a.Mins) > 0:
			return Min
		case a.MaxNone || len(a.Maxes) > 0:
			return Max
		}
	}
	return ""
}

// BelowPrefix begins the keys of the sums below an account. The account, a zero byte and the
// currency follow. The value is the Total of all accounts below that account, and is kept while the
// account has a bound in that currency. The first such bound creates it.
const BelowPrefix = string(BooksKind) + "w"

// ValidBelowKey reports whether a key is one of the sums below an account.
func ValidBelowKey(key []byte) bool {
	rest, found := bytes.CutPrefix(key, []byte(BelowPrefix))
	account, currency, _ := bytes.Cut(rest, []byte{0})
	return found && juno.CheckName(string(account)) == nil && juno.ValidCurrency(currency)
}

// Total is the sum of the stored balances of some accounts in one currency, with their pending
// sums.
type Total struct {
	Balance juno.Amount
	Held
}

const totalVersion = 1

// AppendTotal appends the canonical bytes of t: version (1), balance, pending debits and pending
// credits (amounts).
func AppendTotal(b []byte, t *Total) []byte {
	b = juno.AppendAmount(append(b, totalVersion), t.Balance)
	return juno.AppendAmount(juno.AppendAmount(b, t.Debits), t.Credits)
}

// ParseTotal reads what AppendTotal wrote. An absent element, nil, gives zeros.
func ParseTotal(value []byte) (t Total, err error) {
	if value == nil {
		return t, nil
	}
	d := juno.NewDecoder(value)
	d.Version(totalVersion, "sums below an account")
	t.Balance, t.Debits, t.Credits = d.Amount(), d.Amount(), d.Amount()
	return t, named(d.Done(), "sums below an account")
}
