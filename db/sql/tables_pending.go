package sql

import (
	"juno"
	"juno/db/internal/books"
	"juno/internal/command/journal"
)

// pendingKey is the key of a pending entry. A reference is unique only for one client, but the
// client may be hidden from a limited reader. The log index serves instead, because a log entry has
// only one sender.
const pendingKey = "reference, log_index"

func openPending(v View, s *scan) (Cursor[books.Pending], error) {
	b, err := booksOf(v)
	if err != nil {
		return nil, err
	}
	reference := func(r *books.Pending) string { return r.Reference }
	return byPrefix(s, reference, func(from string) (Cursor[books.Pending], error) {
		return b.PendingEntries(books.PendingScan{
			Keys: s.keysFrom(from), NoTags: s.omits(needTags), Account: s.account,
			Open: s.state == "pending", Page: s.pendingPage(),
			Placed: books.Range{From: s.From, To: s.To},
		})
	})
}

// pendingPage returns nil unless the rows are for a page in the order of log_index, as for ORDER BY
// log_index LIMIT n. A scan that skips between the spellings of a prefix needs the order of
// references, and gets no page.
func (s *scan) pendingPage() *books.PendingPage {
	page := s.page
	if page == nil || page.Wanted == 0 || s.prefix.text != "" {
		return nil
	}
	return &books.PendingPage{
		Descending: page.Descending, Enough: func() bool { return page.Found >= page.Wanted },
	}
}

const (
	pendingActorDoc = "client that placed it"
	pendingStateDoc = "pending, captured, voided or expired"
	pendingIndexDoc = "log entry that placed it"
)

func pendingEntriesTable() *tableInfo {
	type row = books.Pending
	fields := []field[row]{
		f("actor", kindText, pushNone, pendingActorDoc,
			func(o *result, r *row) { o.text(r.Actor) }),
		f("reference", kindText, pushName, "that client's reference for it",
			func(o *result, r *row) { o.string(r.Reference) }),
		f("holder", kindText, pushNone, "client that may capture or void it",
			func(o *result, r *row) { o.text(r.Holder) }),
		f("state", kindText, pushState, pendingStateDoc,
			func(o *result, r *row) { o.string(r.State.String()) }),
		f("expires_at", kindInstant, pushNone, "its deadline; NULL: it has none",
			func(o *result, r *row) { o.time(r.Expires) }),
		f("scheduled", kindBoolean, pushNone, "it is captured at its deadline",
			func(o *result, r *row) { o.bool(r.Scheduled) }),
		f("memo", kindText, pushNone, "the client's remark",
			func(o *result, r *row) { o.text(r.Memo) }),
		needing(needTags, f("tags", kindText, pushNone, tagsDoc,
			func(o *result, r *row) { o.text(string(journal.AppendTagsJSON(nil, r.Tags))) })),
		f("log_index", kindIndex, pushPlaced, pendingIndexDoc,
			func(o *result, r *row) { o.index(r.Index) }),
		f("committed_at", kindInstant, pushNone, "commit time of that entry",
			func(o *result, r *row) { o.time(r.Time) }),
		f("ended_index", kindIndex, pushNone, "log entry that made its state final",
			func(o *result, r *row) { o.index(r.Ended) }),
		f("error_code", kindText, pushNone, "why a scheduled payment expired, or will expire",
			func(o *result, r *row) { o.text(string(r.Code)) }),
		f("source", kindText, pushParty, "account to debit; NULL: it has several debits",
			func(o *result, r *row) { debit, _ := r.Payment(); o.text(debit.Account) }),
		f("target", kindText, pushParty, "account to credit; NULL: it has several credits",
			func(o *result, r *row) { _, credit := r.Payment(); o.text(credit.Account) }),
	}
	return table(tableInfo{
		name: "pending_entries", doc: "entries that reserve money, also after their end",
		key: pendingKey + ", as_of", order: []string{"reference"},
		unique: [][]string{{"reference", "actor"}},
		access: accessFiltered, exactWithoutHistory: true, notNull: "state scheduled committed_at",
	}, append(fields, pendingAmountFields(func(r *row) books.PendingPosting {
		// The amount columns show the only debit, or else the only credit. If Payment returns
		// neither, as with several postings on both sides, the columns are NULL.
		debit, credit := r.Payment()
		if debit.Account == "" {
			return credit
		}
		return debit
	})...), openPending)
}

// pendingAmountFields returns the columns of a pending posting. They are NULL for a posting without
// an account.
func pendingAmountFields[R any](of func(*R) books.PendingPosting) []field[R] {
	type posting = books.PendingPosting
	amount := func(name, doc string, get func(posting) juno.Amount) field[R] {
		return f(name, kindExact, pushNone, doc, func(o *result, r *R) {
			p := of(r)
			o.optional(get(p), p.Account != "")
		})
	}
	return []field[R]{
		f("currency", kindText, pushNone, "what the amounts are in",
			func(o *result, r *R) { o.text(of(r).Currency) }),
		amount("amount", "what is still pending; 0 after the end",
			func(p posting) juno.Amount { return p.Amount }),
		amount("captured", "what its captures have posted",
			func(p posting) juno.Amount { return p.Captured }),
		amount("released", "what was pending when it ended",
			func(p posting) juno.Amount { return p.Released }),
	}
}

// pendingPostingRow is one posting of a pending entry.
type pendingPostingRow struct {
	entry *books.Pending
	books.PendingPosting
}

// pendingPostingRows makes a row of each posting of some entries that the reader may see.
type pendingPostingRows struct {
	Cursor[books.Pending]
	row  pendingPostingRow
	next int
}

