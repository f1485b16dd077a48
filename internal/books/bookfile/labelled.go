package bookfile

import (
	"slices"
	"strings"
	"sync"

	"juno"
)

// This file handles labelled rows: rows with a date whose text names a balance, such as
// "2026-01-01, Opening balance, 500.00". Posting such a row would count money that never moved.

// labelStarts holds the first three letters of every name that balanceName accepts. It rules out
// most texts before they are folded, which is slow.
var labelStarts = sync.OnceValue(func() map[[3]byte]bool {
	all := map[[3]byte]bool{}
	for _, names := range []wordSet{
		openingWords, closingWords, dayBalanceWords, balanceWords,
	} {
		for name := range names() {
			all[[3]byte{name[0], name[1], name[2]}] = true
		}
	}
	return all
})

// label is a text that names an opening or a closing balance.
type label struct {
	kind   rowKind
	column int
	daily  bool // it names the balance of a day, which cannot be a shop's name
}

// balanceLabel looks for a cell of r that names an opening or a closing balance. Banks put such a
// label into any column. A row that a rule balance-label matches is an opening balance if it comes
// first, and is otherwise checked like the balance of a day.
func (f *File) balanceLabel(r *row) (label, bool) {
	if at := f.options.balanceLabels.find(r); at != noColumn {
		return label{openingRow, at, true}, true
	}
	for i, cell := range r.cells {
		if kind, daily := balanceName(cell); kind == openingRow || kind == closingRow {
			return label{kind, i, daily}, true
		}
	}
	return label{}, false
}

// balanceName reads the name of a balance, perhaps followed by a date, for an import and for
// read_csv. kind is openingRow, closingRow, textRow for another balance, or else dataRow. daily
// says that it is the balance of a day.
func balanceName(s string) (kind rowKind, daily bool) {
	// Setting the bit of ' ' makes an ASCII letter lower case.
	if len(s) < 3 || len(s) > 80 || isDigit(s[0]) ||
		isASCII(s[:3]) && !labelStarts()[[3]byte{s[0] | ' ', s[1] | ' ', s[2] | ' '}] {
		return dataRow, false
	}
	all := words(s)
	// The name has up to three words. The next word, if there is one, must begin with a digit, name
	// a month, or be a word such as "as" in "as of".
	for n := min(len(all), 3); n > 0; n-- {
		if n < len(all) && !isDigit(all[n][0]) && !asOfWords()[all[n]] && months()[all[n]] == 0 {
			continue
		}
		switch name := fold(strings.Join(all[:n], "")); {
		case openingWords()[name]:
			return openingRow, false
		case closingWords()[name], dayBalanceWords()[name]:
			return closingRow, dayBalanceWords()[name]
		case balanceWords()[name]:
			return textRow, false
		}
	}
	return dataRow, false
}

// surveyLabelled surveys a row that may be a balance. It leaves the row out of the counts of signs,
// because the sign of a balance says nothing about how the other amounts are signed.
func (f *File) surveyLabelled(r *row, l label) error {
	f.labels[r.index] = l
	before := slices.Clone(f.columns)
	err := f.surveyRow(r)
	for i := range before {
		c, old := &f.columns[i].numbers, &before[i].numbers
		c.positive, c.negative, c.sides = old.positive, old.negative, old.sides
		values := before[i].values
		for s, n := range f.columns[i].values.sides {
			values.labelled[s] += n - values.sides[s]
		}
		f.columns[i].values = values
	}
	return err
}

// running follows the balance in one currency.
type running struct {
	base, moved    juno.Amount // the last balance that the file gave, and the sum of the rows since
	known, started bool        // base is set; a row has been seen
}

