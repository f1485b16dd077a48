package bookfile

import (
	"cmp"
	"fmt"
	"hash/maphash"
	"slices"
	"strings"
	"unicode"

	"juno/internal/text/lazy"
)

// rowKind says what a row of a file is.
type rowKind uint8

const (
	textRow rowKind = iota // a title, a footer, a repeated header
	dataRow
	skippedRow // data that its status or a skip rule excludes
	totalRow
	openingRow
	closingRow
)

// valueSurvey counts the words for directions in a type column, or in a column without a role.
type valueSurvey struct {
	sides [creditSide + 1]int // the number of cells that name each side, or none
	long  bool                // some cell is longer than one letter
	// labelled counts the same in the rows that may be balances, which sides leaves out.
	labelled [creditSide + 1]int
}

// survey classifies every row from f.first on. From the rows of data it then decides the shape of
// the file, and the forms of its dates and numbers.
func (f *File) survey() error {
	if err := cmp.Or(f.checkStrayQuotes(), f.vetStatusColumn()); err != nil {
		return err
	}
	var r, above row
	var keys keySurvey
	var section sections
	for i := range f.rows.count() {
		if err := f.rows.read(i, &r); err != nil {
			return err
		}
		if i < f.first {
			section.addText(f, &r)
			continue
		}
		kind, err := f.classify(&r)
		if i > f.first && f.kinds[i-1] != dataRow && f.isSummary(&r, &above) {
			kind, err = textRow, nil
		}
		if kind != dataRow {
			above.cells = append(above.cells[:0], r.cells...)
		}
		if kind == textRow {
			section.addText(f, &r)
		} else if kind == dataRow && err == nil {
			kind = section.kindOf(f, &r)
		}
		if f.kinds[i] = kind; err == nil && kind == dataRow {
			f.order = append(f.order, int32(i))
			err = cmp.Or(f.checkJoinedRows(&r), f.surveyData(&r))
			keys.add(f, &r)
		}
		if err != nil {
			return err
		}
		if kind != dataRow && kind != skippedRow && kind != openingRow &&
			isWrittenDate(r.raw(f.at[roleDate])) {
			f.note("line %d is not posted: it is a balance or a count", r.line)
		}
		if kind == skippedRow {
			f.noteSkipped(&r)
		}
	}
	if f.Skipped > notesMax {
		f.note("%d more lines are skipped", f.Skipped-notesMax)
	}
	if last := f.rows.count() - 1; f.lastRowCut && f.kinds[last] == dataRow {
		return f.Errorf(Cell{last, noColumn}, "the file ends in the middle of this row")
	}
	if len(f.order)+f.Skipped == 0 {
		if err := f.refuseUnreadData(); err != nil {
			return err
		}
	}
	if err := cmp.Or(f.checkWidths(), f.decideShape(&keys)); err != nil {
		return err
	}
	f.findDirection()
	if err := cmp.Or(f.decideDates(), f.decideNumbers()); err != nil {
		return err
	}
	// The rows of an entry can be brought together only if every row has a key and a date.
	if f.Shape == Journal && keys.scattered && !keys.gaps {
		return f.gatherEntries()
	}
	return nil
}

// noteSkipped counts a skipped row, and says why it is skipped in a note, up to notesMax.
func (f *File) noteSkipped(r *row) {
	f.Skipped++
	status := r.text(f.at[roleStatus])
	if isPending(r.text(f.at[roleDate])) {
		status = r.text(f.at[roleDate])
	}
	switch {
	case f.Skipped > notesMax:
	case f.skipsRow(r):
		f.note("%s is skipped by a rule", f.placeOf(r))
	case status == "":
		f.note("%s is skipped: it is in a section of pending rows", f.placeOf(r))
	default:
		f.note("%s is skipped: its status is %.40q", f.placeOf(r), status)
	}
}

// refuseUnreadData keeps a file whose columns are misplaced from passing as one without rows.
func (f *File) refuseUnreadData() error {
	return f.rows.each(0, func(r *row) error {
		at := slices.IndexFunc(r.cells, isWrittenDate)
		if at >= 0 && len(r.cells) > 2 && f.kinds[r.index] == textRow &&
			(r.index >= f.first || f.header == nil) {
			return f.fault(r, at, "no row has a date in column %d: correct --columns",
				f.at[roleDate]+1)
		}
		return nil
	})
}

