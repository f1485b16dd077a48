package bookfile

import (
	"math/big"
	"slices"
	"strconv"
	"strings"

	"juno"
)

// The decimal marks, as indexes into markBytes.
const (
	point = iota
	comma
	marks
)

const markBytes = ".,"

// side says whether a word or a suffix marks an amount as a debit or as a credit.
type side int8

const (
	noSide side = iota
	debitSide
	creditSide
)

// numberText is a cell that has the form of an amount.
type numberText struct {
	digits   string // with their separators
	exponent int
	divisor  string // of a ratio, which is written 1%3
	negative bool
	side     side   // from a suffix such as CR
	unit     string // a currency's symbol or code
	typed    bool   // a workbook's number, which has a decimal point in every locale
}

// isBlank reports whether a cell of a money column has no amount. Spreadsheets show zero as a dash.
func isBlank(cell string) bool {
	if cell == "" || isDigit(cell[len(cell)-1]) {
		return cell == ""
	}
	rest := strings.Trim(plain(cell), "-$€£ ")
	return rest == "" && strings.Contains(plain(cell), "-")
}

// lexNumber splits an amount into its digits and what stands around them, such as a sign,
// parentheses, a currency or a suffix like CR. It does not decide which character is the decimal
// mark.
func lexNumber(cell string) (n numberText, ok bool) {
	s, typed := strings.CutPrefix(cell, typedMark)
	if len(s) > 100 {
		return n, false
	}
	s, n.typed = plain(s), typed
	start := 0
	for start < len(s) && !isDigit(s[start]) {
		start++
	}
	if start == len(s) {
		return n, false
	}
	end := start
	for i := start; i < len(s) && (isDigit(s[i]) || strings.IndexByte(".,' ", s[i]) >= 0); i++ {
		if isDigit(s[i]) {
			end = i + 1
		}
	}
	// A leading mark, as in .5, belongs to the digits, unless it ends an abbreviation as in "Fr.5".
	if start > 0 && (s[start-1] == '.' || s[start-1] == ',') &&
		(start == 1 || s[start-2] < 'A' || s[start-2] > 'z') {
		start--
	}
	n.digits = s[start:end]
	before, after := s[:start], n.cutTail(s[end:])
	if after == "" && (before == "" || before == "-") {
		n.negative = before == "-"
		return n, true
	}
	return n, n.readAffixes(before, after)
}

// cutTail takes an exponent, a divisor or an empty fraction ("12,-") from what follows the digits.
func (n *numberText) cutTail(s string) string {
	if s == "" {
		return s
	}
	end := 1
	for end < len(s) && (isDigit(s[end]) || end == 1 && (s[1] == '-' || s[1] == '+')) {
		end++
	}
	switch s[0] {
	case 'e', 'E':
		if exponent, err := strconv.ParseInt(s[1:end], 10, 8); err == nil {
			n.exponent = int(exponent)
			return s[end:]
		}
	case '%':
		if allDigits(s[1:end]) {
			n.divisor = s[1:end]
			return s[end:]
		}
	case '.', ',':
		n.digits += s[:1] + "0"
		return strings.TrimPrefix(strings.TrimPrefix(s[1:], "-"), "-")
	}
	return s
}

var sideSuffixes = map[string]side{
	"DR": debitSide, "DB": debitSide, "D": debitSide, "S": debitSide, "OD": debitSide,
	"AF": debitSide, "CR": creditSide, "C": creditSide, "H": creditSide, "BIJ": creditSide,
}

// readAffixes reads the texts before and after the digits. It accepts at most one sign and one
// unit. A sign is a plus, a minus, a pair of parentheses, or a word for a side.
func (n *numberText) readAffixes(before, after string) bool {
	signs := 0
	if strings.Contains(before, "(") && strings.Contains(after, ")") {
		before, after = strings.Replace(before, "(", " ", 1), strings.Replace(after, ")", " ", 1)
		n.negative = true
		signs++
	}
	for i, s := range [...]string{strings.TrimPrefix(before, "'"), after} {
		n.negative = n.negative || strings.Contains(s, "-")
		signs += strings.Count(s, "-") + strings.Count(s, "+")
		for word := range strings.FieldsFuncSeq(s, func(r rune) bool {
			return r == ' ' || r == '-' || r == '+'
		}) {
			// A single letter names a side only after the number.
			if named := sideSuffixes[unitKey(word)]; named != noSide && (i == 1 || len(word) > 1) {
				n.side = named
				signs++
			} else if n.unit == "" && isUnit(word) {
				n.unit = word
			} else {
				return false
			}
		}
	}
	return signs <= 1
}

