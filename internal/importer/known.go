package importer

import (
	"encoding/hex"
	"slices"

	"juno"
	"juno/internal/bookfile"
	"juno/internal/journal"
)

// use is a client's use of a reference.
type use struct {
	own    bool // by the importing client
	index  int64
	digest string
}

// doubt is an entry whose id the ledger has with another digest.
type doubt struct {
	entry *bookfile.Entry
	index int64
}

// findKnown reports which entries the ledger has, and refuses an id that it has for another entry.
func (c *checker) findKnown(chunk []bookfile.Entry) ([]bool, error) {
	var references []string
	for i := range chunk {
		if references = append(references, chunk[i].Reference); chunk[i].Alias != "" {
			references = append(references, chunk[i].Alias)
		}
		for _, rounded := range chunk[i].Rounded {
			references = append(references, rounded.Reference)
		}
	}
	uses, err := c.usesOf(references)
	if err == nil {
		err = c.refuseRounded(chunk, uses)
	}
	if err != nil {
		return nil, err
	}
	known := make([]bool, len(chunk))
	var doubts []doubt
	var st journal.Statement
	for i := range chunk {
		e := &chunk[i]
		found, alias := uses[e.Reference], uses[e.Alias]
		if len(found)+len(alias) == 0 {
			continue
		}
		c.statement(e, &st)
		own := slices.IndexFunc(found, isOwn)
		switch {
		case e.Derived && sameDigest(found, &st), !e.Derived && sameContent(found, st):
			// It is the same entry, whichever client imported it.
			known[i] = true
		case !e.Derived && slices.ContainsFunc(alias, isOwn):
			known[i] = true
		case own >= 0:
			if known[i] = true; !e.Derived {
				doubts = append(doubts, doubt{e, found[own].index})
			}
			c.Changed++
		case e.Derived:
			// The id is not unique here, so only the same content makes it the same entry.
			st.Entry.Reference = e.Alias
			known[i] = sameContent(alias, st)
		}
	}
	return known, c.settle(doubts)
}

// usesOf returns the uses of those references that the ledger has.
func (c *checker) usesOf(references []string) (map[string][]use, error) {
	uses := map[string][]use{}
	slices.Sort(references)
	references = slices.Compact(references)
	const query = "SELECT reference, actor, log_index, digest FROM entry_references WHERE reference"
	err := eachIn(c.books, query+inList, references, func(row []juno.Value) error {
		u := use{row[1].Text == c.books.client, row[2].Integer, row[3].Text}
		uses[row[0].Text] = append(uses[row[0].Text], u)
		return nil
	})
	return uses, err
}

// sameContent is sameDigest for a reference that an id gives. The ledger may have the entry with or
// without the tag that repeats the id.
func sameContent(uses []use, st journal.Statement) bool {
	if sameDigest(uses, &st) {
		return true
	}
	at := slices.IndexFunc(st.Entry.Tags, func(t journal.Tag) bool {
		return t.Key == bookfile.IDTag
	})
	if at < 0 {
		return false
	}
	st.Entry.Tags = slices.Concat(st.Entry.Tags[:at], st.Entry.Tags[at+1:])
	return sameDigest(uses, &st)
}

func isOwn(u use) bool { return u.own }

func sameDigest(uses []use, st *journal.Statement) bool {
	if len(uses) == 0 {
		return false
	}
	digest := st.Digest()
	text := hex.EncodeToString(digest[:])
	return slices.ContainsFunc(uses, func(u use) bool { return u.digest == text })
}

// settle refuses the entries whose date or amounts differ from those in the ledger. Banks revise
// memos, and people revise rules: neither makes another entry.
func (c *checker) settle(doubts []doubt) error {
	var indexes []int64
	for _, d := range doubts {
		indexes = append(indexes, d.index)
	}
	entries, err := c.books.heldAt(indexes)
	if err != nil {
		return err
	}
	var st journal.Statement
	for _, d := range doubts {
		c.statement(d.entry, &st)
		h, readable := entries[usedAt{d.index, d.entry.Reference}]
		if c.sameMoney(h, d.entry, &st) {
			continue
		}
		if sibling, err := c.isSibling(d.entry, &st); err != nil {
			return err
		} else if sibling {
			c.Changed--
			continue
		}
		cause := "for another date or other amounts"
		if !readable {
			cause = "for other content; it precedes the snapshot and cannot be compared"
		}
		return c.file.Errorf(d.entry.ReferenceCell, "%s reference %q was used by entry %d of "+
			"the ledger %s%s", juno.CodeReference, d.entry.Reference, d.index, cause,
			c.file.IDHint())
	}
	return nil
}

// sameMoney reports whether an entry, whose command is st, has the date of one in the ledger and
// moves money as that does. Of a statement only its own account counts.
func (c *checker) sameMoney(h held, e *bookfile.Entry, st *journal.Statement) bool {
	only := ""
	if c.file.Shape == bookfile.Statement {
		only = st.Entry.Postings[0].Account
	}
	return h.date == e.Date.String() && sameChanges(h.postings, st.Entry.Postings, only)
}

// sameChanges reports whether two lists of postings move every account alike, or only one.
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
