package views

import (
	"cmp"
	"slices"

	"juno"
	"juno/db/internal/books"
	"juno/db/sql"
	"juno/db/state"
	"juno/internal/command/effects"
)

// The tables that a limited reader gets from the log. Entries are masked before rows are made of
// them, so no condition of a scan sees a hidden value.

// ownAccountsMax is up to how many accounts a scan of a whole scope merges their histories. For
// more it reads the log.
const ownAccountsMax = 64

// ownAccounts returns the accounts of the scope, and false if their histories are of no use.
func (l *limitedView) ownAccounts() (_ []string, ok bool, err error) {
	for _, r := range l.scope.Ranges() {
		if l.hasOwn {
			break
		}
		w := l.v.walkKeys([]byte{byte(state.KindAccount)}, books.Keys(r), l.v.at)
		for more := true; more && len(l.own) <= ownAccountsMax; {
			if more, err = w.advance(); more {
				l.own = append(l.own, string(w.rest()))
			}
		}
		if w.Close(); err != nil {
			l.own = nil
			return nil, false, err
		}
	}
	l.hasOwn = true
	return l.own, len(l.own) <= ownAccountsMax && !l.scope.Covers(state.TransitAccount), nil
}

// movements returns the entries that move money of the scope and can hold what a scan asks for.
func (l *limitedView) movements(
	r sql.Range, id string, q *lookup, accounts ...string,
) (*maskedScan, error) {
	plan, err := l.v.planOps(r, id, q, accounts...)
	if err == nil && plan.account == nil && plan.found.count() > PointCost {
		plan.account, err = l.ownHistories(plan.r)
	}
	if err != nil {
		return nil, err
	}
	entries, err := l.v.entriesOf(&plan)
	return &maskedScan{entryScan: entries, l: l}, err
}

// ownHistories returns the entries that changed a balance in the scope; nil if it is too large.
func (l *limitedView) ownHistories(r sql.Range) (*indexMerge, error) {
	own, ok, err := l.ownAccounts()
	if !ok {
		return nil, err
	}
	all := &indexMerge{descending: r.Descending}
	for _, account := range own {
		m, err := l.v.accountIndexes(account, r)
		if err != nil {
			return nil, err
		}
		all.sources, all.count = append(all.sources, m.sources...), all.count+m.count
	}
	return all, nil
}

// maskedScan yields the movements of entries as the reader sees them: without those that do not
// touch the scope, and with "" for accounts outside it and for other clients.
type maskedScan struct {
	entryScan
	l     *limitedView
	entry decoded
	// actor signed the entry. Its references say what is reversed.
	actor string

	lines    []effects.Line    // memory for the postings of entry
	payments []effects.Payment // and for its payments
	whole    []effects.Line    // the postings of the journal entry that is being masked
	parts    map[string]partLines
}

// partLines counts the postings of a journal entry in one currency, and those outside the scope.
type partLines struct{ all, hidden int }

func (s *maskedScan) next() (*decoded, error) {
	for {
		e, err := s.entryScan.next()
		if e == nil || err != nil {
			return nil, err
		}
		moves := s.entry.moves[:0]
		s.lines, s.payments = s.lines[:0], s.payments[:0]
		for i := range e.moves {
			if s.touches(&e.moves[i]) {
				moves = append(moves, s.mask(e.moves[i]))
			}
		}
		if len(moves) > 0 {
			s.entry, s.actor = *e, e.actor
			s.entry.moves, s.entry.actor = moves, s.l.client(e.actor)
			return &s.entry, nil
		}
		if err := s.l.v.ctx.Err(); err != nil {
			return nil, err
		}
	}
}

// touches reports whether a journal entry has a posting in the scope.
func (s *maskedScan) touches(e *effects.Entry) bool {
	for l := range e.Postings() {
		if s.l.scope.Covers(l.Account) {
			return true
		}
	}
	return false
}

