package sql

import (
	"cmp"
	"maps"
	"slices"
	"sort"
	"strings"

	"juno"
	"juno/db/internal/books"
	"juno/internal/books/imports"
	"juno/internal/command/journal"
)

// openItem is a row of open_items.
type openItem struct {
	*imports.Item
	book *imports.Book
	open juno.Amount
}

func openItemsTable() *tableInfo {
	type row = openItem
	return reportTable(tableInfo{
		name: "open_items", usage: "open_items(account, date)", args: [2]int{2, 2},
		takes: []kind{kindText, kindDate},
		doc:   "entries of a bank account that no statement has cleared by the end of a date",
	}, []field[row]{
		f("date", kindDate, pushNone, "accounting date",
			func(o *result, r *row) { o.string(r.Date.String()) }),
		f("account", kindText, pushNone, "name of the account",
			func(o *result, r *row) { o.string(r.book.Account) }),
		f("currency", kindText, pushNone, "what the amount is in",
			func(o *result, r *row) { o.string(r.book.Currency) }),
		f("amount", kindExact, pushNone, "debits less credits that only the books have",
			func(o *result, r *row) { o.amount(r.open) }),
		f("reference", kindText, pushNone, "the client's own reference",
			func(o *result, r *row) { o.text(r.Reference) }),
		f("memo", kindText, pushNone, "the client's remark",
			func(o *result, r *row) { o.text(r.Memo) }),
		f("log_index", kindIndex, pushNone, "log entry that holds the journal entry",
			func(o *result, r *row) { o.integer(r.Index) }),
		f("entry", kindInteger, pushNone, "place of the journal entry in its command, from 0",
			func(o *result, r *row) { o.integer(r.Entry) }),
		f("cleared_on", kindDate, pushNone, "day on which the bank has it; NULL: it is still open",
			func(o *result, r *row) {
				if r.HasRow() {
					o.string(r.Day.String())
				} else {
					o.null()
				}
			}),
	}, func(r *report) ([]row, error) {
		c := &clearing{report: r, account: r.arguments[0].text}
		return c.compute()
	})
}

// clearing reads the ledger for an imports.Book of each currency of an account.
type clearing struct {
	*report
	account   string
	date      journal.Date
	byCode    map[string]*imports.Book
	present   map[string]juno.Amount
	batches   []importBatch // in log order
	reversals imports.Reversals
	rows      []openItem
}

// importBatch is a range of the log that an import wrote, after its record.
type importBatch struct {
	record, last juno.Index
	signer       string
	origin       imports.Origin
}

func (c *clearing) compute() (_ []openItem, err error) {
	if c.account == "" {
		return nil, refuse("", "open_items wants the name of an account")
	}
	if c.date, err = c.dateArgument("open_items", 1, false); err != nil {
		return nil, err
	}
	for _, step := range []func() error{c.readAccount, c.readImports, c.readReversals} {
		if err := step(); err != nil {
			return nil, err
		}
	}
	for _, code := range slices.Sorted(maps.Keys(c.byCode)) {
		if err := c.settle(c.byCode[code]); err != nil {
			return nil, err
		}
	}
	slices.SortStableFunc(c.rows, func(a, b openItem) int { return cmp.Compare(a.Date, b.Date) })
	return c.rows, nil
}

func (c *clearing) readAccount() error {
	c.byCode, c.present = map[string]*imports.Book{}, map[string]juno.Amount{}
	rows, err := c.view.Accounts(AccountScan{
		NameFrom: c.account, NameTo: c.account + " ", NoOwner: true,
	})
	err = forEach(rows, err, func(a *AccountRow) error {
		if code := strings.Clone(a.Currency); a.Name == c.account {
			c.byCode[code], c.present[code] = imports.NewBook(c.account, code), a.Balance.Neg()
		}
		return nil
	})
	if err == nil && len(c.byCode) == 0 {
		return refuse("SELECT DISTINCT name FROM accounts lists those that there are",
			"no account %.80q at entry %d", c.account, c.at)
	}
	return err
}

func (c *clearing) readImports() error {
	runs, err := openImports(c.view.View, nil)
	err = forEach(runs, err, func(run *importRun) error {
		head, kept := &(*run)[0], len(*run)
		o := imports.Origin{
			Index: int64(head.LogIndex), Account: head.Account, Undone: run.undoneBy() != 0,
		}
		for _, b := range c.byCode { // order: each book is separate
			b.AddImport(o, head.Statements)
		}
		for _, r := range *run {
			if n := juno.Index(r.Commands); n > 0 {
				c.batches = append(c.batches, importBatch{r.LogIndex, r.LogIndex + n, r.Signer, o})
			}
			for _, l := range r.Links {
				if b := c.byCode[l.Currency]; b != nil && r.Account == c.account && !o.Undone {
					l.By, kept = o.Index, kept+1
					b.AddLink(l)
				}
			}
		}
		return c.keep((kept + len(head.Statements)) * reportRowBytes)
	})
	slices.SortFunc(c.batches, func(p, q importBatch) int {
		return cmp.Compare(p.record, q.record)
	})
	return err
}