// fits reports whether the digits can be read with the given decimal mark. All other separators
// must then be the same character, and stand between groups of three digits, or of two as in India.
func (n *numberText) fits(mark int) bool {
	if n.typed {
		return true
	}
	whole, fraction, cut := strings.Cut(n.digits, markBytes[mark:mark+1])
	if cut && !allDigits(fraction) {
		return false
	}
	if whole == "" || allDigits(whole) {
		return true
	}
	// The first group has one to three digits, and no leading zero.
	at := strings.IndexAny(whole, ".,' ")
	if at < 1 || at > 3 || whole[0] == '0' || n.exponent != 0 {
		return false
	}
	separator, width := whole[at:at+1], 0
	for rest := whole[at+1:]; ; {
		group, more, found := strings.Cut(rest, separator)
		if !found {
			return len(group) == 3 && allDigits(group)
		}
		indian := len(group) == 2 && separator == "," && at <= 2
		if !allDigits(group) || len(group) != 3 && !indian || width != 0 && len(group) != width {
			return false
		}
		rest, width = more, len(group)
	}
}

func (n *numberText) isZero() bool { return strings.Trim(n.digits, "0.,' ") == "" }

// value returns the amount under a decimal mark that fits. The second result is false if the amount
// is too large or too fine for a ledger.
func (n *numberText) value(mark int) (juno.Amount, bool) {
	if n.typed {
		mark = point
	}
	var buffer [32]byte
	digits, places, inFraction := buffer[:0], -n.exponent, false
	var small int64
	for i := range len(n.digits) {
		c := n.digits[i]
		if inFraction = inFraction || c == markBytes[mark]; isDigit(c) {
			digits, small = append(digits, c), small*10+int64(c-'0')
			if inFraction {
				places++
			}
		}
	}
	var a juno.Amount
	var err error
	// Up to 18 digits fit in an int64, which spares the common case the big numbers.
	if len(digits) <= 18 && places >= 0 && places <= 18 && n.divisor == "" {
		unit := int64(1)
		for range places {
			unit *= 10
		}
		a, err = juno.NewRatio(small, unit)
	} else {
		r, _ := new(big.Rat).SetString(string(digits) + "e" + strconv.Itoa(-places))
		// An empty divisor does not parse, so this applies only to a ratio.
		if divisor, ok := new(big.Rat).SetString(n.divisor + "e0"); ok {
			if divisor.Sign() == 0 {
				return a, false
			}
			r.Quo(r, divisor)
		}
		a, err = juno.AmountFromRat(r)
	}
	if n.negative {
		a = a.Neg()
	}
	code, _ := a.Movable()
	return a, err == nil && code == ""
}

// numberColumn collects the survey of a column of numbers, from which its decimal mark and the
// meaning of its signs are decided.
type numberColumn struct {
	mark      int         // the chosen decimal mark
	only      [marks]int  // by mark, the number of cells that only this mark can read
	firstOnly [marks]*int // by mark, the first row with such a cell
	ambiguous *int        // first row that both marks read, as different numbers
	padded    *int        // first row whose exponent adds zeros, such as 1.23457E+11
	thousands [marks]*int // by mark, the first ambiguous row that ends in the mark and 000

	positive, negative int                 // the numbers of nonzero cells without a side's suffix
	sides              [creditSide + 1]int // by side, the number of nonzero cells with its suffix
}

// survey adds the number n, from the row with the given index, to the counts. It returns false if
// neither decimal mark can read n.
func (c *numberColumn) survey(n *numberText, index int) bool {
	switch withPoint, withComma := n.fits(point), n.fits(comma); {
	case !withPoint && !withComma:
		return false
	case withPoint != withComma:
		mark := point
		if withComma {
			mark = comma
		}
		if c.only[mark]++; c.firstOnly[mark] == nil {
			c.firstOnly[mark] = new(index)
		}
	case c.ambiguous == nil && !n.typed && strings.ContainsAny(n.digits, markBytes):
		c.ambiguous = new(index)
	}
	c.surveyLostDigits(n, index)
	switch {
	case n.isZero():
	case n.side != noSide:
		c.sides[n.side]++
	case n.negative:
		c.negative++
	default:
		c.positive++
	}
	return true
}

// signed reports whether the column's cells say which way the money goes.
func (c *numberColumn) signed() bool {
	return c.negative+c.sides[debitSide]+c.sides[creditSide] > 0
}

