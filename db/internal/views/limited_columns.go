package views

import (
	"errors"
	"sync/atomic"

	"juno"
	"juno/db/internal/columns"
)

// permitted is the set of block columns that the expressions of a limited reader may read. A
// statement that uses another column gets it from rows instead. Reverses is such a column: only the
// state tells whether it names another client's group.
const permitted columns.Set = 1<<columns.LogIndex | 1<<columns.Op | 1<<columns.Entry |
	1<<columns.CommittedAt | 1<<columns.Date | 1<<columns.SourceName | 1<<columns.TargetName |
	1<<columns.Kind | 1<<columns.Account | 1<<columns.Side | 1<<columns.Currency |
	1<<columns.Actor | 1<<columns.Reference | 1<<columns.Memo | 1<<columns.TagsJSON |
	1<<columns.Captures | 1<<columns.TagKey | 1<<columns.TagValue | 1<<columns.Amount |
	columns.Links

// errNotPermitted is the error of reading a column that is not permitted.
var errNotPermitted = errors.New("db: a limited reader gets this column only from rows")

// Columns implements columns.Source with the rows of the scope and the permitted columns.
func (l *limitedView) Columns(table columns.Table, from, to juno.Index) (columns.Scan, error) {
	scan, err := l.v.wholeColumns(l, table, from, to)
	if scan == nil {
		return nil, err
	}
	return scan.(*scopedScan).redacted(), nil
}

// maskedNames is the part of a dictionary that a reader sees. Its codes are one more than the
// stored ones. The code 0 stands for all other names, and its text is empty.
type maskedNames struct {
	all  columns.Dictionary
	sees func(string) bool
	// known caches shown, indexed by the stored code: the shown code plus 1, or 0 if it is not
	// computed yet. It is filled lazily, since a page of results meets few names.
	known []atomic.Uint32
}

func maskNames(all columns.Dictionary, sees func(string) bool) *maskedNames {
	return &maskedNames{all, sees, make([]atomic.Uint32, all.Len())}
}

// shown returns the code that the reader gets for a stored code.
func (d *maskedNames) shown(stored uint32) (code uint32) {
	if known := d.known[stored].Load(); known != 0 {
		return known - 1
	}
	if d.sees(d.all.Text(stored)) {
		code = stored + 1
	}
	d.known[stored].Store(code + 1)
	return code
}

// Len implements columns.Dictionary.
func (d *maskedNames) Len() int { return 1 + len(d.known) }

// Text implements columns.Dictionary.
func (d *maskedNames) Text(code uint32) string {
	if code == 0 || d.shown(code-1) == 0 {
		return ""
	}
	return d.all.Text(code - 1)
}

// Code implements columns.Dictionary.
func (d *maskedNames) Code(text string) (uint32, bool) {
	if code, ok := d.all.Code(text); ok && d.shown(code) != 0 {
		return code + 1, true
	}
	return 0, text == ""
}

// recode appends to out the shown code of each stored code.
func (d *maskedNames) recode(out, stored []uint32) []uint32 {
	for _, code := range stored {
		out = append(out, d.shown(code))
	}
	return out
}

// rows appends to out the numbers of the rows whose stored code belongs to a name that the reader
// sees.
func (d *maskedNames) rows(out, stored []uint32) []uint32 {
	const hidden = 1 // the value of known for the shown code 0
	for row, code := range stored {
		if d.known[code].Load() != hidden && d.shown(code) != 0 {
			out = append(out, uint32(row))
		}
	}
	return out
}

// redactedScan is a scopedScan without the names of other clients, and with only the permitted
// columns.
type redactedScan struct{ *scopedScan }

func (s *scopedScan) redacted() redactedScan { return redactedScan{s} }

// Has implements columns.PartialScan.
func (s redactedScan) Has(set columns.Set) bool { return set&^permitted == 0 }

// Dictionary implements columns.Scan.
func (s redactedScan) Dictionary(c columns.Column) columns.Dictionary {
	if c == columns.Actor {
		return s.clients
	}
	return s.scopedScan.Dictionary(c)
}

// NewReader implements columns.Scan.
func (s redactedScan) NewReader() columns.Reader { return s.redact(s.scopedScan.NewReader()) }

func (s redactedScan) redact(scoped columns.Reader) columns.Reader {
	return &redactedReader{Reader: scoped, clients: s.clients}
}

// redactedReader reads the blocks of a redactedScan.
type redactedReader struct {
	columns.Reader
	clients *maskedNames
	batch   columns.Batch
}

// Read implements columns.Reader.
func (r *redactedReader) Read(block int, set columns.Set) (*columns.Batch, error) {
	if set&^permitted != 0 {
		return nil, errNotPermitted
	}
	b, err := r.Reader.Read(block, set)
	if err != nil || !set.Has(columns.Actor) {
		return b, err
	}
	actors := r.clients.recode(r.batch.Codes[columns.Actor][:0], b.Codes[columns.Actor])
	r.batch = *b
	r.batch.Codes[columns.Actor] = actors
	return &r.batch, nil
}