// cardNumber matches the heading of the rows of one card, such as 4111XXXXXXXX1111.
var cardNumber = lazy.Regexp(`^\d{4}(?:[ -]?[\dXx*•]){11,15}(?:$|\s)|^\d{4,6} ?[Xx*•]{4}`)

// classify returns the kind of a row below the header. A row that may be data with a faulty date
// counts as data, so that it is refused and not lost.
func (f *File) classify(r *row) (rowKind, error) {
	date := r.raw(f.at[roleDate])
	_, dated := f.dates.lex(date)
	if !dated && slices.Equal(r.cells, f.header) {
		return textRow, nil
	}
	// money says that some money column other than the balance has a digit.
	money := slices.IndexFunc(f.money, func(i int) bool {
		return i != f.at[roleBalance] && strings.ContainsAny(plain(r.raw(i)), "0123456789")
	}) >= 0
	account := r.raw(f.at[roleAccount])
	// An empty case takes the row for data; statusKind then decides whether it is posted.
	switch {
	case f.skipsRow(r):
		return skippedRow, nil
	case !dated && !money && cardNumber().MatchString(r.text(f.at[roleDate])):
		return textRow, nil
	case dated && money:
	case money && isPending(date):
		return skippedRow, nil
	// A dated row without money is data too, unless it is named like a balance or a count.
	case dated:
		if kind := labelKind(r.cells); kind != dataRow && kind != totalRow {
			return kind, nil
		}
	// A further posting of a journal's entry need not repeat the date.
	case date == "" && account != "" && money && !totalWords()[fold(account)]:
	// A date cell that begins with a digit is probably a faulty date, unless the row is only a
	// remark such as "12 transactions".
	case date != "" && isDigit(r.text(f.at[roleDate])[0]) && (money || len(r.cells) > 2 ||
		!strings.Contains(date, " ")):
	default:
		if kind := labelKind(r.cells); kind != dataRow {
			return kind, nil
		}
		// "Printed on: 2026-03-31" can have its value in a money column.
		if !money || len(r.cells) == 2 && date != "" &&
			(strings.HasSuffix(date, ":") || isWrittenDate(r.cells[1])) {
			return textRow, nil
		}
		// A row of bare amounts below the data is a total, as is one such as "North total". Any
		// other row with money counts as data, so that its date is refused unless its status skips
		// it.
		if f.onlyMoney(r) && len(f.order) > 0 ||
			r.raw(f.at[roleStatus]) == "" && namesTotal(r.cells) {
			return totalRow, nil
		}
		// The user says that such a row is a total. checkTotals still compares it with the rows, so
		// that no transaction is lost for lack of its date.
		if kind, err := f.statusKind(r); kind == dataRow && err == nil &&
			f.options.balanceRows == "skip" {
			return totalRow, nil
		}
	}
	return f.statusKind(r)
}

// isSummary reports whether r has the figures of a summary, such as "1000, 400, 600" below "Opening
// Balance, Debits, Closing Balance". It then has only numbers, and each stands below a word of the
// row above, which is no header of transactions.
func (f *File) isSummary(r, above *row) bool {
	for i, cell := range r.cells {
		if cell != "" && (kindOfCell(cell) != numberCell || isWrittenDate(cell) ||
			!strings.ContainsFunc(above.raw(i), unicode.IsLetter)) {
			return false
		}
	}
	return isUnitsRow(above) && f.headerScore(above.cells) == 0 &&
		!slices.Equal(above.cells, f.header)
}

// onlyMoney reports whether a row has nothing but amounts, as a total without a label has.
func (f *File) onlyMoney(r *row) bool {
	for i, cell := range r.cells {
		if cell != "" && i != f.at[roleCurrency] && !slices.Contains(f.money, i) {
			return false
		}
	}
	return true
}

