package importer

import (
	"fmt"
	"strconv"

	"juno"
	"juno/internal/books/imports"
	"juno/internal/command/journal"
)

// What an import writes beside its entries: a record at the head of each atomic batch, and the
// links of the rows that it matched.

const (
	// linkBytesMax is about how much of a command links may take.
	linkBytesMax = 40 << 10
	// nameBytesMax bounds the name of a file, and its selection, in a record.
	nameBytesMax = 256
	// headBytesMax bounds the command of the record at the head of a batch.
	headBytesMax = 8 << 10
	// guardsMax is of how many balances an import expects that they are as it read them.
	guardsMax = 8
)

// clearedKey returns the key of the tag that a linked entry gets, or "" if it would be too long.
// Each account has its own, as a transfer is on two statements.
func clearedKey(account string) string {
	if key := "cleared " + account; juno.CheckName(key) == nil {
		return key
	}
	return ""
}

// tagCommand returns the command that sets a tag of an entry, or removes it.
func tagCommand(reference, actor, client, key, value string) string {
	st := journal.Statement{Verb: journal.Annotate, Target: &journal.Target{}}
	st.Target.Reference, st.Entry.Tags = reference, []journal.Tag{{Key: key, Value: value}}
	if actor != client {
		st.Target.Client = actor
	}
	return st.String()
}

// planLinks plans a link for each new match. An entry that the client can tag also gets a tag.
func (c *checker) planLinks() error {
	if !c.atomic {
		return nil
	}
	mayTag := map[string]bool{c.client: true, "": false}
	for _, g := range c.registerList {
		if g.exists && c.options.Match != matchNone && len(c.guards) < guardsMax {
			c.guards = append(c.guards,
				journal.Expectation{Account: g.account, Currency: g.currency, Version: g.version})
		}
		var links []imports.Link
		for _, l := range g.lines {
			if l.item == nil || l.linked {
				continue
			}
			tagged, err := c.planTag(g, l.item, mayTag)
			if err != nil {
				return err
			}
			links = append(links, imports.Link{
				Date: l.date, Amount: l.amount, Currency: g.currency, Text: l.text, ID: l.id,
				LogIndex: l.item.index, Entry: l.item.entry, Reference: l.item.reference,
				EntryDate: l.item.date, Tagged: tagged,
			})
		}
		c.recordLinks(g.account, links)
	}
	return nil
}

// planTag plans the tag of a matched entry, and reports whether it can have one. mayTag remembers
// whose entries the client may tag.
func (c *checker) planTag(g *register, it *item, mayTag map[string]bool) (bool, error) {
	key := clearedKey(g.account)
	if it.reference == "" || key == "" || it.stated {
		return false, nil
	}
	text := tagCommand(it.reference, it.actor, c.client, key, c.id)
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

func (c *checker) recordLinks(account string, links []imports.Link) {
	const fixedBytes = 80
	for len(links) > 0 {
		n := 0
		for size := 0; n < len(links) && size < linkBytesMax; n++ {
			l := &links[n]
			size += fixedBytes + 3*len(l.Reference) + len(l.Currency) + len(l.Amount.String())
		}
		r := imports.Record{
			ID: c.id, Part: fmt.Sprint("links", len(c.links)), Account: account, Links: links[:n],
		}
		command := r.Command()
		c.links, links = append(c.links, command.String()), links[n:]
	}
}

// head returns the record that precedes a chunk in its atomic batch. That of the first batch is
// refused if the statement's account has changed since the check, as matching may then differ.
func (p *Plan) head(c *chunk) string {
	cut := func(name string) string { return name[max(0, len(name)-nameBytesMax):] }
	r := imports.Record{
		ID: p.id, Part: strconv.Itoa(p.parts + 1), Account: p.account, File: cut(p.options.Name),
		Digest: p.file.Digest, Selection: cut(p.file.Selection()), Commands: len(c.texts),
		Known: p.Known - p.Matched,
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
	command.Statements[0].Entry.ID = p.turnID(p.nextTurn())
	if p.parts == 0 {
		command.Expect = p.guards
	}
	return command.String()
}