// settleLabels decides which of the dated rows that are named like a balance really are balances,
// and excludes them. The name alone is not proof, since New Balance is also a company that sells
// shoes.
func (f *File) settleLabels() error {
	if f.Shape != Statement || len(f.order) == 0 ||
		len(f.labels) == 0 && !slices.Contains(f.kinds, openingRow) {
		return nil
	}
	days, err := f.daysOfRows()
	if err != nil {
		return err
	}
	var r row
	order := f.inOrderOfBalances(slices.Clone(f.order), days)
	f.putOpeningFirst(order, days)
	// first is the starting state of the first currency that occurs. Other currencies begin without
	// a known balance.
	first, err := f.openingWithoutAmount()
	if err != nil {
		return err
	}
	balances := map[string]*running{}
	var eve running // the balance before the current day
	for n, i := range order {
		if err := f.rows.read(int(i), &r); err != nil {
			return err
		}
		m, balance, err := f.movementAndBalance(&r)
		if err != nil {
			return err
		}
		if balances[m.currency] == nil {
			balances[m.currency], first = new(first), running{}
		}
		b, isBalance := balances[m.currency], false
		// A balance is expected at the end of the file or of a day, and just before an opening
		// balance. A row that is named like an opening balance counts as such a place too.
		last := n == len(order)-1
		if n == 0 || days[order[n-1]] != days[i] {
			eve = *b
		}
		switch l, ok := f.labels[r.index]; {
		// The opening balance of a later statement can follow other rows of its day.
		case l.kind == openingRow && eve.known && len(balances) == 1 && !balance.present &&
			!b.moved.Equal(eve.moved) && m.gross.Equal(plus(eve.base, eve.moved)):
			f.kinds[r.index], isBalance = textRow, true
			f.note("line %d is not posted: it is the balance before its day", r.line)
		case ok:
			atBreak := last || l.kind == openingRow || days[order[n+1]] != days[i] ||
				f.labels[int(order[n+1])].kind == openingRow
			isBalance = f.settleLabel(&r, &m, balance, b, atBreak, last)
		}
		if b.started = true; !isBalance {
			b.moved = plus(b.moved, m.net())
			if balance.present {
				*b = running{base: balance.Amount, known: true, started: true}
			}
		}
	}
	f.order = slices.DeleteFunc(f.order, func(i int32) bool { return f.kinds[i] != dataRow })
	return nil
}

// inOrderOfBalances returns the rows oldest first. A file can list its opening and its closing
// balance together, above or below its rows. Each then goes to the end that its date belongs to.
func (f *File) inOrderOfBalances(order []int32, days []Date) []int32 {
	isLabelled := func(i int32) bool { return f.labels[int(i)].kind != textRow }
	rows := slices.DeleteFunc(slices.Clone(order), isLabelled)
	if len(rows) == 0 {
		rows = order
	}
	first, last := days[rows[0]], days[rows[len(rows)-1]]
	// The labelled rows decide the order only if the others are all of one day.
	if first > last || first == last && days[order[0]] > days[order[len(order)-1]] {
		slices.Reverse(order)
		first, last = last, first
	}
	n := len(order)
	for _, at := range [...]int{0, n - 2} {
		if n < 3 || !isLabelled(order[at]) || !isLabelled(order[at+1]) {
			continue
		}
		opening, closing := order[at], order[at+1]
		if f.labels[int(opening)].kind == closingRow {
			opening, closing = closing, opening
		}
		if f.labels[int(opening)].kind == openingRow && f.labels[int(closing)].kind == closingRow &&
			days[opening] <= first && days[closing] >= last {
			return slices.Concat([]int32{opening}, order[:at], order[at+2:], []int32{closing})
		}
	}
	return order
}

// putOpeningFirst moves an opening balance before the other rows of the file's first day, among
// which a bank may have sorted it. A row that a rule names can also be the balance at the end of
// that day, so it moves only if the next day has no such row.
func (f *File) putOpeningFirst(order []int32, days []Date) {
	isOpening := func(i int32) bool { return f.labels[int(i)].kind == openingRow }
	at := slices.IndexFunc(order, isOpening)
	if at <= 0 || days[order[at]] != days[order[0]] || f.has(roleBalance) {
		return
	}
	next := slices.IndexFunc(order, func(i int32) bool { return days[i] != days[order[0]] })
	isNextBalance := func(i int32) bool { return days[i] == days[order[next]] && isOpening(i) }
	if !f.labels[int(order[at])].daily || next > 0 && !slices.ContainsFunc(order, isNextBalance) {
		opening := order[at]
		copy(order[1:], order[:at])
		order[0] = opening
	}
}

// openingWithoutAmount returns the opening balance that the file states outside its rows of data,
// for example above its table. The result is not known if there is none.
func (f *File) openingWithoutAmount() (running, error) {
	i := slices.Index(f.kinds, openingRow)
	if i < 0 {
		return running{}, nil
	}
	var r row
	err := f.rows.read(i, &r)
	stated := f.statedBalance(&r)
	return running{base: stated.Amount, known: stated.present}, err
}

// movementAndBalance reads the money and the running balance of a row. A labelled row may lack a
// direction, because a balance neither comes in nor goes out.
func (f *File) movementAndBalance(r *row) (m movement, balance amount, err error) {
	if _, ok := f.labels[r.index]; ok && f.has(roleDirection) && r.raw(f.at[roleDirection]) == "" {
		if m.gross, err = f.amount(r, f.mainAmount()); err == nil {
			m.currency, err = f.currency(r, m.gross, roleCurrency)
		}
	} else {
		m, err = f.movement(r)
	}
	if err == nil {
		balance, err = f.amount(r, roleBalance)
	}
	return m, balance, err
}