// labelKind returns the kind of row that the first words of a cell announce, or dataRow. A count,
// or a balance that is not called opening or closing, is a textRow.
func labelKind(cells []string) rowKind {
	for _, cell := range cells {
		if cell == "" || len(cell) > 200 || isDigit(cell[0]) {
			continue
		}
		all := words(cell)
		for n := min(len(all), 3); n > 0; n-- {
			switch start := fold(strings.Join(all[:n], "")); {
			case dayBalanceWords()[start]:
				return textRow
			case openingWords()[start]:
				return openingRow
			case closingWords()[start]:
				return closingRow
			case balanceWords()[start] && (n == len(all) || isDigit(all[n][0]) ||
				asOfWords()[all[n]]):
				return textRow
			}
		}
		if len(all) > 1 && totalPrefixes()[all[0]] {
			all = all[1:]
		}
		if slices.ContainsFunc(all, func(w string) bool { return countWords()[w] }) &&
			(totalWords()[all[0]] || countWords()[all[0]]) {
			return textRow
		}
		if len(all) > 0 && totalWords()[all[0]] {
			return totalRow
		}
	}
	return dataRow
}

// surveyData surveys a row of data. In a statement, it first looks for a text that names a balance,
// unless the file's balances have shown that all rows are transactions.
func (f *File) surveyData(r *row) error {
	if f.options.account != "" && !f.source.isProven() {
		if l, ok := f.balanceLabel(r); ok {
			return f.surveyLabelled(r, l)
		}
	}
	return f.surveyRow(r)
}

// timeAlone matches a time without a date. Excel saves 2026-11-25 20:42:42.401 as 42:42.4.
var timeAlone = lazy.Regexp(`^\d\d?(:\d\d){1,2}([.,]\d+)?$`)

// isUndated reports whether a row's date cell holds no date.
func (f *File) isUndated(r *row) bool {
	_, dated := f.dates.lex(r.raw(f.at[roleDate]))
	return !dated
}

// surveyRow adds the date, the numbers and the possible directions of a row to the surveys of their
// columns. It fails for a cell that cannot be a date or a number. A row may lack its date only if
// it names an account, as a further posting of a journal's entry does.
func (f *File) surveyRow(r *row) error {
	if len(r.cells) > len(f.columns) {
		return f.fault(r, len(r.cells)-1, "the row has %d cells and the header %d: a cell that "+
			"contains the separator needs quotation marks%s", len(r.cells), len(f.columns),
			f.furtherTextsHint(r))
	}
	cell := r.raw(f.at[roleDate])
	if d, ok := f.dates.lex(cell); ok {
		f.dates.survey(d, r.index)
	} else if timeAlone().MatchString(cell) {
		return f.fault(r, f.at[roleDate], "not a date; a spreadsheet may have kept only the time: "+
			"export the file again, and do not save it in a spreadsheet%s",
			f.roleHint(f.at[roleDate]))
	} else if cell != "" {
		if len(f.order) > 1 && !isDigit(r.text(f.at[roleDate])[0]) {
			return f.askUndated(r, f.fault(r, f.at[roleDate], "not a date"))
		}
		return f.fault(r, f.at[roleDate], "not a date%s", f.roleHint(f.at[roleDate]))
	} else if f.undated = true; r.raw(f.at[roleAccount]) == "" {
		return f.askUndated(r, f.fault(r, f.at[roleDate], "the date is missing"))
	}
	for _, i := range f.money {
		if cell := r.raw(i); !isBlank(cell) {
			if n, ok := f.lexAmount(cell); !ok || !f.columns[i].numbers.survey(&n, r.index) {
				return f.fault(r, i, "not a number%s", f.roleHint(i))
			}
		}
	}
	for i, cell := range r.cells {
		// All cells of a type column are counted. A column without a role is given up at its first
		// cell that is no direction.
		if c := &f.columns[i]; cell != "" && (c.role == roleType ||
			c.role == roleNone && !c.given && c.values.sides[noSide] == 0) {
			c.values.sides[f.sides.get(cell, sideOf)]++
			c.values.long = c.values.long || len(cell) > 1
		}
	}
	return nil
}