// decideNumbers chooses the decimal mark of each money column, unless --decimal gives it. A column
// whose cells do not show it takes the mark of the others, if those agree. If they do not, and a
// cell such as 1,234 has two readings, it fails.
func (f *File) decideNumbers() error {
	seen := f.marksSeen()
	for _, column := range f.money {
		c := &f.columns[column].numbers
		reason := "most of the column has"
		switch {
		case f.options.decimal != "":
			c.mark = strings.Index(markBytes, f.options.decimal)
			reason = f.options.spell("decimal", "") + " gives"
		case c.only[comma] > c.only[point]:
			c.mark = comma
		case c.only[point] > 0:
			c.mark = point
		case c.ambiguous != nil && seen[point] == seen[comma]:
			return f.ambiguousNumber(*c.ambiguous, column)
		case seen[comma]:
			c.mark = comma
		}
		// The index is the other mark.
		if bad := c.firstOnly[point+comma-c.mark]; bad != nil {
			return f.Errorf(Cell{*bad, column}, "not a number with the decimal mark %q, which %s",
				markBytes[c.mark], reason)
		}
		f.checkLostDigits(column)
	}
	return nil
}

// marksSeen says for each decimal mark whether some amount can be read only with it.
func (f *File) marksSeen() (seen [marks]bool) {
	for _, column := range f.money {
		for mark, n := range f.columns[column].numbers.only {
			seen[mark] = seen[mark] || n > 0
		}
	}
	return seen
}

func (f *File) ambiguousNumber(index, column int) error {
	var r row
	if err := f.rows.read(index, &r); err != nil {
		return err
	}
	n, _ := lexNumber(r.raw(column))
	withPoint, _ := n.value(point)
	withComma, _ := n.value(comma)
	// Few currencies have three decimal places, so the mark in the cell more likely groups digits.
	answers := []string{"decimal .", "decimal ,"}
	if strings.Contains(n.digits, ".") {
		slices.Reverse(answers)
	}
	return Ask(f.fault(&r, column, "the numbers are ambiguous: this is %s with %s and %s with %s",
		withPoint, f.options.spell("decimal", "."), withComma, f.options.spell("decimal", ",")),
		answers...)
}

// amount is the value of a money cell.
type amount struct {
	juno.Amount
	unit    string
	column  int
	present bool
}

// amount reads the cell of a role. An absent amount is zero.
func (f *File) amount(r *row, of role) (amount, error) {
	return f.amountAt(r, f.at[of], f.at[of])
}

// amountAt reads a cell as an amount, with the decimal mark and the sign convention of the column
// like.
func (f *File) amountAt(r *row, column, like int) (amount, error) {
	a, cell := amount{column: column}, r.raw(column)
	if isBlank(cell) {
		return a, nil
	}
	c := &f.columns[like].numbers
	n, ok := f.lexAmount(cell)
	if !ok || !n.fits(c.mark) {
		return a, f.fault(r, column, "not a number")
	}
	if a.Amount, ok = n.value(c.mark); !ok {
		return a, f.fault(r, column, "the number is too large, or has too many decimal places")
	}
	// The row is being read as a spreadsheet would have rounded it; see File.round.
	if slices.Contains(r.rounded, cell) {
		a.Amount = roundAmount(a.Amount)
	}
	var err error
	a.unit = n.unit
	if a.Amount, err = f.inCurrency(r, a); err != nil {
		return a, err
	}
	a.present = true
	// --unmarked says which way the amounts of the main column go if they have no sign and no
	// suffix. Without it, the suffixes of the other cells may imply the side.
	if f.options.unmarked != "" && n.side == noSide && f.Shape == Statement &&
		like == f.at[f.mainAmount()] && !f.has(roleDirection) {
		if f.options.unmarked == "out" && !n.negative && !strings.Contains(cell, "+") {
			a.Amount = a.Neg()
		}
		return a, nil
	}
	if n.side == noSide {
		n.side = c.impliedSide()
	}
	if f.lowers(n.side) {
		a.Amount = a.Neg()
	}
	return a, nil
}

// impliedSide returns the side of the cells without a mark, if the column marks only the other.
func (c *numberColumn) impliedSide() side {
	switch debits, credits := c.sides[debitSide] > 0, c.sides[creditSide] > 0; {
	case c.negative > 0 || debits == credits:
		return noSide
	case debits:
		return creditSide
	}
	return debitSide
}

// lowers reports whether the side s makes an amount negative. In a statement a debit does, because
// the bank's debit is a credit in the customer's books. In other files a credit does.
func (f *File) lowers(s side) bool {
	return s != noSide && (s == debitSide) == (f.Shape == Statement)
}
