package bookfile

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"unicode"
)

var errEmpty = errors.New("the file is empty")

// findLayout finds the header, the first row of the table and the role of each column.
func (f *File) findLayout() error {
	if f.source != nil {
		return f.placeSource()
	}
	// head holds the first rows: those that may be the header, and as many rows of data again. It
	// ends early if the rows are very long.
	head := make([]row, min(f.rows.count(), 2*headRowsMax))
	for i := 0; i < len(head); i++ {
		if err := f.rows.read(i, &head[i]); err != nil {
			return err
		}
		if f.rows.ends[i] > 8*rowBytesMax {
			head = head[:i+1]
		}
	}
	if len(head) == 0 {
		return errEmpty
	}
	header := f.findHeader(head)
	if header == nil && !f.options.positional() {
		header = f.findBeancountHeader(head)
	}
	var err error
	switch {
	case f.options.positional():
		f.placeColumns(head, header)
	case header != nil:
		err = f.readHeader(head, header)
	case f.isLedgerCSV(head):
		for i, of := range ledgerColumns {
			f.columns = append(f.columns, column{meaning: meaning{of, i}})
		}
		f.guessed = true
	default:
		if err = f.guessColumns(head); err != nil {
			header, err = f.readCamelCaseHeader(head, err)
		}
	}
	if err != nil {
		return err
	}
	if header == nil {
		header = &head[min(f.first, len(head)-1)]
	}
	f.nameTableLayout(head)
	f.readTitle(head[:f.first])
	return f.assignRoles(header)
}

// nameTableLayout names the layout by the header, even if its names are unknown. Without a header,
// only the width of the rows can show a change.
func (f *File) nameTableLayout(head []row) {
	words, width := f.header, 0
	for _, r := range head[f.first:] {
		width = max(width, len(r.cells), f.headWidths[r.line])
	}
	for _, r := range head[:f.first] {
		if f.header == nil && isUnitsRow(&r) && len(r.cells) > 1 && 2*len(r.cells) > width {
			words = r.cells
		}
	}
	if words == nil {
		words = make([]string, width)
	}
	f.nameLayout(words...)
}

// findHeader returns the row with the most known column names, or nil. Once it has a candidate, it
// stops at the first row of data, which is recognized by a date and at least three cells.
func (f *File) findHeader(head []row) (header *row) {
	best := 0
	for i := range head[:min(len(head), headRowsMax)] {
		if score := f.headerScore(head[i].cells); score > best {
			header, best = &head[i], score
		} else if header != nil && slices.ContainsFunc(head[i].cells, isWrittenDate) &&
			len(head[i].cells) > 2 {
			break
		}
	}
	return header
}

// readCamelCaseHeader looks for a header with names such as amountCents. If there is none, it
// returns refusal, the error of the earlier attempts. It is the last attempt, because further roles
// could change the entries of a file that can be read without them.
func (f *File) readCamelCaseHeader(head []row, refusal error) (*row, error) {
	f.camelCase, f.columns = true, nil
	header := f.findHeader(head)
	if header == nil {
		return nil, refusal
	}
	return header, f.readHeader(head, header)
}

// isWrittenDate reports whether a cell is a date in a form that is unlikely to be a number. The
// only bare number that counts is YYYYMMDD.
func isWrittenDate(cell string) bool {
	d, ok := lexDate(cell)
	if !ok || d.readings == [orders]Date{} {
		return false
	}
	if allDigits(cell) {
		return len(cell) == len("20060102") && d.readings[ymd] != 0
	}
	n, isNumber := lexNumber(cell)
	return !isNumber || !n.fits(point) && !n.fits(comma)
}

