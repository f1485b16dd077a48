package journal

import (
	"slices"
	"strings"

	"juno"
)

// Since juno.RulesShares, a statement can leave amounts to the ledger. A part with the word prorata
// gives only its total, which the ledger divides among the postings. A sweep is a Post that has a
// Word in place of some amounts:
//
//	Reverse "sale-1" amount 40 USD prorata
//	Post debit "seller" all USD, credit "fees" 0.25 USD, credit "bank" rest USD
//	Post debit "wallet" 120 USD, credit "interest" fill USD, credit "principal" fill USD
//
// The second statement is a payout: a sweep with one debit of all, one credit of rest, and no other
// word. Every other sweep needs juno.RulesControls.
//
// Under earlier rules the scanner does not know these words. It does not call scanner.uses for
// them, because that would change the stored refusals of those rules.

// Word stands in place of the amount of a posting in a sweep. The zero Word is a stated amount.
type Word uint8

// The words, in the order in which the ledger computes them.
const (
	All  Word = iota + 1 // brings the account to zero
	Fill                 // does the same, but takes no more than the entry still lacks
	Rest                 // balances the entry
)

var wordNames = []string{"", "all", "fill", "rest"}

// String returns the word as it is written, and "" for a stated amount.
func (w Word) String() string { return wordNames[w] }

// WordOf returns the Word that a text spells, or 0.
func WordOf(text string) Word { return Word(max(slices.Index(wordNames, text), 0)) }

// Prorata is the word that divides the amount of a part.
const Prorata = "prorata"

// Sweeps reports whether the entry has postings whose amounts the ledger has yet to compute.
func (e *Entry) Sweeps() bool {
	for i := range e.Postings {
		if e.Postings[i].Computed != 0 {
			return true
		}
	}
	return false
}

// isPayout reports whether the only words of some postings are a debit of All and a credit of Rest,
// in the same currency.
func isPayout(postings []Posting) bool {
	var all, rest *Posting
	for i := range postings {
		switch p := &postings[i]; {
		case p.Computed == 0:
		case p.Computed == All && p.Debit && all == nil:
			all = p
		case p.Computed == Rest && !p.Debit && rest == nil:
			rest = p
		default:
			return false
		}
	}
	return all != nil && rest != nil && all.Currency == rest.Currency
}

// Lack returns the amount with which the posting p, whose own amount is still zero, would balance
// some postings in its currency. It is negative if the side of p already has too much. The error
// reports a sum beyond juno.AmountBitsMax.
func Lack(postings []Posting, p *Posting) (lack juno.Amount, err error) {
	for i := 0; i < len(postings) && err == nil; i++ {
		switch q := &postings[i]; {
		case q.Currency != p.Currency:
		case q.Debit == p.Debit:
			lack, err = lack.Sub(q.Amount)
		default:
			lack, err = lack.Add(q.Amount)
		}
	}
	return lack, err
}

// AppendSweepValue appends one computed amount to the value of a sweep. A whole value is a line
// such as "all 97.00 USD, rest 96.75 USD".
func AppendSweepValue(value []byte, w Word, amount, currency string) []byte {
	if len(value) > 0 {
		value = append(value, ", "...)
	}
	return append(value, w.String()+" "+amount+" "+currency...)
}

// CutSweepValues splits the value of a command into the lines of AppendSweepValue, and the other
// lines. The lines of a group keep their statement numbers.
func CutSweepValues(value string) (sweeps, others string) {
	var parts [2]strings.Builder
	for line := range strings.Lines(value) {
		own := strings.TrimPrefix(strings.TrimLeft(line, "0123456789"), "\t")
		// A line with further tabs lists an account, which may have any name.
		first, _, more := strings.Cut(own, " ")
		if more && WordOf(first) != 0 && !strings.Contains(own, "\t") {
			parts[0].WriteString(line)
		} else {
			parts[1].WriteString(line)
		}
	}
	return parts[0].String(), parts[1].String()
}

// ComputedClause returns the rules version that the computed amounts of a command need, and a
// description of them for a refusal, such as "the word prorata". The version is 0 if there are
// none.
func (c *Command) ComputedClause() (clause string, rules uint8) {
	for i := range c.Statements {
		switch e := &c.Statements[i].Entry; {
		case e.Sweeps() && !isPayout(e.Postings):
			return "this use of all, fill or rest", juno.RulesControls
		case rules != 0:
		case e.Prorata:
			clause, rules = "the word "+Prorata, juno.RulesShares
		case e.Sweeps():
			clause, rules = "the word "+All.String(), juno.RulesShares
		}
	}
	return clause, rules
}

