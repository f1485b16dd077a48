package views

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"juno"
	"juno/db/effects"
	"juno/db/hopper"
	"juno/db/internal/books"
	"juno/db/sql"
	"juno/internal/access/scope"
	"juno/internal/command/journal"
	sqlquery "juno/internal/query"
)

// limitedView is the one filter between the ledger and a reader with a scope
// (docs/operate/PRIVACY.md).
//
// It denies by default. It does not embed the view, so a new method of sql.View does not compile
// without a decision here, and the engine finds no optional interface that it does not declare. It
// copies the rows of most tables field by field, so a new column is NULL until it is listed here
// and in the constant permitted. Records, PendingChanges and the trials pass on whole rows.
//
// A scope covers the accounts that the reader may see. It may also name the reader's own client,
// and then owns what that client has signed.
type limitedView struct {
	v     *View
	scope scope.Scope
	// own caches the accounts of the scope, if hasOwn is set; see ownAccounts.
	own    []string
	hasOwn bool
}

var (
	_    sql.View                  = (*limitedView)(nil)
	_, _ sqlquery.View[sql.Source] = (*View)(nil), (*limitedView)(nil)
)

// UseBlocks needs no filter, because it changes no row.
func (l *limitedView) UseBlocks() { l.v.UseBlocks() }

// UseTransit needs no filter, because it changes only payments whose postings are all in the scope.
func (l *limitedView) UseTransit() { l.v.UseTransit() }

// OnSkip tells only where the log begins, which every reader may know.
func (l *limitedView) OnSkip(f func(first juno.Index)) { l.v.OnSkip(f) }

// Rules returns the rules version, which every reader may know.
func (l *limitedView) Rules() (uint8, error) { return l.v.Rules() }

// View returns the ledger at an index, as the reader of ctx may see it. The view reads no column
// blocks until UseBlocks is called.
func (l *Ledger) View(ctx context.Context, at juno.Index) sql.View {
	v := l.NewView(ctx, at)
	v.UseLog()
	if s := scope.From(ctx); s.Limited() {
		return &limitedView{v: v, scope: s}
	}
	return v
}

// Index implements sql.View.
func (l *limitedView) Index() juno.Index { return l.v.at }

// Close implements sql.View.
func (l *limitedView) Close() { l.v.Close() }

// account returns the name of an account if the reader may see it, and otherwise "".
func (l *limitedView) account(name string) string {
	if l.scope.Covers(name) {
		return name
	}
	return ""
}

// client returns the name of a client if it is the reader's own, and otherwise "".
func (l *limitedView) client(name string) string {
	if l.scope.Owns(name) {
		return name
	}
	return ""
}

// outside reports whether a scan names an account that the reader may not see. Such a scan is
// empty, whatever the ledger holds.
func (l *limitedView) outside(names ...string) bool {
	return slices.ContainsFunc(names, func(n string) bool { return n != "" && !l.scope.Covers(n) })
}

// seesAll reports whether all of some postings are in the scope.
func (l *limitedView) seesAll(postings []journal.Posting) bool {
	hidden := func(p journal.Posting) bool { return !l.scope.Covers(p.Account) }
	return !slices.ContainsFunc(postings, hidden)
}

func noRows[Row any](l *limitedView) (sql.Cursor[Row], error) { return rowsOf[Row](l.v, nil, nil) }

// filtered passes each row of a cursor through show, and returns the results that show accepts. err
// is the error of opening the cursor.
func filtered[Row any](
	l *limitedView, rows sql.Cursor[Row], err error, show func(*Row) (Row, bool),
) (sql.Cursor[Row], error) {
	if err != nil {
		return nil, err
	}
	var shown Row
	c := &cursor[Row]{ctx: l.v.ctx, end: rows.Close, next: func() (*Row, error) {
		for {
			row, err := rows.Next()
			if row == nil || err != nil {
				return nil, err
			}
			var ok bool
			if shown, ok = show(row); ok {
				return &shown, nil
			}
		}
	}}
	// Keep a cursor over column blocks recognizable, so that the executor can still narrow it.
	if blocks, ok := rows.(*blockCursor[Row]); ok {
		return &blockCursor[Row]{*c, blocks.rows, blocks.always}, nil
	}
	return c, nil
}