// readHeader makes a column of each cell of the header, with the meaning that its name suggests.
func (f *File) readHeader(head []row, header *row) error {
	f.first, f.header = header.index+1, slices.Clone(header.cells)
	for i, name := range header.cells {
		c := f.nameColumn(name)
		// Valuta is a currency in Dutch, and a value date in German.
		if c.role == roleCurrency && !c.given && f.first < len(head) &&
			isWrittenDate(head[f.first].raw(i)) {
			c.meaning = meaning{roleDate, looseRank - 1}
		}
		// A name can merely mention the balance, above cells such as "Yes".
		if c.role == roleBalance && c.rank >= looseRank && f.first < len(head) &&
			isAnswer(head[f.first].raw(i)) {
			c.meaning = meaning{}
		}
		f.columns = append(f.columns, c)
	}
	for _, o := range f.options.columns {
		// Every file takes balance=-, because a balance can also stand beside the table.
		noBalances := o.role == roleNone && sameName(o.name, roleNames[roleBalance])
		if f.columnNamed(o.name) == noColumn && !noBalances {
			return f.fault(header, noColumn, "--columns names %q, which the header lacks", o.name)
		}
	}
	// A row below the header can name the currency of each column, as in "(EUR)".
	if f.first < len(head) && isUnitsRow(&head[f.first]) {
		for i := range f.columns {
			if unit := strings.Trim(head[f.first].text(i), "()[]"); isKnownUnit(unit) {
				f.columns[i].unit = strings.Clone(unit)
			}
		}
	}
	// A column without a name is ignored. In a text file, a cell beyond the header is a fault.
	width := max(len(header.cells), f.headWidths[header.line])
	if f.workbook {
		width = columnsMax
	}
	for len(f.columns) < min(width, columnsMax) {
		f.columns = append(f.columns, column{})
	}
	return nil
}

func isAnswer(cell string) bool { return answerWords()[fold(cell)] || fold(cell) == "nein" }

// isUnitsRow reports whether r has no digit, as a header or a row of units below it.
func isUnitsRow(r *row) bool {
	return !slices.ContainsFunc(r.cells, func(cell string) bool {
		return strings.ContainsFunc(cell, unicode.IsDigit)
	})
}

// placeColumns applies a --columns that lists the columns in their order.
func (f *File) placeColumns(head []row, header *row) {
	date, money := noColumn, noColumn
	for i, o := range f.options.columns {
		c := column{meaning: meaning{o.role, -1}, given: true, tagging: o.tagging}
		if header != nil {
			named := f.nameColumn(header.raw(i))
			c.name, c.unit, c.named = named.name, named.unit, named.named
		}
		if f.columns = append(f.columns, c); o.role == roleDate {
			date = i
		} else if o.role >= roleAmount && o.role <= roleNet {
			money = i
		}
	}
	if header != nil {
		f.first, f.header = header.index+1, slices.Clone(header.cells)
	} else {
		f.first = afterUnknownHeader(head, date, money)
	}
	// Without a header, the table begins at the first row that has a date, or that has an amount
	// and a date cell that is empty, begins with a digit or says "pending".
	for ; header == nil && f.first < len(head); f.first++ {
		r := &head[f.first]
		_, isDate := lexDate(r.raw(date))
		_, isNumber := lexNumber(r.raw(money))
		if cell := r.text(date); isDate ||
			isNumber && (cell == "" || isDigit(cell[0]) || isPending(cell)) {
			break
		}
	}
	// The list may end before the last column.
	width := columnsMax
	if header != nil {
		width = max(len(header.cells), min(f.headWidths[header.line], columnsMax))
	}
	for len(f.columns) < width {
		var c column
		if header != nil {
			named := f.nameColumn(header.raw(len(f.columns)))
			c.name, c.named = named.name, named.named
		}
		f.columns = append(f.columns, c)
	}
}

// afterUnknownHeader returns the index after the last row that has words in the date and the money
// column, among the rows above the first one with a date and an amount. Such a row is a header with
// unknown names, so a date above it belongs to a title. The result is 0 if there is no such row.
func afterUnknownHeader(head []row, date, money int) (first int) {
	for i := range head {
		r := &head[i]
		_, isDate := lexDate(r.raw(date))
		isAmount := func(cell string) bool {
			_, isNumber := lexNumber(cell)
			return isNumber && !isWrittenDate(cell)
		}
		switch {
		case isDate && slices.ContainsFunc(r.cells, isAmount):
			return first
		case r.raw(date) != "" && r.raw(money) != "" && isUnitsRow(r):
			first = i + 1
		}
	}
	return 0
}

