package journal

import (
	"slices"
	"strings"

	"juno"
)

// Since juno.RulesShares, a statement can leave amounts to the ledger. A part with the word prorata
// gives only its total, which the ledger divides among the postings. A sweep is a Post that pays
// out what an account has:
//
//	Reverse "sale-1" amount 40 USD prorata
//	Post debit "seller" all USD, credit "fees" 0.25 USD, credit "bank" rest USD
//
// Under earlier rules the scanner does not know these words. It does not call scanner.uses for
// them, because that would change the stored refusals of those rules.

// These words stand in place of the amount of a debit and of a credit in a sweep.
const (
	All  = "all"
	Rest = "rest"
)

// Prorata is the word that divides the amount of a part.
const Prorata = "prorata"

// Sweeps reports whether the entry has postings whose amounts the ledger has yet to compute.
func (e *Entry) Sweeps() bool {
	for i := range e.Postings {
		if e.Postings[i].Computed {
			return true
		}
	}
	return false
}

// Swept returns a copy of the postings of a sweep with their amounts, given the amount of All. It
// also returns the amount of Rest, which is negative if the stated credits take more than there is.
// The error reports a sum beyond juno.AmountBitsMax.
func Swept(written []Posting, all juno.Amount) (postings []Posting, rest juno.Amount, err error) {
	postings, rest = slices.Clone(written), all
	credit := &postings[slices.IndexFunc(postings,
		func(p Posting) bool { return p.Computed && !p.Debit })]
	for i := 0; i < len(postings) && err == nil; i++ {
		switch p := &postings[i]; {
		case p.Computed:
			p.Computed, p.Amount = false, all
		case p.Currency == credit.Currency:
			rest, err = rest.Sub(p.Change())
		}
	}
	credit.Amount = rest
	return postings, rest, err
}

// SweepValue returns the value of a sweep, such as "all 97.00 USD, rest 96.75 USD".
func SweepValue(all, rest, currency string) string {
	return All + " " + all + " " + currency + ", " + Rest + " " + rest + " " + currency
}

// CutSweepValues splits the value of a command into the lines of SweepValue, and the other lines.
// The lines of a group keep their statement numbers.
func CutSweepValues(value string) (sweeps, others string) {
	var parts [2]strings.Builder
	for line := range strings.Lines(value) {
		own := strings.TrimPrefix(strings.TrimLeft(line, "0123456789"), "\t")
		// A line with further tabs lists an account, which may have any name.
		if strings.HasPrefix(own, All+" ") && !strings.Contains(own, "\t") {
			parts[0].WriteString(line)
		} else {
			parts[1].WriteString(line)
		}
	}
	return parts[0].String(), parts[1].String()
}

// ComputedClause returns the first word of the command that leaves amounts to the ledger, which is
// "all" or "prorata". It returns "" if there is none.
func (c *Command) ComputedClause() string {
	for i := range c.Statements {
		switch e := &c.Statements[i].Entry; {
		case e.Prorata:
			return Prorata
		case e.Sweeps():
			return All
		}
	}
	return ""
}

// computedWord returns the word that stands for the amount of a computed posting.
func computedWord(debit bool) string {
	if debit {
		return All
	}
	return Rest
}

// computes reports whether the words of this file are allowed.
func (s *scanner) computes() bool { return s.rules >= juno.RulesShares }

// takeComputed takes the word all or rest, if it comes next as the amount of the posting p. A
// placeholder never stands for these words, so a value from a user cannot empty an account.
func (s *scanner) takeComputed(p *Posting) bool {
	if c := s.peek(); c >= '0' && c <= '9' || !s.computes() {
		return false
	}
	if s.takeWord(computedWord(!p.Debit)) {
		s.fail(juno.CodeSyntax, "all is the amount of a debit, and rest the amount of a credit")
	}
	if p.Computed = s.takeWord(computedWord(p.Debit)); p.Computed {
		p.Currency = s.currency()
	}
	return p.Computed
}

// checkSweep refuses postings with computed amounts, unless those are one debit and one credit in
// the same currency. The argument at is the offset of a computed posting, for the error.
func (s *scanner) checkSweep(postings []Posting, at int) {
	computed := make([]*Posting, 0, 2)
	for i := range postings {
		if postings[i].Computed {
			computed = append(computed, &postings[i])
		}
	}
	switch s.token = at; {
	case len(computed) != 2 || computed[0].Debit == computed[1].Debit:
		s.fail(juno.CodeSyntax, "a sweep has one debit of all and one credit of rest, as in: "+
			`debit "seller" all USD, credit "bank" rest USD`)
	case computed[0].Currency != computed[1].Currency:
		s.fail(juno.CodeCurrency, "all and rest must be in the same currency")
	}
}

// checkComputedPart refuses the words that the part of another entry cannot have. It is called at
// the end of a Reverse or of a statement with a Target.
func (s *scanner) checkComputedPart(e *Entry) {
	switch {
	case e.Prorata && e.Amount == nil:
		s.fail(juno.CodeSyntax, "prorata needs the amount to divide, as in: amount 40 USD prorata")
	case e.Sweeps():
		s.fail(juno.CodeSyntax, "only a Post takes all and rest: to take all that is left of an "+
			"entry, give no amount and no postings")
	}
}
