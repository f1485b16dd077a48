package sql

import (
	"slices"

	"juno"
	"juno/db/internal/books"
)

// accountFields returns the columns that the tables accounts and accounts_history share.
func accountFields[R any](of func(*R) *AccountRow) []field[R] {
	return []field[R]{
		f("name", kindText, pushName, "name of the account",
			func(o *result, r *R) { o.text(of(r).Name) }),
		f("currency", kindText, pushCurrency, "what the balance is in; NULL: it never held any",
			func(o *result, r *R) { o.text(of(r).Currency) }),
		f("balance", kindExact, pushNone, "exact balance",
			func(o *result, r *R) { o.amount(of(r).Balance) }),
		needing(needDetails, f("balance_minor", kindExact, pushNone,
			"balance in its smallest unit; NULL: the currency has none",
			func(o *result, r *R) { o.minor(of(r).Balance, of(r).Scale) })),
		needing(needDetails|needOwner, f("owner_key", kindText, pushNone,
			"key that may spend from it; NULL: no single one; rotations are in the table keys",
			func(o *result, r *R) { o.keyID(of(r).OwnerKey) })),
		needing(needDetails|needFloor, f("floor", kindExact, pushNone,
			"the balance never goes below it; NULL: no floor",
			func(o *result, r *R) { o.optional(of(r).Floor, of(r).HasFloor) })),
		needing(needDetails, f("guard", kindText, pushNone,
			"who may spend from it, where a contract has said so",
			func(o *result, r *R) { o.text(of(r).Guard) })),
		needing(needDetails|needStatus, f("status", kindText, pushNone,
			"open, blocked, frozen or closed",
			func(o *result, r *R) { o.text(of(r).Status) })),
		needing(needDetails, f("opened_index", kindIndex, pushNone, "log index it was opened at",
			func(o *result, r *R) { o.index(of(r).OpenedIndex) })),
		needing(needDetails, f("opened_at", kindInstant, pushNone, "when it was opened",
			func(o *result, r *R) { o.time(of(r).OpenedAt) })),
		needing(needUpdated, f("updated_index", kindIndex, pushNone, "log index of the last change",
			func(o *result, r *R) {
				o.index(of(r).UpdatedIndex)
				o.unheld = updateUnheld(of(r))
			})),
		needing(needUpdated, f("updated_at", kindInstant, pushNone, "when it last changed",
			func(o *result, r *R) {
				o.time(of(r).UpdatedAt)
				o.unheld = updateUnheld(of(r))
			})),
		f("version", kindInteger, pushNone, "number of changes of the balance, as expect takes it",
			func(o *result, r *R) { o.unsigned(of(r).Version) }),
		needing(needDetails, f("kind", kindText, pushNone, kindDoc,
			func(o *result, r *R) { o.text(of(r).Kind) })),
		needing(needDetails, f("book_balance", kindExact, pushNone, bookBalanceDoc,
			func(o *result, r *R) { o.amount(books.BookBalance(of(r).Kind, of(r).Balance)) })),
		needing(needDetails, f("ceiling", kindExact, pushNone,
			"the balance never rises above it; NULL: no ceiling",
			func(o *result, r *R) { o.optional(of(r).Ceiling, of(r).HasCeiling) })),
		needing(needDetails, f("tags", kindText, pushNone,
			"its tags as a JSON object; NULL: it has none",
			func(o *result, r *R) { o.text(of(r).Tags) })),
		hidden(f(accountKeyColumn, kindText, pushNone, "name and currency",
			func(o *result, r *R) { o.string(of(r).Name + "/" + of(r).Currency) })),
	}
}

// accountKeyColumn is the column that tells the rows of an account apart. The currency cannot be a
// part of a key, since it may be NULL.
const accountKeyColumn = "account_key"

