package state

import (
	"bytes"
	"fmt"

	"juno"
	"juno/db/hopper"
	"juno/internal/command/journal"
)

// The state has these elements:
//
//	key                          value
//	a | account                  Account: owner, floor, public, when made
//	b | account | 0 | currency   Balance: amount, number of changes
//	c | currency                 Currency: scale, issuer, when made
//	e                            juno.EpochConfig: the membership in force
//	g                            Ledger: cluster, open or not, when made
//	h | name                     a named guard
//	j | name                     a module
//	k | key id                   juno.KeyRecord
//	l                            the day through which the books are closed
//	l | a                        how many days ahead an entry may be dated
//	l | b | client               the most commands of an atomic batch
//	l | d                        the latest date that an entry named
//	l | e | date | balance       an assertion of a balance (account | 0 | currency)
//	l | f | date | balance       the sums of its postings that were dated in the future
//	l | n | balance | 0 | date   its net change on a day; without a date, what is in no such sum
//	l | p | pair | 0 | date      a price
//	l | q | client               a storage quota: limit, bytes used
//	l | s | client               the account prefixes that a client is limited to
//	l | t | account              the day since which it has daily sums
//	l | u                        when the ledger left rules version 3
//	l | w | account | 0 | code   the sums of the accounts below one that has a min or a max
//	m                            Mode: halted or not
//	n | reference | 0 | client   what a client used a reference for
//	n | 0xff | id                the entry and the statement that have an id
//	o | e | ref | 0 | client     a pending entry, also after its end
//	o | q | time | statement     the pending entry that has a deadline
//	o | s | account | 0 | code   the sums of an account's pending debits and credits
//	o | t | ref | 0 | client     the tags that an entry was given later
//	p                            Progress: index, time, trace, place in a client batch; session
//	r | module | 0 | table | …   a row of a module's table
//	s | class | name             who has a right to a name
//	w | client                   Window: the request ids of a client; session
//	x | name                     a parameter of the ledger, such as its rules version
//
// The Append function of each value documents its bytes. Session elements change with every entry
// or command, and have no history. Elements are inserted or replaced, but never deleted.

// Kind is the first byte of an element's key, and determines the type of its value, for some kinds
// together with the rest of the key.
type Kind byte

// The kinds of elements. The bytes are part of the format.
const (
	KindAccount  Kind = 'a' // a | name: Account
	KindBalance  Kind = 'b' // b | account | 0 | currency: Balance
	KindCurrency Kind = 'c' // c | code: Currency
	KindConfig   Kind = 'e' // e: juno.EpochConfig, the membership in force
	KindLedger   Kind = 'g' // g: Ledger, what the genesis fixed for ever
	KindKey      Kind = 'k' // k | key id (8): juno.KeyRecord
	KindMode     Kind = 'm' // m: Mode
	KindProgress Kind = 'p' // p: Progress, session
	KindWindow   Kind = 'w' // w | client: Window, session

	// These kinds belong to programs. Package hopper defines their values.
	KindGuard  Kind = 'h' // h | name: a guard
	KindModule Kind = 'j' // j | name: a module
	// r | module | 0 | table | 0 | key: a record, or the value none if the row was deleted
	KindRow   Kind = 'r'
	KindParam Kind = 'x' // x | name: a parameter of the ledger

	// These kinds exist since juno.RulesJournal.
	kindBooks     Kind = journal.BooksKind
	kindReference Kind = journal.ReferenceKind
	kindClaim     Kind = 's' // s | class (1) | name: see claims.go

	kindPending Kind = journal.PendingKind // since juno.RulesAtomic
)

// Kinds lists the kinds of rules version 2, in the order of their keys. AllKinds returns the kinds
// of all versions.
const Kinds = "abceghjkmprwx"

// AllKinds returns the kinds of elements, in the order of their keys.
func AllKinds() []Kind { return []Kind("abceghjklmnoprswx") }

// Admits reports whether elements of the kind decide which entries may be appended to the log, so
// that LoadPrefix reads them. There can be far more elements of the other kinds than fit into
// memory.
func (k Kind) Admits() bool {
	switch k {
	case KindConfig, KindLedger, KindKey, KindMode, KindProgress, KindWindow:
		return true
	}
	return false
}

