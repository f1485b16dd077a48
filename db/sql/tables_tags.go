package sql

import (
	"juno"
	"juno/db/internal/books"
	"juno/internal/command/journal"
)

// withTags adds the hidden column tags to the table transfers or postings. The column is read from
// the view's journal, so a source needs no further code, and a scan without the column costs
// nothing more.
func withTags[R any](t *tableInfo, entryOf func(*R) (juno.Index, uint32)) *tableInfo {
	open, column := t.open, len(t.columns)
	t.columns = append(t.columns, columnInfo{
		name: "tags", kind: kindText, hidden: true, needs: needTags,
		doc: "tags of the journal entry as a JSON object; NULL: it has none",
	})
	t.open = func(r *run, s *scan) (reader, error) {
		rows, err := open(r, s)
		if err != nil || s.omits(needTags) {
			return rows, err
		}
		return &taggedRows[R]{viewRows: rows.(*viewRows[R]), entryOf: entryOf, place: column}, nil
	}
	return t
}

// taggedRows reads such a table with that column.
type taggedRows[R any] struct {
	*viewRows[R]
	entryOf func(*R) (juno.Index, uint32)
	place   int // the position of the column tags
	// tags holds the tags of the journal entries in the log entry index, by their position in its
	// command.
	index juno.Index
	tags  map[uint32]string
}

func (r *taggedRows[R]) next() (bool, error) {
	if ok, err := r.viewRows.next(); !ok || err != nil {
		return false, err
	}
	index, _ := r.entryOf(r.row)
	source, hasJournal := r.view.View.(bookView)
	if index == r.index || !hasJournal {
		return true, nil
	}
	entries, err := source.Journal(Range{From: index, To: index + 1},
		books.EntryScan{NoReversedBy: true, NoRefunded: true, NoReverses: true, NoCaptures: true})
	if err != nil {
		return false, err
	}
	defer entries.Close()
	r.index, r.tags = index, map[uint32]string{}
	for {
		e, err := entries.Next()
		if e == nil || err != nil {
			return err == nil, err
		}
		r.tags[e.Entry] = string(journal.AppendTagsJSON(nil, e.Tags))
	}
}

func (r *taggedRows[R]) column(i int, out *result) {
	if i != r.place {
		r.viewRows.column(i, out)
		return
	}
	_, entry := r.entryOf(r.row)
	out.text(r.tags[entry])
}
