package bookfile

import (
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"juno/internal/text/lazy"
)

// This file words the refusal of the rows that only the user can classify. A remedy goes into a
// rules file, where it applies to every row of every later statement. So a refusal names all rows
// that its remedy changes, and a rule is tried on the file before it is printed.

// unclearRow is a dated row that may be a balance or a total as well as a transaction, such as
// "2026-01-31, New Balance, -89.00".
type unclearRow struct {
	at    Cell
	line  int
	text  string // the cell by which a rule can recognize the row, or ""
	cause string
	// settledBy says what, other than an option, lets the file pass.
	settledBy settlement
	// checkable says that the row, unless it is a transaction, is a balance that can be compared.
	// A skip rule would hide from the books what the bank has stated, so none is offered.
	checkable bool
	// opening is the oldest row, if the doubtful row has the sum of all older rows. The two may
	// then be an opening and a closing balance.
	opening *unclearRow
}

// settlement is a fact that makes an unclear row harmless. The strictest value comes first.
type settlement uint8

const (
	byNothing  settlement = iota
	byLedger              // the ledger has all rows, because an earlier release has posted them
	byBalances            // the file's balances confirm that the row moved money
)

// refuseUnclearRows refuses a file with doubtful rows, or records the refusal for the step that can
// settle them.
func (f *File) refuseUnclearRows() error {
	if len(f.unclearRows) == 0 {
		return nil
	}
	slices.SortStableFunc(f.unclearRows, func(a, b unclearRow) int {
		return cmp.Or(cmp.Compare(a.settledBy, b.settledBy), cmp.Compare(a.line, b.line))
	})
	remedy, answers, err := f.unclearRemedy()
	if err != nil {
		return err
	}
	first := &f.unclearRows[0]
	fault := askUndecided(f.Errorf(first.at, "%s; %s", first.cause, remedy), answers...)
	switch first.settledBy {
	case byBalances:
		f.unlessBalanced = fault
	case byLedger:
		f.recordAmbiguity(fault)
	default:
		return fault
	}
	return nil
}

// unclearRemedy returns the ways to decide all of f.unclearRows, as a text and as answers.
func (f *File) unclearRemedy() (remedy string, answers []string, _ error) {
	remedy = "give --balance-rows post if it is a transaction"
	if len(f.unclearRows) > 1 {
		var lines []int
		for _, d := range f.unclearRows[1:] {
			lines = append(lines, d.line)
		}
		remedy = fmt.Sprintf("the same applies to %s; give --balance-rows post if all are "+
			"transactions", spellLines(lines))
	}
	if f.options.balanceRows == "skip" {
		remedy += ", with a skip rule for each row that --balance-rows skip leaves out"
	}
	if first := f.unclearRows[0]; first.opening != nil {
		pattern, err := f.patternFor(*first.opening, first)
		if err != nil {
			return "", nil, err
		}
		answers = append(answers, ruleAnswer("balance-label", pattern))
		action := "remove both from the file"
		if pattern != "" {
			action = addRule("balance-label", pattern)
		}
		remedy = fmt.Sprintf("if it is the closing balance and line %d the opening balance, %s; "+
			"otherwise %s", first.opening.line, action, remedy)
	}
	pattern, err := f.patternFor(f.unclearRows...)
	checkable := slices.ContainsFunc(f.unclearRows, func(d unclearRow) bool { return d.checkable })
	if pattern == "" && err == nil {
		pattern, err = f.patternOfOpenings()
		checkable = true
	}
	answer, action := ruleAnswer("skip", pattern), ", or else "+addRule("skip", pattern)
	switch {
	case pattern != "" && checkable:
		answer, action = "balance-label "+pattern, ", or else "+addRule("balance-label", pattern)
	case pattern != "" && f.unclearRows[0].opening != nil:
		action = ", or, if it is a total and no balance, " + addRule("skip", pattern)
	case pattern != "":
	case !slices.ContainsFunc(f.unclearRows, func(d unclearRow) bool { return d.text != "" }):
		answer, action = "balance-rows skip", ", or else --balance-rows skip"
	default:
		action = ", or else remove what is no transaction from the file"
	}
	return remedy + action, append(answers, answer, "balance-rows post"), err
}

// patternOfOpenings returns the pattern of f.unclearRows if they all have the text of the oldest
// row, as the opening balances of consecutive months do. Otherwise it returns "".
func (f *File) patternOfOpenings() (string, error) {
	if len(f.order) == 0 || !f.MayCarryBalances() {
		return "", nil
	}
	var r row
	if err := f.rows.read(int(f.order[0]), &r); err != nil {
		return "", err
	}
	oldest := f.unclearRowOf(&r, "")
	pattern, err := f.patternFor(append([]unclearRow{oldest}, f.unclearRows...)...)
	if pattern != patternOf(oldest.text) {
		return "", err
	}
	return pattern, err
}

// MayCarryBalances reports whether a row of the file may be a balance under an unknown label, as
// far as the format and the options say.
func (f *File) MayCarryBalances() bool {
	return f.Account() != "" && f.source == nil && f.options.balanceRows != "post"
}

// IsPayment reports whether a rule payment-label says that the rows with a memo are transactions.
func (f *File) IsPayment(memo string) bool {
	label, _, _ := strings.Cut(memo, textSeparator)
	return slices.ContainsFunc(f.options.paymentLabels, func(p *regexp.Regexp) bool {
		return p.MatchString(label)
	}) || slices.ContainsFunc(f.parts, func(p *part) bool { return p.IsPayment(memo) })
}