// Session reports whether elements of the kind change with every entry or every command. They are
// part of the state and of its hash like all others, but nobody needs them as of every past index.
// A store keeps their newest values in memory, and writes them only when it makes its state
// durable.
func (k Kind) Session() bool { return k == KindProgress || k == KindWindow }

// KindOf returns the kind of an element from its key, 0 for an empty key.
func KindOf(key []byte) Kind {
	if len(key) == 0 {
		return 0
	}
	return Kind(key[0])
}

// These names belong to the system.
const (
	// IssuanceAccount is the other side of every AdjustAccount. It owes the whole supply of each
	// currency, so that all balances of a currency always add up to zero.
	IssuanceAccount = hopper.Issuance
	// TransitAccount stands for money that a program has taken out of an account and not yet put
	// into another one. It is empty before and after every command, so it has no element.
	TransitAccount = journal.Transit
	// DefaultCurrency is the currency of the prototype's commands: ISO 4217's "no currency". It
	// exists from the genesis on and has no fixed scale.
	DefaultCurrency = "XXX"
)

// separator ends a name inside a key. Names contain no control characters, so keys are unambiguous,
// and sort like the pairs of names that they stand for.
const separator = 0

// AppendAccountKey appends the key of an account.
func AppendAccountKey(b []byte, name string) []byte {
	return append(append(b, byte(KindAccount)), name...)
}

// AppendBalanceKey appends the key of an account's balance in a currency. Keys sort by account,
// then by currency, both in byte order.
func AppendBalanceKey(b []byte, account, currency string) []byte {
	return append(AppendBalancePrefix(b, account), currency...)
}

// AppendBalancePrefix appends the common prefix of the keys of one account's balances.
func AppendBalancePrefix(b []byte, account string) []byte {
	return append(append(append(b, byte(KindBalance)), account...), separator)
}

// AppendCurrencyKey appends the key of a currency.
func AppendCurrencyKey(b []byte, code string) []byte {
	return append(append(b, byte(KindCurrency)), code...)
}

// AppendKeyKey appends the key of a key record.
func AppendKeyKey(b []byte, id juno.KeyID) []byte {
	return append(append(b, byte(KindKey)), id[:]...)
}

// AppendWindowKey appends the key of a client's request window.
func AppendWindowKey(b []byte, client string) []byte {
	return append(append(b, byte(KindWindow)), client...)
}

// AppendGuardKey appends the key of a named guard.
func AppendGuardKey(b []byte, name string) []byte {
	return append(append(b, byte(KindGuard)), name...)
}

// AppendModuleKey appends the key of a module.
func AppendModuleKey(b []byte, name string) []byte {
	return append(append(b, byte(KindModule)), name...)
}

// AppendRowPrefix appends the common prefix of the keys of a table's rows. The row's own key
// follows it.
func AppendRowPrefix(b []byte, module, table string) []byte {
	b = append(append(append(b, byte(KindRow)), module...), separator)
	return append(append(b, table...), separator)
}

// AppendParamKey appends the key of a parameter.
func AppendParamKey(b []byte, name string) []byte {
	return append(append(b, byte(KindParam)), name...)
}

// These are the keys of the kinds that have only one element.
var (
	keyConfig   = []byte{byte(KindConfig)}
	keyLedger   = []byte{byte(KindLedger)}
	keyMode     = []byte{byte(KindMode)}
	keyProgress = []byte{byte(KindProgress)}
)

// ConfigKey returns the key of the membership.
func ConfigKey() []byte { return bytes.Clone(keyConfig) }

// LedgerKey returns the key of the ledger's constants.
func LedgerKey() []byte { return bytes.Clone(keyLedger) }

// ModeKey returns the key of the mode.
func ModeKey() []byte { return bytes.Clone(keyMode) }

// ProgressKey returns the key of the progress.
func ProgressKey() []byte { return bytes.Clone(keyProgress) }

