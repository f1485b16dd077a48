package bookfile

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"juno"
	"juno/internal/text/lazy"
)

// The amounts of a statement can be read without an error and still be wrong: card issuers write
// charges and debts as positive numbers, and some banks list balances as transactions. So this file
// compares the amounts, as they would be posted, with the file's marks, texts and balances.

// The values of --positive-balance, which says what a positive balance means.
const (
	balanceOwed   = "owed"
	balanceCredit = "credit"
)

// findContradictions runs the comparisons for a statement until one sets f.Ambiguity. That finding
// replaces an earlier one about an ignored column.
func (f *File) findContradictions() error {
	if f.Account() == "" || len(f.order) == 0 {
		return nil
	}
	// A chained format, such as camt or MT940, marks each amount as a debit or a credit, so its
	// signs need no comparison.
	marked := f.source != nil && f.source.format.Chained
	if f.options.negate && (marked || f.hasSideColumn() && f.isDebtAccount()) {
		f.note("--negate posts the bank's debits as money that comes in")
	}
	if marked {
		return nil
	}
	ignored := f.Ambiguity
	f.Ambiguity = nil
	for _, step := range []func() error{
		f.compareSignFlags, f.compareMarks, f.compareDebts, f.compareRepayments,
		f.findListedBalances,
	} {
		if f.Ambiguity != nil {
			break
		}
		if err := step(); err != nil {
			return err
		}
	}
	f.recordAmbiguity(ignored)
	return nil
}

// reversal returns the advice for reversing every sign of the file.
func (f *File) reversal() string {
	if f.recall != nil {
		return "give " + Flags(f.signAnswers()[0])
	}
	if f.options.negate {
		return "leave out --negate (--negate=false overrides the rules)"
	}
	return "give --negate"
}

// marksOf maps the values of column i to the sides that they name, such as "DR" to debitSide. It
// returns none if the column does not hold marks to compare with the signs.
func (f *File) marksOf(i int) map[string]side {
	c := &f.columns[i]
	if i == f.at[roleDirection] {
		if !f.options.negate || !f.mainColumn().numbers.signed() {
			return nil // the column gives the signs, or directedAmount has compared it with them
		}
		// Another column counts only in a file without a direction column. In a column about cards,
		// "debit" and "credit" are kinds of card.
	} else if !f.mayHoldMarks(i) || cardStems.in(c.name) || f.has(roleDirection) {
		return nil
	}
	marks, seen := map[string]side{}, [creditSide + 1]bool{}
	for _, v := range c.profile.values {
		s, word := f.direction(v.text), fold(v.text)
		// In a column that is not free text, further words count as marks, such as "Purchase".
		switch {
		case s != noSide || c.role >= rolePayee:
		case moreOutWords()[word] || purchaseWords()[word]:
			s = debitSide
		case moreInWords()[word]:
			s = creditSide
		}
		marks[v.text], seen[s] = s, true
	}
	// evident says that the column clearly holds marks: its name says so, or all its values are
	// marks and both sides occur. Otherwise a short value such as "D" or a dash does not count, and
	// neither does any value of a text column.
	evident := isDirectionName(c.name) || !seen[noSide] && seen[debitSide] && seen[creditSide]
	for text, s := range marks {
		if s == noSide || !evident && (len(fold(text)) <= 2 || c.role >= rolePayee) {
			delete(marks, text)
		}
	}
	return marks
}

// compareMarks compares the signs of the amounts with each column that marks debits and credits.
func (f *File) compareMarks() error {
	if f.has(roleDebit) || f.has(roleCredit) || f.source == nil && f.isUnsigned() {
		return nil // vetDirection has looked at the marks beside amounts without signs
	}
	for i := range f.columns {
		if marks := f.marksOf(i); len(marks) > 0 && f.Ambiguity == nil {
			if err := f.compareColumn(i, marks); err != nil {
				return err
			}
		}
	}
	return nil
}