func accountsTable() *tableInfo {
	type row = AccountRow
	// accounts_history lacks the following columns: it has a row only where an account is created
	// or a balance changes, so it would skip most of their values.
	fields := accountFields(func(r *row) *row { return r })
	place := slices.IndexFunc(fields, func(of field[row]) bool { return of.hidden })
	fields = slices.Insert(fields, place,
		f("pending_debits", kindExact, pushNone, "what open pending entries would take from it",
			func(o *result, r *row) { o.amount(r.PendingDebits) }),
		f("pending_credits", kindExact, pushNone, "what open pending entries would add to it",
			func(o *result, r *row) { o.amount(r.PendingCredits) }),
		f("available", kindExact, pushNone, "balance less pending_debits",
			func(o *result, r *row) {
				available, err := r.Balance.Sub(r.PendingDebits)
				o.optional(available, err == nil)
			}),
		needing(needDetails, f("currencies", kindText, pushNone,
			"the currencies that it takes, as a JSON array; NULL: all",
			func(o *result, r *row) { o.text(r.Currencies) })),
	)
	fields = append(fields,
		hidden(needing(needDetails, f("min", kindExact, pushNone,
			"the lowest total of it and the accounts below it, in the sign of its kind; NULL: none",
			func(o *result, r *row) { o.optional(r.Bounds.Min, r.Bounds.HasMin) }))),
		hidden(needing(needDetails, f("max", kindExact, pushNone,
			"the highest such total; NULL: none",
			func(o *result, r *row) { o.optional(r.Bounds.Max, r.Bounds.HasMax) }))),
		hidden(needing(needDetails, f("own_status", kindText, pushNone,
			"the status that was set on it, whatever the accounts above it have",
			func(o *result, r *row) { o.text(r.OwnStatus.String()) }))),
	)
	return table(tableInfo{
		name: "accounts", doc: "balances, one row per account and currency",
		key:   accountKeyColumn + ", as_of",
		order: []string{"name", "currency"}, unique: [][]string{{"name", "currency"}},
		costly: "owner_key", pagesByKey: true,
		access: accessFiltered, exactWithoutHistory: true, nullInKey: true,
		notNull: "name balance pending_debits pending_credits",
	}, fields,
		func(v View, s *scan) (Cursor[AccountRow], error) {
			scan := AccountScan{
				Name: s.name, Currency: s.currency,
				NameFrom: s.nameFrom, NameTo: s.nameTo, RowsHint: s.RowsHint,
				NoOwner: s.omits(needOwner), NoFloor: s.omits(needFloor),
				NoDetails: s.omits(needDetails), NoUpdated: s.omits(needUpdated), Pending: true,
				StatusAbove: !s.omits(needStatus),
			}
			if s.name != "" {
				return s.run.accounts.read(s.run, v, scan)
			}
			return accountsByPrefix(v, s, scan)
		})
}

// accountsByPrefix is View.Accounts within the prefix of a scan.
func accountsByPrefix(v View, s *scan, accounts AccountScan) (Cursor[AccountRow], error) {
	name := func(r *AccountRow) string { return r.Name }
	return byPrefix(s, name, func(from string) (Cursor[AccountRow], error) {
		accounts.NameFrom = from
		// Find the first name with the prefix by names alone, which reads no balances of other
		// accounts.
		if names, ok := v.(nameView); ok && s.prefix.text != "" && s.name == "" {
			first, err := s.firstWithPrefix(from, names.FirstAccount)
			if accounts.NameFrom = first; first == "" {
				return &inMemory[AccountRow]{}, err
			}
		}
		return v.Accounts(accounts)
	})
}

// nameView is a View that finds the name of an account without reading its balances.
type nameView interface {
	// FirstAccount returns the name of the first account in a range, or "" if there is none.
	FirstAccount(names books.Keys) (string, error)
	// AccountNames returns the names of the accounts in a range, in byte order.
	AccountNames(names books.Keys) Cursor[string]
}

