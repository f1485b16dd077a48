package revocations

import (
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"slices"
	"strings"

	"juno/internal/admin/bookroot"
	"juno/internal/archive/archivefile"
	"juno/internal/directory/copymark"
	"juno/internal/sys/vfs"
)

// A token can be revoked in two places: in a directory's own token file, and in the archive's list,
// by another directory. Neither revocation may be undone by the other place. So a directory merges
// as a version control system does: it compares the list with the lines that it has seen before.

// change is what a list means for a directory.
type change struct {
	// revoked are the lines that another directory has revoked, and added are the new ones.
	revoked, added []string
	// drops reports whether a line must become a comment in the file of a book.
	drops func(hash string) bool
}

// compare returns the change that a list makes, which must not be older than the record.
func (r *record) compare(list *archivefile.TokenList, isCopy bool) change {
	// The primary's file is newer than its own lists, which therefore revoke nothing.
	counts := isCopy || list.Number > r.Number && digest(list) != r.Uploading
	listed, known := bookroot.SetOf(list.Lines), bookroot.SetOf(r.Lines)
	// The primary may have lines that are not archived yet, so it loses only those that it knows.
	c := change{drops: func(hash string) bool {
		return counts && list.Complete && !listed[hash] && (isCopy || known[hash])
	}}
	// Without a record, nothing shows that the list is newer than the primary's own file.
	if isCopy || r.Number > 0 {
		c.added = bookroot.Difference(list.Lines, r.Lines)
	}
	switch {
	case counts && !list.Complete:
		c.revoked = list.Revoked
	// The tokens of a closed book must work when an operator opens it again, on any machine.
	case counts && !list.Closed:
		c.revoked = bookroot.Difference(r.Lines, list.Lines)
	}
	return c
}

// revokeNamed revokes the directory's own lines of each name whose revocation is new to it. It
// spares the lines that the primary has too, because they were issued after the revocation.
func (r *record) revokeNamed(named, spared []string) {
	named = bookroot.Difference(named, r.Named)
	r.Named = append(r.Named, named...)
	r.revokeLinesOf(named, spared)
	if len(r.Had) == 0 && len(named)+len(r.Deferred) > 0 {
		r.Deferred, r.Spared = union(r.Deferred, named), union(r.Spared, spared)
	}
}

// applyDeferred revokes the lines of Deferred in a token file, unless that has no lines yet.
func (r *record) applyDeferred(tokens []byte) {
	if len(r.Deferred) > 0 && len(bookroot.LineHashes(tokens)) > 0 {
		r.noteNames(tokens)
		r.revokeLinesOf(r.Deferred, r.Spared)
		r.Deferred, r.Spared = nil, nil
	}
}

// revokeLinesOf revokes the lines of the names in some words of Named, except the spared lines.
func (r *record) revokeLinesOf(named, spared []string) {
	for _, word := range named {
		name, _, _ := strings.Cut(word, ":")
		r.Revoked = appendNew(r.Revoked, bookroot.Difference(r.Names[name], spared))
	}
}

// digest identifies what a list says of tokens.
func digest(l *archivefile.TokenList) string {
	text, _ := json.Marshal([]any{union(l.Lines), union(l.Revoked, l.Named), l.Complete, l.Closed})
	return fmt.Sprintf("%x", sha256.Sum256(text))
}

// Merge applies a list of the directory's own archive, and returns the names of the tokens that it
// has revoked in the file of a book. file is the token file that the list contains, or nil. Merge
// does not change a closed book. Unless the error is an ErrUnread, Filter knows the revocations.
func (d *Directory) Merge(list *archivefile.TokenList, file []byte) (revoked []string, _ error) {
	before, isCopy := d.read(), copymark.IsSet(vfs.OS{}, d.path)
	// An archive that was rolled back may list a token that was revoked since.
	if list.Number < before.Number {
		return nil, nil
	}
	if _, err := bookroot.ReadTokens(d.path); d.book && errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	// The list counts as seen only after the last of the three steps, so a crash repeats them all.
	c, seen := before.compare(list, isCopy), list.Lines
	errFirst := d.update(func(r *record) {
		if list.Number > r.Inherited {
			r.Revoked = bookroot.Difference(r.Revoked, c.added)
		}
		r.Revoked = appendNew(r.Revoked, c.revoked)
		r.revokeNamed(list.Named, list.Lines)
	})
	if d.book {
		var has []string
		err := bookroot.EditTokens(d.path, func(tokens []byte) ([]byte, error) {
			tokens, revoked = bookroot.Revoke(tokens, c.drops)
			tokens, _ = d.Filter(bookroot.Admit(tokens, file, c.added))
			has = bookroot.LineHashes(tokens)
			return tokens, nil
		})
		if err != nil {
			return nil, fmt.Errorf("%w: %w", ErrUnread, err)
		}
		// A line that a copy could not get stays unseen, because a master key may arrive later.
		if isCopy {
			seen = bookroot.Difference(seen, bookroot.Difference(c.added, has))
		}
	}
	if errFirst != nil {
		return revoked, errFirst
	}
	return revoked, d.update(func(r *record) {
		if list.Number > r.Number {
			r.Number, r.Lines, r.Uploading = list.Number, slices.Clone(seen), ""
		} else if list.Number == r.Number {
			// An upload whose outcome is unknown may still add the next list.
			r.Lines = union(r.Lines, seen)
		}
	})
}