var letterRun = lazy.Regexp(`\pL{3,}`)

// paymentPattern returns the pattern of a rule payment-label for a memo. Such a rule drops no row,
// so the pattern can also fit any word in the place of a month.
func paymentPattern(memo string) string {
	label, _, _ := strings.Cut(memo, textSeparator)
	return letterRun().ReplaceAllStringFunc(patternOf(label), func(word string) string {
		if months()[fold(word)] != 0 {
			return `\pL+`
		}
		return word
	})
}

// CarriedBalance returns the refusal of a file whose rows with the given cells may be balances.
// It names the first. before is what the user must do before the rule for such rows applies. memo
// stands for the rows if they are transactions.
func (f *File) CarriedBalance(cells []Cell, memo, cause, before string) error {
	var rows []unclearRow
	var r row
	named, _ := f.partOf(cells[0].row)
	for _, at := range cells {
		part, index := f.partOf(at.row)
		if err := part.rows.read(index, &r); err != nil {
			return err
		}
		// A row of another file contributes only its text to the pattern.
		d := part.unclearRowOf(&r, "")
		if part != named {
			d.at.row = noRow
		}
		rows = append(rows, d)
	}
	f = named
	pattern, err := f.patternFor(rows...)
	if err != nil {
		return err
	}
	action := "remove such rows from the files"
	if pattern != "" {
		action = addRule("balance-label", pattern)
	}
	err = f.Errorf(rows[0].at, "%s; if so, %s%s; if it is a transaction, %s", cause, before,
		action, addRule("payment-label", paymentPattern(memo)))
	if before != "" {
		return err // no option can undo an import
	}
	return askUndecided(err, ruleAnswer("balance-label", pattern),
		"payment-label "+paymentPattern(memo))
}

// patternFor returns a pattern that matches the texts of some rows. It returns "" if a row has no
// text, or if the pattern also matches another row that is posted, or an opening balance.
func (f *File) patternFor(rows ...unclearRow) (string, error) {
	var texts []string
	named := map[int]bool{}
	for _, d := range rows {
		texts, named[d.at.row] = append(texts, d.text), true
	}
	if slices.Contains(texts, "") {
		return "", nil
	}
	pattern := patternOf(texts...)
	others, err := f.linesMatching(pattern, func(r *row) bool {
		return !named[r.index] && (f.kinds[r.index] == dataRow || f.kinds[r.index] == openingRow)
	})
	if err != nil || len(others) > 0 {
		return "", err
	}
	return pattern, nil
}

// askUndated adds the remedies to the refusal of a row with an amount and without a date. Its rule
// applies to no dated row, so it cannot drop a payment with the same text from a later statement.
func (f *File) askUndated(r *row, refusal error) error {
	fault, ok := errors.AsType[*Error](refusal)
	if !ok {
		return refusal
	}
	fault.Cause += "; give the row a date if it is a transaction, or else "
	// The columns of the description are not chosen yet, so the longest text stands for the row. A
	// type or a status, which many rows share, is the last resort.
	label, best := "", 0
	for i, cell := range r.cells {
		score := len(cell)
		if i == f.at[roleDate] || i < len(f.columns) && f.columns[i].role >= rolePayee {
			score += cellBytesMax
		}
		if score > best && kindOfCell(cell) == textCell {
			label, best = cell, score
		}
	}
	pattern := patternOf(label)
	others, err := f.linesMatching(pattern, func(other *row) bool {
		return other.index != r.index && f.isUndated(other)
	})
	if label == "" || err != nil {
		fault.Cause += "remove it from the file"
		return fault
	}
	fault.Cause += addRule("skip-undated", pattern)
	if len(others) > 0 {
		fault.Cause += ", which also skips " + spellLines(others)
	}
	return Ask(fault, ruleAnswer("skip-undated", pattern))
}

// linesMatching returns the lines of the chosen rows in which a rule's pattern matches a cell.
func (f *File) linesMatching(text string, chosen func(*row) bool) (lines []int, _ error) {
	pattern, err := compilePattern(text)
	var r row
	for i := f.first; i < f.rows.count() && err == nil; i++ {
		err = f.rows.read(i, &r)
		if err == nil && chosen(&r) && slices.ContainsFunc(r.cells, pattern.MatchString) {
			lines = append(lines, r.line)
		}
	}
	return lines, err
}

var digitRun = lazy.Regexp(`\d+`)

// patternOf returns a pattern for cells with some texts. It fits any number in them, so that it
// also serves the next statement.
func patternOf(texts ...string) string {
	var patterns []string
	for _, text := range texts {
		text = strings.NewReplacer("\n", `\n`, `"`, `\x22`).Replace(
			digitRun().ReplaceAllLiteralString(regexp.QuoteMeta(text), `\d+`))
		patterns = append(patterns, "^"+text+"$")
	}
	slices.Sort(patterns)
	return strings.Join(slices.Compact(patterns), "|")
}

func addRule(name, pattern string) string {
	return `add the line "` + name + " " + pattern + `" to --rules`
}

// spellLines lists the first notesMax of some lines, as in "lines 4, 9", and counts the others.
func spellLines(lines []int) string {
	if len(lines) == 1 {
		return fmt.Sprint("line ", lines[0])
	}
	slices.Sort(lines)
	shown := strings.Trim(fmt.Sprint(lines[:min(len(lines), notesMax)]), "[]")
	text := "lines " + strings.ReplaceAll(shown, " ", ", ")
	if len(lines) > notesMax {
		text += fmt.Sprintf(" and %d more", len(lines)-notesMax)
	}
	return text
}