// compareColumn compares the marks of a column with the signs. If they mostly contradict each
// other, it records an ambiguity, or adds a note if the user has confirmed the signs. If only some
// rows do, it adds a note, unless running balances confirm the signs.
func (f *File) compareColumn(column int, marks map[string]side) error {
	// excess has, for each side, the number of rows whose sign contradicts that mark, less the
	// number that agree. first is the first contradiction, way describes its sign, and contrary
	// counts them all.
	var excess [creditSide + 1]int
	var first Cell
	way, contrary := "", 0
	err := f.eachRow(func(r *row) error {
		a, err := f.signedAmount(r)
		switch s := marks[r.text(column)]; {
		case s == noSide || a.Sign() == 0:
		case (s == debitSide) == (a.Sign() < 0):
			excess[s]--
		default:
			if contrary == 0 {
				first = r.cell(column)
				way = map[side]string{debitSide: "comes in", creditSide: "goes out"}[s]
			}
			excess[s]++
			contrary++
		}
		return err
	})
	// Running balances confirm the signs relative to each other, but not which way they point.
	confirmed := f.source == nil && f.isBalanced() && !f.chains[0].derived
	// mostly says that the signs seem reversed: most marked rows contradict their marks. If no
	// balance confirms the signs, a majority of the debit marks is enough.
	mostly := excess[debitSide]+excess[creditSide] > 0 || excess[debitSide] > 0 && !confirmed
	switch {
	case err != nil || contrary == 0:
	case mostly && !f.signsGiven:
		f.recordAmbiguity(Ask(f.Errorf(first,
			"the mark contradicts the sign, by which the money %s: %s", way, f.signsRemedy()),
			f.signAnswers()...))
	case mostly || !confirmed:
		f.note("%v", f.Errorf(first, "the money %s by its sign, against this mark; such rows: %d",
			way, contrary))
	}
	return err
}

// isDebtAccount reports whether the file, an option or the account's name says that the account is
// normally in debt, as a card or a loan is.
func (f *File) isDebtAccount() bool {
	kind := KindOf(f.options.account)
	return kind == "liability" || kind == "" && cardStems.in(f.options.account) ||
		f.source != nil && f.source.card || f.options.positiveBalance == balanceOwed ||
		f.has(roleBalance) && debtStems.in(f.columns[f.at[roleBalance]].name)
}

// compareDebts reports balances by which a card or a loan would mostly be in credit, since its
// signs are then probably reversed.
func (f *File) compareDebts() error {
	o := &f.options
	for _, c := range f.chains {
		// stated says that the user has already said which way this balance points.
		stated := o.positiveBalance == balanceCredit || o.balance != nil && c.derived ||
			o.positiveBalance == balanceOwed && (f.owed || c.derived || f.source != nil)
		if !c.known || stated || !f.isInCredit(&c) {
			continue
		}
		// If the file's balances have confirmed the rows, the amounts must be reversed together
		// with them. A single balance can be reinterpreted alone.
		remedy, answer := "give --positive-balance owed if it is a debt", "positive-balance owed"
		if c.balances > 1 || !c.derived && slices.Contains(f.kinds, closingRow) {
			remedy = f.reversal() + " if it is a debt and every sign is reversed"
			answer = f.signAnswers()[0]
		}
		ambiguity := Ask(f.Errorf(Cell{c.first, noColumn},
			"by the file's balance, %s would be in credit: %s, or give --positive-balance credit",
			c.account, remedy),
			answer, "positive-balance credit")
		// harmless says that the finding is no reason to refuse the file. The user may have
		// confirmed the signs of the amounts. Or the chain is derived from a single balance, and
		// that balance is late, so that it gives no opening balance.
		harmless := f.signsGiven && !c.derived || c.late || f.ignoresBalances()
		switch debt := f.isDebtAccount(); {
		case debt && harmless:
			f.note("%v", ambiguity)
		case debt:
			f.Ambiguity = ambiguity
		case !harmless:
			f.LiabilityAmbiguity = ambiguity
		}
	}
	return nil
}

// isInCredit reports whether most balances of a chain are positive, after the sign of a debt
// (f.owed) is taken into account.
func (f *File) isInCredit(c *chain) bool {
	// The closing balance counts too, and so does the opening balance unless it is derived from a
	// single balance.
	excess := c.positive + plus(c.opening, c.moved).Sign()
	if !c.derived {
		excess += c.opening.Sign()
	}
	return excess != 0 && (excess > 0) != f.owed
}

// repaymentText matches how a card's issuer describes money that it has received.
var repaymentText = lazy.Regexp(`(?i)^(?:(?:online|mobile|internet|autopay|automatic) )?` +
	`(?:payment\W+(?:received|thank)|thank you for your payment|ihre zahlung|zahlung erhalten|` +
	`paiement\W+(?:reçu|merci)|pago recibido|su pago|pagamento recebido|betaling ontvangen)`)

// refundText matches how a card's issuer describes money that a merchant has returned.
var refundText = lazy.Regexp(
	`(?i)refund|\breturn\b|cashback|erstattung|gutschrift|remboursement|reembolso|rimborso`)