// byRanges reads the parts of a range of names that are in the scope, one after the other. open
// returns the rows of one part, and may return more, which name identifies so that they are
// dropped.
func byRanges[Row any](
	l *limitedView, names books.Keys, name func(*Row) string,
	open func(books.Keys) (sql.Cursor[Row], error),
) sql.Cursor[Row] {
	var rows sql.Cursor[Row]
	var part books.Keys
	ranges := l.scope.Ranges()
	end := func() {
		if rows != nil {
			rows.Close()
			rows = nil
		}
	}
	return &cursor[Row]{ctx: l.v.ctx, end: end, next: func() (*Row, error) {
		for rows != nil || len(ranges) > 0 {
			if rows == nil {
				part = books.Keys{From: max(ranges[0].From, names.From), To: ranges[0].To}
				if ranges = ranges[1:]; names.To != "" {
					part.To = min(part.To, names.To)
				}
				if part.From >= part.To {
					continue
				}
				opened, err := open(part)
				if err != nil {
					return nil, err
				}
				rows = opened
			}
			switch row, err := rows.Next(); {
			case err != nil:
				return nil, err
			case row == nil:
				end()
			case part.Covers(name(row)):
				return row, nil
			}
		}
		return nil, nil
	}}
}

// ownAccount returns what the reader sees of an account in the scope.
func ownAccount(r *sql.AccountRow) sql.AccountRow {
	return sql.AccountRow{
		Name: r.Name, Currency: r.Currency, Balance: r.Balance, Scale: r.Scale,
		OwnerKey: r.OwnerKey, Floor: r.Floor, HasFloor: r.HasFloor, Guard: r.Guard,
		Status: r.Status, OpenedIndex: r.OpenedIndex, OpenedAt: r.OpenedAt,
		UpdatedIndex: r.UpdatedIndex, UpdatedAt: r.UpdatedAt, Version: r.Version, Kind: r.Kind,
		Ceiling: r.Ceiling, HasCeiling: r.HasCeiling, Tags: r.Tags, Currencies: r.Currencies,
		PendingDebits: r.PendingDebits, PendingCredits: r.PendingCredits, Bounds: r.Bounds,
		OwnStatus: r.OwnStatus,
	}
}

// Accounts returns the accounts in the scope.
func (l *limitedView) Accounts(scan sql.AccountScan) (rows sql.Cursor[sql.AccountRow], err error) {
	switch {
	case l.outside(scan.Name):
		return noRows[sql.AccountRow](l)
	case scan.Name != "":
		rows, err = l.v.accountsFor(l.scope, scan)
	default:
		rows = byRanges(l, books.Keys{From: scan.NameFrom, To: scan.NameTo},
			func(r *sql.AccountRow) string { return r.Name },
			func(part books.Keys) (sql.Cursor[sql.AccountRow], error) {
				scan.NameFrom, scan.NameTo = part.From, part.To
				return l.v.accountsFor(l.scope, scan)
			})
	}
	return filtered(l, rows, err, func(r *sql.AccountRow) (sql.AccountRow, bool) {
		return ownAccount(r), l.scope.Covers(r.Name)
	})
}

// Balances returns the balances of the accounts in the scope.
func (l *limitedView) Balances(scan books.BalanceScan) (sql.Cursor[books.Balance], error) {
	rows := byRanges(l, scan.Keys, func(b *books.Balance) string { return b.Account },
		func(part books.Keys) (sql.Cursor[books.Balance], error) {
			scan.Keys = part
			return l.v.Balances(scan)
		})
	return filtered(l, rows, nil, func(b *books.Balance) (books.Balance, bool) {
		return books.Balance{
			Account: b.Account, Currency: b.Currency, Kind: b.Kind, Stored: b.Stored,
		}, true
	})
}

// EachKind calls use for the accounts in the scope.
func (l *limitedView) EachKind(use func(string, journal.Kind)) error {
	for _, r := range l.scope.Ranges() {
		if err := l.v.eachKind(books.Keys(r), use); err != nil {
			return err
		}
	}
	return nil
}

