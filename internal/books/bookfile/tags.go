package bookfile

import (
	"maps"
	"slices"
	"strings"

	"juno"
	"juno/internal/command/journal"
	"juno/internal/command/syntax"
)

// tagging says how a column gives tags, which are pairs of a key and a value that the ledger keeps
// with an entry. It is independent of the column's role, so that the column of the date can also
// keep its time, and no tag changes an amount or a reference.
type tagging uint8

const (
	noTags     tagging = iota
	oneTag             // the column's name is the key
	objectTags         // each cell is a JSON object
)

// taggingNames spells the taggings for --columns.
var taggingNames = [...]string{oneTag: "tag", objectTags: "tags"}

// foreignPrefix is put before a key from a tag column that is one of ownTags, the keys that the
// import sets itself. It recognizes rows by some of them. For example, "type" becomes
// "source.type".
const foreignPrefix = "source."

// closingTag gets the prefix too, except in an export of Juno. The income statement leaves out an
// entry with that tag, while another program's column may mean the closing date of a house.
const closingTag = "closing"

func (o *Options) hasTagColumns() bool {
	return slices.ContainsFunc(o.columns, func(c columnOption) bool { return c.tagging != noTags })
}

// addTags adds to the current entry the tags from the tag columns of all its rows. It runs after
// the import has set its own tags.
func (b *builder) addTags() error {
	if !b.options.hasTagColumns() {
		return nil
	}
	r := &b.tagged
	for _, index := range b.indexes {
		if err := b.rows.read(int(index), r); err != nil {
			return err
		}
		for i := range r.cells {
			if err := b.addTagsOf(r, i); err != nil {
				return err
			}
		}
	}
	return nil
}

// addTagsOf adds the tags that cell i of r gives.
func (b *builder) addTagsOf(r *row, i int) error {
	c, cell := &b.columns[i], r.text(i)
	switch {
	// PHP writes an empty object as [].
	case c.tagging == noTags, cell == "",
		c.tagging == objectTags && (isNull(cell) || strings.Join(strings.Fields(cell), "") == "[]"):
		return nil
	case c.tagging == oneTag && c.name == "":
		return b.fault(r, i, "the key of a tag is the name of its column: give the file a header")
	case c.tagging == oneTag:
		return b.mergeTag(r, i, c.name, cell)
	}
	tags, err := syntax.Tags(cell)
	if err != nil {
		return b.fault(r, i, "%v", err)
	}
	for _, key := range slices.Sorted(maps.Keys(tags)) {
		if err := b.mergeTag(r, i, key, tags[key]); err != nil {
			return err
		}
	}
	return nil
}

// mergeTag adds a tag to the entry. If the key has a different value already, as it may from
// another posting, the new value is appended as a further line.
func (b *builder) mergeTag(r *row, column int, key, value string) error {
	if err := juno.CheckName(key); err != nil {
		return b.fault(r, column, "not the key of a tag: %v", err)
	}
	if slices.Contains(ownTags, key) || key == closingTag && !b.Exported {
		key = foreignPrefix + key
	}
	tags := b.entry.Tags
	at := slices.IndexFunc(tags, func(t Tag) bool { return t.Name == key })
	if at < 0 {
		b.tag(key, value)
	} else if value != "" && !strings.Contains("\n"+tags[at].Value+"\n", "\n"+value+"\n") {
		tags[at].Value += "\n" + value
	}
	// The import splits a long value into several tags, so each piece counts against the limit.
	count := 0
	for _, t := range b.entry.Tags {
		count += (len(t.Value) + journal.TagValueBytesMax - 1) / journal.TagValueBytesMax
	}
	if count > journal.TagsMax {
		return b.fault(r, column, "an entry has at most %d tags of %d bytes: leave some out, or "+
			"keep an object as one text with the role tag", journal.TagsMax,
			journal.TagValueBytesMax)
	}
	return nil
}
