package views

import (
	"bytes"
	"unsafe"

	"juno"
	"juno/db/internal/columns"
	"juno/internal/access/budget"
	"juno/internal/command/journal"
)

// Blocks have the tags that an entry was posted with. A scan applies the changes that the verb Tag
// has made up to its view, and for the table journal_tags makes a row of each tag.

// tagScan is a scan of Journal or Tags. It wraps a scan of the stored Journal.
type tagScan struct {
	columns.Scan
	table  columns.Table
	later  *laterTags
	memory *budget.Account
	// key is the key of the wanted tags, or empty for all. needle is a text that the JSON of every
	// entry with such a tag contains.
	key    string
	needle []byte
}

// newTagScan takes ownership of a scan that covers the given number of log entries. It returns nil
// if the log is faster to read, or if there is no memory for the later tags.
func (v *View) newTagScan(
	stored columns.Scan, table columns.Table, entries juno.Index,
) (columns.Scan, error) {
	// Blocks can be used only with all later tags in memory. Reading those pays off unless there
	// are far more of them than entries to scan.
	if ok, err := v.readLaterTags(entries * PointCost); !ok {
		stored.Close()
		return nil, err
	}
	return &tagScan{Scan: stored, table: table, later: &v.later.laterTags, memory: v.memory}, nil
}

// Only implements columns.TagScan.
func (s *tagScan) Only(key, value string) {
	// Cut the object {"key":"value"} down to key":"value". If any value is wanted, the closing
	// quote goes too.
	text := journal.AppendTagsJSON(nil, []journal.Tag{{Key: key, Value: value}})
	s.key, s.needle = key, text[len(`{"`):len(text)-len("}")]
	if value == "" {
		s.needle = s.needle[:len(s.needle)-len(`"`)]
	}
}

// Summary implements columns.Scan.
func (s *tagScan) Summary(block int) *columns.Summary {
	summary := s.Scan.Summary(block)
	summary.Estimated = s.table == columns.Tags
	return summary
}

// NewReader implements columns.Scan.
func (s *tagScan) NewReader() columns.Reader {
	return &tagReader{Reader: s.Scan.NewReader(), scan: s, held: budget.Buffer{Account: s.memory}}
}

// tagReader reads the blocks of a tagScan.
type tagReader struct {
	columns.Reader
	scan *tagScan
	held budget.Buffer

	batch columns.Batch
	// retagged is the column TagsJSON with the later tags applied.
	retagged columns.Texts
	tags     []journal.Tag
	// keys and values are the tags of the block that cutTags has split last. cut is the number of
	// that block plus 1, or 0 for none. entries gives the row of journal that each tag belongs to.
	cut          int
	keys, values columns.Texts
	entries      []uint32
}

// Read implements columns.Reader. For the table Tags, it repeats the columns of a journal row for
// each of its tags.
func (r *tagReader) Read(block int, set columns.Set) (*columns.Batch, error) {
	if r.scan.table == columns.Journal {
		return r.readJournal(block, set)
	}
	// The JSON is read only if the block's tags are not split yet.
	stored := set &^ (1<<columns.TagsJSON | 1<<columns.Reverses | 1<<columns.Captures |
		1<<columns.Mark)
	b, err := r.readJournal(block, stored|when(r.cut != block+1, columns.TagsJSON))
	if err != nil {
		return nil, err
	}
	if r.cut != block+1 {
		r.cut = block + 1
		r.cutTags(b)
	}
	out := &r.batch
	// The mask selects the columns before TagsJSON, which a tag shares with its journal entry.
	out.Gather(b, set&(1<<columns.TagsJSON-1), r.entries)
	out.Texts[columns.TagKey], out.Texts[columns.TagValue] = r.keys, r.values
	size := out.Bytes() + cap(r.keys.Bytes) + cap(r.values.Bytes) + 4*cap(r.entries)
	return out, r.held.Grow(int64(size + cap(r.retagged.Bytes)))
}

// cutTags splits the JSON of each row into its tags, and keeps the wanted ones.
func (r *tagReader) cutTags(b *columns.Batch) {
	r.keys.Reset()
	r.values.Reset()
	r.entries = r.entries[:0]
	for row := range b.Rows {
		text := b.Texts[columns.TagsJSON].At(row)
		if !bytes.Contains(text, r.scan.needle) {
			continue
		}
		key, value, rest, ok := journal.CutTagJSON(text)
		for ; ok; key, value, rest, ok = journal.CutTagJSON(rest) {
			if r.scan.key != "" && string(key) != r.scan.key {
				continue
			}
			r.keys.Add(key)
			r.values.Add(value)
			r.entries = append(r.entries, uint32(row))
		}
	}
}

// readJournal reads a block of Journal with the tags as they are at the view.
func (r *tagReader) readJournal(block int, set columns.Set) (*columns.Batch, error) {
	// The stored block is right as it is if no later tag can affect what the caller reads.
	if s := r.scan; !set.Has(columns.TagsJSON) || len(s.later.keys) == 0 ||
		s.key != "" && !s.later.keys[s.key] {
		return r.Reader.Read(block, set)
	}
	stored, err := r.Reader.Read(block, set|1<<columns.Reference|1<<columns.Actor)
	if err != nil {
		return nil, err
	}
	b, actors := *stored, r.scan.Dictionary(columns.Actor)
	// Copy the column. The new JSON of a row is appended to its bytes, and the row is pointed
	// there.
	old, all := &stored.Texts[columns.TagsJSON], &r.retagged
	all.Bytes = append(all.Bytes[:0], old.Bytes...)
	all.Starts, all.Ends = append(all.Starts[:0], old.Starts...), append(all.Ends[:0], old.Ends...)
	for row := range b.Rows {
		reference := b.Texts[columns.Reference].At(row)
		later := r.scan.later.of(journal.Name{
			Reference: unsafe.String(unsafe.SliceData(reference), len(reference)),
			Client:    actors.Text(b.Codes[columns.Actor][row]),
		})
		if later != nil {
			r.tags, all.Starts[row] = appendTags(r.tags[:0], old.At(row)), uint32(len(all.Bytes))
			all.Bytes = journal.AppendTagsJSON(all.Bytes, retagged(r.tags, later))
			all.Ends[row] = uint32(len(all.Bytes))
		}
	}
	b.Texts[columns.TagsJSON] = r.retagged
	return &b, r.held.Grow(int64(cap(r.retagged.Bytes) + 8*b.Rows))
}

// Close implements columns.Reader.
func (r *tagReader) Close() {
	r.Reader.Close()
	r.held.Release()
}