// LostAfter returns the sums of the accounts in the scope.
func (l *limitedView) LostAfter(scan books.BalanceScan) (sql.Cursor[books.Sums], error) {
	rows, err := l.v.LostAfter(scan)
	return filtered(l, rows, err, func(s *books.Sums) (books.Sums, bool) {
		return books.Sums{BalanceDay: s.BalanceDay, Held: s.Held}, l.scope.Covers(s.Account)
	})
}

// LostTag needs no filter: its answer only spares a report a search among the entries of the scope.
func (l *limitedView) LostTag(key string) (books.LostTag, error) { return l.v.LostTag(key) }

// Currencies returns all currencies. Their supply is the balance of the issuance account.
func (l *limitedView) Currencies() (sql.Cursor[sql.CurrencyRow], error) {
	rows, err := l.v.Currencies()
	return filtered(l, rows, err, func(r *sql.CurrencyRow) (sql.CurrencyRow, bool) {
		shown := sql.CurrencyRow{
			Name: r.Name, Scale: r.Scale, Issuer: l.account(r.Issuer), CreatedIndex: r.CreatedIndex,
		}
		if shown.Issuer != "" {
			shown.Supply = r.Supply
		}
		return shown, true
	})
}

// References returns the references of the reader's client, and the references of entries that post
// only to the scope, so that an import finds what another client has imported. It refuses a reader
// without a client, who would take an empty result to mean that a reference is unused.
func (l *limitedView) References(names books.Keys) (sql.Cursor[books.Reference], error) {
	if l.scope.Client() == "" {
		return nil, scope.Forbid("the references of clients (search the table journal instead)")
	}
	all, err := l.v.References(names)
	rows, err := filtered(l, all, err, func(r *books.Reference) (books.Reference, bool) {
		shown := slices.DeleteFunc(slices.Clone(r.Postings),
			func(p journal.Posting) bool { return !l.scope.Covers(p.Account) })
		inside := len(shown) > 0 && len(shown) == len(r.Postings)
		return books.Reference{
			Actor: l.client(r.Actor), Reference: r.Reference, LogIndex: r.LogIndex,
			ReversedBy: r.ReversedBy, Digest: r.Digest, Date: r.Date, Postings: shown,
		}, inside || l.scope.Owns(r.Actor)
	})
	if err != nil {
		return nil, err
	}
	return &sortedUses[books.Reference]{
		Cursor:    &maskedDigests{Cursor: rows, l: l},
		reference: func(r *books.Reference) string { return r.Reference },
		compare: func(a, b books.Reference) int {
			return cmp.Or(cmp.Compare(a.Actor, b.Actor), cmp.Compare(a.LogIndex, b.LogIndex))
		},
	}, nil
}

// sortedUses sorts the uses of each reference again after the names of clients are hidden, so that
// their order does not depend on those names.
type sortedUses[Row any] struct {
	sql.Cursor[Row]
	reference    func(*Row) string
	compare      func(a, b Row) int
	ready, ahead []Row // the uses of the current reference, and those read of the next
}

// Next implements sql.Cursor.
func (c *sortedUses[Row]) Next() (*Row, error) {
	for len(c.ready) == 0 {
		row, err := c.Cursor.Next()
		if err != nil || row == nil && c.ahead == nil {
			return nil, err
		}
		if row == nil || c.ahead != nil && c.reference(row) != c.reference(&c.ahead[0]) {
			c.ready, c.ahead = c.ahead, nil
			slices.SortFunc(c.ready, c.compare)
		}
		if row != nil {
			c.ahead = append(c.ahead, *row)
		}
	}
	row := &c.ready[0]
	c.ready = c.ready[1:]
	return row, nil
}

// Keys returns the keys of nodes, of administrators and of the reader's client.
func (l *limitedView) Keys() (sql.Cursor[sql.KeyRow], error) {
	signers := *l.v.l.signers.Load()
	own := func(id juno.KeyID) (shown juno.KeyID) {
		if l.scope.Owns(signers[id]) {
			shown = id
		}
		return shown
	}
	rows, err := l.v.Keys()
	return filtered(l, rows, err, func(r *sql.KeyRow) (sql.KeyRow, bool) {
		member := r.Role == juno.RoleNode.String() || r.Role == juno.RoleAdmin.String()
		return sql.KeyRow{
			KeyID: r.KeyID, Subject: r.Subject, Role: r.Role, PublicKey: r.PublicKey,
			ValidFrom: r.ValidFrom, ValidTo: r.ValidTo, IntroducedBy: own(r.IntroducedBy),
			RevokedBy: own(r.RevokedBy),
		}, member || l.scope.Owns(r.Subject)
	})
}

