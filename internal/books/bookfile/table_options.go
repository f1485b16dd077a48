package bookfile

import (
	"errors"
	"slices"
	"strconv"
	"strings"
)

// allColumns stands for every column in the option text.
const allColumns = "*"

// TableOptions are the named arguments of read_csv. The zero value detects everything.
type TableOptions struct {
	shared       Options // those that an import has too
	delimiter    rune
	header       *bool
	skip, footer *int
	texts        []string // names of columns
}

// Set sets an option by its name in SQL.
func (o *TableOptions) Set(name, value string) (err error) {
	switch name {
	case "decimal", "encoding", "date_order":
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
	case "skip":
		o.skip, err = lineCount(value)
	case "footer":
		o.footer, err = lineCount(value)
	case "text":
		for column := range strings.SplitSeq(value, ",") {
			o.texts = append(o.texts, strings.TrimSpace(column))
		}
	default:
		err = errors.New("no such option: there are delim, decimal, date_order, encoding, " +
			"header, skip, footer and text")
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

// keepsText reports whether the option text names a column.
func (o *TableOptions) keepsText(column string) bool {
	return slices.ContainsFunc(o.texts, func(name string) bool {
		return name == allColumns || strings.EqualFold(name, column)
	})
}