// roleHint returns advice for an error in column i, if the error is in the first row of data and
// the column's role was guessed. Otherwise it returns "".
func (f *File) roleHint(i int) string {
	c := &f.columns[i]
	// A file needs a date, so ignoring that column helps only if another one takes its place.
	otherDate := func(o column) bool { return o.named.role == roleDate && o.role == roleNone }
	switch {
	case len(f.order) > 1 || c.given:
		return ""
	case c.role == roleDate && c.name == "":
		return "; if another column is the date, give --columns as a list, such as -,date,amount"
	case c.role == roleDate && !slices.ContainsFunc(f.columns, otherDate):
		return "; if another column is the date, give " + f.ColumnsFlag("NAME=date")
	}
	return fmt.Sprintf("; if the column is not the %s, give %s", roleNames[c.role],
		f.roleFlag(i, roleNone))
}

// sideOf returns the side that a cell of a direction column names.
func sideOf(cell string) side {
	switch word := fold(cell); {
	case outWords()[word] || plain(cell) == "-":
		return debitSide
	case inWords()[word] || cell == "+":
		return creditSide
	}
	return noSide
}

// findDirection looks for a direction column by its values, if the amounts have no signs: without
// it, every payment would be read as a receipt.
func (f *File) findDirection() {
	main := f.mainAmount()
	if f.hasSideColumn() || f.Shape == Payments || f.columns[f.at[main]].numbers.signed() {
		return
	}
	for i := range f.columns {
		c := &f.columns[i]
		n, ordinary := c.values.sides, len(f.order)-len(f.labels)
		// The column must name a side in every row, unless it is the type column of a statement. In
		// the first case its balances count too, since a month can have payments of one side only.
		complete := n[debitSide]+n[creditSide] == ordinary
		if complete {
			n[debitSide] += c.values.labelled[debitSide]
			n[creditSide] += c.values.labelled[creditSide]
		}
		// It must name some debit. If it names no credit, single letters in ordinary rows are not
		// enough. A column such as "Card funding" only names kinds of card.
		evident := n[debitSide] > 0 && (n[creditSide] > 0 || c.values.long || ordinary == 0) &&
			!(fundingStems.in(c.name) && cardStems.in(c.name)) &&
			(c.role == roleType && f.Shape == Statement || complete)
		if !c.given && (evident || f.recall != nil && f.recall.Direction == i+1) {
			f.drop(c.role)
			c.role, f.at[roleDirection] = roleDirection, i
			f.wording.kind = f.at[roleType]
			return
		}
	}
}

// mainAmount returns the role of the column that has a row's amount, if one column has it.
func (f *File) mainAmount() role {
	for _, r := range [...]role{roleAmount, roleGross} {
		if f.has(r) {
			return r
		}
	}
	return roleNet
}

// keySurvey finds out whether the rows of a file with an account column belong together as the
// entries of a journal. A row's key is its cell in the keyColumn together with its date.
type keySurvey struct {
	account  string // the account of the first row
	accounts bool   // the rows name more than one account

	seed      maphash.Seed
	seen      map[uint64]struct{} // the hashes of the keys and dates so far
	last      uint64
	repeats   bool // some rows share a key
	scattered bool // some rows that share a key are not adjacent
	gaps      bool // some rows lack a key or a date
}

// keyColumn returns the column that may group the rows of a journal.
func (f *File) keyColumn() int {
	for _, r := range [...]role{roleEntry, roleID, roleReference} {
		if f.has(r) {
			return f.at[r]
		}
	}
	return noColumn
}

func (f *File) entryKey(seed maphash.Seed, r *row) uint64 {
	return maphash.Comparable(seed, [2]string{r.text(f.keyColumn()), r.text(f.at[roleDate])})
}

func (k *keySurvey) add(f *File, r *row) {
	if !f.has(roleAccount) {
		return
	}
	account := r.text(f.at[roleAccount])
	if k.seen == nil {
		k.account, k.seed, k.seen = account, maphash.MakeSeed(), map[uint64]struct{}{}
	}
	k.accounts = k.accounts || account != k.account
	if r.raw(f.keyColumn()) == "" || r.raw(f.at[roleDate]) == "" {
		k.gaps = true
		return
	}
	key := f.entryKey(k.seed, r)
	if key == k.last {
		k.repeats = true
	} else if _, seen := k.seen[key]; seen {
		k.repeats, k.scattered = true, true
	} else {
		k.seen[key] = struct{}{}
	}
	k.last = key
}