func (c *clearing) originOf(p *PostingRow) imports.Origin {
	n := sort.Search(len(c.batches), func(i int) bool { return c.batches[i].record >= p.LogIndex })
	if n == 0 || c.batches[n-1].last < p.LogIndex || c.batches[n-1].signer != p.Actor {
		return imports.Origin{}
	}
	return c.batches[n-1].origin
}

func placeOfEntry(index juno.Index, entry uint32, reference string) imports.Place {
	return imports.Place{
		Index: int64(index), Entry: int64(entry), Reference: strings.Clone(reference),
	}
}

// retained returns the entries that can be read.
func (c *clearing) retained() Range {
	return Range{From: min(max(c.run.first, 1), c.at+1), To: c.at + 1}
}

func (c *clearing) readReversals() error {
	var targets []juno.Index
	entries, err := c.books.Journal(c.retained(), books.EntryScan{NoReversedBy: true, NoTags: true})
	err = forEach(entries, err, func(e *books.Entry) error {
		if e.Reverses == 0 {
			return nil
		}
		c.reversals.AddReversal(placeOfEntry(e.LogIndex, e.Entry, e.Reference), int64(e.Reverses),
			strings.Clone(e.ReversesReference))
		if e.Reverses >= c.run.first {
			targets = append(targets, e.Reverses)
		}
		return c.keep(len(e.Reference) + 2*len(e.ReversesReference))
	})
	slices.Sort(targets)
	for rest := slices.Compact(targets); err == nil && len(rest) > 0; rest = rest[1:] {
		entries, err = c.books.Journal(Range{From: rest[0], To: rest[0] + 1},
			books.EntryScan{NoRefunded: true, NoTags: true})
		err = forEach(entries, err, func(e *books.Entry) error {
			c.reversals.AddTarget(placeOfEntry(e.LogIndex, e.Entry, e.Reference), e.ReversedBy != 0)
			return nil
		})
	}
	return err
}

// settle adds the open items of a book to the rows.
func (c *clearing) settle(b *imports.Book) error {
	if c.run.first > 1 { // an item stays open without a time limit
		if err := c.run.lack(); err != nil {
			return err
		}
	}
	var items []*imports.Item
	openOn := b.OpenOn(c.date)
	err := c.eachItem(b, func(it *imports.Item, o imports.Origin) error {
		b.Add(it, o)
		if it.Status >= imports.Posted && openOn(it).Sign() == 0 {
			return nil
		}
		items = append(items, it)
		return c.keep(len(it.Reference) + len(it.Memo))
	})
	if err != nil {
		return err
	}
	b.Finish(c.present[b.Currency])
	b.Settle(lastDate)
	openOn = b.OpenOn(c.date)
	for _, it := range items {
		if open := openOn(it); open.Sign() != 0 {
			c.rows = append(c.rows, openItem{it, b, open})
		}
	}
	return b.Err
}

// eachItem joins the postings of each entry to a balance.
func (c *clearing) eachItem(b *imports.Book, use func(*imports.Item, imports.Origin) error) error {
	var it *imports.Item
	var origin imports.Origin
	flush := func() error {
		if it == nil {
			return nil
		}
		if b.ClaimsRow(it, origin) {
			ok, err := c.books.SpeaksFor(juno.Index(it.Index), c.account)
			if err != nil {
				return err
			}
			origin.ThirdParty = !ok
		}
		return use(it, origin)
	}
	from := b.From().String()
	postings, err := c.view.Postings(PostingScan{
		Range: c.retained(), Account: c.account, NoBalance: true, DateFrom: from,
	})
	err = forEach(postings, err, func(p *PostingRow) (err error) {
		if p.Account != c.account || p.Currency != b.Currency || p.Date < from {
			return nil
		}
		if at := placeOfEntry(p.LogIndex, p.Entry, p.Reference); it == nil || it.Place != at {
			if err := flush(); err != nil {
				return err
			}
			it, origin = &imports.Item{
				Place: at, Memo: strings.Clone(p.Memo), Leads: p.Op == 0,
				Reversed: c.reversals.Of(at),
			}, c.originOf(p)
			it.Date, _ = journal.ParseDate(p.Date) // the ledger's dates are valid
		}
		if p.Side == 'D' {
			it.Amount, err = it.Amount.Add(p.Amount)
		} else {
			it.Amount, err = it.Amount.Sub(p.Amount)
		}
		return err
	})
	if err != nil {
		return err
	}
	return flush()
}
