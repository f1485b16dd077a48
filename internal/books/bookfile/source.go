package bookfile

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"golang.org/x/text/encoding/unicode"

	"juno"
	"juno/internal/books/bookfile/bankfile"
	"juno/internal/books/bookfile/plaintext"
	"juno/internal/text/lazy"
)

// A source is a file that is not a table, such as an OFX statement or a Ledger journal. It is
// converted to a table whose columns already have their roles. From there on it is treated like any
// other table, except that some checks, such as most steps of vetReading, skip it.

const (
	// sourceBytesMax bounds a source together with the files that it includes, because it is held
	// in memory.
	sourceBytesMax = 64 << 20
	// sniffBytes is how much of the beginning of a file is read to detect its format.
	sniffBytes = 64 << 10
)

// source holds what a source says beyond the cells of the table that is made from it.
type source struct {
	fields  []field  // the fields that became columns
	records []record // one for each row

	format   bankfile.Format
	bank     bool              // it is in a bank's format, and not a journal
	proven   bool              // balances confirm that every row moved its money
	late     bool              // see bankfile.Account.Late
	batches  bool              // see bankfile.File.Batches
	card     bool              // see bankfile.Account.Card
	exported bool              // it is a journal that juno export wrote
	scales   map[string]string // by currency, the decimal places that such an export declares
	// itemized holds the totals that were replaced by their payments; see bankfile.File.Itemized.
	itemized map[[2]string]bool
	// classed holds the QIF categories that have a class. The value says whether the class stays in
	// the account's name.
	classed map[string]bool
}

// field is a column that a format can have.
type field struct {
	name string
	role role
}

// record is what a row has beside its cells. See the fields of Entry for batch, statement and
// assignments.
type record struct {
	number      int    // the number of a bank's transaction in its file, from 1
	file        string // the row's file, if a journal includes it or several are joined
	tags        []Tag
	batch       Batch
	statement   *BankStatement
	assignments []Assignment
	parts       [][]string // the cells of the other sides of a split row
}

// sniff returns the beginning of a text, or "" for any other file.
func (o *Options) sniff(data *io.SectionReader) (string, error) {
	if isZip(data) {
		return "", nil
	}
	// The format shows whatever the encoding is, so invalid bytes are replaced here. An error about
	// the text is left to the reader of that format.
	start := textFile{data: data, encoding: cmp.Or(o.encoding, unicode.UTF8)}
	sniffed, err := io.ReadAll(io.LimitReader(start.open(), sniffBytes))
	if _, inText := errors.AsType[*Error](err); inText {
		err = nil
	}
	head := string(sniffed)
	// Leave out the last line of a longer file, since it is probably cut off.
	if end := strings.LastIndexByte(head, '\n'); len(head) == sniffBytes && end > sniffBytes/2 {
		head = head[:end]
	}
	return head, err
}

// readSource fills the spool from a file that is no table, and reports whether it is one.
func (f *File) readSource(data *io.SectionReader) (bool, error) {
	head, err := f.options.sniff(data)
	if err != nil {
		return false, err
	}
	if format, ok := bankfile.Detect(head); ok {
		file, err := f.parseBank(format, data, head)
		if err != nil {
			return true, err
		}
		return true, f.readBank(file)
	}
	if f.options.positional() || !plaintext.Detect(head) {
		return false, nil
	}
	left := int64(sourceBytesMax)
	text, err := f.loadText(data, "", &left)
	if err != nil {
		return true, err
	}
	f.source, f.format = new(source), "journal of Ledger or hledger"
	return true, f.readJournal(text, &left)
}

// isZip reports whether a file is an archive, such as a workbook, whose parts can look like a text.
func isZip(data *io.SectionReader) bool {
	var mark [4]byte
	_, _ = data.ReadAt(mark[:], 0)
	return string(mark[:]) == "PK\x03\x04"
}

// defaultEncoding matches what programs declare when they do not know.
var defaultEncoding = lazy.Regexp(`(?i)utf|ascii`)

// loadText decodes a file, and subtracts its size from *left, the bytes that the limit still
// allows. declared is the encoding that the file names for itself, or "". Banks declare one
// encoding and write UTF-8, so the declaration counts only for a text that is not UTF-8, and only
// if --encoding names no other.
func (f *File) loadText(data *io.SectionReader, declared string, left *int64) (string, error) {
	if *left -= data.Size(); *left < 0 {
		return "", fmt.Errorf("a file in this format has at most %d MiB, with those that it "+
			"includes: split it, or import it as CSV", sourceBytesMax>>20)
	}
	t := f.options.textOf(data)
	text, err := t.readAll()
	named := cmp.Or(f.options.encodingName, nameOfEncoding(nil)) != nameOfEncoding(nil)
	if err != nil && !named && !defaultEncoding().MatchString(declared) {
		t.encoding, _ = namedEncoding(declared) // an unknown name gives the same error again
		text, err = t.readAll()
	}
	if err != nil {
		return "", err
	}
	return text, f.rows.ctx.Err()
}