// accountChangesTable defines accounts_history, the changes of balances. The table account_changes,
// the changes of settings, is fieldChangesTable.
func accountChangesTable() *tableInfo {
	type row = AccountChangeRow
	fields := accountFields(func(r *row) *AccountRow { return &r.AccountRow })
	// The columns of the change keep their released positions, before the columns from kind on.
	place := slices.IndexFunc(fields, func(of field[row]) bool { return of.name == "kind" })
	fields = slices.Insert(fields, place,
		f("change", kindText, pushNone, "created: the account was made; changed: its balance",
			func(o *result, r *row) { o.text(r.Change) }),
		f("delta", kindExact, pushNone, "balance after minus balance before",
			func(o *result, r *row) { o.amount(r.Delta) }),
		f("log_index", kindIndex, pushIndex, "entry that made the change",
			func(o *result, r *row) { o.index(r.LogIndex) }),
		f("actor", kindText, pushNone, "who signed the command",
			func(o *result, r *row) { o.text(r.Actor) }),
		f("committed_at", kindInstant, pushTime, "commit time of the entry",
			func(o *result, r *row) { o.time(r.CommittedAt) }),
	)
	// Here needCostly stands for the running balance, and updated_index and updated_at count as
	// details.
	allNeeding(needDetails, fields, "updated_index", "updated_at")
	allNeeding(needCostly, fields, "balance", "balance_minor", "book_balance", "version")
	allNeeding(needEntry, fields, "actor", "committed_at")
	return table(tableInfo{
		name: "accounts_history", doc: "every change of every balance, one row each",
		key: accountKeyColumn + ", log_index, as_of", order: []string{"log_index"},
		backward: true, reorders: true,
		access: accessFiltered, exactWithoutHistory: true, nullInKey: true,
		notNull: "name balance delta log_index committed_at",
		kept:    true, unkept: "balance_minor",
	}, fields, func(v View, s *scan) (Cursor[row], error) {
		changes := AccountChangeScan{Range: s.Range, Name: s.name, Currency: s.currency}
		own, ok := v.(changesView)
		if !ok {
			return v.AccountChanges(changes)
		}
		wanted := books.ChangeScan{
			NoDetails: s.omits(needDetails), NoBalance: s.omits(needCostly),
			NoOwner: s.omits(needOwner), NoFloor: s.omits(needFloor), NoEntry: s.omits(needEntry),
			Names: books.Keys{From: s.nameFrom, To: s.nameTo},
		}
		if s.name == "" {
			var err error
			if wanted.Accounts, err = s.accountsIn(v, s.keyRange, entriesPerHistory); err != nil {
				return nil, err
			}
		}
		return own.AccountChangesFor(changes, wanted)
	})
}

// changesView is a View that reads only the needed columns and accounts of the history.
type changesView interface {
	AccountChangesFor(AccountChangeScan, books.ChangeScan) (Cursor[AccountChangeRow], error)
}

func currenciesTable() *tableInfo {
	type row = CurrencyRow
	return table(tableInfo{
		name: "currencies", doc: "what balances are counted in",
		key: "name, as_of", order: []string{"name"},
		access: accessFiltered, exactWithoutHistory: true,
	}, []field[row]{
		f("name", kindText, pushNone, "name of the currency",
			func(o *result, r *row) { o.string(r.Name) }),
		f("scale", kindInteger, pushNone, "decimal places it fixes; NULL: any amount goes",
			func(o *result, r *row) {
				if r.Scale == ScaleNone {
					o.null()
				} else {
					o.integer(int64(r.Scale))
				}
			}),
		f("issuer", kindText, pushNone, "issuance account",
			func(o *result, r *row) { o.text(r.Issuer) }),
		f("supply", kindExact, pushNone, "what the issuer has put into circulation",
			func(o *result, r *row) { o.optional(r.Supply, r.Issuer != "") }),
		f("created_index", kindIndex, pushNone, "log index it was created at",
			func(o *result, r *row) { o.index(r.CreatedIndex) }),
		f("issuer_guard", kindText, pushNone, "who may issue it",
			func(o *result, r *row) { o.text(r.IssuerGuard) }),
	}, func(v View, s *scan) (Cursor[row], error) { return v.Currencies() })
}

