package views

import (
	"cmp"

	"juno"
	"juno/db/internal/books"
	"juno/db/sql"
	"juno/db/state"
)

// This file has the tables that a limited reader gets from the log. For transfers, postings and
// journal, the accounts outside the scope are masked before rows are made, so no condition of a
// scan sees them.

// ownAccountsMax is the greatest number of accounts whose histories a scan of a whole scope merges.
// With more accounts it reads column blocks or the log without those histories.
const ownAccountsMax = 64

// ownAccounts returns the accounts of the scope. ok is false if their histories cannot serve as an
// index: they are too many, or include the transit account, which has no history.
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

// ownHistories returns the entries that changed a balance in the scope, or nil if ownAccounts
// reports false.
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

// Transfers returns the movements from or to the scope.
func (l *limitedView) Transfers(scan sql.TransferScan) (sql.Cursor[sql.TransferRow], error) {
	return l.TransfersIn(scan, nil)
}

// TransfersIn is View.TransfersIn within the scope.
func (l *limitedView) TransfersIn(
	scan sql.TransferScan, lists *books.Lists,
) (sql.Cursor[sql.TransferRow], error) {
	if l.outside(scan.Source, scan.Target, scan.Account) {
		return noRows[sql.TransferRow](l)
	}
	rows, err := l.v.transfers(l, scan, lists)
	return filtered(l, rows, err, func(r *sql.TransferRow) (sql.TransferRow, bool) {
		return sql.TransferRow{
			LogIndex: r.LogIndex, Op: r.Op, Source: r.Source, Target: r.Target,
			Currency: r.Currency, Amount: r.Amount, Scale: r.Scale, Kind: r.Kind,
			Reference: r.Reference, Memo: r.Memo, Actor: l.client(r.Actor),
			CommittedAt: r.CommittedAt, Date: r.Date, Entry: r.Entry, ID: r.ID,
		}, true
	})
}

// Postings returns the postings to accounts in the scope.
func (l *limitedView) Postings(scan sql.PostingScan) (sql.Cursor[sql.PostingRow], error) {
	return l.PostingsIn(scan, nil)
}

// PostingsIn is View.PostingsIn within the scope.
func (l *limitedView) PostingsIn(
	scan sql.PostingScan, lists *books.Lists,
) (sql.Cursor[sql.PostingRow], error) {
	if l.outside(scan.Account) {
		return noRows[sql.PostingRow](l)
	}
	rows, err := l.v.postings(l, scan, lists)
	return filtered(l, rows, err, func(r *sql.PostingRow) (sql.PostingRow, bool) {
		return sql.PostingRow{
			LogIndex: r.LogIndex, Op: r.Op, Account: r.Account, Currency: r.Currency, Side: r.Side,
			Amount: r.Amount, BalanceAfter: r.BalanceAfter, Actor: l.client(r.Actor),
			CommittedAt: r.CommittedAt, Date: r.Date, Reference: r.Reference, Memo: r.Memo,
			Entry: r.Entry, TransferShift: r.TransferShift, NoTransfer: r.NoTransfer,
		}, true
	})
}

// Journal returns the journal entries that have a posting in the scope.
func (l *limitedView) Journal(r sql.Range, scan books.EntryScan) (sql.Cursor[books.Entry], error) {
	rows, err := l.v.journal(r, &lookup{EntryScan: scan, reader: l})
	return filtered(l, rows, err, func(r *books.Entry) (books.Entry, bool) {
		shown := books.Entry{
			LogIndex: r.LogIndex, Entry: r.Entry, Actor: l.client(r.Actor), Reference: r.Reference,
			Date: r.Date, Memo: r.Memo, Tags: r.Tags, Reverses: r.Reverses,
			ReversesReference: l.reversedReference(r), ReversedBy: r.ReversedBy,
			CommittedAt: r.CommittedAt, Captures: r.Captures, Refunded: r.Refunded,
			Original: r.Original, RefundedCurrency: r.RefundedCurrency, Forced: r.Forced,
			ReversesActor: l.client(r.ReversesActor), ReversesEntry: r.ReversesEntry,
		}
		// The sender of a capture sees the client whose pending entry it named. Another reader sees
		// that client only if it is the reader's own.
		if shown.Actor == "" {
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
	return l.AccountChangesFor(scan, books.ChangeScan{})
}

// AccountChangesFor is View.AccountChangesFor within the scope.
func (l *limitedView) AccountChangesFor(
	scan sql.AccountChangeScan, wanted books.ChangeScan,
) (sql.Cursor[sql.AccountChangeRow], error) {
	if l.outside(scan.Name) {
		return noRows[sql.AccountChangeRow](l)
	}
	rows, err := l.v.accountChanges(l, scan, wanted)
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
			Cost: r.Cost, CommittedAt: r.CommittedAt, Authority: r.Authority,
		}, l.scope.Owns(r.Client)
	})
}

// Log returns the position, type and time of every entry, and the payload of the entries that the
// reader may see whole. It returns no chain hashes, because two in a row would confirm a guess of
// the entry between them.
func (l *limitedView) Log(r sql.Range) (sql.Cursor[sql.LogRow], error) {
	return l.LogFor(sql.LogScan{Range: r})
}

// LogFor is like Log, and adds the descriptions of those entries if the scan asks for them.
func (l *limitedView) LogFor(scan sql.LogScan) (sql.Cursor[sql.LogRow], error) {
	rows := rowsOfRange(l.v, scan.Range, depthEntry,
		func(rows []sql.LogRow, e *decoded) (_ []sql.LogRow, err error) {
			whole := l.seesWhole(&e.Entry)
			row := l.v.logRow(e, whole)
			if !whole {
				row.Bytes, row.Concealed = 0, true
			} else if scan.Describe {
				row.Description, err = l.v.description(&e.Entry, l)
			}
			return append(rows, row), err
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
