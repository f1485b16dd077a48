package bookfile

import (
	"errors"
	"maps"
	"slices"
	"strconv"
	"strings"
)

// allColumns stands for every column in the option text.
const allColumns = "*"

// TableOptions are the named arguments of read_csv. The zero value detects everything. header, skip
// and footer are nil unless they are given. skip is a number of lines at the top, and footer a
// number of rows at the bottom.
type TableOptions struct {
	shared          Options // the options that an import has too
	delimiter       rune
	header          *bool
	nullPadding     bool // the cells that a row lacks are its last ones
	skip, footer    *int
	texts, numerics optionList   // names of columns
	nulls           optionList   // cells that mean NULL
	omitted         map[int]bool // by line
}

// optionList is the value of an option that has commas between its items.
type optionList []string

func (l *optionList) add(value string) {
	for item := range strings.SplitSeq(value, ",") {
		*l = append(*l, strings.TrimSpace(item))
	}
}

func (l *optionList) has(item string) bool {
	return slices.ContainsFunc(*l, func(s string) bool { return strings.EqualFold(s, item) })
}

// Set sets an option by its name in SQL.
func (o *TableOptions) Set(name, value string) (err error) {
	switch name {
	case "decimal", "encoding", "date_order", "sheet":
		err = o.shared.Set(strings.ReplaceAll(name, "_", "-"), value)
	case "delim":
		runes := []rune(strings.ReplaceAll(value, `\t`, "\t"))
		if len(runes) != 1 || strings.ContainsAny(value, "\"\r\n\ufffd") {
			return errors.New(`want one character, such as ';' or '\t'`)
		}
		o.delimiter = runes[0]
	case "header":
		o.header = new(bool)
		*o.header, err = Switch(value)
	case "null_padding":
		o.nullPadding, err = Switch(value)
	case "skip":
		o.skip, err = lineCount(value)
	case "footer":
		o.footer, err = lineCount(value)
	case "text":
		o.texts.add(value)
	case "numeric":
		o.numerics.add(value)
	case "nullstr":
		o.nulls.add(value)
	case "omit":
		err = o.omit(value)
	default:
		err = errors.New("no such option: there are delim, decimal, date_order, encoding, " +
			"header, skip, footer, omit, null_padding, nullstr, numeric, text and sheet")
	}
	return err
}

func lineCount(value string) (*int, error) {
	n, err := strconv.Atoi(value)
	if err != nil || n < 0 {
		return nil, errors.New("want a number of lines")
	}
	return &n, nil
}

func (o *TableOptions) headerless() bool { return o.header != nil && !*o.header }

func (o *TableOptions) leavesOut(line int) bool {
	return o.skip != nil && line <= *o.skip || o.omitted[line]
}

func (o *TableOptions) omit(value string) error {
	o.omitted = map[int]bool{}
	for item := range strings.SplitSeq(value, ",") {
		line, err := strconv.Atoi(strings.TrimSpace(item))
		if err != nil || line < 1 {
			return errors.New("want line numbers, such as '4, 9'")
		}
		o.omitted[line] = true
	}
	return nil
}

func (o *TableOptions) isText(column string) bool {
	return o.texts.has(column) || o.texts.has(allColumns)
}

// omitOption spells the option omit for some lines, and for those that it names already.
func (t *tableReader) omitOption(lines ...int) string {
	lines = slices.AppendSeq(slices.Clone(lines), maps.Keys(t.given.omitted))
	slices.Sort(lines)
	var items []string
	for _, line := range slices.Compact(lines) {
		items = append(items, strconv.Itoa(line))
	}
	if len(items) == 1 {
		return "omit => " + items[0]
	}
	return "omit => '" + strings.Join(items, ", ") + "'"
}