// sourceTable collects the rows of a source.
type sourceTable struct {
	*File
	used []int // the indexes of the fields that are columns
}

// newTable begins the table of a source and writes its header. It applies --columns to fields, and
// makes a column of each field that has a role and for which filled is true.
func (f *File) newTable(fields []field, filled func(i int) bool) (*sourceTable, error) {
	t := &sourceTable{File: f}
	var names []string
	for _, c := range fields {
		names = append(names, c.name)
	}
	fields = slices.Clone(fields)
	for _, o := range f.options.columns {
		at := slices.IndexFunc(names, func(name string) bool { return sameName(o.name, name) })
		if at < 0 {
			return nil, fmt.Errorf("in this format --columns takes NAME=ROLE, with the names %s",
				strings.Join(names, ", "))
		}
		fields[at].role = o.role
	}
	names = nil
	for i, c := range fields {
		if c.role != roleNone && filled(i) {
			t.used, names = append(t.used, i), append(names, c.name)
			f.source.fields = append(f.source.fields, c)
		}
	}
	// Row 0 is the header, which has an empty record.
	f.source.records, f.widths = []record{{}}, []uint16{uint16(len(names))}
	return t, f.rows.add(1, names)
}

// ignores reports whether --columns takes the role from a field.
func (o *Options) ignores(name string) bool {
	return slices.ContainsFunc(o.columns, func(c columnOption) bool {
		return c.role == roleNone && sameName(c.name, name)
	})
}

// cells returns the values of the fields that are columns.
func (t *sourceTable) cells(values []string) []string {
	cells := make([]string, len(t.used))
	for i, at := range t.used {
		cells[i] = values[at]
	}
	return cells
}

// add adds a row with the values of all fields. If the row is blank, the spool drops it, and its
// record is dropped too.
func (t *sourceTable) add(line int, values []string, r record) error {
	n := t.rows.count()
	err := t.rows.add(line, t.cells(values))
	if fault, ok := errors.AsType[*Error](err); ok {
		t.source.locate(fault, r)
	}
	if t.rows.count() > n {
		t.source.records, t.widths = append(t.source.records, r), append(t.widths, t.widths[0])
	}
	return err
}

// placeSource is findLayout for a source.
func (f *File) placeSource() error {
	var header row
	if err := f.rows.read(0, &header); err != nil {
		return err
	}
	f.first, f.header = 1, slices.Clone(header.cells)
	for i, c := range f.source.fields {
		given := column{meaning: meaning{c.role, i}, name: c.name, given: true}
		f.columns = append(f.columns, given)
	}
	return f.assignRoles(&header)
}

// locate rewrites the position in e for a source, which has no columns: it names the field, and the
// file or the transaction.
func (s *source) locate(e *Error, r record) {
	if e.Column > 0 && e.Column <= len(s.fields) {
		e.Name = s.fields[e.Column-1].name
	}
	switch e.Column = 0; {
	case r.file != "":
		e.File = r.file
	case r.number > 0:
		e.Within = fmt.Sprintf(", transaction %d", r.number)
	}
}

// withRecord wraps add, which adds a row to an entry, so that the entry also gets what the row's
// record has: tags, batch, statement, assignments and split parts. It also replaces b.visit.
func (b *builder) withRecord(add func(*row) error) func(*row) error {
	visit := b.visit
	b.visit = func(b *builder) error {
		first := &b.source.records[b.indexes[0]]
		b.entry.Batch, b.entry.Statement = first.batch, first.statement
		b.entry.Assignments = first.assignments
		for _, tag := range first.tags {
			named := func(t Tag) bool { return t.Name == tag.Name }
			b.entry.Tags = append(slices.DeleteFunc(b.entry.Tags, named), tag)
		}
		return visit(b)
	}
	return func(r *row) error {
		if parts := b.source.records[r.index].parts; len(parts) > 0 {
			return b.addSplit(r, parts)
		}
		return add(r)
	}
}

// isProven reports whether the source's balances confirm that every row moved money, so that no row
// can be a balance. Interim reports at the end may be an exception; see bankfile.Account.Proven.
func (s *source) isProven() bool { return s != nil && s.proven }

// HasBankIDs reports whether the references come from the ids of a bank's own format. Such a file
// is expected to list every row of the days that it covers.
func (f *File) HasBankIDs() bool { return f.source != nil && f.source.bank && f.uniqueIDs }

// Itemizes reports whether a statement's row with this day and total was replaced by the single
// payments from one of the bank's reports.
func (f *File) Itemizes(day Date, total juno.Amount) bool {
	return f.source != nil && f.source.itemized[[2]string{day.String(), total.String()}]
}

// Scale returns what an export says of a currency: its decimal places, "any", or "".
func (f *File) Scale(currency string) string {
	if f.source == nil {
		return ""
	}
	return f.source.scales[currency]
}
