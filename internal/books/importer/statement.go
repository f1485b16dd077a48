package importer

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"juno/internal/books/bookfile"
	"juno/internal/command/journal"
)

// statement fills st with the command that posts an entry, reusing its memory. A journal.Statement
// is a command of the ledger, and not a bank's statement.
func (p *Plan) statement(e *bookfile.Entry, st *journal.Statement) {
	tags, postings := st.Entry.Tags[:0], st.Entry.Postings[:0]
	for _, tag := range e.Tags {
		// A text that is too long for one tag continues in "comment 2", "comment 3" and so on.
		for n, key, rest := 2, tag.Name, tag.Value; rest != ""; n++ {
			end := min(len(rest), journal.TagValueBytesMax)
			for end < len(rest) && end > 1 && !utf8.RuneStart(rest[end]) {
				end--
			}
			tags = append(tags, journal.Tag{Key: key, Value: rest[:end]})
			if rest = rest[end:]; rest != "" {
				key = fmt.Sprintf("%s %d", tag.Name, n)
			}
		}
	}
	slices.SortFunc(tags, func(a, b journal.Tag) int { return strings.Compare(a.Key, b.Key) })
	for _, posting := range e.Postings {
		// An amount of zero is a credit, which needs no authority. For wallets the sides are
		// reversed; see Plan.Wallets.
		debit := posting.Amount.Sign() > 0
		if p.Wallets {
			debit = posting.Amount.Sign() < 0
		}
		postings = append(postings, journal.Posting{
			Account: posting.Account, Debit: debit, Amount: posting.Amount.Abs(),
			Currency: posting.Currency,
		})
	}
	st.Verb = journal.Post
	st.Entry = journal.Entry{
		Reference: e.Reference, Date: e.Date, Memo: e.Memo, Tags: tags,
		Postings: postings,
	}
	// A refund lists its postings even if it is whole, so that the ledger books the file's amounts
	// or nothing. A refund of zero takes nothing back, and stays an ordinary entry.
	if e.Reverses != "" && !journal.AllZero(postings) {
		st.Verb, st.Entry.ReversesID = journal.Reverse, e.Reverses
	}
}

// command is like statement, but applies the plan's decisions about the missing entry n: its
// reference, its redirection to suspense and its payment id.
func (p *Plan) command(e *bookfile.Entry, n int, st *journal.Statement) {
	p.statement(e, st)
	st.Entry.Reference = cmp.Or(p.renamed[n], e.Reference)
	if p.toSuspense[n] {
		st.Entry.Postings[1].Account = bookfile.DefaultCounterAccount
	}
	if n < len(p.withID) && p.withID[n] {
		st.Entry.ID = e.PaymentID
	}
}

// eachNumbered visits each entry of the file with its number.
func (p *Plan) eachNumbered(visit func(*bookfile.Entry, int) error) error {
	n := -1
	return p.file.Each(func(e *bookfile.Entry) error {
		n++
		return visit(e, n)
	})
}

// eachMissingEntry visits each missing entry with its number and the command that posts it.
func (p *Plan) eachMissingEntry(visit func(int, *bookfile.Entry, *journal.Statement) error) error {
	var st journal.Statement
	return p.eachNumbered(func(e *bookfile.Entry, n int) error {
		if p.known[n] {
			return nil
		}
		p.command(e, n, &st)
		return visit(n, e, &st)
	})
}

// openStatement returns the command that creates an account. The account has no floor if the client
// can lift it, and has the kind that the file or its name gives it.
func (p *Plan) openStatement(name string) journal.Statement {
	st := journal.Statement{Verb: journal.Open}
	st.Account = journal.Settings{Name: name, FloorNone: !p.keepsFloors}
	kind := p.file.KindOf(name)
	if kind == "" && p.file.Transfers && !p.Wallets {
		// The list credits its sources. As an asset, a source's balance falls by that, and
		// chooseDirection decides the same way for the next import.
		kind = journal.Asset.String()
	}
	st.Account.Kind = kindNamed(kind)
	return st
}

// kindNamed returns the kind of accounts with a name such as "asset", or 0 if there is none.
func kindNamed(name string) journal.Kind {
	for k := journal.Asset; k <= journal.Expense; k++ {
		if k.String() == name {
			return k
		}
	}
	return 0
}
