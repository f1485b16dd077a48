package importer

import (
	"errors"
	"fmt"
	"strings"

	"juno"
	"juno/internal/books/bookfile"
	"juno/internal/command/journal"
)

// refusedError is a command of a chunk that the ledger refused.
type refusedError struct {
	entry   int // the number of the file's entry, or a negative value as in chunk.entries
	text    string
	code    juno.Code
	message string
}

// Error returns the refusal.
func (e *refusedError) Error() string { return refusal(e.code, e.message) }

// refused returns the error for the command at a place in the chunk, whose result is r.
func (c *chunk) refused(place int, r *juno.Result) error {
	// Refused drops the part of the message that names a statement of a group, because the file has
	// no groups.
	_, message, _ := journal.Refused(r.Message)
	return &refusedError{c.entries[place], c.texts[place], r.Code, message}
}

// explain turns the refusal of an entry into a fault of the cell that it is about. The refusal of
// another command gets that command's text. A refusal for a quota, and any other error, is returned
// unchanged.
func (p *Plan) explain(err error) error {
	refused, ok := errors.AsType[*refusedError](err)
	switch {
	case !ok || refused.code == juno.CodeQuota: // no row is at fault
		return err
	case refused.entry < 0:
		return fmt.Errorf("%.300s: %w", refused.text, err)
	}
	var cell bookfile.Cell
	err = p.eachNumbered(func(e *bookfile.Entry, n int) error {
		if n == refused.entry {
			cell = refused.cell(e)
		}
		return nil
	})
	if err != nil {
		return errors.Join(refused, err)
	}
	return p.file.Errorf(cell, "the ledger changed after the check, and refused the entry: %v",
		refused)
}

// cell returns the cell of an entry that the refusal is about.
func (e *refusedError) cell(entry *bookfile.Entry) bookfile.Cell {
	// named is the posting whose account the message names, or else the first.
	named, length := &entry.Postings[0], 0
	for i := range entry.Postings {
		// The longest name counts, since one may be a part of another.
		p := &entry.Postings[i]
		if len(p.Account) > length && hasWord(e.message, p.Account) {
			named, length = p, len(p.Account)
		}
	}
	switch e.code {
	case juno.CodePeriod:
		return entry.DateCell
	case juno.CodeReference:
		return entry.ReferenceCell
	case juno.CodeID:
		return entry.PaymentIDCell
	case juno.CodeNoEntry, juno.CodeReversed:
		return entry.ReversesCell
	case juno.CodeAccount, juno.CodeStatus, juno.CodeAuth:
		return named.AccountCell
	}
	return named.AmountCell
}

// hasWord reports whether a message has a name, between blanks or quotes.
func hasWord(message, name string) bool {
	return strings.Contains(" "+strings.ReplaceAll(message, `"`, " ")+" ", " "+name+" ")
}

// lineOfMissing returns the line of the missing entry that follows a number of missing entries. It
// returns "" if there is none, or if the file cannot be read.
func (p *Plan) lineOfMissing(after int) (line string) {
	_ = p.eachNumbered(func(e *bookfile.Entry, n int) error {
		if n < len(p.known) && !p.known[n] {
			if after--; after == -1 {
				line = p.lineOf(e.DateCell)
			}
		}
		return nil
	})
	return line
}

// lineOf returns the line of a cell, such as "7", or "7 of may.csv" among several files. It is
// empty if the file cannot be read.
func (p *Plan) lineOf(cell bookfile.Cell) string {
	// Only an error of the file spells a line, so make an empty one.
	if fault, ok := errors.AsType[*bookfile.Error](p.file.Errorf(cell, "")); ok {
		return fault.LineInFile()
	}
	return ""
}
