package importer

import (
	"encoding/hex"
	"slices"
	"strings"

	"juno"
	"juno/internal/books/bookfile"
	"juno/internal/command/journal"
)

// identical reports whether a candidate has the content of a row, assuming that the candidate has
// the given identifying tags in place of the row's own. It compares digests, so it builds the row's
// command in each form in which the entry may have been posted: by this release, by release 0.3.0,
// or by an SQL INSERT.
func (r *row) identical(k *candidate, tags ...journal.Tag) bool {
	if r.released != nil && r.released.identical(k, tags...) {
		return true
	}
	st := r.st
	st.Entry.Reference = k.reference
	st.Entry.Tags = slices.DeleteFunc(slices.Clone(st.Entry.Tags), isIdentifying)
	for _, t := range tags {
		if t.Value != "" {
			st.Entry.Tags = append(st.Entry.Tags, t)
		}
	}
	slices.SortFunc(st.Entry.Tags, func(a, b journal.Tag) int {
		return strings.Compare(a.Key, b.Key)
	})
	found := []use{k.use}
	if sameDigest(found, &st) {
		return true
	}
	// An INSERT writes the debit first, and may leave the date to the ledger.
	if p := st.Entry.Postings; len(p) == 2 && !p[0].Debit {
		st.Entry.Postings = []journal.Posting{p[1], p[0]}
	}
	if sameDigest(found, &st) {
		return true
	}
	st.Entry.Date = 0
	return k.held.date == r.Date && sameDigest(found, &st)
}

// isIdentifying reports whether a tag is one in which an import keeps a row's id, row number or
// reference column.
func isIdentifying(t journal.Tag) bool {
	return t.Key == bookfile.IDTag || t.Key == bookfile.RowTag || t.Key == bookfile.ReferenceTag
}

// isTagged reports whether a candidate is identical to a row and has id in the tag key, or has no
// id if key is empty. For an entry before a snapshot it has only the digest, so it tries the row
// with and without the tag of its reference column.
func (r *row) isTagged(k *candidate, key, id string) bool {
	var tags []journal.Tag
	if key != "" {
		tags = append(tags, journal.Tag{Key: key, Value: id})
	}
	if k.readable() {
		return (key == "" && k.id == "" || key == k.key && id == k.id) && r.identical(k, k.tags...)
	}
	labels := r.labels()
	return r.identical(k, tags...) || len(labels) > 0 && r.identical(k, append(tags, labels...)...)
}

// labels returns the tag that keeps the reference column of a row, if it has one.
func (r *row) labels() []journal.Tag {
	at := slices.IndexFunc(r.st.Entry.Tags, func(t journal.Tag) bool {
		return t.Key == bookfile.ReferenceTag
	})
	if at < 0 {
		return nil
	}
	return r.st.Entry.Tags[at : at+1]
}

// hasID reports whether a candidate is identical to a row, and keeps the given id in a tag, as an
// id or as a row number.
func (r *row) hasID(k *candidate, id string) bool {
	return r.isTagged(k, bookfile.IDTag, id) || r.isTagged(k, bookfile.RowTag, id)
}

// isSame reports whether a candidate is identical to a row, whatever tags identify it.
func (r *row) isSame(k *candidate) bool {
	if k.readable() {
		return r.identical(k, k.tags...)
	}
	return r.isTagged(k, "", "") ||
		slices.ContainsFunc(r.Names, func(n bookfile.Name) bool { return r.hasID(k, n.ID) })
}

// sameContent is like sameDigest, for a reference that comes from an id. The ledger may have the
// entry with or without the tag that repeats the id.
func sameContent(uses []use, st journal.Statement) bool {
	if sameDigest(uses, &st) {
		return true
	}
	at := slices.IndexFunc(st.Entry.Tags, func(t journal.Tag) bool {
		return t.Key == bookfile.IDTag || t.Key == bookfile.RowTag
	})
	if at < 0 {
		return false
	}
	st.Entry.Tags = slices.Concat(st.Entry.Tags[:at], st.Entry.Tags[at+1:])
	return sameDigest(uses, &st)
}

func isOwn(u use) bool { return u.own }

// sameDigest reports whether one of the uses of a reference has the digest of st.
func sameDigest(uses []use, st *journal.Statement) bool {
	if len(uses) == 0 {
		return false
	}
	digest := st.Digest()
	text := hex.EncodeToString(digest[:])
	return slices.ContainsFunc(uses, func(u use) bool { return u.digest == text })
}

// sameMoney reports whether the file's entry e, whose command is st, has the same date and changes
// the same balances as the ledger's entry h. For a statement, only the statement's own account is
// compared.
func (c *checker) sameMoney(h entry, e *bookfile.Entry, st *journal.Statement) bool {
	only := ""
	if c.file.Shape == bookfile.Statement {
		only = st.Entry.Postings[0].Account
	}
	return h.date == e.Date && sameChanges(h.postings, st.Entry.Postings, only)
}

// sameChanges reports whether two lists of postings change every balance by the same amount. If
// only is not empty, it compares just that account.
func sameChanges(a, b []journal.Posting, only string) bool {
	rest := map[flowKey]juno.Amount{}
	for i, p := range slices.Concat(a, b) {
		if key, change := (flowKey{p.Account, p.Currency}), p.Change(); only == "" ||
			p.Account == only {
			if i >= len(a) {
				change = change.Neg()
			}
			rest[key] = plus(rest[key], change)
		}
	}
	for _, amount := range rest {
		if amount.Sign() != 0 {
			return false
		}
	}
	return true
}
