package shell

import (
	"io"
	"slices"
	"strings"
	"time"

	"juno"
	"juno/internal/text/lazy"
)

// Limits of a table.
const (
	// sampleRowsMax is how many rows the widths of the columns are taken from. The rest of the
	// answer is printed as it comes, so that its length costs no memory.
	sampleRowsMax = 200
	// sampleTimeMax ends the sample early if the rows arrive slowly, so that the user sees
	// something.
	sampleTimeMax = 300 * time.Millisecond
	// sampleBytesMax bounds the memory of a sample of huge values.
	sampleBytesMax = 8 << 20
	// columnCutMin is the width below which no column is narrowed to fit the screen.
	columnCutMin = 8
	// columnReadable is the width that a column of up to columnWhole characters keeps if leaving
	// out other columns is enough.
	columnReadable = 16
	// columnWhole is the width up to which a column is not truncated if truncating wider ones is
	// enough. It fits most names, which, unlike a hash, are of little use if they are cut.
	columnWhole = 24
	// columnsKeptMin is the fewest columns that are kept when a table leaves out columns. A result
	// that is too wide and has at most rowsVertical rows is printed vertically instead.
	columnsKeptMin = 3
	rowsVertical   = 2
	// columnPadMax is the greatest width to which a column is padded, unless its name is wider. A
	// single value of a megabyte must not make every line that long.
	columnPadMax = 200
)

// tableColumn is one column while it is printed.
type tableColumn struct {
	name  string
	right bool // aligned to the right, as numbers are
	width int
	// times is the width of the widest date or time in the sample, or 0 if there is none.
	times int
}

// dateOrTime matches a cell that is a date, or a time with its date.
var dateOrTime = lazy.Regexp(`^\d{4}-\d\d-\d\d([T ]\d\d:\d\d[\d:.Z+-]*)?$`)

// tableCell is one value of the sample.
type tableCell struct {
	text string
	null bool
}

// tablePrinter prints aligned columns:
//
//	 name  | balance
//	-------+---------
//	 alice |    12.5
//
// If the columns do not fit, text columns are truncated, the widest first. Numbers, dates and times
// never are, since a truncated one is a different one. If that is not enough, a result of one or
// two rows is printed vertically. A longer one loses its least important columns, and … ends each
// row. If not even columnsKeptMin columns fit, it is printed vertically too.
type tablePrinter struct {
	w    io.Writer
	look look

	columns []tableColumn
	kinds   []juno.ValueKind // the kind of each column, as far as it is known
	sample  [][]tableCell    // the first rows, which decide the widths
	bytes   int              // the size of the values so far
	started time.Time
	flowing bool // the header is printed, and the widths are fixed
	// vertical, unless it is nil, prints the rows instead, because the columns do not fit.
	vertical *verticalPrinter
	hidden   int         // the number of columns that are left out
	kept     []int       // the positions of the others, if hidden > 0
	cells    []tableCell // a buffer for the current row
	line     []byte
}

func (t *tablePrinter) forPeople() bool { return true }

func (t *tablePrinter) begin(columns []juno.Column) error {
	t.columns = make([]tableColumn, len(columns))
	t.kinds = make([]juno.ValueKind, len(columns))
	for i, c := range columns {
		t.columns[i].name, t.kinds[i] = clean(c.Name), c.Kind
	}
	t.started = t.look.now()
	return nil
}

func (t *tablePrinter) row(values []juno.Value) error {
	cells := t.cells
	if !t.flowing {
		cells = make([]tableCell, len(values))
	}
	for i, v := range values {
		cells[i] = tableCell{cellText(v), v.Kind == juno.Null}
		t.bytes += len(cells[i].text)
		// An empty text does not turn a column of numbers into a column of text.
		if v.Kind != juno.Text || v.Text != "" {
			t.learn(i, v.Kind)
		}
	}
	if t.flowing {
		return t.print(cells)
	}
	t.sample = append(t.sample, cells)
	if len(t.sample) >= sampleRowsMax || t.bytes >= sampleBytesMax ||
		t.look.now().Sub(t.started) >= sampleTimeMax {
		return t.flow()
	}
	return nil
}

func (t *tablePrinter) end() error {
	if t.flowing {
		return nil
	}
	return t.flow()
}

// learn notes the kind of a value in column i of the sample. A column counts as numeric only while
// it has had nothing but numbers, NULLs and empty texts.
func (t *tablePrinter) learn(i int, k juno.ValueKind) {
	switch {
	case t.flowing, k == juno.Null:
	case t.kinds[i] == juno.Null, !numeric(k):
		t.kinds[i] = k
	case !numeric(t.kinds[i]):
		// Text came before: it stays a column of text.
	default:
		t.kinds[i] = k
	}
}

