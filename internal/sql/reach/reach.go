// Package reach finds out which keys of the state a query reads.
//
// A key (package statekey) names a part of the state, such as an account or a reference. A
// reference is a name, such as an invoice number, under which clients record entries. A transaction
// can lock the keys that its queries read, and name them in the preconditions of its commit, so
// that the commit fails if one of them has changed. The rules version of a ledger decides which
// kinds of keys a precondition can name.
//
// The analysis looks for conditions that confine each table to some keys. For example, WHERE
// account IN ('a', 'b') confines the table postings to the keys of two accounts, so its rows cannot
// change unless one of them does. Of any other query the analysis says that the result may depend
// on everything, which is always safe. Read reach.go first.
//
// A contract is a program in the ledger. It is stored as a named module, and has tables of its own.
// A source is an item of FROM.
//
// The package is pure.
package reach

import (
	"slices"

	"juno"
	"juno/internal/command/statekey"
	"juno/internal/query"
	"juno/internal/sql/parse"
	"juno/internal/sql/resolve"
	"juno/internal/sql/schema"
	"juno/internal/sql/tree"
)

// Query is a parsed query.
type Query struct {
	query    juno.Query
	parsed   *parse.Statement
	resolved *tree.Statement // nil if the query is invalid
	reads    reads
}

// Parse parses a query. It returns nil if that fails, and leaves it to the ledger to report the
// error. It also returns nil for EXPLAIN. tables lists the ledger's tables, and is called only if
// the query names a table of a contract.
func Parse(q juno.Query, tables func() []juno.TableInfo) *Query {
	r, err := query.Decode(q)
	if err != nil {
		return nil
	}
	parsed, err := parse.Parse(r.Text, nil)
	if err != nil || parsed.Explain {
		return nil
	}
	out := &Query{query: r.Encode(), parsed: parsed, reads: reads{args: r.Args}}
	o := resolve.Options{Describe: true, Rules: juno.RulesVersion(), Contracts: contracts(tables)}
	if resolved, err := resolve.Statement(parsed, o); err == nil {
		out.resolved = resolved
		w := tree.Walker{Once: true, OnQuery: out.reads.query, AfterExpr: out.reads.note}
		w.Query(resolved.Query)
	}
	return out
}

type contracts func() []juno.TableInfo

// Table implements schema.Contracts.
func (c contracts) Table(name string) (*schema.Table, error) {
	return schema.ContractsOf(c()).Table(name)
}

// Names implements schema.Contracts. It returns none, because they would serve only the hint of an
// error.
func (contracts) Names() []string { return nil }

// Valid reports whether the query could be parsed and resolved. q may be nil.
func (q *Query) Valid() bool { return q != nil && q.resolved != nil }

// Keys returns keys such that what the query reads of the ledger cannot change unless one of them
// changes. It reports false if there is no such list. For a query that does not read the ledger,
// the list is empty.
func (q *Query) Keys() ([]statekey.Key, bool) {
	if !q.Valid() || !q.resolved.Ledger {
		return nil, q.Valid()
	}
	if q.reads.everything || q.reads.currencies {
		return nil, false
	}
	return append(slices.Clip(q.reads.keys), q.reads.settingsAbove()...), true
}

// issuance is the account whose balances are the supplies of the currencies.
const issuance = "sys:issuance"

// Accounts returns the keys of the accounts whose data a query can show. It reports false unless
// the query reads at most one table besides currencies, and confines that table to some accounts.
// Reading the supply of a currency counts as reading the account that issues it.
func (q *Query) Accounts() ([]statekey.Key, bool) {
	if !q.Valid() || !q.resolved.Ledger {
		return nil, q.Valid()
	}
	r := &q.reads
	keys := slices.Clip(r.keys)
	if r.supply {
		keys = append(keys, statekey.Account.Key(issuance))
	}
	return keys, !r.everything && r.tables <= 1 && statekey.AreAccounts(keys)
}

// Balances returns the accounts of a query whose result depends only on their present state, and
// not on how many entries led to it. Such a query reads only the table accounts, and neither its
// column version nor a log index. For any other query, ok is false.
func (q *Query) Balances() (accounts []string, ok bool) {
	if _, ok := q.Keys(); !ok || !q.resolved.Ledger || q.reads.history {
		return nil, false
	}
	for _, k := range q.reads.keys {
		accounts = append(accounts, string(k))
	}
	return accounts, true
}
