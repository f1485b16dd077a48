package importer

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"

	"juno"
	"juno/internal/command/imports"
	"juno/internal/command/journal"
)

// Besides its entries, an import writes a record at the head of each atomic batch, and the links of
// the rows that it matched. These constants bound them.

const (
	// linkBytesMax is about how much of a command links may take.
	linkBytesMax = 40 << 10
	// nameBytesMax bounds the name of a file, and its selection, in a record.
	nameBytesMax = 256
	// headBytesMax bounds the command of the record at the head of a batch, in which a byte of a
	// reading can take three.
	headBytesMax = 8<<10 + statementsBytesMax + 3*readingsBytesMax
	// statementsBytesMax bounds the statements in that record. Further ones are left out.
	statementsBytesMax = 24 << 10
	// monthEndsMax is the most month ends for which a statement records the cleared balance, not
	// counting its last day.
	monthEndsMax = 12
	// guardsMax is the most balances that an import requires to be unchanged since it read them.
	guardsMax = 8
)

// clearedKey returns the key of the tag that marks a linked entry as cleared, or "" if the key
// would be too long. Each account has its own key, because a transfer is on two statements.
func clearedKey(account string) string {
	if key := "cleared " + account; juno.CheckName(key) == nil {
		return key
	}
	return ""
}

// tagCommand returns the command by which client sets a tag of the entry that actor posted under
// reference. An empty value removes the tag.
func tagCommand(reference, actor, client, key, value string) string {
	st := journal.Statement{Verb: journal.Annotate, Target: &journal.Target{}}
	st.Target.Reference, st.Entry.Tags = reference, []journal.Tag{{Key: key, Value: value}}
	if actor != client {
		st.Target.Client = actor
	}
	return st.String()
}

// planLinks plans a link for each new match. An entry that had no row also gets a tag, if the
// client can tag it. It also sets c.guards, because the matches hold only while the accounts are
// unchanged.
func (c *checker) planLinks() error {
	// An entry whose signer is hidden has the actor "", and cannot be named in a tag command.
	mayTag := map[string]bool{c.client: true, "": false}
	for _, g := range c.registerList {
		if g.exists && c.options.Match != matchNone && len(c.guards) < guardsMax {
			c.guards = append(c.guards,
				journal.Expectation{Account: g.account, Currency: g.currency, Version: g.version})
		}
		links := make([]imports.Link, 0, len(g.matches))
		for _, e := range g.matches {
			for n, it := range e.entries {
				tagged, err := c.planTag(g, it, mayTag)
				if err != nil {
					return err
				}
				for i, l := range e.rows {
					link := g.linkOf(l, it)
					link.Tagged = tagged && i == 0
					if len(e.entries) > 1 {
						link.Amount = it.Amount
						link.SetPart(n, l.amount)
					}
					links = append(links, link)
				}
			}
		}
		// A row that is known by an equal entry which no import has posted needs a link too.
		// Otherwise that entry would stay open.
		for _, it := range g.items {
			if g.needsLink(it) && (g.missing > 0 || c.restates) {
				row := postedLine(it, 0)
				row.text = shortHash(row.words)
				links = append(links, g.linkOf(row, it))
			}
		}
		c.recordLinks(g.account, links)
	}
	return nil
}

// linkOf returns the link of a row with an item. If the item corrects the reversed entry of a row,
// the link names that entry, and the book moves it to the correction.
func (g *register) linkOf(l *line, linked *item) imports.Link {
	it := cmp.Or(linked.Corrects, &linked.Item)
	return imports.Link{
		Date: l.date, Amount: l.amount, Currency: g.currency, Text: l.text, ID: l.id,
		LogIndex: it.Index, Entry: it.Entry, Reference: it.Reference, EntryDate: it.Date,
	}
}

// planStatements sets c.statements, in which the import's record describes each register. A file
// without new rows normally writes nothing. c.restates makes it write the record all the same, if a
// balance from --balance, a decision or --new-reading says something that is not recorded yet.
func (c *checker) planStatements() error {
	size := 0
	c.restates = c.restates || c.replacesReading()
	for _, g := range c.registerList {
		if !g.loaded || !imports.Covers(c.account, g.account) {
			continue
		}
		s := c.statementOf(g)
		// NewReviewed says that no new row is left as a suspected duplicate. AllReviewed says that
		// the user has confirmed every suspected duplicate among the known rows. Both spare later
		// imports from reporting the same rows again: see reviewOf.
		s.NewReviewed = !c.unsearched && !slices.ContainsFunc(c.evidence, func(e *evidence) bool {
			return e.register == g && e.verdict != verdictLink && e.reason != byDecision &&
				e.reason != otherPayment
		})
		has := func(v verdict) bool {
			return slices.ContainsFunc(c.doubled, func(d doubled) bool {
				return d.register == g && d.verdict == v && g.spans(d.posted[0].Day)
			})
		}
		s.AllReviewed = has(verdictKnown) && !has(verdictReview)
		if c.books.limit.Covers(g.account) {
			s.Cleared = g.clearedBalances()
		}
		size += len(journal.FormatBankStatements(s))
		if size <= statementsBytesMax {
			c.statements = append(c.statements, s)
			c.restates = c.restates || s.AllReviewed || c.options.givesBalance && !c.isRecorded(s)
		}
	}
	return nil
}