// flow ends the sample: it fixes the widths, and prints the header and the sampled rows.
func (t *tablePrinter) flow() error {
	t.flowing = true
	t.cells = make([]tableCell, len(t.columns))
	widest := make([]int, len(t.columns)) // of the values alone
	for _, row := range t.sample {
		for i, c := range row {
			widest[i] = max(widest[i], textWidth(c.text))
			if dateOrTime().MatchString(c.text) {
				t.columns[i].times = max(t.columns[i].times, len(c.text))
			}
		}
	}
	for i := range t.columns {
		c := &t.columns[i]
		c.right = numeric(t.kinds[i])
		c.width = max(widest[i], textWidth(c.name))
	}
	few := len(t.sample) <= rowsVertical
	// If truncation does not make the columns fit, print a short result vertically. For a longer
	// one, first try to leave out columns.
	if t.look.width > 0 && !t.fit(widest, false) && (few || !t.drop(widest)) {
		t.vertical = &verticalPrinter{w: t.w, look: t.look}
		t.vertical.name(t.columns)
	} else {
		for i := range t.columns {
			c := &t.columns[i]
			c.width = min(c.width, max(columnPadMax, textWidth(c.name)))
		}
		if err := t.header(); err != nil {
			return err
		}
	}
	for _, row := range t.sample {
		if err := t.print(row); err != nil {
			return err
		}
	}
	t.sample = nil
	return nil
}

// fit narrows the columns to the width of the screen, and reports whether it succeeded. widest has
// the width of each column's values. If readable is true, no column of up to columnWhole characters
// is narrowed below columnReadable.
func (t *tablePrinter) fit(widest []int, readable bool) bool {
	// A line has a blank on both sides of every column, and bars between the columns.
	excess := 3*len(t.columns) - 1 - t.look.width
	// The columns are narrowed in two passes, and first and least have each column's minimum width
	// in them. The first pass leaves the columns of up to columnWhole characters alone.
	least := make([]int, len(t.columns))
	first := make([]int, len(t.columns))
	for i, c := range t.columns {
		excess += c.width
		least[i] = min(c.width, max(c.times, columnCutMin))
		// Of a numeric column, only the name may be truncated.
		if c.right {
			least[i] = min(c.width, max(widest[i], columnCutMin))
		}
		if first[i] = least[i]; c.width <= columnWhole {
			first[i] = c.width
		}
	}
	if readable {
		for i, c := range t.columns {
			least[i] = max(least[i], min(c.width, columnReadable))
		}
	}
	return t.narrow(t.narrow(excess, first), least) <= 0
}

// drop leaves out as many columns as it takes for the others to fit. It reports whether enough of
// them stay.
func (t *tablePrinter) drop(widest []int) bool {
	all := make([]tableColumn, len(t.columns))
	for i, c := range t.columns {
		c.width = max(widest[i], textWidth(c.name))
		all[i] = c
	}
	order := byPriority(all)
	for _, readable := range []bool{true, false} { // prefer fewer columns to truncated ones
		for n := len(all) - 1; n >= columnsKeptMin; n-- {
			t.kept = slices.Sorted(slices.Values(order[:n]))
			t.columns = append(pick(all, t.kept), tableColumn{name: ellipsis, width: 1})
			if t.fit(append(pick(widest, t.kept), 1), readable) {
				t.hidden = len(all) - n
				return true
			}
		}
	}
	t.columns = all
	return false
}

// pick returns the items at some positions.
func pick[T any](items []T, positions []int) []T {
	picked := make([]T, 0, len(positions)+1)
	for _, i := range positions {
		picked = append(picked, items[i])
	}
	return picked
}

// narrow repeatedly takes one character from the widest column that is wider than its least width,
// until excess is 0. It returns the excess that remains.
func (t *tablePrinter) narrow(excess int, least []int) int {
	for excess > 0 {
		broadest := -1
		for i, c := range t.columns {
			if c.width > least[i] && (broadest < 0 || c.width > t.columns[broadest].width) {
				broadest = i
			}
		}
		if broadest < 0 {
			break
		}
		t.columns[broadest].width--
		excess--
	}
	return excess
}

func (t *tablePrinter) header() error {
	t.line = t.line[:0]
	for i, c := range t.columns {
		name := cut(c.name, c.width)
		t.cell(i, t.look.style.bold(name), textWidth(name))
	}
	t.line = append(t.line, '\n')
	for i, c := range t.columns {
		if i > 0 {
			t.line = append(t.line, '+')
		}
		t.line = append(t.line, strings.Repeat("-", c.width+2)...)
	}
	_, err := t.w.Write(append(t.line, '\n'))
	return err
}

func (t *tablePrinter) print(cells []tableCell) error {
	if t.vertical != nil {
		return t.vertical.print(cells)
	}
	if t.hidden > 0 {
		cells = append(pick(cells, t.kept), tableCell{text: ellipsis})
	}
	t.line = t.line[:0]
	for i, c := range cells {
		text := c.text
		if t.look.width > 0 && !t.columns[i].right && !dateOrTime().MatchString(text) {
			text = cut(text, t.columns[i].width)
		}
		w := textWidth(text)
		if c.null {
			text = t.look.style.dim(text)
		}
		t.cell(i, text, w)
	}
	_, err := t.w.Write(append(t.line, '\n'))
	return err
}

// cell appends the text of column i, whose width is w. The last column gets no trailing blanks,
// which would be copied along with the line.
func (t *tablePrinter) cell(i int, text string, w int) {
	c := &t.columns[i]
	if i > 0 {
		t.line = append(t.line, '|')
	}
	t.line = append(t.line, ' ')
	last := i == len(t.columns)-1
	switch {
	case c.right:
		t.line = append(append(t.line, blanks(c.width-w)...), text...)
	case last:
		t.line = append(t.line, text...)
	default:
		t.line = append(append(t.line, text...), blanks(c.width-w)...)
	}
	if !last {
		t.line = append(t.line, ' ')
	}
}