// mask keeps the postings in the scope, and their payments. Where more than two postings are paired
// into payments and one is hidden, the payments would tell its amount. Each posting of the scope
// then stands for one payment with a hidden counterparty.
func (s *maskedScan) mask(e effects.Entry) effects.Entry {
	s.whole = slices.AppendSeq(s.whole[:0], e.Postings())
	s.countParts(s.whole)
	lines, payments := len(s.lines), len(s.payments)
	var replaced []int // the operations whose payments are replaced, ascending
	for i, line := range s.whole {
		part := s.parts[line.Currency]
		replace := !isTransferLine(s.whole, i) && part.all > 2 && part.hidden > 0
		if replace {
			replaced, line.Payment = append(replaced, line.Op), line.Op
		}
		if !s.l.scope.Covers(line.Account) {
			continue
		}
		if s.lines = append(s.lines, line); replace {
			s.payments = append(s.payments, e.AsPayment(&line))
		}
	}
	for _, p := range e.Payments {
		p.Source, p.Target = s.l.account(p.Source), s.l.account(p.Target)
		before, found := slices.BinarySearch(replaced, p.Op)
		if before > 0 { // its number would tell how many payments the hidden amounts made
			p.ID = ""
		}
		if !found && (p.Source != "" || p.Target != "") {
			s.payments = append(s.payments, p)
		}
	}
	e.Lines, e.Payments = s.lines[lines:], s.payments[payments:]
	slices.SortFunc(e.Payments, func(a, b effects.Payment) int { return cmp.Compare(a.Op, b.Op) })
	return e
}

func (s *maskedScan) countParts(lines []effects.Line) {
	if s.parts == nil {
		s.parts = make(map[string]partLines)
	}
	clear(s.parts)
	for i := range lines {
		if isTransferLine(lines, i) {
			continue
		}
		part := s.parts[lines[i].Currency]
		if part.all++; !s.l.scope.Covers(lines[i].Account) {
			part.hidden++
		}
		s.parts[lines[i].Currency] = part
	}
}

// isTransferLine reports whether a line is one of the two that a transfer makes.
func isTransferLine(lines []effects.Line, i int) bool {
	return i > 0 && lines[i-1].Op == lines[i].Op || i+1 < len(lines) && lines[i+1].Op == lines[i].Op
}

// Transfers returns the movements from or to the scope.
func (l *limitedView) Transfers(scan sql.TransferScan) (_ sql.Cursor[sql.TransferRow], err error) {
	if l.outside(scan.Source, scan.Target, scan.Account) {
		return noRows[sql.TransferRow](l)
	}
	if scan.Range, err = l.v.RangeOfPayment(scan.Range, scan.PaymentID); err != nil {
		return nil, err
	}
	q := &lookup{labels: true, EntryScan: books.EntryScan{
		Reference: scan.Reference, DateFrom: scan.DateFrom, DateTo: scan.DateTo, Entry: scan.Entry,
	}}
	entries, err := l.movements(scan.Range, scan.TransferID, q, scan.Source, scan.Target,
		scan.Account)
	if err != nil {
		return nil, err
	}
	rows := rowsOfEntries(l.v, entries, scan.Descending,
		func(rows []sql.TransferRow, e *decoded) ([]sql.TransferRow, error) {
			return l.v.transferRows(rows, e, &scan)
		})
	return filtered(l, rows, nil, func(r *sql.TransferRow) (sql.TransferRow, bool) {
		return sql.TransferRow{
			LogIndex: r.LogIndex, Op: r.Op, Source: r.Source, Target: r.Target,
			Currency: r.Currency, Amount: r.Amount, Scale: r.Scale, Kind: r.Kind,
			Reference: r.Reference, Memo: r.Memo, Actor: r.Actor, CommittedAt: r.CommittedAt,
			Date: r.Date, Entry: r.Entry, ID: r.ID,
		}, true
	})
}

// Postings returns the postings to accounts in the scope.
func (l *limitedView) Postings(scan sql.PostingScan) (sql.Cursor[sql.PostingRow], error) {
	if l.outside(scan.Account) {
		return noRows[sql.PostingRow](l)
	}
	q := &lookup{EntryScan: books.EntryScan{
		Reference: scan.Reference, DateFrom: scan.DateFrom, DateTo: scan.DateTo, Entry: scan.Entry,
	}}
	entries, err := l.movements(scan.Range, scan.TransferID, q, scan.Account)
	if err != nil {
		return nil, err
	}
	ordered := !scan.Descending && scan.TransferID == "" && !q.narrows()
	p := &postings{v: l.v, scan: &scan, q: q, carried: newCarried(l.v, ordered)}
	rows := rowsOfEntries(l.v, p.carried.along(entries), scan.Descending, p.ofEntry)
	return filtered(l, rows, nil, func(r *sql.PostingRow) (sql.PostingRow, bool) {
		return sql.PostingRow{
			LogIndex: r.LogIndex, Op: r.Op, Account: r.Account, Currency: r.Currency, Side: r.Side,
			Amount: r.Amount, BalanceAfter: r.BalanceAfter, Actor: r.Actor,
			CommittedAt: r.CommittedAt, Date: r.Date, Reference: r.Reference, Memo: r.Memo,
			Entry: r.Entry, TransferShift: r.TransferShift, NoTransfer: r.NoTransfer,
		}, true
	})
}