// settleLabel reports whether a row that is named like a balance is one. If that cannot be
// decided, the row counts as a transaction and is added to f.unclearRows. For a balance,
// settleLabel sets the row's kind, and restarts b at the stated balance unless --balance-rows skips
// the row.
//
// m is the row's money, and balance is its cell in the balance column. atBreak says that the row
// stands where a balance is expected, such as at the end of a day. last says that it is the last
// row.
func (f *File) settleLabel(
	r *row, m *movement, balance amount, b *running, atBreak, last bool,
) bool {
	l, stated, net := f.labels[r.index], m.gross, m.net()
	// want is the balance that the rows give. owed is the same for a debt that is written as a
	// positive number, which falls when money comes in.
	want, owed := plus(b.base, b.moved), minus(b.base, b.moved)
	// A row that has both an amount and a running balance is a transaction if the balance moves by
	// that amount, or if the two differ in size. Otherwise the balance column has what the row
	// states.
	if balance.present {
		follows := b.known && plus(want, net).Equal(balance.Amount)
		if net.Sign() != 0 && (follows || !net.Abs().Equal(balance.Abs())) {
			return false // orderRows checks the amount against the running balance
		}
		stated = balance
	}
	// A ledger account carries its balance down in the opposite column, so that both add up alike.
	if !balance.present && f.has(roleDebit) && f.has(roleCredit) && b.started &&
		stated.Equal(want.Neg()) {
		stated.Amount = want
	}
	// fits says that the stated balance agrees with the rows. A debt may have either sign.
	fits := stated.Equal(want)
	if f.options.negate || KindOf(f.options.account) == "liability" {
		fits = stated.Abs().Equal(want.Abs()) || stated.Abs().Equal(owed.Abs())
	}
	// opens says that the row is the opening balance: it is named so, comes first, and does not
	// contradict an opening balance above the table.
	opens := l.kind == openingRow && !b.started && (!b.known || fits)
	// Without a known earlier balance, want is just the sum of the rows. A purchase at the shop New
	// Balance would then fit whenever it equals the rows before it, so that name is not enough.
	sure := b.known || b.started &&
		(f.options.balanceRows == "skip" || fold(r.text(l.column)) != fold("new balance"))
	// The row is not posted, unless a case below makes it data again.
	switch f.kinds[r.index] = textRow; {
	case opens:
		f.kinds[r.index], f.stated[r.index] = openingRow, stated
		opening := datedOpening{r.index, strings.Clone(m.currency), stated.Amount}
		f.datedOpenings = append(f.datedOpenings, opening)
	case fits && (sure && atBreak || l.daily):
		f.note("line %d is not posted: it is a balance, and agrees with the rows", r.line)
	case l.daily && !b.known:
		f.note("line %d is not posted: it is the balance of its day", r.line)
	case f.options.balanceRows == "post":
		f.kinds[r.index] = dataRow
		return false
	case f.options.balanceRows == "skip":
		f.note("line %d is not posted: --balance-rows skips it", r.line)
		return true
	default:
		cause := "the row is named like a balance, but its place and the rows do not confirm one"
		if b.known && !fits && (last || l.kind == openingRow) {
			cause = "wrong balance: the rows give " + Money(want, m.currency) +
				", so one may be missing"
		}
		d := unclearRow{at: r.cell(stated.column), line: r.line, cause: cause}
		d.text = strings.Clone(r.raw(l.column))
		d.checkable = fits || !b.known && l.kind == closingRow
		// Releases through 0.10.0 read labels only in these columns, and posted other such rows.
		if !slices.Contains([]int{f.at[roleMemo], f.at[rolePayee], f.at[roleType]}, l.column) {
			d.settledBy = byLedger
		}
		f.kinds[r.index], f.unclearRows = dataRow, append(f.unclearRows, d)
		return false
	}
	// The books have a debt as a negative balance, however the file writes it.
	currency, booked := strings.Clone(m.currency), stated.Amount
	if fits && !stated.Equal(want) ||
		!fits && !f.options.negate && f.options.positiveBalance == balanceOwed {
		booked = booked.Neg()
	}
	f.lastLabels[currency] = StatedBalance{r.line, f.date(r), booked, currency, opens}
	*b = running{base: stated.Amount, known: true}
	return true
}