func transfersTable() *tableInfo {
	type row = TransferRow
	t := table(tableInfo{
		name: "transfers", doc: "every movement of money from one account to another",
		key: "log_index, op, as_of", order: []string{"log_index", "op"}, backward: true,
		unique: [][]string{{paymentIDColumn}},
		access: accessFiltered, exactWithoutHistory: true,
		notNull: "currency amount committed_at date entry payment_id",
	}, []field[row]{
		f("transfer_id", kindText, pushTransfer, "name of the transfer",
			func(o *result, r *row) { o.transferID(r.LogIndex, r.Op) }),
		f("log_index", kindIndex, pushIndex, "entry that made the transfer",
			func(o *result, r *row) { o.index(r.LogIndex) }),
		f("op", kindInteger, pushNone, "place within its command",
			func(o *result, r *row) { o.integer(int64(r.Op)) }),
		f("source", kindText, pushSource, "account the money left",
			func(o *result, r *row) { o.text(r.Source) }),
		f("target", kindText, pushTarget, "account the money reached",
			func(o *result, r *row) { o.text(r.Target) }),
		f("currency", kindText, pushNone, "what the amount is in",
			func(o *result, r *row) { o.string(r.Currency) }),
		f("amount", kindExact, pushNone, "exact amount",
			func(o *result, r *row) { o.amount(r.Amount) }),
		f("amount_minor", kindExact, pushNone,
			"amount in its smallest unit; NULL: the currency has none",
			func(o *result, r *row) { o.minor(r.Amount, r.Scale) }),
		f("kind", kindText, pushNone, "what sort of movement it is",
			func(o *result, r *row) { o.text(r.Kind) }),
		f("reference", kindText, pushReference, "the client's own reference",
			func(o *result, r *row) { o.text(r.Reference) }),
		f("memo", kindText, pushNone, "the client's remark",
			func(o *result, r *row) { o.text(r.Memo) }),
		f("actor", kindText, pushNone, "who signed the command",
			func(o *result, r *row) { o.text(r.Actor) }),
		f("committed_at", kindInstant, pushTime, "commit time of the entry",
			func(o *result, r *row) { o.time(r.CommittedAt) }),
		dateField(func(r *row) (string, juno.Millis) { return r.Date, r.CommittedAt }),
		entryField(func(r *row) uint32 { return r.Entry }),
		f(paymentIDColumn, kindText, pushPayment, "unique id, known before the commit",
			func(o *result, r *row) {
				if r.ID == "" {
					o.transferID(r.LogIndex, r.Op)
				} else {
					o.string(r.ID)
				}
			}),
	}, func(v View, s *scan) (Cursor[row], error) {
		return s.transfers(v, TransferScan{
			Range: s.Range, TransferID: s.transfer, PaymentID: s.payment, Source: s.source,
			Target: s.target, Reference: s.entries.Reference, Entry: s.entries.Entry,
			DateFrom: s.entries.DateFrom, DateTo: s.entries.DateTo, Account: s.account,
		})
	})
	t = withTags(t, func(r *row) (juno.Index, uint32) { return r.LogIndex, r.Entry })
	return withCaller(t, func(r *row) juno.Index { return r.LogIndex })
}

func postingsTable() *tableInfo {
	type row = PostingRow
	t := table(tableInfo{
		name: "postings", doc: "double entry: the debits and credits of every journal entry",
		key:   "log_index, op, side, account, as_of",
		order: []string{"log_index", "op"}, backward: true,
		costly: "balance_after",
		access: accessFiltered, exactWithoutHistory: true,
		notNull: "currency amount committed_at date entry",
	}, []field[row]{
		f("log_index", kindIndex, pushIndex, "entry that made the posting",
			func(o *result, r *row) { o.index(r.LogIndex) }),
		f("op", kindInteger, pushNone, "place within its command",
			func(o *result, r *row) { o.integer(int64(r.Op)) }),
		f("transfer_id", kindText, pushTransfer, "transfer it belongs to; NULL: no single one",
			func(o *result, r *row) {
				if r.NoTransfer {
					o.null()
				} else {
					o.transferID(r.LogIndex, r.Op+uint32(r.TransferShift))
				}
			}),
		f("account", kindText, pushAccount, "account it is posted to",
			func(o *result, r *row) { o.text(r.Account) }),
		f("currency", kindText, pushNone, "what the amount is in",
			func(o *result, r *row) { o.string(r.Currency) }),
		f("side", kindText, pushNone, "D for debit (money leaves), C for credit",
			func(o *result, r *row) { o.side(r.Side) }),
		f("amount", kindExact, pushNone, "exact amount, never negative",
			func(o *result, r *row) { o.amount(r.Amount) }),
		f("balance_after", kindExact, pushNone, "balance of the account after it",
			func(o *result, r *row) { o.amount(r.BalanceAfter) }),
		f("actor", kindText, pushNone, "who signed the command",
			func(o *result, r *row) { o.text(r.Actor) }),
		f("committed_at", kindInstant, pushTime, "commit time of the entry",
			func(o *result, r *row) { o.time(r.CommittedAt) }),
		dateField(func(r *row) (string, juno.Millis) { return r.Date, r.CommittedAt }),
		f("reference", kindText, pushReference, "the client's own reference for the entry",
			func(o *result, r *row) { o.text(r.Reference) }),
		f("memo", kindText, pushNone, "the client's remark",
			func(o *result, r *row) { o.text(r.Memo) }),
		entryField(func(r *row) uint32 { return r.Entry }),
	}, func(v View, s *scan) (Cursor[row], error) {
		return s.postings(v, PostingScan{
			Range: s.Range, TransferID: s.transfer, Account: s.account,
			NoBalance: s.omits(needCostly), Reference: s.entries.Reference, Entry: s.entries.Entry,
			DateFrom: s.entries.DateFrom, DateTo: s.entries.DateTo,
		})
	})
	return withTags(t, func(r *row) (juno.Index, uint32) { return r.LogIndex, r.Entry })
}