// clearedBalances returns the cleared balances on the statement's last day, at the ends of its last
// monthEndsMax months, and on the day of its balance if that is before the last day.
func (g *register) clearedBalances() (all []journal.ClearedBalance) {
	var days []journal.Date
	// Subtracting the day of the month gives the end of the previous month.
	for day := g.through; day >= g.from && len(days) <= monthEndsMax; {
		days, day = append(days, day), addDays(day, -day.Time().Day())
	}
	if b := g.balance; b != nil && b.Through != 0 && b.Through < g.through {
		days = append(days, b.Through)
	}
	for _, day := range days {
		all = append(all, journal.ClearedBalance{
			Date: day, Cleared: g.clearedOn(day),
			Book: plus(g.book.BookedOn(day), g.postedThrough(day)),
		})
	}
	return all
}

// isRecorded reports whether the client's last record of a statement with the same account,
// currency and last day equals s, apart from the flags about reviews.
func (c *checker) isRecorded(s journal.BankStatement) (same bool) {
	for r, old := range c.books.standingStatements {
		if r.signer == c.client && old.Account == s.Account && old.Currency == s.Currency &&
			old.Through == s.Through {
			s.NewReviewed, s.AllReviewed = old.NewReviewed, old.AllReviewed
			same = journal.FormatBankStatements(*old) == journal.FormatBankStatements(s)
		}
	}
	return same
}

// planTag plans the tag of a matched entry, and reports whether it can have one. mayTag remembers
// whose entries the client may tag.
func (c *checker) planTag(g *register, it *item, mayTag map[string]bool) (bool, error) {
	key := clearedKey(g.account)
	if it.Reference == "" || key == "" || it.stated() {
		return false, nil
	}
	text := tagCommand(it.Reference, it.actor, c.client, key, c.id)
	if _, asked := mayTag[it.actor]; !asked {
		code, _, err := c.books.try(text)
		if err != nil {
			return false, err
		}
		mayTag[it.actor] = code == ""
	}
	if mayTag[it.actor] {
		c.tags = append(c.tags, text)
	}
	return mayTag[it.actor], nil
}

// recordLinks plans the commands that store links, each of about linkBytesMax at most. The size of
// a link is estimated.
func (c *checker) recordLinks(account string, links []imports.Link) {
	// fixedBytes estimates the fields of fixed length.
	const fixedBytes = 72
	for len(links) > 0 {
		n := 0
		for size := 0; n < len(links) && size < linkBytesMax; n++ {
			l := &links[n]
			size += fixedBytes + 3*len(l.Reference) + len(l.Text) + len(l.Currency) +
				len(l.Amount.String())
		}
		r := imports.Record{
			ID: c.id, Part: fmt.Sprint("links", len(c.links)), Account: account, Links: links[:n],
		}
		command := r.Command()
		c.links, links = append(c.links, command.String()), links[n:]
	}
}

func lastBytes(name string) string { return name[max(0, len(name)-nameBytesMax):] }

// head returns the record that precedes a chunk in its atomic batch. The record of the first batch
// is refused if a balance in p.guards has changed since the check, as matching may then differ.
func (p *Plan) head(c *chunk) string {
	r := imports.Record{
		ID: p.id, Part: strconv.Itoa(p.parts + 1), Account: p.account, Digest: p.file.Digest,
		File: lastBytes(p.options.Name), Commands: len(c.texts),
		Known: p.Known - p.Matched - p.Skipped,
	}
	if p.parts == 0 {
		r.Selection, r.Statements = p.selection(), p.statements
	}
	for _, entry := range c.entries {
		switch {
		case entry >= 0:
			r.Added++
		case entry == move:
			r.Recategorized++
		}
	}
	command := r.Command()
	// The payment id of the record takes the turn (turns.go).
	command.Statements[0].Entry.ID = p.turnID(p.nextTurn())
	if p.parts == 0 {
		command.Expect = p.guards
	}
	return command.String()
}
