package importer

import (
	"encoding/csv"
	"errors"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"

	"juno/internal/books/bookfile"
	"juno/internal/text/textfile"
)

// decisionsBytesMax bounds a file of decisions, which is read into memory. Rows whose verdict stays
// can be left out of it.
const decisionsBytesMax = 64 << 20

// headerLinesMax is how many lines are searched for the header.
const headerLinesMax = 20

// ErrNoPlan says that a file cannot be read as a plan at all.
var ErrNoPlan = errors.New("no plan")

// Decisions are the verdicts of a plan that the user has edited.
type Decisions struct {
	name  string
	byRow map[string]*decision
	all   []*decision
}

// decision is one row of an edited plan.
type decision struct {
	line       int    // of the file of decisions
	row, state string // the two parts of the key: the row, and its state when the plan was written
	verdict    verdict
	entries    []string // labels, sorted
}

var (
	// A key is written by rowKey and keyStates, such as r7-0a1b2c3d-4e5f6a7b.
	keyPattern = regexp.MustCompile(`^((?:r[0-9]+|opening)-[0-9a-f]{8})-([0-9a-f]{8})$`)
	// A label is #12 or #12/1. The # is optional, and #12/0 is the same as #12.
	labelPattern = regexp.MustCompile(`^#?([0-9]+)(?:/0|(/[0-9]+))?$`)
)

// ReadDecisions reads a plan as a spreadsheet saves it: in Unicode or a code page, with commas,
// semicolons, tabs or vertical bars, and with rows and columns in any order. name is for messages.
func ReadDecisions(name string, r io.Reader) (*Decisions, error) {
	text, err := decisionsText(r)
	if err != nil {
		return nil, fmt.Errorf("%s is %w: %w", name, ErrNoPlan, err)
	}
	d := &Decisions{name: name, byRow: map[string]*decision{}}
	table := bookfile.NewTableReader(text)
	if columns, found := findHeader(table); found {
		return d, d.read(table, columns)
	}
	return nil, fmt.Errorf("%s is %w: it has no header with the columns verdict, entries and "+
		"key; edit a file that --plan has written", name, ErrNoPlan)
}

func decisionsText(r io.Reader) (string, error) {
	data, err := io.ReadAll(io.LimitReader(r, decisionsBytesMax+1))
	switch {
	case err != nil:
		return "", err
	case len(data) > decisionsBytesMax:
		return "", fmt.Errorf("decisions have at most %d MiB: remove the rows whose verdict stays",
			decisionsBytesMax>>20)
	// A workbook is a zip archive, and begins with this signature.
	case len(data) > 4 && string(data[:4]) == "PK\x03\x04":
		return "", errors.New("it is a workbook: save it as CSV")
	}
	// The columns that are read are ASCII, so a code page needs no conversion.
	text, err := textfile.Decode(data)
	text = strings.TrimSuffix(text, "\x1a") // the Ctrl-Z with which DOS programs end a file
	return strings.NewReplacer("\r\n", "\n", "\r", "\n").Replace(text), err
}

// plainCell returns a cell in lower case, without the quotes, equals signs and invisible characters
// that spreadsheets put around a value.
func plainCell(cell string) string {
	return strings.ToLower(strings.Trim(cell, " \t'\"=\u00a0\ufeff\u200b"))
}

// findHeader returns the places of the columns verdict, entries and key.
func findHeader(table *csv.Reader) (columns [3]int, found bool) {
	for range headerLinesMax {
		record, err := table.Read()
		for i, name := range [...]string{"verdict", "entries", "key"} {
			columns[i] = slices.IndexFunc(record, func(cell string) bool {
				return plainCell(cell) == name
			})
		}
		if err != nil || slices.Min(columns[:]) >= 0 {
			return columns, err == nil
		}
	}
	return columns, false
}

// read reads the rows after the header. columns is the result of findHeader.
func (d *Decisions) read(table *csv.Reader, columns [3]int) error {
	for {
		record, err := table.Read()
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err != nil {
			return fmt.Errorf("%s: %w", d.name, err)
		}
		var cells [3]string
		for i, column := range columns {
			if column < len(record) {
				cells[i] = plainCell(record[column])
			}
		}
		line, _ := table.FieldPos(0)
		if cells[0]+cells[2] == "" || cells[2] == "key" { // a remark, a total or the header again
			continue
		}
		if err := d.add(&decision{line: line}, cells[0], cells[1], cells[2]); err != nil {
			return err
		}
	}
}

// add checks the cells verdict, entries and key of one row, and records its decision.
func (d *Decisions) add(row *decision, word, entries, key string) error {
	parts := keyPattern.FindStringSubmatch(key)
	if parts == nil {
		return d.errorf(row, "the key %.40q is not as --plan wrote it: copy it from the plan", key)
	}
	row.row, row.state, row.verdict = parts[1], parts[2], verdict(word)
	if other := d.byRow[row.row]; other != nil {
		return d.errorf(row, "line %d has the same key: remove one of them", other.line)
	}
	d.byRow[row.row], d.all = row, append(d.all, row)
	switch row.verdict {
	case verdictKnown, verdictPost, verdictSkip, verdictReview:
		return nil
	case verdictLink:
	default:
		return d.errorf(row, "the verdict is %.40q: write link, post, skip, known or review", word)
	}
	isSeparator := func(r rune) bool { return strings.ContainsRune(" ,;+\n\u00a0", r) }
	for label := range strings.FieldsFuncSeq(entries, isSeparator) {
		parts := labelPattern.FindStringSubmatch(label)
		if parts == nil {
			return d.errorf(row, "%.40q is no entry: write its log index, such as #12", label)
		}
		row.entries = append(row.entries, "#"+parts[1]+parts[2])
	}
	if len(row.entries) == 0 {
		return d.errorf(row, "a link needs entries: write their log indexes, such as #12 #15")
	}
	slices.Sort(row.entries)
	return nil
}

func (d *Decisions) errorf(row *decision, format string, args ...any) error {
	return fmt.Errorf("%s, line %d: %s", d.name, row.line, fmt.Sprintf(format, args...))
}