// Next implements Cursor.
func (c *pendingPostingRows) Next() (*pendingPostingRow, error) {
	for {
		if c.row.entry == nil || c.next == len(c.row.entry.Postings) {
			e, err := c.Cursor.Next()
			if e == nil || err != nil {
				return nil, err
			}
			c.row.entry, c.next = e, 0
			continue
		}
		c.row.PendingPosting = c.row.entry.Posting(c.next)
		c.next++
		// A posting that is hidden from the reader has no account.
		if c.row.Account != "" {
			return &c.row, nil
		}
	}
}

func pendingPostingsTable() *tableInfo {
	type row = pendingPostingRow
	fields := []field[row]{
		f("actor", kindText, pushNone, pendingActorDoc,
			func(o *result, r *row) { o.text(r.entry.Actor) }),
		f("reference", kindText, pushName, "that client's reference for the entry",
			func(o *result, r *row) { o.string(r.entry.Reference) }),
		f("state", kindText, pushState, pendingStateDoc,
			func(o *result, r *row) { o.string(r.entry.State.String()) }),
		f("account", kindText, pushParty, "account it is for",
			func(o *result, r *row) { o.string(r.Account) }),
		f("side", kindText, pushNone, "D for debit (money leaves), C for credit",
			func(o *result, r *row) { o.side(sideOf(r.Debit)) }),
	}
	fields = append(fields,
		pendingAmountFields(func(r *row) books.PendingPosting { return r.PendingPosting })...)
	fields = append(fields, f("log_index", kindIndex, pushPlaced, pendingIndexDoc,
		func(o *result, r *row) { o.index(r.entry.Index) }))
	return table(tableInfo{
		name: "pending_postings", doc: "the debits and credits of pending entries",
		key: pendingKey + ", account, side, currency, as_of", order: []string{"reference"},
		access: accessFiltered, exactWithoutHistory: true,
		notNull: "state amount captured released",
	}, fields, func(v View, s *scan) (Cursor[row], error) {
		entries, err := openPending(v, s)
		return &pendingPostingRows{Cursor: entries}, err
	})
}

func sideOf(debit bool) byte {
	if debit {
		return 'D'
	}
	return 'C'
}

func pendingChangesTable() *tableInfo {
	type row = books.PendingChange
	return table(tableInfo{
		name: "pending_changes", doc: "every change of a pending entry, one row per posting",
		key:   "log_index, entry, account, side, currency, as_of",
		order: []string{"log_index", "entry"}, backward: true,
		access: accessFiltered, exactWithoutHistory: true,
		notNull: "event reference state scheduled amount delta captured released " +
			"placed_index committed_at",
		kept: true,
	}, []field[row]{
		f("log_index", kindIndex, pushIndex, "log entry that made the change",
			func(o *result, r *row) { o.index(r.LogIndex) }),
		f("entry", kindInteger, pushNone, "place of the change in that log entry, from 0",
			func(o *result, r *row) { o.integer(int64(r.Entry)) }),
		f("event", kindText, pushNone, "placed, adjusted, captured, voided, expired or failed",
			func(o *result, r *row) { o.string(r.Event) }),
		f("actor", kindText, pushNone, "client that placed the pending entry",
			func(o *result, r *row) { o.text(r.Client) }),
		f("reference", kindText, pushCaptures, "that client's reference for it",
			func(o *result, r *row) { o.string(r.Reference) }),
		f("holder", kindText, pushNone, "client that may capture or void it",
			func(o *result, r *row) { o.text(r.Holder) }),
		f("state", kindText, pushNone, "after the change: "+pendingStateDoc,
			func(o *result, r *row) { o.string(r.State.String()) }),
		f("expires_at", kindInstant, pushNone, "its deadline after the change; NULL: it has none",
			func(o *result, r *row) { o.time(r.Expires) }),
		f("scheduled", kindBoolean, pushNone, "it is captured at its deadline",
			func(o *result, r *row) { o.bool(r.Scheduled) }),
		f("error_code", kindText, pushNone, "why a scheduled payment failed",
			func(o *result, r *row) { o.text(string(r.Code)) }),
		f("account", kindText, pushParty, "account of the posting",
			func(o *result, r *row) { o.string(r.Account) }),
		f("side", kindText, pushNone, "D for debit (money leaves), C for credit",
			func(o *result, r *row) { o.side(sideOf(r.Debit)) }),
		f("currency", kindText, pushNone, "what the amounts are in",
			func(o *result, r *row) { o.string(r.Currency) }),
		f("amount", kindExact, pushNone, "what is pending after the change",
			func(o *result, r *row) { o.amount(r.Amount) }),
		f("delta", kindExact, pushNone, "amount minus what was pending before",
			func(o *result, r *row) { o.amount(r.Delta) }),
		f("captured", kindExact, pushNone, "what this change has posted",
			func(o *result, r *row) { o.amount(r.Captured) }),
		f("released", kindExact, pushNone, "what was left when this change ended the entry",
			func(o *result, r *row) { o.amount(r.Released) }),
		f("placed_index", kindIndex, pushNone, "log entry that placed the pending entry",
			func(o *result, r *row) { o.index(r.Placed) }),
		f("committed_at", kindInstant, pushTime, "commit time of the change",
			func(o *result, r *row) { o.time(r.CommittedAt) }),
	}, func(v View, s *scan) (Cursor[row], error) {
		b, err := booksOf(v)
		if err != nil {
			return nil, err
		}
		return b.PendingChanges(s.Range, s.entries.Captures, s.account)
	})
}
