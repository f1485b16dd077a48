package transaction

import (
	"crypto/sha256"
	"encoding/base32"
	"fmt"
	"strings"

	"juno"
	"juno/internal/command"
	"juno/internal/command/journal"
	"juno/internal/command/written"
)

// packed is a statement with more rows, or more text, than an atomic batch holds. An item takes
// ten times the memory of its text, so only the texts of the rows are kept. Each pass over the
// statement builds the items again, a chunk at a time, and gets the same commands.
type packed struct {
	write    *juno.Write
	commands []packedCommand
	// next has, for each row of postings, the next row of the same entry, or 0 for its last row.
	next []int32
	// entries has the command of each reference of postings, and unnamed counts the commands that
	// have no reference.
	entries map[string]int32
	unnamed int32

	// The remaining fields decide the references and ids that are generated for RETURNING.
	request    juno.RequestID
	seed       string
	identifies bool
}

// packedCommand is one row, or the rows of one entry of postings.
type packedCommand struct {
	first, last int32 // its rows, from 0
	rows        int32
	unnamed     int32 // its number among the commands without a reference, from 1
}

// take adds the rows that the statement has gained since the last call, and discards their fields.
func (p *packed) take() {
	fields := written.Of(p.write)
	for i := range *fields {
		p.add((*fields)[i].Reference)
	}
	if *fields = (*fields)[:0]; cap(*fields) > 1 {
		*fields = make([]command.Row, 0, 1)
	}
}

// isPacked reports whether take has discarded the fields of a statement's rows.
func isPacked(w *juno.Write) bool {
	fields := *written.Of(w)
	return fields != nil && len(fields) == 0
}

// add adds the next row, which has this reference.
func (p *packed) add(reference string) {
	row := int32(len(p.next))
	p.next = append(p.next, 0)
	if i, joins := p.entries[reference]; joins {
		c := &p.commands[i]
		p.next[c.last], c.last, c.rows = row, row, c.rows+1
		return
	}
	if p.write.Into == "postings" {
		p.entries[reference] = int32(len(p.commands))
	}
	if reference == "" {
		p.unnamed++
	}
	p.commands = append(p.commands,
		packedCommand{first: row, last: row, rows: 1, unnamed: p.unnamed})
}

// rowAt is command.At, with the same result for a packed statement as for one with its fields.
func rowAt(w *juno.Write, row int) (command.Parsed, *journal.Entry, error) {
	c, entry, err := command.At(w, row)
	switch {
	case !isPacked(w):
	case entry != nil && len(entry.Tags) == 0:
		c = command.Parsed{Text: w.Texts[row], Language: juno.LanguageJournal}
	case c.Invalid != nil && w.Into != "accounts": // for example, its tags exceed a limit
		err = fail("22023", "row %d: %s", row+1, c.Invalid.Cause)
	}
	return c, entry, err
}

// build returns the item of the i-th command.
func (p *packed) build(i int) (*item, error) {
	c := &p.commands[i]
	it, err := newItem(p.write, int(c.first), 1)
	for row := p.next[c.first]; row != 0 && err == nil; row = p.next[row] {
		var posting *item
		if posting, err = newItem(p.write, int(row), 1); err == nil {
			it, err = join(it, posting)
		}
	}
	if err != nil {
		return nil, err
	}
	if it.isAmbiguous() {
		return nil, ambiguousEntry(it)
	}
	var d defaults
	if returns(p.write, "reference") {
		d.reference = func() string {
			if p.request != 0 {
				return requestReference(p.request, int(c.unnamed))
			}
			return p.name("reference", i)
		}
	}
	it.finish(d)
	if p.identifies {
		it.identify(func() string { return p.name(idColumn, i) })
	}
	return it, nil
}

// name is like randomName, but returns the same name in each pass for a column of a command.
func (p *packed) name(column string, i int) string {
	hash := sha256.Sum256(fmt.Append(nil, p.seed, column, i))
	return strings.ToLower(base32.StdEncoding.EncodeToString(hash[:])[:len(p.seed)])
}

// item is build for a statement whose commands have all been built before.
func (p *packed) item(i int) *item {
	it, err := p.build(i)
	if err != nil {
		panic(fmt.Sprintf("transaction: command %d cannot be built again: %v", i, err))
	}
	return it
}

// chunks yields the items in order, as many at a time as fit into a trial.
func (p *packed) chunks(yield func([]*item) bool) {
	for i := 0; i < len(p.commands); {
		var items []*item
		size := 0
		for ; i < len(p.commands) && len(items) < trialItemsMax && size < trialBytesMax; i++ {
			it := p.item(i)
			items, size = append(items, it), size+len(it.Text)
		}
		if !yield(items) {
			return
		}
	}
}