func settingsTable() *tableInfo {
	type row = SettingRow
	return table(tableInfo{
		name: "settings", doc: "settings of the ledger", key: "name, as_of",
		order:  []string{"name"},
		access: accessFiltered, exactWithoutHistory: true,
	}, []field[row]{
		f("name", kindText, pushNone, "name of the setting",
			func(o *result, r *row) { o.string(r.Name) }),
		f("value", kindText, pushNone, "its value",
			func(o *result, r *row) { o.text(r.Value) }),
		f("set_index", kindIndex, pushNone, "log index it was set at",
			func(o *result, r *row) {
				o.index(r.SetIndex)
				o.unheld = settingUnheld(r)
			}),
	}, func(v View, s *scan) (Cursor[row], error) { return v.Settings() })
}

// cosignedView is a View that finds the commands with cosigners without reading all others.
type cosignedView interface {
	CosignedCommands(CommandScan) (Cursor[CommandRow], error)
}

// commandsTable defines the table commands, in which (client, request_id) names at most one row.
func commandsTable() *tableInfo {
	type row = CommandRow
	return table(tableInfo{
		name: "commands", doc: "every command of every client, and what became of it",
		key: "log_index, as_of", order: []string{"log_index"}, backward: true,
		unique:   [][]string{{"log_index"}, {"client", "request_id"}},
		evidence: true,
		access:   accessFiltered, exactWithoutHistory: true, rare: "cosigners",
		notNull: "committed_at",
		kept:    true, unkept: "body",
	}, []field[row]{
		f("log_index", kindIndex, pushIndex, "entry that holds the command",
			func(o *result, r *row) { o.index(r.LogIndex) }),
		f("client", kindText, pushClient, "who sent it",
			func(o *result, r *row) { o.text(r.Client) }),
		f("key_id", kindText, pushNone, "key it was signed with",
			func(o *result, r *row) { o.keyID(r.KeyID) }),
		f("request_id", kindInteger, pushRequest, "the client's own number for it",
			func(o *result, r *row) { o.unsigned(uint64(r.RequestID)) }),
		needing(needKind, f("kind", kindText, pushNone, "what sort of command it is",
			func(o *result, r *row) { o.text(r.Kind) })),
		needing(needBody, f("body", kindText, pushNone, "its text",
			func(o *result, r *row) { o.text(r.Body) })),
		f("status", kindText, pushNone, "applied or refused",
			func(o *result, r *row) { o.text(r.Status) }),
		f("error_code", kindText, pushNone, "why it was refused",
			func(o *result, r *row) { o.text(r.ErrorCode) }),
		f("result", kindText, pushNone, "what the client was answered",
			func(o *result, r *row) { o.text(r.Result) }),
		f("cost", kindInteger, pushNone, "steps it took",
			func(o *result, r *row) { o.unsigned(r.Cost) }),
		f("committed_at", kindInstant, pushTime, "commit time of the entry",
			func(o *result, r *row) { o.time(r.CommittedAt) }),
		hidden(f("cosigners", kindText, pushNone,
			"clients that cosigned an applied command, as a JSON array",
			func(o *result, r *row) { o.text(r.Cosigners) })),
	}, func(v View, s *scan) (Cursor[row], error) {
		open := v.Commands
		if indexed, ok := v.(cosignedView); ok && s.rare {
			open = indexed.CosignedCommands
		}
		return open(CommandScan{
			Range: s.Range, Client: s.client, Request: s.request,
			NoKind: s.omits(needKind), NoBody: s.omits(needBody),
		})
	})
}

// nodeText shows a node as its directory is called.
func nodeText(o *result, n juno.NodeID) {
	if n == 0 {
		o.null()
		return
	}
	o.string(n.String())
}
