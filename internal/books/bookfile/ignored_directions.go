package bookfile

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"juno/internal/text/lazy"
)

// parseDirections reads the list of --directions, such as "O=out,I=in".
func parseDirections(list string) (map[string]side, error) {
	all := map[string]side{}
	for item := range strings.SplitSeq(list, ",") {
		at := strings.LastIndexByte(item, '=')
		s := map[string]side{"in": creditSide, "out": debitSide}[directionKey(item[at+1:])]
		if at < 0 || s == noSide {
			return nil, errors.New("want VALUE=in or VALUE=out, separated by commas")
		}
		all[directionKey(item[:at])] = s
	}
	return all, nil
}

func directionKey(cell string) string { return strings.ToLower(cleanCell(cell)) }

// direction returns the side that a cell of the direction column names.
func (f *File) direction(cell string) side {
	return f.directions.get(cell, func(cell string) side {
		if s := f.options.directions[directionKey(cell)]; s != noSide {
			return s
		}
		// In the history of an account with several currencies, an exchange sends the row's amount.
		if f.Shape == Statement && f.hasTargets() && isExchangeMark(cell) {
			return debitSide
		}
		// K is a credit in many languages, and money out in Hungarian. So it yields to a sign.
		if main := f.at[f.mainAmount()]; kreditWords()[fold(cell)] &&
			(fold(cell) != "k" || main == noColumn || !f.columns[main].numbers.signed()) {
			return creditSide
		}
		return sideOf(cell)
	})
}

// isUnsigned reports whether the file is a statement in which no used column says which way the
// money goes: there is no direction, debit or credit column, some amount is positive, and none is
// negative or has a suffix such as CR.
func (f *File) isUnsigned() bool {
	if f.Shape != Statement || f.hasSideColumn() {
		return false
	}
	c := &f.columns[f.at[f.mainAmount()]].numbers
	return !c.signed() && c.positive > 0
}

// unsignedSide returns the side that every row of an unsigned statement gets. Its amounts come in
// by default; --unmarked out and --negate each reverse that.
func (f *File) unsignedSide() side {
	if f.options.negate != (f.options.unmarked == "out") {
		return debitSide
	}
	return creditSide
}

// mayHoldMarks reports whether column i has few distinct values and could hold directions. A column
// to which --columns gives a role other than type never does.
func (f *File) mayHoldMarks(i int) bool {
	c := &f.columns[i]
	switch {
	case len(c.profile.values) == 0, c.given && c.role != roleType, fundingStems.in(c.name):
		return false
	case c.role == roleNone:
		return !c.profile.holdsCurrencies() && !c.profile.cents
	}
	return c.role == roleType || c.role == roleStatus || c.role == roleCode || c.role >= rolePayee
}

// adoptDirection finds the direction column of an unsigned statement: the column with the values
// that --directions names, or else a column of debits and credits. The column keeps its other role,
// because references depend on that.
func (f *File) adoptDirection() error {
	if !f.isUnsigned() {
		return nil
	}
	for i, c := range f.columns {
		var sides [creditSide + 1]int
		named := false
		for _, v := range c.profile.values {
			sides[f.direction(v.text)]++
			named = named || f.options.directions[directionKey(v.text)] != noSide
		}
		// Without --directions, every row must name a side, and some a debit. If all are debits,
		// the column's name must confirm that it holds directions.
		evident := f.options.directions == nil && c.role == roleNone && sides[noSide] == 0 &&
			c.profile.filled == len(f.order)-len(f.labels) && sides[debitSide] > 0 &&
			(sides[creditSide] > 0 || isDirectionName(c.name) && f.unsignedSide() == creditSide)
		if f.mayHoldMarks(i) && (named || evident) {
			f.at[roleDirection] = i
			return nil
		}
	}
	// --directions must find its column, unless it gives a side to the empty cell. The column may
	// then be empty throughout, and every row has that side.
	if f.options.directions != nil && f.options.directions[""] == noSide {
		return f.Errorf(Cell{int(f.order[0]), noColumn}, "no column has the values of "+
			"--directions: name it with %s", f.ColumnsFlag("NAME=direction"))
	}
	if f.options.directions[""] == debitSide {
		f.options.unmarked = cmp.Or(f.options.unmarked, "out")
	}
	return nil
}

