package importer

import (
	"cmp"
	"errors"
	"strings"

	"juno"
	"juno/internal/books/imports"
)

// checkIgnoredColumn decides what to do about the findings of package bookfile that a statement's
// amounts may be wrong, because a column is ignored or the signs are in question. One finding can
// refuse the file, and the others may become notes. Unless the import is strict, an account that
// already has imported rows gets only notes: earlier releases accepted such files, and a bank's
// recurring download must not stop at its first row with a fee.
func (c *checker) checkIgnoredColumn() error {
	// ambiguity is the finding that can refuse the file. A SignAmbiguity or a LiabilityAmbiguity
	// qualifies only if the ledger has the account as a liability.
	ambiguity := c.file.Ambiguity
	ofDebt := cmp.Or(c.file.SignAmbiguity, c.file.LiabilityAmbiguity)
	if ambiguity == nil && ofDebt != nil {
		const query = "SELECT 1 FROM accounts WHERE name = ? AND kind = 'liability'"
		if err := c.books.each(query, func([]juno.Value) error {
			ambiguity = ofDebt
			return nil
		}, c.account); err != nil {
			return err
		}
	}
	// A finding about the signs that did not qualify gets a note, or an error under --strict.
	switch signs := c.file.SignAmbiguity; {
	case signs == nil || signs == ambiguity:
	case c.options.Strict:
		return signs
	default:
		c.Notes = append(c.Notes, signs.Error())
	}
	// Amounts without a mark for their direction are in question only if this file or an earlier
	// import of the account takes them for money out. They can refuse the file only if most amounts
	// are unmarked.
	switch f := c.file; {
	case f.UnmarkedAmbiguity == nil || !f.UnmarkedOut && !c.books.hadUnmarkedOut(c.account):
	case ambiguity == nil && f.MostlyUnmarked:
		ambiguity = f.UnmarkedAmbiguity
	default:
		c.Notes = append(c.Notes, f.UnmarkedAmbiguity.Error())
	}
	if ambiguity == nil || c.options.Strict {
		return ambiguity
	}
	if imported, err := c.books.hasRowsOf(c.account); !imported {
		return cmp.Or(err, ambiguity)
	}
	c.Notes = append(c.Notes, ambiguity.Error())
	return nil
}

// hadUnmarkedOut reports whether a standing import has read unmarked amounts as money out.
func (b *books) hadUnmarkedOut(account string) bool {
	for _, r := range b.runs {
		for _, s := range r.statements {
			if s.UnmarkedOut && s.Account == account && !r.undone {
				return true
			}
		}
	}
	return false
}

// hasRowsOf reports whether a standing entry looks like an imported row of an account's statement:
// its first posting is to the account or a subaccount, and its reference is derived or begins with
// that account's name. It goes by the references, because below rules version 4 there is no other
// record of an import.
func (b *books) hasRowsOf(account string) (found bool, err error) {
	read := readStored(func(s *entry) {
		found = len(s.postings) > 0 && imports.Covers(account, s.postings[0].Account) &&
			(strings.HasPrefix(s.reference, "import:") && !isMove(s.reference) ||
				strings.HasPrefix(s.reference, s.postings[0].Account+"/"))
	})
	const query = storedWhere + "reversed_by IS NULL AND starts_with(reference, ?)"
	for _, prefix := range []string{account, "import:"} {
		err = b.each(query, func(row []juno.Value) error {
			if err := read(row); !found {
				return err
			}
			return errFirst
		}, prefix)
		if errors.Is(err, errFirst) {
			return true, nil
		}
		if err != nil {
			return false, err
		}
	}
	return false, nil
}
