package query

import (
	"juno"
)

// Note is a sentence that a front end must show beside a query's result.
type Note struct {
	Text string
	// Warning is set if the result may not mean what it seems to. Otherwise the note says that the
	// result lacks entries.
	Warning bool
	// Harmless is set if the rows are right despite the note, as when it says that a report was
	// restated. Any other note keeps the rows from being written; see transaction.Fill.
	Harmless bool
}

// Warnings makes a note of each text. The notes say that the rows may be wrong.
func Warnings(texts ...string) (all []Note) {
	for _, text := range texts {
		all = append(all, Note{Text: text, Warning: true})
	}
	return all
}

// HarmlessWarnings makes a note of each text. The rows are right despite these notes.
func HarmlessWarnings(texts ...string) (all []Note) {
	for _, text := range texts {
		all = append(all, Note{Text: text, Warning: true, Harmless: true})
	}
	return all
}

// Texts returns the text of each note.
func Texts(notes []Note) (all []string) {
	for _, n := range notes {
		all = append(all, n.Text)
	}
	return all
}

// String returns the note as a line for a terminal.
func (n Note) String() string {
	if n.Warning {
		return "warning: " + n.Text
	}
	return "note: " + n.Text
}

// LacksNote returns the note for a result that lacks the entries up to last.
func LacksNote(last juno.Index) Note {
	return Note{Text: NoEntries(last, "").Message + "; the answer is without them"}
}

// Notes returns the note on missing entries, if any, and the warnings of a result. It is complete
// after the last row. Formats for programs have Lacks and Warnings as fields instead.
func (r Rows) Notes() (all []Note) {
	if last := r.Lacks(); last > 0 {
		all = append(all, LacksNote(last))
	}
	return append(all, r.WarningNotes()...)
}

// BareDateWarning is for a date that follows AS OF without DATE or TIMESTAMP, under a rules version
// before 4. Under later ones such a date means the end of its day, like any other date there.
const BareDateWarning = "under this ledger's rules version, a date means the start of its day"