// computes reports whether the words of this file are allowed.
func (s *scanner) computes() bool { return s.rules >= juno.RulesShares }

// takeComputed takes a Word and a currency, if they come next as the amount of the posting p. A
// placeholder never stands for a Word, so a value from a user cannot empty an account.
func (s *scanner) takeComputed(p *Posting) bool {
	if c := s.peek(); c >= '0' && c <= '9' || !s.computes() {
		return false
	}
	onlyPayouts := s.rules < juno.RulesControls
	switch {
	case s.takeWord(All.String()):
		p.Computed = All
	case s.takeWord(Rest.String()):
		p.Computed = Rest
	case !onlyPayouts && s.takeWord(Fill.String()):
		p.Computed = Fill
	default:
		return false
	}
	if onlyPayouts && p.Debit != (p.Computed == All) {
		s.fail(juno.CodeSyntax, "all is the amount of a debit, and rest the amount of a credit")
	}
	p.Currency = s.currency()
	return true
}

// checkSweep refuses postings whose words do not determine their amounts. The argument at is the
// offset of a computed posting, for the error.
func (s *scanner) checkSweep(postings []Posting, at int) {
	if isPayout(postings) {
		return
	}
	s.token = at
	computed := slices.DeleteFunc(slices.Clone(postings),
		func(p Posting) bool { return p.Computed == 0 })
	switch {
	case s.rules >= juno.RulesControls:
		for i := 0; i < len(computed) && s.err == nil; i++ {
			s.checkWord(&computed[i], computed[:i])
			s.checkBalances(&computed[i], postings)
		}
	case len(computed) != 2 || computed[0].Debit == computed[1].Debit:
		s.fail(juno.CodeSyntax, "a sweep has one debit of all and one credit of rest, as in: "+
			`debit "seller" all USD, credit "bank" rest USD`)
	default:
		s.fail(juno.CodeCurrency, "all and rest must be in the same currency")
	}
}

// checkWord refuses a computed posting that conflicts with an earlier one.
func (s *scanner) checkWord(p *Posting, earlier []Posting) {
	for i := range earlier {
		switch q := &earlier[i]; {
		case q.Currency != p.Currency:
		case p.Computed == Rest && q.Computed == Rest:
			s.fail(juno.CodeSyntax, "rest is given twice in %s", p.Currency)
		case p.Computed != All && q.Computed != All && p.Debit != q.Debit:
			s.fail(juno.CodeSyntax, "fill and rest are on both sides in %s: give one side its "+
				"amounts, or all", p.Currency)
		// The rest does not depend on its account, so it may return to one that all or fill reads.
		case p.Account == q.Account &&
			(p.Debit == q.Debit || p.Computed != Rest && q.Computed != Rest):
			s.fail(juno.CodeSyntax, "the amount of %s is computed twice in %s", p.Account,
				p.Currency)
		}
	}
}

// checkBalances refuses a computed posting whose currency could balance only by chance. That
// usually means that a currency is mistyped.
func (s *scanner) checkBalances(p *Posting, postings []Posting) {
	adapts, opposed := false, false
	for i := range postings {
		if q := &postings[i]; q.Currency == p.Currency {
			adapts = adapts || q.Computed == Fill || q.Computed == Rest
			opposed = opposed || q.Debit != p.Debit
		}
	}
	if !adapts {
		s.fail(juno.CodeSyntax, "all needs a fill or a rest in %s that balances it, as in: "+
			`debit "seller" all USD, credit "bank" rest USD`, p.Currency)
	} else if !opposed {
		s.fail(juno.CodeSyntax, "%s needs a posting in %s on the other side", p.Computed,
			p.Currency)
	}
}

// checkComputedPart refuses the words that the part of another entry cannot have. It is called at
// the end of a Reverse or of a statement with a Target.
func (s *scanner) checkComputedPart(e *Entry) {
	switch {
	case e.Prorata && e.Amount == nil:
		s.fail(juno.CodeSyntax, "prorata needs the amount to divide, as in: amount 40 USD prorata")
	case e.Sweeps():
		words := "all, fill and rest"
		if s.rules < juno.RulesControls {
			words = "all and rest"
		}
		s.fail(juno.CodeSyntax, "only a Post takes %s: to take all that is left of an entry, "+
			"give no amount and no postings", words)
	}
}
