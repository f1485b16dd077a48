package books

import (
	"cmp"
	"maps"
	"slices"
	"sort"
	"strings"

	"juno"
	"juno/internal/command/imports"
	"juno/internal/command/journal"
)

// OpenItem is a row of the table function open_items: a journal entry that posts to a bank account,
// and that the bank's statements do not show in full by a date. An example is a cheque that has not
// been cashed.
type OpenItem struct {
	*imports.Item
	Book *imports.Book
	Open juno.Amount // debits less credits that the bank lacks
}

// clearing computes open_items. An entry is cleared if an import of a bank statement has posted it,
// has linked it to a row of the statement, or has recorded balances that include it. It may also be
// presumed cleared (see imports.Status). imports.Book makes these decisions, for the importer too.
// clearing reads the ledger into one Book for each currency of the bank account.
type clearing struct {
	*Reader
	account   string
	date      journal.Date
	byCode    map[string]*imports.Book // by currency
	present   map[string]juno.Amount   // the current balance in each currency, debits less credits
	batches   []importBatch            // in log order
	reversals imports.Reversals
	rows      []OpenItem
}

// importBatch describes the log entries that an import wrote after one of its records. record is
// the log index of that record, and the entries follow it up to the index last.
type importBatch struct {
	record, last juno.Index
	signer       string
	origin       imports.Origin
}

// OpenItems returns the entries of a bank account that no statement has cleared by the end of a
// date, in order of date.
func (r *Reader) OpenItems(account string, date journal.Date) ([]OpenItem, error) {
	c := &clearing{Reader: r, account: account, date: date}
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
	slices.SortStableFunc(c.rows, func(a, b OpenItem) int { return cmp.Compare(a.Date, b.Date) })
	return c.rows, nil
}

// readAccount makes an empty book for each currency of the account.
func (c *clearing) readAccount() error {
	c.byCode, c.present = map[string]*imports.Book{}, map[string]juno.Amount{}
	// The space is the lowest printable character, so the range leaves out longer names.
	rows, err := c.Source.Accounts(AccountScan{
		NameFrom: c.account, NameTo: c.account + " ",
	})
	err = ForEach(rows, err, func(a *Account) error {
		if code := strings.Clone(a.Currency); a.Name == c.account {
			c.byCode[code], c.present[code] = imports.NewBook(c.account, code), a.Balance.Neg()
		}
		return nil
	})
	if err == nil && len(c.byCode) == 0 {
		return &NoAccountError{c.account, c.At}
	}
	return err
}

// readImports gives the books the statements and links that imports have recorded, and notes which
// log entries each import wrote.
func (c *clearing) readImports() error {
	records, err := c.Source.ImportRecords()
	err = ForEach(ImportRuns(records), err, func(run *ImportRun) error {
		// The first record has the account and the statements. kept counts the records and the
		// links, for the memory limit.
		head, kept := &(*run)[0], len(*run)
		o := imports.Origin{
			Index: int64(head.LogIndex), Account: head.Account, Undone: run.UndoneBy() != 0,
		}
		for _, b := range c.byCode { // order: each book is separate
			b.AddImport(o, head.Statements)
		}
		for _, r := range *run {
			// A record announces how many commands of the import follow it.
			if n := juno.Index(r.Commands); n > 0 {
				c.batches = append(c.batches, importBatch{r.LogIndex, r.LogIndex + n, r.Signer, o})
			}
			// A link says that a row of the statement stands for an entry that the books already
			// had.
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

// originOf returns the import that wrote a posting, or the zero Origin if none did. The posting
// must lie in one of the import's batches, and come from the same signer.
func (c *clearing) originOf(p *Posting) imports.Origin {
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
	return Range{From: min(max(c.First, 1), c.At+1), To: c.At + 1}
}

// readReversals fills c.reversals, which tells eachItem which entries were wholly reversed. It
// first reads the held reversals, and then the held commands that they reverse. Reversals that do
// not post to the account can be left out, because they take back nothing of an item's amount.
// So can the refunds of an entry that was never wholly reversed, which are ordinary payments.
func (c *clearing) readReversals() error {
	var targets []juno.Index
	entries, err := c.Source.Journal(c.retained(), EntryScan{
		NoReversedBy: true, NoTags: true, NoCaptures: true,
		Lists: &Lists{Accounts: []string{c.account}, Reversals: true},
	})
	err = ForEach(entries, err, func(e *Entry) error {
		if e.Reverses == 0 {
			return nil
		}
		c.reversals.AddReversal(placeOfEntry(e.LogIndex, e.Entry, e.Reference), int64(e.Reverses),
			strings.Clone(e.ReversesReference))
		if e.Reverses >= c.First {
			targets = append(targets, e.Reverses)
		}
		return c.keep(len(e.Reference) + 2*len(e.ReversesReference))
	})
	slices.Sort(targets)
	for rest := slices.Compact(targets); err == nil && len(rest) > 0; rest = rest[1:] {
		entries, err = c.Source.Journal(Range{From: rest[0], To: rest[0] + 1},
			EntryScan{NoRefunded: true, NoTags: true})
		err = ForEach(entries, err, func(e *Entry) error {
			c.reversals.AddTarget(placeOfEntry(e.LogIndex, e.Entry, e.Reference), e.ReversedBy != 0)
			return nil
		})
	}
	return err
}

// settle adds the open items of a book to the rows.
func (c *clearing) settle(b *imports.Book) error {
	// An item stays open without a time limit, so any entry that is not held could be one.
	if c.First > 1 {
		if err := c.Host.Lack(); err != nil {
			return err
		}
	}
	var items []*imports.Item
	openOn := b.OpenOn(c.date)
	err := c.eachItem(b, func(it *imports.Item, o imports.Origin) error {
		b.Add(it, o)
		// The statuses from imports.Posted on are final, and mean that a row of a statement
		// accounts for the item. If the bank has all of it by c.date, it need not be kept in
		// memory.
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
	b.Settle(LastDate)
	// Finish and Settle may have changed the statuses, which decide the open amounts.
	openOn = b.OpenOn(c.date)
	for _, it := range items {
		if open := openOn(it); open.Sign() != 0 {
			c.rows = append(c.rows, OpenItem{it, b, open})
		}
	}
	return b.Err
}

// eachItem calls use once for each held journal entry that posts to the book's balance and is dated
// b.From() or later, with the net amount of its postings there.
func (c *clearing) eachItem(b *imports.Book, use func(*imports.Item, imports.Origin) error) error {
	var it *imports.Item
	var origin imports.Origin
	flush := func() error {
		if it == nil {
			return nil
		}
		// Anybody can post an entry that looks like a row of a statement. The book must know
		// whether the entry's signers had authority over the account.
		if b.ClaimsRow(it, origin) {
			ok, err := c.Source.SpeaksFor(juno.Index(it.Index), c.account)
			if err != nil {
				return err
			}
			origin.ThirdParty = !ok
		}
		return use(it, origin)
	}
	from := b.From().String()
	postings, err := c.Source.Postings(PostingScan{
		Range: c.retained(), Account: c.account, DateFrom: from,
	})
	err = ForEach(postings, err, func(p *Posting) (err error) {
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