// guessColumns reads a file without a header, if it has one date and one amount in every row.
func (f *File) guessColumns(head []row) error {
	dated := func(r row) bool {
		return len(r.cells) > 1 && slices.ContainsFunc(r.cells, isWrittenDate)
	}
	var rows []row
	refuse := func(r *row) error {
		return Ask(f.fault(r, noColumn,
			"found no header that names a date and an amount (the line has %.100s): give "+
				"--columns, such as --columns date,amount,-,memo",
			fmt.Sprintf("%q", r.cells)),
			proposeColumns(rows))
	}
	f.first = slices.IndexFunc(head, dated)
	if f.first < 0 {
		return refuse(&head[0])
	}
	rows = slices.DeleteFunc(slices.Clone(head[f.first:]), func(r row) bool { return !dated(r) })
	// A row above the data that is as wide as the data is probably a header with unknown names, so
	// guessing would be wrong. A pending transaction, which has no date yet, is no such header.
	for i := range head[:f.first] {
		if len(head[i].cells) >= max(len(head[f.first].cells), 3) &&
			!slices.ContainsFunc(head[i].cells, isPending) {
			return refuse(&head[i])
		}
	}
	var count [roles]int
	for i := range columnsMax {
		c := column{meaning: meaning{guessRole(rows, i), i}}
		count[c.role]++
		f.columns = append(f.columns, c)
	}
	// The guess must be unambiguous. guessRole uses roleCode for a column such as cheque numbers,
	// of which one is tolerated and ignored, and roleDebit for numbers that may be further money.
	if count[roleDate] != 1 || count[roleAmount] != 1 || count[roleCode] > 1 ||
		count[roleDebit] > 0 || count[roleCurrency] > 1 {
		return refuse(&head[0])
	}
	for i := range f.columns {
		if f.columns[i].role == roleCode {
			f.columns[i].role = roleNone
		}
		// An earlier row with an amount is data whose date is wrong, not a title.
		for at := f.first - 1; at >= 0 && f.columns[i].role == roleAmount; at-- {
			if _, ok := lexNumber(head[at].raw(i)); ok && labelKind(head[at].cells) == dataRow {
				f.first = at
			}
		}
	}
	f.guessed = true
	return nil
}

// proposeColumns returns the answer with the roles that the values of some dated rows suggest, or
// "" if they leave the amount open. A second amount is proposed as the balance, which checks the
// first.
func proposeColumns(rows []row) string {
	var columns []columnOption
	var count [roles]int
	// A title can have a date too, so only the last rows count.
	rows = rows[len(rows)/2:]
	for i := 0; slices.ContainsFunc(rows, func(r row) bool { return i < len(r.cells) }); i++ {
		of := guessRole(rows, i)
		switch count[of]++; {
		case of == roleAmount && count[of] == 2:
			of = roleBalance
		case of == roleCode, of != roleMemo && count[of] > 1:
			of = roleNone
		}
		columns = append(columns, columnOption{role: of})
	}
	if count[roleDate] == 0 || count[roleAmount] == 0 || count[roleAmount] > 2 ||
		count[roleDebit] > 0 {
		return ""
	}
	return "columns " + listOf(columns)
}

// guessRole returns the role that the values of column i suggest, in the dated rows of a file
// without a header. For a column that has numbers in some rows and is blank in the others, the
// result is a signal to guessColumns: roleCode if they consist only of digits, and roleDebit
// otherwise.
func guessRole(rows []row, i int) role {
	var filled, dates, numbers, whole, units, sides, texts int
	for _, r := range rows {
		cell := r.raw(i)
		n, isNumber := lexNumber(cell)
		switch {
		case isBlank(cell):
			continue
		case isWrittenDate(cell):
			dates++
		case isNumber && (n.unit == "" || isKnownUnit(n.unit)):
			if numbers++; allDigits(r.text(i)) {
				whole++
			}
		case isKnownUnit(cell):
			units++
		case sideOf(cell) != noSide:
			sides++
		case strings.ContainsFunc(cell, unicode.IsLetter):
			texts++
		}
		filled++
	}
	switch {
	case dates == len(rows):
		return roleDate
	// A column of mostly decimal numbers is the amount even if some cells are faulty, so that the
	// error names such a cell.
	case numbers == len(rows) || numbers > whole && filled == len(rows) && numbers > texts:
		return roleAmount
	case units == len(rows):
		return roleCurrency
	case sides == len(rows):
		return roleDirection
	case texts+units+sides > 0:
		return roleMemo
	case numbers > whole:
		return roleDebit
	case numbers > 0:
		return roleCode
	}
	return roleNone
}

// readTitle records the balances and the currency that the rows above the table give.
func (f *File) readTitle(title []row) {
	for i := range title {
		r := &title[i]
		if kind := labelKind(r.cells); kind == openingRow || kind == closingRow {
			f.kinds[i] = kind
		}
		// The currency is in a row such as "Currency, EUR". It must be a code, and not a symbol.
		label := meanings()[fold(r.text(0))]
		if len(r.cells) == 2 && label.role == roleCurrency && len(r.text(1)) == 3 &&
			isKnownUnit(r.text(1)) && symbols()[unitKey(r.text(1))] == nil {
			f.titleCurrency = strings.Clone(unitKey(r.text(1)))
		}
	}
}