// Journal returns the journal entries that have a posting in the scope.
func (l *limitedView) Journal(r sql.Range, scan books.EntryScan) (sql.Cursor[books.Entry], error) {
	q := &lookup{EntryScan: scan}
	entries, err := l.movements(r, "", q)
	if err != nil {
		return nil, err
	}
	rows := rowsOfEntries(l.v, entries, r.Descending,
		func(rows []books.Entry, e *decoded) ([]books.Entry, error) {
			e.actor = entries.actor
			rows, err := l.v.journalRows(rows, e, q)
			l.hideReversedGroups(rows)
			return rows, err
		})
	return filtered(l, rows, nil, func(r *books.Entry) (books.Entry, bool) {
		shown := books.Entry{
			LogIndex: r.LogIndex, Entry: r.Entry, Actor: l.client(r.Actor), Reference: r.Reference,
			Date: r.Date, Memo: r.Memo, Tags: r.Tags, Reverses: r.Reverses,
			ReversesReference: r.ReversesReference, ReversedBy: r.ReversedBy,
			CommittedAt: r.CommittedAt, Captures: r.Captures, Refunded: r.Refunded,
			Original: r.Original, RefundedCurrency: r.RefundedCurrency, Forced: r.Forced,
			ReversesActor: l.client(r.ReversesActor), ReversesEntry: r.ReversesEntry,
		}
		if shown.Actor == "" { // its sender has named that client
			shown.Captures.Client = l.client(r.Captures.Client)
		}
		for _, by := range r.Taggings {
			by.Actor = l.client(by.Actor)
			shown.Taggings = append(shown.Taggings, by)
		}
		return shown, true
	})
}

// AccountChanges returns the changes of the accounts in the scope.
func (l *limitedView) AccountChanges(
	scan sql.AccountChangeScan,
) (sql.Cursor[sql.AccountChangeRow], error) {
	if l.outside(scan.Name) {
		return noRows[sql.AccountChangeRow](l)
	}
	rows, err := l.v.AccountChanges(scan)
	return filtered(l, rows, err, func(r *sql.AccountChangeRow) (sql.AccountChangeRow, bool) {
		return sql.AccountChangeRow{
			AccountRow: ownAccount(&r.AccountRow), Change: r.Change, Delta: r.Delta,
			LogIndex: r.LogIndex, Actor: l.client(r.Actor), CommittedAt: r.CommittedAt,
		}, l.scope.Covers(r.Name)
	})
}

// Commands returns the commands of the reader's client.
func (l *limitedView) Commands(scan sql.CommandScan) (sql.Cursor[sql.CommandRow], error) {
	if scan.Client = cmp.Or(scan.Client, l.scope.Client()); !l.scope.Owns(scan.Client) {
		return noRows[sql.CommandRow](l)
	}
	rows, err := l.v.Commands(scan)
	return filtered(l, rows, err, func(r *sql.CommandRow) (sql.CommandRow, bool) {
		return sql.CommandRow{
			LogIndex: r.LogIndex, Client: r.Client, KeyID: r.KeyID, RequestID: r.RequestID,
			Kind: r.Kind, Body: r.Body, Status: r.Status, ErrorCode: r.ErrorCode, Result: r.Result,
			Cost: r.Cost, CommittedAt: r.CommittedAt,
		}, l.scope.Owns(r.Client)
	})
}

// Log returns the position, type and time of every entry, and the payload of those that the reader
// may see whole. Two chain hashes in a row would confirm a guess of the entry between them.
func (l *limitedView) Log(r sql.Range) (sql.Cursor[sql.LogRow], error) {
	rows := rowsOfRange(l.v, r, depthEntry,
		func(rows []sql.LogRow, e *decoded) ([]sql.LogRow, error) {
			row := sql.LogRow{
				LogIndex: e.Index, Term: e.Term, Leader: l.v.l.leader(&e.Entry),
				Kind: e.Type.String(), CommittedAt: e.Time,
			}
			if l.seesWhole(&e.Entry) {
				row.PayloadHash, row.Payload = e.Header().PayloadHash, string(e.Payload)
				row.Bytes = len(e.Payload)
			}
			return append(rows, row), nil
		})
	return rows, nil
}

// seesWhole reports whether the reader's client signed an entry, or it is about the cluster alone.
func (l *limitedView) seesWhole(e *juno.Entry) bool {
	switch e.Type {
	case juno.EntryTermStart, juno.EntryNoop, juno.EntryConfig, juno.EntryMode:
		return true
	}
	ask, ok := juno.AskOf(e)
	return ok && l.scope.Owns((*l.v.l.signers.Load())[ask.Key])
}