// gatherEntries reorders the rows so that the rows of each entry are adjacent. A general ledger
// that is sorted by account needs that.
func (f *File) gatherEntries() error {
	seed, firstRow := maphash.MakeSeed(), map[uint64]int32{}
	group := make([]int32, f.rows.count())
	err := f.eachRow(func(r *row) error {
		key := f.entryKey(seed, r)
		if _, seen := firstRow[key]; !seen {
			firstRow[key] = int32(r.index)
		}
		group[r.index] = firstRow[key]
		return nil
	})
	slices.SortStableFunc(f.order, func(a, b int32) int { return cmp.Compare(group[a], group[b]) })
	return err
}

// decideShape sets f.Shape from the roles of the columns, the option --account and the survey of
// the keys.
func (f *File) decideShape(keys *keySurvey) error {
	// given says that --account names the account of a statement.
	given := f.options.account != ""
	signed := f.has(f.mainAmount()) && f.columns[f.at[f.mainAmount()]].numbers.signed()
	// grouped says that several rows seem to form one entry: they share a number, or some have no
	// date.
	grouped := keys.repeats && (f.has(roleEntry) || f.has(roleID)) || f.undated
	at := Cell{max(f.first-1, 0), noColumn}
	switch {
	case f.has(roleSubaccount) && !given:
		return Ask(f.Errorf(at, "name the parent of the subaccounts with --account, such as "+
			"--account assets"),
			"account "+Unknown)
	case f.has(roleDebitAccount) && f.has(roleCreditAccount):
		f.Shape = Payments
		f.drop(roleSource, roleTarget)
	// With --account, a file with signs or balances is a statement that merely names both parties.
	case f.has(roleSource) && f.has(roleTarget) && (!given || !signed && !f.has(roleBalance)):
		f.Shape, f.Transfers = Payments, true
	// Each row names both its own account and the other one, so --account is not needed.
	case f.has(roleAccount) && f.has(roleCounterAccount) && !given:
		f.Shape = Statement
	// Rows of several accounts are a journal. With --account, they must also be grouped.
	case f.has(roleAccount) && (keys.accounts && (grouped || !given) || !given && f.has(roleEntry)),
		f.has(roleAccount) && len(f.order) == 0:
		f.Shape = Journal
		// An id that differs in every row identifies postings, and does not group them.
		if f.key = f.keyColumn(); !f.has(roleEntry) && !keys.repeats && !keys.gaps {
			f.key = noColumn
		}
	case !given && !f.has(roleAccount) && f.source == nil && f.unusedColumns() != "":
		return Ask(f.Errorf(at,
			"no column was recognized as an account, and these are not used: %s. If they name "+
				"accounts, give %s for payments, or %s for postings. If the file is a statement "+
				"of one account: name that account with --account, such as --account assets:bank",
			f.unusedColumns(), f.ColumnsFlag("NAME=source,NAME=target"),
			f.ColumnsFlag("NAME=entry,NAME=account")),
			"account "+Unknown)
	case !given:
		return Ask(f.Errorf(at, "the file is a statement of one account: name that account with "+
			"--account, such as --account assets:bank"),
			"account "+Unknown)
	// --account is given, but the rows are not grouped and name several accounts. Without a running
	// balance to confirm that they move one account, the user must say what the column means.
	case keys.accounts && !f.has(roleBalance) && !f.columns[f.at[roleAccount]].given:
		at.column = f.at[roleAccount]
		as := func(role string) string {
			return f.options.columnsWith(f.columns[at.column].name + "=" + role)
		}
		return askUndecided(f.Errorf(at, "the column names several accounts: leave out --account "+
			"to read a journal, or give --columns %q or %q, or %q if they are your own",
			as("counter-account"), as("-"), as("subaccount")),
			f.roleAnswer(at.column, roleCounterAccount), f.roleAnswer(at.column, roleNone),
			f.roleAnswer(at.column, roleSubaccount))
	default:
		f.Shape = Statement
		f.drop(roleAccount, roleEntry, roleSource, roleTarget)
		if !f.hasTargets() {
			f.drop(roleTargetAmount, roleTargetCurrency)
		}
	}
	f.listTexts()
	return nil
}