// publicSettings lists the settings that every reader sees.
var publicSettings = strings.Fields(`admin_threshold checkpoint_every closed_through cluster
	created_at days_ahead epoch first_leader halted open protect_clients quorum rules_version
	voters deadlines_held_at`)

// Settings returns the public settings, and the quota and the scope of the reader's client.
func (l *limitedView) Settings() (sql.Cursor[sql.SettingRow], error) {
	rows, err := l.v.Settings()
	return filtered(l, rows, err, func(r *sql.SettingRow) (sql.SettingRow, bool) {
		// The settings of a client are named like "quota_bytes/shop".
		_, client, _ := strings.Cut(r.Name, "/")
		return sql.SettingRow{Name: r.Name, Value: r.Value, SetIndex: r.SetIndex},
			slices.Contains(publicSettings, r.Name) || l.scope.Owns(client)
	})
}

// Nodes returns the members without their hashes.
func (l *limitedView) Nodes() (sql.Cursor[sql.NodeRow], error) {
	rows, err := l.v.Nodes()
	return filtered(l, rows, err, func(r *sql.NodeRow) (sql.NodeRow, bool) {
		return sql.NodeRow{
			Node: r.Node, Address: r.Address, Role: r.Role, Voting: r.Voting, Term: r.Term,
			CommitIndex: r.CommitIndex, AppliedIndex: r.AppliedIndex, LastSeen: r.LastSeen,
			Lag: r.Lag,
		}, true
	})
}

// Modules returns the modules in the scope.
func (l *limitedView) Modules() (sql.Cursor[sql.ModuleRow], error) {
	rows, err := l.v.Modules()
	return filtered(l, rows, err, func(r *sql.ModuleRow) (sql.ModuleRow, bool) {
		return sql.ModuleRow{
			Name: r.Name, Version: r.Version, Current: r.Current, Hash: r.Hash, Guard: r.Guard,
			Uses: r.Uses, Source: r.Source, DeployedBy: l.client(r.DeployedBy),
			DeployedIndex: r.DeployedIndex, DeployedAt: r.DeployedAt,
		}, l.scope.CoversModule(r.Name)
	})
}

// Functions returns the functions of the language and of the modules in the scope.
func (l *limitedView) Functions() (sql.Cursor[sql.FunctionRow], error) {
	rows, err := l.v.Functions()
	return filtered(l, rows, err, func(r *sql.FunctionRow) (sql.FunctionRow, bool) {
		return sql.FunctionRow{Name: r.Name, Module: r.Module, Signature: r.Signature, Doc: r.Doc},
			r.Module == "" || l.scope.CoversModule(r.Module)
	})
}

// Records returns all rows of a module in the scope. The rows have no owner by which they could be
// filtered.
func (l *limitedView) Records(scan sql.RecordScan) (sql.Cursor[sql.RecordRow], error) {
	if !l.scope.CoversModule(scan.Module) {
		return nil, scope.Forbid("the tables of module " + scan.Module)
	}
	return l.v.Records(scan)
}

// Operations returns the operations on accounts in the scope and on the pending entries that the
// reader sees. It also returns the operations of the reader's own commands that name no account.
func (l *limitedView) Operations(r sql.Range, kind string) (sql.Cursor[sql.OperationRow], error) {
	return l.v.operations(r, kind, func(r *sql.OperationRow, o *hopper.Op) (bool, error) {
		// An operation on a pending entry is masked, unless the reader's own command named the
		// entry. That excludes a Void for which the ledger found the entry's client by itself.
		namedByReader := l.scope.Owns(r.Actor) && !effects.HasFoundClient(o)
		if name, is := pendingOfOperation(o, r.Actor); is && !namedByReader {
			return l.maskPendingOperation(r, name)
		}
		shown := sql.OperationRow{
			LogIndex: r.LogIndex, Op: r.Op, Kind: r.Kind, Account: l.account(r.Account),
			Target: l.account(r.Target), Currency: r.Currency, Amount: r.Amount, Name: r.Name,
			Value: r.Value, Actor: l.client(r.Actor), CommittedAt: r.CommittedAt,
		}
		visible := shown.Account != "" || shown.Target != "" || r.Account == "" && shown.Actor != ""
		*r = shown
		return visible, nil
	}), nil
}