// letterPair matches a name such as D/K or +/-.
var letterPair = lazy.Regexp(`^\pL{1,2} ?[/|-] ?\pL{1,2}$|^\+ ?/ ?-$`)

func isDirectionName(name string) bool {
	return letterPair().MatchString(name) || directionStems.in(name) && !identifierStems.in(name)
}

// vetDirection refuses unsigned amounts beside a column that may say which way they go. A column
// that merely has two short values gets at most a note. So does one whose only evidence is a first
// value that names spending, unless it has exactly two values. Amounts that have a direction are
// left to vetSigns.
func (f *File) vetDirection() error {
	if !f.isUnsigned() {
		return f.vetSigns()
	}
	all := map[side]string{debitSide: "go out", creditSide: "come in"}[f.unsignedSide()]
	var twoValued []string
	for i := range f.columns {
		c := &f.columns[i]
		values := c.profile.values
		if !f.mayHoldMarks(i) {
			continue
		}
		if at := max(f.contraryValue(c), f.unknownMark(c)); at >= 0 {
			var example []string
			for _, v := range values {
				example = append(example, fmt.Sprintf("%.20s=…", v.text))
			}
			if c.profile.filled < len(f.order)-len(f.labels) {
				example = append(example, "=…")
			}
			var uses []string
			if len(example) == 2 {
				out, in := values[at].text, strings.TrimSuffix(example[1-at], "=…")
				if f.unsignedSide() == debitSide {
					out, in = in, out
				}
				uses = append(uses, "directions "+out+"=out,"+in+"=in",
					"directions "+out+"=in,"+in+"=out")
			}
			return f.refuseIgnored(Cell{values[at].row, i}, "no amount has a sign, so all would "+
				all+", but this column may give their directions", fmt.Sprintf(
				"--directions %q with in or out for each value", strings.Join(example, ",")),
				uses...)
		}
		// A card statement may mark only its credits, so that the empty cell is the second value.
		halfMarked := len(values) == 1 && f.direction(values[0].text) != noSide &&
			c.profile.filled < len(f.order)-len(f.labels)
		if halfMarked && c.role < rolePayee && f.options.unmarked == "" && !f.isBalanced() {
			f.recordAmbiguity(f.refuseIgnored(Cell{values[0].row, i}, "no amount has a sign, so "+
				"all would "+all+", but only some rows have this mark", fmt.Sprintf(
				"--directions %q if the others go the other way", f.halfMarks(values[0].text)),
				"directions "+f.halfMarks(values[0].text)))
			return nil
		}
		// Any other column needs two short values, or a first value that names spending, to get the
		// note. It must not be free text, or be named like an id or a place.
		if halfMarked || c.role < rolePayee && !identifierStems.in(c.name) &&
			!placeStems.in(c.name) &&
			(len(values) == 2 && len(f.order) > 2 && len(values[0].text+values[1].text) <= 24 ||
				spendingWords()[fold(values[0].text)] && f.unsignedSide() == creditSide) {
			twoValued = append(twoValued, f.columnName(i))
		}
	}
	if len(twoValued) > 0 && f.options.unmarked == "" && !f.isBalanced() {
		f.note("no amount has a sign, so all %s; if the values of %s are directions, give "+
			"--directions", all, strings.Join(twoValued, " or "))
	}
	return nil
}

// halfMarks returns the value of --directions for a column whose empty cells mean the opposite of
// its only mark.
func (f *File) halfMarks(mark string) string {
	if f.direction(mark) == creditSide {
		return mark + "=in,=out"
	}
	return mark + "=out,=in"
}

// vetRefunds records an ambiguity for rows whose status says that they were refunded, since an
// unsigned statement has no row that pays the money back.
func (f *File) vetRefunds() error {
	if !f.isUnsigned() || !f.has(roleStatus) || f.isBalanced() || f.unsignedSide() == debitSide {
		return nil
	}
	for _, v := range f.columns[f.at[roleStatus]].profile.values {
		_, decided := f.options.statuses[fold(v.text)]
		if refundStems.in(v.text) && f.statusOf(v.text) == postedStatus && !decided {
			f.recordAmbiguity(askUndecided(f.Errorf(Cell{v.row, f.at[roleStatus]},
				"the row would be posted in full, and no row pays it back: add a line "+
					"\"post-status %.40s\" to --rules if the refund is booked separately, or else "+
					"\"skip-status %.40[1]s\"", v.text),
				"skip-status "+v.text, "post-status "+v.text))
		}
	}
	return nil
}

