package importer

import (
	"maps"
	"slices"
	"strings"

	"juno"
	"juno/internal/books/bookfile"
	"juno/internal/command/journal"
)

// The digest of an entry before the snapshot covers its notes, so a row without an id does not
// match it once they have changed. The state still has its postings, which the trial of a reversal
// shows. Its date is lost, so a row with the same money is refused.

// renoted is a missing row that may be such an entry.
type renoted struct {
	cell     bookfile.Cell
	postings []journal.Posting
}

// notedForms returns a row, and the row as it was before it got notes.
func (c *checker) notedForms(r *row) []*row {
	if !c.file.HasNotes() {
		return []*row{r}
	}
	bare := *r
	bare.st.Entry.Memo = r.Description()
	bare.st.Entry.Tags = slices.DeleteFunc(slices.Clone(r.st.Entry.Tags), func(t journal.Tag) bool {
		return strings.HasPrefix(t.Key, "comment")
	})
	return []*row{r, &bare}
}

// reversal is what the trial of one tells of an entry.
type reversal struct {
	of       *candidate
	postings []journal.Posting // of the entry
	code     juno.Code
	message  string
}

// refuseRenoted refuses a row that has the money of a free entry before the snapshot.
func (c *checker) refuseRenoted() error {
	if len(c.equals.renoted) == 0 {
		return nil
	}
	all, err := c.tryReversals()
	if err != nil {
		return err
	}
	byMoney := map[uint64]*renoted{}
	for i := range slices.Backward(c.equals.renoted) {
		r := &c.equals.renoted[i]
		byMoney[c.contentHash(0, r.postings)] = r
	}
	for _, v := range all {
		var r *renoted
		if v.code == "" {
			r = byMoney[c.contentHash(0, v.postings)]
		} else if i := slices.IndexFunc(c.equals.renoted, v.mayBeRefusalOf); i >= 0 {
			r = &c.equals.renoted[i]
		}
		if r != nil {
			return c.file.Errorf(r.cell, undecided, juno.CodeReference, v.of.index, v.of.reference,
				"precedes the snapshot and may differ only in its notes", "give the row an id")
		}
	}
	return nil
}

// mayBeRefusalOf reports whether the reversal of a row could be refused so.
func (v *reversal) mayBeRefusalOf(r renoted) bool {
	return v.code != juno.CodeReversed && slices.ContainsFunc(r.postings,
		func(p journal.Posting) bool {
			return hasWord(v.message, p.Account) &&
				(v.code != juno.CodeFunds || strings.HasSuffix(v.message, " "+p.Amount.String()))
		})
}

// tryReversals tries those of the client's free entries before the snapshot.
func (c *checker) tryReversals() (all []*reversal, err error) {
	byCommand := map[string]*reversal{}
	for _, k := range c.equals.unread {
		if k.own && !c.isClaimed(k.at()) {
			v := &reversal{of: k}
			all, byCommand["Reverse "+journal.Quote(k.reference)] = append(all, v), v
		}
	}
	const query = "SELECT command, what, item FROM trial " +
		"WHERE what IN ('code', 'message', 'operation') AND signers = ? AND command"
	commands := slices.Sorted(maps.Keys(byCommand))
	return all, eachIn(c.books, query+inList, commands, func(row []juno.Value) error {
		switch v, item := byCommand[row[0].Text], strings.Clone(row[2].Text); row[1].Text {
		case "code":
			v.code = juno.Code(item)
		case "message":
			v.message += item
		default:
			if p, ok := reversed(item); ok {
				v.postings = append(v.postings, p)
			}
		}
		return nil
	}, c.client)
}

// reversed returns the posting that an operation such as "credit a 1.0 USD" takes back.
func reversed(operation string) (p journal.Posting, ok bool) {
	words := strings.Split(operation, " ")
	n := len(words)
	if n < 4 {
		return p, false
	}
	amount, err := juno.ParseAmount(words[n-2])
	return journal.Posting{
		Account: strings.Join(words[1:n-2], " "), Debit: words[0] == "credit", Amount: amount,
		Currency: words[n-1],
	}, err == nil
}