// Diffs returns the changes of the accounts in the scope, of their terms, balances and sums.
func (l *limitedView) Diffs(scan sql.DiffScan) (sql.Cursor[sql.DiffRow], error) {
	rows, err := l.v.Diffs(scan)
	return filtered(l, rows, err, func(r *sql.DiffRow) (sql.DiffRow, bool) {
		return sql.DiffRow{
			LogIndex: r.LogIndex, Item: r.Item, Before: r.Before, After: r.After,
			Actor: l.client(r.Actor), CommittedAt: r.CommittedAt,
		}, l.scope.Covers(accountOfItem(r.Item))
	})
}

// accountOfItem returns the account that an item of the table diffs belongs to, "" if to none.
func accountOfItem(item string) string {
	switch kind, name, _ := strings.Cut(item, "/"); kind + "/" {
	case termsItem, hopper.Item{Kind: hopper.ItemAccount}.String():
		return name
	case "bal/", heldItem:
		return name[:max(0, strings.LastIndexByte(name, '/'))]
	}
	return ""
}

// Try executes a command within the scope; see View.execute.
func (l *limitedView) Try(command string, signers []string) (sql.Cursor[sql.TrialRow], error) {
	if err := l.checkSigners(signers...); err != nil {
		return nil, err
	}
	return l.v.Try(command, signers)
}

// WithPending executes writes within the scope. Views of its result are limited by their context.
func (l *limitedView) WithPending(w *sqlquery.Writes) (sql.Source, error) {
	if err := l.checkSigners(w.Client); err != nil {
		return nil, err
	}
	return l.v.WithPending(w)
}

// WithDeadlines implements query.View. Views of its result are limited by their context.
func (l *limitedView) WithDeadlines(t juno.Millis, bytesMax int) (sql.Source, bool, error) {
	return l.v.WithDeadlines(t, bytesMax)
}

// Report tries writes, or reads the states of accounts, within the scope; see View.execute.
func (l *limitedView) Report(
	w *sqlquery.Writes, r *sqlquery.Report, add func([]string) error,
) error {
	if err := l.checkSigners(w.Client); err != nil {
		return err
	}
	return l.v.Report(w, r, add)
}

// checkSigners refuses a trial, or dry run, in the name of another client, because that would read
// the other client's references and quota.
func (l *limitedView) checkSigners(signers ...string) error {
	if slices.ContainsFunc(signers, func(name string) bool { return !l.scope.MayTry(name) }) {
		return scope.Forbid("a dry run in the name of another client")
	}
	return nil
}

// Call executes a function within the scope; see View.execute.
func (l *limitedView) Call(function string, args []juno.Value) (juno.Value, error) {
	return l.v.Call(function, args)
}

// Guards is refused: a named guard belongs to no account.
func (*limitedView) Guards() (sql.Cursor[sql.GuardRow], error) {
	return nil, scope.Forbid("the table guards")
}

// Proofs is refused: it has the chain hashes of all entries.
func (*limitedView) Proofs(sql.ProofScan) (sql.Cursor[sql.ProofRow], error) {
	return nil, scope.Forbid("the table proofs")
}

// Snapshots is refused: it has state hashes.
func (*limitedView) Snapshots() (sql.Cursor[juno.SnapshotInfo], error) {
	return nil, scope.Forbid("the table snapshots")
}

// Evidence is refused: its statements may hold entries.
func (*limitedView) Evidence() (sql.Cursor[sql.EvidenceRow], error) {
	return nil, scope.Forbid("the table evidence")
}

// Denied is refused: it names clients, and their commands by hash.
func (*limitedView) Denied() (sql.Cursor[sql.DeniedRow], error) {
	return nil, scope.Forbid("the table denied")
}