// vetSigns refuses a statement if an ignored column marks debits and credits, and both have
// positive amounts. The signs then do not give the direction: the few negative amounts are
// corrections, not payments.
func (f *File) vetSigns() error {
	if f.Shape != Statement || f.hasSideColumn() || f.isBalanced() {
		return nil
	}
	for i, c := range f.columns {
		values := c.profile.values
		if !f.isUndecided(i) || !f.mayHoldMarks(i) || len(values) != 2 ||
			// The sum tests for one debit and one credit, in either order.
			f.direction(values[0].text)+f.direction(values[1].text) != debitSide+creditSide {
			continue
		}
		var positive [creditSide + 1]bool
		err := f.eachRow(func(r *row) error {
			a, err := f.amount(r, f.mainAmount())
			s := f.direction(r.text(i))
			positive[s] = positive[s] || a.Sign() > 0
			if err != nil || !positive[debitSide] || !positive[creditSide] {
				return err
			}
			return f.refuseIgnored(r.cell(i), "the column is not used, and both its debits and "+
				"its credits have positive amounts", "a file whose signs agree with it")
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// contraryValue returns the index, in c's profile, of a value whose words contradict the side that
// all rows of an unsigned statement get, or -1.
func (f *File) contraryValue(c *column) int {
	values := c.profile.values
	// contrary has further words for the other side. letters says that the column may use single
	// letters as marks: it has at most two values and is not free text.
	contrary, letters := moreOutWords, len(values) <= 2 && c.role < rolePayee
	if f.unsignedSide() == debitSide {
		contrary = moreInWords
	}
	at := slices.IndexFunc(values, func(v value) bool {
		word, s := fold(v.text), f.direction(v.text)
		// weak says that the value is a lone letter or a sign that is no evidence. In a column that
		// may use letters, it is evidence if it is one of two values and no sign, if it is the D of
		// debit, or if the column is named like a direction.
		weak := len(word) < 2 && !(letters && (len(values) == 2 && word != "" ||
			word == "d" || isDirectionName(c.name)))
		// A category such as "Expenses" is evidence only as one of two values.
		spends := spendingWords()[word] && len(values) == 2 && f.unsignedSide() == creditSide
		return contrary()[word] || spends || s != noSide && s != f.unsignedSide() && !weak
	})
	if at >= 0 || c.role >= rolePayee || f.isBalanced() {
		return at
	}
	// Two opposite kinds of row, such as "Sale" and "Refund", cannot both go the same way.
	for _, pair := range opposedWords {
		for i, v := range values {
			other := func(o value) bool { return o.text != v.text && hasKeyword(o.text, pair[1]) }
			if hasKeyword(v.text, pair[0]) && slices.ContainsFunc(values, other) {
				return i
			}
		}
	}
	return -1
}

// hasKeyword reports whether text has at most three words, one of which is in keywords. The word
// debit in "debit card" does not count, as it is no direction.
func hasKeyword(text string, keywords wordSet) bool {
	all := words(text)
	return len(all) <= 3 && slices.ContainsFunc(all, func(w string) bool {
		return keywords()[fold(w)] && (sideOf(w) == noSide || !slices.Contains(all, "card"))
	})
}

// mark matches a value that is too short to be a word.
var mark = lazy.Regexp(`^(\p{Lu}{1,2}|\p{Ll}|-1|[+<>])$`)

// digitMark matches a number that banks use as a direction.
var digitMark = lazy.Regexp(`^[0-2]$`)

// isMark reports whether v, a value of the column, may stand for a direction.
func (c *column) isMark(v value) bool {
	return mark().MatchString(v.text) ||
		digitMark().MatchString(v.text) && !measureStems.in(c.name) &&
			(!identifierStems.in(c.name) || codeStems.in(c.name))
}

// unknownMark looks for directions in an unknown notation: c has two values that look like marks,
// or at most two values and the name of a direction column. It returns the index of one such value
// in c's profile, or -1.
func (f *File) unknownMark(c *column) int {
	values := c.profile.values
	blanks := c.profile.filled < len(f.order)-len(f.labels)
	// A running balance confirms the direction of every row but the first.
	confirmed := f.isBalanced() && !slices.ContainsFunc(values, func(v value) bool {
		return v.count == 1 && v.row == int(f.order[0])
	})
	// The column is harmless if the user or the balances have settled the directions, if it holds
	// statuses or named texts, or if its cells do not divide the rows into two groups.
	if f.options.unmarked != "" || confirmed || c.role == roleStatus ||
		c.role >= rolePayee && !f.guessed || len(values) > 2 || len(values) == 1 && !blanks {
		return -1
	}
	// It is also harmless if all its values name the side that the rows get anyway.
	if !slices.ContainsFunc(values, func(v value) bool {
		return f.direction(v.text) != f.unsignedSide()
	}) {
		return -1
	}
	if isDirectionName(c.name) {
		return 0
	}
	// Short pairs such as two countries, or Y and N, are no directions.
	if len(values) < 2 || placeStems.in(c.name) || answerWords()[fold(values[0].text)] &&
		answerWords()[fold(values[1].text)] {
		return -1
	}
	// Both values must look like marks, except that -1 is suspect by itself.
	marks := c.isMark(values[0]) && c.isMark(values[1])
	return slices.IndexFunc(values, func(v value) bool { return marks || v.text == "-1" })
}

// vetPositiveCharges examines a debt's statement whose amounts are mostly positive. That is usual
// for a loan. For a card it is an ambiguity, unless the texts say that the rows are repayments.
// negative is the number of negative amounts.
func (f *File) vetPositiveCharges(card bool, negative int) error {
	var first *Cell
	unexplained := 0
	err := f.eachRow(func(r *row) error {
		a, _ := f.signedAmount(r) // a faulty row is refused when its entry is built
		if a.Sign() > 0 && !f.namesRepayment(r) {
			first = cmp.Or(first, new(r.cell(a.column)))
			unexplained++
		}
		return nil
	})
	switch {
	case unexplained <= negative:
	case card:
		f.recordAmbiguity(Ask(f.Errorf(*first,
			"most amounts are positive, and would repay the card: give --negate if they are "+
				"charges, or else --unmarked in"),
			f.signAnswers()...))
	default:
		f.note("most amounts are positive, and are posted as repayments of %s; give --negate "+
			"if they are charges", f.options.account)
	}
	return err
}

// vetCard keeps the charges of a card from being posted as repayments. Issuers often write charges
// as positive numbers, which would come in. That is an ambiguity unless the texts name repayments.
// Any other liability, such as a loan, only gets a note.
func (f *File) vetCard() error {
	account, kind := f.options.account, KindOf(f.options.account)
	card := cardStems.in(account) && (kind == "" || kind == "liability")
	inDebt := func(c chain) bool { return c.opening.Sign() < 0 }
	// Nothing needs checking if a column, an option or a balance already gives the directions.
	if f.Shape != Statement || !card && kind != "liability" || f.hasSideColumn() ||
		f.options.negate || f.options.unmarked != "" ||
		f.owed || f.options.positiveBalance == balanceCredit ||
		slices.ContainsFunc(f.chains, inDebt) {
		return nil
	}
	column := f.at[f.mainAmount()]
	// If some amounts have signs, the file is only suspect if most are positive and none has a
	// suffix.
	if c := &f.columns[column].numbers; c.signed() || c.positive == 0 {
		if c.positive > c.negative && c.sides == [len(c.sides)]int{} {
			return f.vetPositiveCharges(card, c.negative)
		}
		return nil
	}
	f.note("no amount has a sign, so all are posted as repayments of %s; give --unmarked out if "+
		"they are charges", account)
	if !card {
		return nil
	}
	return f.eachRow(func(r *row) error {
		if f.Ambiguity == nil && !f.namesRepayment(r) {
			f.Ambiguity = Ask(f.fault(r, column, "every amount is positive, and would repay the "+
				"card; a charge has the opposite sign: give --unmarked out if they are charges, "+
				"or --unmarked in"),
				"unmarked out", "unmarked in")
		}
		return nil
	})
}

func (f *File) namesRepayment(r *row) bool {
	return repaymentStems.in(joined(f.textOf(r), r.text(f.at[roleType])))
}
