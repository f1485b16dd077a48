package sql

import (
	"juno"
	"juno/db/internal/books"
	"juno/db/internal/columns"
	"juno/internal/command/journal"
)

// withTags adds the hidden column tags to the table transfers or postings. The column is read from
// the view's journal, so a source needs no further code, and a scan without the column costs
// nothing more.
func withTags[R any](t *tableInfo, entryOf func(*R) (juno.Index, uint32)) *tableInfo {
	open, column := t.open, len(t.columns)
	t.indexesTags = true
	t.columns = append(t.columns, columnInfo{
		name: "tags", kind: kindText, hidden: true, needs: needTags,
		doc: "tags of the journal entry as a JSON object; NULL: it has none",
	})
	t.open = func(r *run, s *scan) (reader, error) {
		rows, err := open(r, s)
		if err != nil || s.omits(needTags) {
			return rows, err
		}
		tagged := &taggedRows[R]{viewRows: rows.(*viewRows[R]), entryOf: entryOf, place: column}
		tagged.tags.source, _ = tagged.view.View.(bookView)
		// Only a scan of column blocks is long enough for entryTags to read the journal alongside.
		if _, ok := tagged.cursor.(columns.Cursor); ok {
			tagged.tags.long, tagged.tags.lookupsMin = s.Range, r.limits.RowsMin/4
		}
		return tagged, nil
	}
	return t
}

// taggedRows reads such a table with that column.
type taggedRows[R any] struct {
	*viewRows[R]
	entryOf func(*R) (juno.Index, uint32)
	place   int // the position of the column tags
	tags    entryTags
}

func (r *taggedRows[R]) next() (bool, error) {
	if ok, err := r.viewRows.next(); !ok || err != nil {
		return false, err
	}
	index, _ := r.entryOf(r.row)
	err := r.tags.load(index)
	return err == nil, err
}

func (r *taggedRows[R]) column(i int, out *result) {
	if i != r.place {
		r.viewRows.column(i, out)
		return
	}
	_, entry := r.entryOf(r.row)
	out.text(r.tags.of(entry))
}

func (r *taggedRows[R]) close() {
	r.tags.close()
	r.viewRows.close()
}

// entryTags reads the tags of one log entry after the other. It begins by looking each entry up. If
// a scan of column blocks asks for many entries, it reads the journal's blocks alongside instead.
type entryTags struct {
	source bookView // nil if the view has no journal
	// texts holds the tags of the journal entries in the log entry index, by their position in its
	// command.
	index juno.Index
	texts []string

	// long is the range of a scan of column blocks, which asks for the entries in the direction of
	// that range. For any other scan it is empty.
	long Range
	// lookups counts the entries that were looked up singly. The first lookupsMin always are.
	lookups, lookupsMin int
	// journal is the cursor over the rest of long, or nil. ahead is its current entry.
	journal Cursor[books.Entry]
	ahead   *books.Entry
}

// entriesPerTagLookup is how many entries of the journal's blocks are read in the time of one
// lookup.
const entriesPerTagLookup = 256

// load makes a log entry the current one.
func (t *entryTags) load(index juno.Index) error {
	if index == t.index || t.source == nil {
		return nil
	}
	t.index, t.texts = index, t.texts[:0]
	if t.journal != nil {
		return t.advance()
	}
	// passed is how many log entries the scan has covered. If lookups are still few, or rare among
	// those entries, read only this entry. Otherwise keep a cursor over the rest.
	rest, passed := Range{From: index, To: t.long.To}, index-t.long.From
	if t.long.Descending {
		rest, passed = Range{From: t.long.From, To: index + 1, Descending: true}, t.long.To-index
	}
	t.lookups++
	if t.long.To == 0 || t.lookups <= t.lookupsMin || int(passed) > t.lookups*entriesPerTagLookup {
		rest = Range{From: index, To: index + 1}
		defer t.close()
	}
	if err := t.open(rest); err != nil {
		return err
	}
	return t.advance()
}

func (t *entryTags) open(r Range) error {
	entries, err := t.source.Journal(r,
		books.EntryScan{NoReversedBy: true, NoRefunded: true, NoReverses: true, NoCaptures: true})
	if err != nil {
		return err
	}
	if blocks, ok := entries.(columns.Cursor); ok {
		blocks.Narrow(1<<columns.TagsJSON, nil)
	}
	t.journal = entries
	t.ahead, err = entries.Next()
	return err
}

// advance moves the cursor past the current log entry, and keeps the tags of that entry.
func (t *entryTags) advance() (err error) {
	for ; t.ahead != nil && err == nil; t.ahead, err = t.journal.Next() {
		switch e := t.ahead; {
		case e.LogIndex == t.index:
			for int(e.Entry) >= len(t.texts) {
				t.texts = append(t.texts, "")
			}
			t.texts[e.Entry] = string(journal.AppendTagsJSON(nil, e.Tags))
		// The cursor has passed the current entry, in the direction of the scan.
		case e.LogIndex > t.index != t.long.Descending:
			return nil
		}
	}
	return err
}

// of returns the tags of a journal entry of the current log entry, or "" if it has none.
func (t *entryTags) of(entry uint32) string {
	if int(entry) >= len(t.texts) {
		return ""
	}
	return t.texts[entry]
}

func (t *entryTags) close() {
	if t.journal != nil {
		t.journal.Close()
		t.journal = nil
	}
}