// compareRepayments reports a file in which all rows that speak of a received payment go out. A
// current account can have such a text on its payment to a card, so for an account that is not a
// debt account, the other rows decide whether the finding is an Ambiguity or only a
// LiabilityAmbiguity.
func (f *File) compareRepayments() error {
	// in and out count the amounts without a suffix that, by their sign, come in and go out.
	c := &f.mainColumn().numbers
	in, out := c.positive, c.negative
	if f.options.negate {
		in, out = out, in
	}
	// Nothing is compared if an option or a column has settled the directions, or if nothing goes
	// out.
	if f.signsGiven || f.options.positiveBalance == balanceCredit || f.hasSideColumn() || out == 0 {
		return nil
	}
	var repayment, refund *Cell // the first text of each kind on a row that goes out
	// agrees says that a repayment comes in, as it should. spends says that some row goes out and
	// is neither a repayment nor a refund, so it is an ordinary purchase.
	agrees, spends := false, false
	err := f.eachRow(func(r *row) error {
		text := f.cellWith(r, repaymentText())
		if text == nil && spends {
			return nil
		}
		a, _ := f.signedAmount(r) // a faulty row is refused when its entry is built
		switch {
		case a.Sign() >= 0:
			agrees = agrees || text != nil && a.Sign() > 0
		case text != nil:
			repayment = cmp.Or(repayment, text)
		default:
			text = f.cellWith(r, refundText())
			refund, spends = cmp.Or(refund, text), text == nil
		}
		return nil
	})
	// reversed says that the other rows look reversed too: some come in, and no purchase goes out.
	// On a card, a refund that goes out is then as suspect as a repayment.
	reversed := in > 0 && !spends
	if reversed && f.isDebtAccount() && cardStems.in(f.options.account) {
		repayment = cmp.Or(repayment, refund)
	}
	if err != nil || repayment == nil || agrees {
		return err
	}
	ambiguity := Ask(f.Errorf(*repayment,
		"the text says that money came in, and by its sign it goes out: %s", f.signsRemedy()),
		f.signAnswers()...)
	// Without further evidence, the finding matters only if the ledger has the account as a
	// liability.
	if reversed || in >= out || f.isDebtAccount() {
		f.recordAmbiguity(ambiguity)
	} else if f.LiabilityAmbiguity == nil {
		f.LiabilityAmbiguity = ambiguity
	}
	return nil
}

// cellWith returns the first text cell of r that matches pattern, or nil.
func (f *File) cellWith(r *row, pattern *regexp.Regexp) *Cell {
	for _, i := range f.texts {
		if pattern.MatchString(r.text(i)) {
			return new(r.cell(i))
		}
	}
	return nil
}

// findListedBalances looks for balances that are listed like transactions, in any language. It sets
// f.Ambiguity if three or more rows have the same text, and the amount of each differs from the one
// before by exactly the sum of the rows between them. The amount must change at least twice, and
// only the first sampleCells rows are examined.
func (f *File) findListedBalances() error {
	if f.options.sumsAreMoney || f.source == nil && f.has(roleBalance) {
		return nil
	}
	// series follows the rows with one text. steps counts how often their amount has changed.
	// broken says that one of them did not behave like a balance.
	type series struct {
		rows  []unclearRow
		steps int
		// the amount of the text's last row, and the sum of all rows through it
		amount, sum juno.Amount
		broken      bool
	}
	byText := map[string]*series{}
	var texts []string
	var sum juno.Amount
	err := f.rows.eachOf(f.order[:min(len(f.order), sampleCells)], func(r *row) error {
		a, _ := f.signedAmount(r) // a faulty row is refused when its entry is built
		text, _, _ := strings.Cut(f.textOf(r), textSeparator)
		s := byText[text]
		switch {
		case s == nil:
			s = new(series)
			byText[text], texts = s, append(texts, text)
		case !minus(a.Amount, s.amount).Equal(minus(sum, s.sum)):
			s.broken = true
		case !a.Equal(s.amount):
			s.steps++
		}
		sum = plus(sum, a.Amount)
		s.amount, s.sum = a.Amount, sum
		s.rows = append(s.rows, unclearRow{at: r.cell(noColumn), text: text})
		return nil
	})
	for _, text := range texts {
		s := byText[text]
		if text == "" || s.steps < 2 || s.broken {
			continue
		}
		pattern, err := f.patternFor(s.rows...)
		if err != nil {
			return err
		}
		remedy := "remove them from the file"
		if pattern != "" {
			remedy = addRule("balance-label", pattern)
		}
		f.Ambiguity = Ask(f.Errorf(s.rows[0].at,
			"the rows %.40q follow the others as a balance does: %s, or give --balance-rows post",
			text, remedy),
			ruleAnswer("balance-label", pattern), "balance-rows post")
	}
	return err
}
