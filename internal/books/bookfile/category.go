package bookfile

import (
	"cmp"
	"math/big"
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"juno"
	"juno/internal/command/conversion"
	"juno/internal/command/iso4217"
)

// postOtherSide posts the counterpart of a statement's row. The account comes from the row's
// counter-account cell, from the first rule that matches, or else from otherAccount. A rule can
// split the amount among several accounts. found is the text that findText has added to the memo
// from columns without a role, or from continuation rows.
func (b *builder) postOtherSide(r *row, found string) error {
	m := &b.moved
	rest, from := m.gross.Neg(), r.cell(m.gross.column)
	if r.raw(b.at[roleCounterAccount]) != "" {
		return b.postTo(r, b.counterRole(r), rest, m.currency, from.column)
	}
	b.cells = append(b.cells[:0], r.text(b.at[roleType]))
	for _, i := range b.texts {
		b.cells = append(b.cells, r.text(i))
	}
	// The found texts are tried only if no rule matches without them, so that they cannot move a
	// row from one rule to another.
	chosen := b.chooseRule(r)
	if chosen == nil && found != "" {
		b.cells = append(b.cells, strings.Split(found, textSeparator)...)
		chosen = b.chooseRule(r)
	}
	if chosen == nil {
		b.post(b.otherAccount(r), rest, m.currency, from)
		return nil
	}
	for _, s := range chosen.shares {
		part, err := b.shareOf(r, s)
		if err != nil {
			return err
		}
		if part.Cmp(rest.Abs()) > 0 {
			return b.fault(r, from.column, "the shares of the rule %q exceed the amount",
				chosen.line)
		}
		if rest.Sign() < 0 {
			part = part.Neg()
		}
		if rest = minus(rest, part); part.Sign() != 0 {
			b.post(s.account, part, m.currency, from)
		}
	}
	b.post(chosen.account, rest, m.currency, from)
	return nil
}

// chooseRule returns the first rule whose conditions r meets, or nil, and records it in the entry.
// b.cells must hold the row's texts. A rule is a line "match" or "when" of the rules file.
func (b *builder) chooseRule(r *row) *rule {
	for i := range b.options.rules {
		candidate := &b.options.rules[i]
		if slices.ContainsFunc(candidate.conditions, func(c condition) bool {
			return !b.meets(r, &c)
		}) {
			continue
		}
		b.entry.Category = i + 1
		for _, c := range candidate.conditions {
			if c.pattern != nil && b.entry.InsideWord == "" {
				b.entry.InsideWord = insideWord(c.pattern, b.tested(r, &c))
			}
		}
		return candidate
	}
	return nil
}

// tested returns the cells that the pattern of a condition looks at.
func (b *builder) tested(r *row, c *condition) []string {
	if c.column == "" {
		return b.cells
	}
	return []string{r.text(b.ruleColumns[c.column])}
}

// meets reports whether the row r, whose money is in b.moved, meets a condition. An empty cell can
// match a pattern only if the condition names its column.
func (b *builder) meets(r *row, c *condition) bool {
	if c.pattern == nil {
		return slices.Contains(c.signs, b.moved.gross.Cmp(c.limit))
	}
	return slices.ContainsFunc(b.tested(r, c), func(cell string) bool {
		return (cell != "" || c.column != "") && c.pattern.MatchString(cell)
	})
}

// insideWord returns the word in whose middle the pattern matches, if every match in cells begins
// inside a word; otherwise "". Only letters with case count as a word, because scripts without case
// put no spaces between their words.
func insideWord(pattern *regexp.Regexp, cells []string) (word string) {
	cased := func(r rune) bool { return unicode.IsLower(r) || unicode.IsUpper(r) }
	for _, cell := range cells {
		for _, at := range pattern.FindAllStringIndex(cell, -1) {
			before, after := cell[:at[0]], cell[at[0]:]
			last, _ := utf8.DecodeLastRuneInString(before)
			if first, _ := utf8.DecodeRuneInString(after); !cased(last) || !cased(first) {
				return ""
			}
			start := len(strings.TrimRightFunc(before, cased))
			word = cmp.Or(word, cell[start:len(cell)-len(strings.TrimLeftFunc(after, cased))])
		}
	}
	return word
}

// otherPlaces is the number of decimal places of a share in a currency for which ISO 4217 gives
// none.
const otherPlaces = 8

// shareOf returns the size of a share. A fraction is rounded half away from zero.
func (b *builder) shareOf(r *row, s share) (juno.Amount, error) {
	m := &b.moved
	switch {
	case s.fixed != nil:
		return juno.AmountFromRat(s.fixed)
	case s.fraction == nil:
		column := b.ruleColumns[s.column]
		a := b.ignoredAmount(r, column)
		if !a.present && !isBlank(r.raw(column)) {
			return a.Amount, b.fault(r, column, "not a number")
		}
		return a.Abs(), nil
	}
	places, ok := iso4217.Places(m.currency)
	if !ok || places == iso4217.NoMinorUnit {
		places = otherPlaces
	}
	return juno.ParseAmount(new(big.Rat).Mul(m.gross.Abs().Rat(), s.fraction).FloatString(places))
}

// otherAccount chooses the other side of a row that meets no rule: the fee account for a row that
// is a fee (see findFeeRows), the conversion account for an exchange of currencies, or else the
// default.
func (b *builder) otherAccount(r *row) string {
	if b.feeRows[r.index] && !b.released {
		b.revised = true
		return cmp.Or(b.options.feeAccount, defaultFeeAccount)
	}
	kind := r.text(b.at[roleType])
	if !b.has(roleType) { // PayPal's monthly statement has the type in its description
		if kind = r.text(b.at[roleMemo]); !strings.Contains(strings.ToLower(kind), "currency") {
			kind = ""
		}
	}
	if b.options.conversionAccount != "" && b.conversions.get(kind, isConversion) {
		return b.options.conversionAccount
	}
	b.entry.Category = len(b.options.rules) + 1
	return b.defaultAccount()
}

func isConversion(kind string) bool { return stems(conversionWords).hasWordOf(kind) }

// ownAccount returns the account that a row of a statement moves, or "" without --account. A cell
// in the subaccount column selects the account that a rule maps it to, or else one below --account.
func (f *File) ownAccount(r *row) string {
	name := r.text(f.at[roleSubaccount])
	if name == "" || f.options.account == "" {
		return f.options.account
	}
	return f.ownAccounts.get(name, func(name string) string {
		return cmp.Or(f.options.subaccounts[strings.ToLower(name)],
			f.options.account+":"+accountName(name))
	})
}

// noteConversionAccount warns if --conversion-account is an equity account that reports in another
// currency would count as capital, because its name does not mark it as a conversion account.
func (f *File) noteConversionAccount() error {
	if name := f.options.conversionAccount; KindOf(name) == "equity" && !conversion.IsName(name) {
		f.note("reports count %q as capital, so the bank's margin is not part of the result; "+
			"give --conversion-account %q", name, name+":conversion")
	}
	return nil
}
