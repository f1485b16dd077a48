package bookfile

import (
	"crypto/sha256"
	"encoding/hex"
	"io"
	"strings"
)

// This file has the facts about a file that the importer records with an import, or compares with
// the ledger.

// hash sets f.Digest.
func (f *File) hash(data *io.SectionReader) error {
	h := sha256.New()
	_, err := io.Copy(h, io.NewSectionReader(data, 0, data.Size()))
	f.Digest = hex.EncodeToString(h.Sum(nil))
	return err
}

// Account returns the account that a statement is of, as --account names it, or "".
func (f *File) Account() string {
	if f.Shape != Statement {
		return ""
	}
	return f.options.account
}

// Selection names the sheet or the bank account that the options chose to read, in lower case. It
// is empty if they chose none.
func (f *File) Selection() string {
	return strings.ToLower(f.options.sheet + f.options.bankAccount)
}

// IsUncategorized reports whether neither a rule nor a cell chose the other side of a row.
func (f *File) IsUncategorized(e *Entry) bool { return e.Category == len(f.options.rules)+1 }

// IsOpening reports whether an entry is the opening balance of a statement.
func (e *Entry) IsOpening() bool { return e.opening != "" }

// Counter returns the other account of a statement's row; the last one if the row is split.
func (e *Entry) Counter() string { return e.Postings[len(e.Postings)-1].Account }
