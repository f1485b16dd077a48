package bookfile

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
)

// settleDatedTotals finds the rows of a statement that have a date but are totals, and excludes
// them from the rows to post. It leaves the rows that are named like a balance to settleLabels.
func (f *File) settleDatedTotals() error {
	if f.Shape != Statement || len(f.order) < 2 || f.source != nil {
		return nil
	}
	t := newTotalSearch(f)
	columns := slices.Concat(f.texts, f.foundTexts, []int{f.at[roleType]})
	// first and last are the first and the last row with a running balance.
	first, last := len(f.kinds), noRow
	err := f.eachRow(func(r *row) error {
		name := noTotal
		for _, i := range columns {
			label := totalLabelOf(r.text(i))
			name = max(name, label.name)
			if label.group != "" {
				name = max(name, unnamedTotal)
			}
		}
		if _, labelled := f.labels[r.index]; labelled {
			return nil
		}
		if name != noTotal {
			t.names[r.index] = name
		}
		if name < maybeTotal {
			t.lastPlain[r.text(f.at[roleCurrency])] = r.index
		}
		if !isBlank(r.raw(f.at[roleBalance])) {
			first, last = min(first, r.index), r.index
		}
		return nil
	})
	// Running balances check the rows between them, so a search could find no total there that
	// lacks a label.
	isChecked := func(index int) bool { return first <= index && index <= last }
	if err != nil || len(t.names) == 0 && !slices.Contains(f.kinds, totalRow) &&
		isChecked(int(f.order[0])) && isChecked(int(f.order[len(f.order)-1])) {
		return err
	}
	for _, i := range slices.Backward(f.order) {
		if _, labelled := f.labels[int(i)]; !labelled && len(t.tail) < lastRowsMax {
			t.tail = slices.Insert(t.tail, 0, int(i))
		}
	}
	if err := t.run(); err != nil {
		return err
	}
	if err := t.settleUnclear(isChecked); err != nil {
		return err
	}
	// checkTotals must not compare these rows again, because it knows only undated totals.
	for _, r := range t.totals {
		f.kinds[r.index] = textRow
		f.note("line %d is not posted: it is the total of the rows", r.line)
		f.noteChecked("totals")
	}
	f.order = slices.DeleteFunc(f.order, func(i int32) bool { return f.kinds[i] != dataRow })
	return nil
}

// settleUnclear refuses the rows that may be totals as well as transactions, or leaves them to the
// balances. isChecked reports whether running balances check a row.
//
// --balance-rows skip does not decide about a row with an ordinary text. The option may stand in a
// rules file, and in some later statement a payment equals a sum by chance.
func (t *totalSearch) settleUnclear(isChecked func(index int) bool) error {
	var r row
	var left []unclearTotal
	var texts []string
	skips, ordinary := t.options.balanceRows == "skip", false
	for _, u := range t.unclear {
		if err := t.rows.read(u.index, &r); err != nil {
			return err
		}
		text := t.labelCell(&r)
		isOrdinary := text != "" && t.names[u.index] < maybeTotal
		switch {
		case t.kinds[u.index] == skippedRow:
		case skips && !isOrdinary:
			t.kinds[u.index] = textRow
			t.note("line %d is not posted: --balance-rows skips it", u.line)
		default:
			left, texts, ordinary = append(left, u), append(texts, text), ordinary || isOrdinary
		}
	}
	remedy := postOrSkip
	if ordinary {
		remedy = "give --balance-rows post if it is a transaction, or else " + skipRemedy(texts...)
		if skips {
			remedy += "; --balance-rows skip leaves out no row with an ordinary text, and with " +
				"post, the rows that it does leave out need skip rules too"
		}
	}
	fault := func(u unclearTotal) error {
		return t.Errorf(Cell{u.index, noColumn}, "%s; %s", u.cause, remedy)
	}
	for _, u := range left {
		if t.names[u.index] >= maybeTotal || slices.Contains(t.kinds, totalRow) ||
			t.has(roleBalance) && !isChecked(u.index) {
			return fault(u)
		} else if t.unlessBalanced == nil {
			t.unlessBalanced = fault(u)
		}
	}
	return nil
}

// labelCell returns the first cell that describes a row, or "".
func (f *File) labelCell(r *row) string {
	for _, i := range slices.Concat(f.texts, f.foundTexts, []int{f.at[roleType]}) {
		if cell := r.raw(i); cell != "" {
			return cell
		}
	}
	return ""
}

var digitRun = regexp.MustCompile(`\d+`)

// skipRemedy names the rule that skips the rows with some texts. It fits any number in them, so
// that it also serves the next statement.
func skipRemedy(texts ...string) string {
	var patterns []string
	for _, text := range texts {
		if text = strings.ReplaceAll(regexp.QuoteMeta(text), "\n", `\n`); text != "" {
			patterns = append(patterns, "^"+digitRun.ReplaceAllLiteralString(text, `\d+`)+"$")
		}
	}
	slices.Sort(patterns)
	pattern := cmp.Or(strings.Join(slices.Compact(patterns), "|"), "PATTERN")
	return `add the line "skip ` + pattern + `" to --rules`
}

const postOrSkip = "give --balance-rows post if it is a transaction, or --balance-rows skip"

// noteChecked adds a check to the list that Interpretation shows.
func (f *File) noteChecked(what string) {
	if !slices.Contains(f.checked, what) {
		f.checked = append(f.checked, what)
	}
}

// lastRowsMax is how many rows of totals can follow a table: its debits, its credits and its
// balance.
const lastRowsMax = 3