// ElementKey is the parsed key of an element. Only the fields that its kind needs are set.
type ElementKey struct {
	Kind Kind
	// Name is the name of an account, client, guard, module or parameter. For a balance it is the
	// account, for a row the module, and for a reference the client.
	Name string
	// Currency is the code of a currency, or the currency of a balance.
	Currency string
	// Key is the id of a key record.
	Key juno.KeyID
	// Table is the table of a row.
	Table string
	// Row is the key of a row, the text of a reference, or the id of a payment.
	Row string
}

// ParseKey parses the key of an element. It accepts the keys that the Append functions give for
// valid names. For a malformed key it returns an error that wraps juno.ErrMalformed. The class and
// the name of a claim are not checked.
func ParseKey(key []byte) (k ElementKey, err error) {
	k.Kind = KindOf(key)
	rest := key
	if len(key) > 0 {
		rest = key[1:]
	}
	ok := false
	switch k.Kind {
	case KindAccount, KindWindow, KindGuard, KindParam:
		k.Name, ok = string(rest), validName(rest)
	case KindModule:
		k.Name, ok = string(rest), validModule(string(rest))
	case KindRow:
		module, rest, found1 := bytes.Cut(rest, []byte{separator})
		table, row, found2 := bytes.Cut(rest, []byte{separator})
		k.Name, k.Table, k.Row = string(module), string(table), string(row)
		ok = found1 && found2 && validModule(k.Name) && validName(table) && len(row) > 0
	case KindBalance:
		account, currency, found := bytes.Cut(rest, []byte{separator})
		k.Name, k.Currency = string(account), string(currency)
		ok = found && validName(account) && juno.ValidCurrency(currency)
	case kindReference:
		if id, isID := bytes.CutPrefix(key, []byte(journal.IDPrefix)); isID {
			k.Row, ok = string(id), journal.CheckID(string(id)) == nil
			break
		}
		reference, client, found := bytes.Cut(rest, []byte{separator})
		k.Name, k.Row = string(client), string(reference)
		// An idempotency key, and a statement that is stored under its id, begin with a marker byte
		// that is not part of the name.
		if bytes.IndexAny(reference, journal.KeyPrefix+journal.IDMark) == 0 {
			reference = reference[1:]
		}
		ok = found && validName(reference) && validName(client)
	case kindPending:
		ok = journal.ValidPendingKey(key)
	case kindClaim:
		ok = len(rest) > 0
	case KindCurrency:
		k.Currency, ok = string(rest), juno.ValidCurrency(rest)
	case KindKey:
		ok = copy(k.Key[:], rest) == juno.KeyIDBytes && len(rest) == juno.KeyIDBytes
	case kindBooks:
		ok = validBooksKey(key)
	case KindConfig, KindLedger, KindMode, KindProgress:
		ok = len(rest) == 0
	}
	if !ok {
		return ElementKey{}, fmt.Errorf("%w: element key %.80q", juno.ErrMalformed, key)
	}
	return k, nil
}

// validBooksKey reports whether a key of the kind kindBooks is well formed. Its first two bytes say
// what it holds; the top of this file lists them.
func validBooksKey(key []byte) bool {
	var err error
	switch prefix := string(key[:min(len(key), len(journal.QuotaPrefix))]); prefix {
	case journal.QuotaPrefix, journal.BatchQuotaPrefix, journal.ScopePrefix,
		journal.DailySincePrefix:
		return validName(key[len(prefix):])
	case journal.ClosedKey, journal.LatestKey, journal.AheadKey, journal.RaisedKey:
		return len(key) == len(prefix)
	case journal.BelowPrefix:
		return journal.ValidBelowKey(key)
	case journal.PricePrefix:
		_, err = journal.ParsePriceKey(key)
	case journal.AssertionPrefix:
		_, err = journal.ParseAssertionKey(key)
	case journal.DailyPrefix:
		_, err = journal.ParseDailyKey(key)
	default:
		_, err = journal.ParseFutureKey(key)
	}
	return err == nil
}

func validName(b []byte) bool { return juno.CheckName(string(b)) == nil }
