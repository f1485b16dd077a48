package transaction

import (
	"cmp"

	"juno"
	"juno/internal/command/statekey"
	"juno/internal/sql/reach"
)

// observed is the set of accounts that a block at REPEATABLE READ may have shown to the
// application. The application may have computed a payment from such a balance, so a concurrent
// change of it would be a lost update. Payments of other accounts commute.
//
// A write that is sent at once moves the block's snapshot, also past the writes of others. So the
// set remembers the entry as of which the application knows each key.
type observed struct {
	// accounts has the snapshot at which each account was first read.
	accounts map[statekey.Key]juno.Index
	// all says that every other account counts as read, since the snapshot allAt.
	all   bool
	allAt juno.Index
	// written has, for each guarded key, the last entry of the block's newest write of that key
	// that applied under preconditions.
	written map[statekey.Key]juno.Index
}

func (o *observed) any() bool { return o.all || len(o.accounts) > 0 }

func (o *observed) has(k statekey.Key) bool {
	_, named := o.accounts[k.Lock()]
	return o.all || named
}

// knownAt returns the entry as of which the application knows a key, or 0 if it has not read it.
func (o *observed) knownAt(k statekey.Key) juno.Index {
	if !o.has(k) {
		return 0
	}
	return max(cmp.Or(o.accounts[k.Lock()], o.allAt), o.written[k])
}

// addQuery adds the accounts that a query could read at a snapshot. A query that is not confined to
// accounts counts as reading all of them, because an entry reveals the balances that it has
// changed.
func (o *observed) addQuery(q *reach.Query, at juno.Index) {
	accounts, confined := q.Accounts()
	if o.all || !confined || len(o.accounts)+len(accounts) > expectationsMax {
		o.addAll(at)
		return
	}
	if o.accounts == nil {
		o.accounts = make(map[statekey.Key]juno.Index)
	}
	for _, k := range accounts {
		o.accounts[k] = cmp.Or(o.accounts[k], at)
	}
}

func (o *observed) addAll(at juno.Index) { o.all, o.allAt = true, cmp.Or(o.allAt, at) }

// addResult records that the value of a command was shown. The value of a program can show any
// balance.
func (o *observed) addResult(it *item, at juno.Index) {
	if !it.plain && it.value != "" {
		o.addAll(at)
	}
}

// addWritten records that the block itself has changed some guarded keys, in a write that ends with
// the entry at.
func (o *observed) addWritten(keys []statekey.Key, at juno.Index) {
	if o.written == nil {
		o.written = make(map[statekey.Key]juno.Index)
	}
	for _, k := range keys {
		o.written[k] = at
	}
}
