package reach

import (
	"slices"

	"juno"
	"juno/internal/command/journal"
	"juno/internal/command/statekey"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// reads collects the keys of all tables and functions in a query.
type reads struct {
	args       []juno.Arg
	keys       []statekey.Key
	tables     int  // how many tables it reads
	everything bool // the result may depend on any key
	history    bool // it reads more than the present amounts and settings of accounts
	status     bool // it reads the column status of accounts, which depends on the accounts above
	// currencies is set if the query reads the table currencies, which does not count in keys,
	// tables or everything. supply is set if it reads that table's column supply, the only one that
	// shows a balance.
	currencies, supply bool
	// byEntry lists the tables that are confined to keys of which some are not accounts, such as
	// references.
	byEntry []*tree.Source
}

// query adds the tables in the FROM of a query.
func (r *reads) query(q *tree.Query) bool {
	if s := q.Select; s != nil {
		r.source(s.From, conjuncts(nil, s.Where))
	}
	return true
}

// source adds the tables of a part of FROM. Only the rows that pass all the conditions matter.
func (r *reads) source(s *tree.Source, conditions []*tree.Expr) {
	if s == nil {
		return
	}
	if j := s.Join; j != nil {
		// ON does not confine the preserved side of an outer join, such as the left side of a LEFT
		// JOIN, because its rows stay in the result even if they fail ON.
		left := conjuncts(slices.Clip(conditions), j.On)
		right := left
		if j.Kind == "LEFT" || j.Kind == "FULL" {
			left = conditions
		}
		if j.Kind == "RIGHT" || j.Kind == "FULL" {
			right = conditions
		}
		r.source(j.Left, left)
		r.source(j.Right, right)
	}
	if isCurrencies(s) {
		r.currencies = true
	} else if s.Table != nil {
		keys, confined := r.confine(s, conditions)
		r.keys, r.everything = append(r.keys, keys...), r.everything || !confined || s.AsOf != nil
		r.tables, r.history = r.tables+1, r.history || !isAccounts(s)
		if !statekey.AreAccounts(keys) {
			r.byEntry = append(r.byEntry, s)
		}
	}
}

func isCurrencies(s *tree.Source) bool { return s.Table != nil && s.Table.Name == "currencies" }

func isAccounts(s *tree.Source) bool { return s.Table != nil && s.Table.Name == "accounts" }

// settingsAbove returns the keys of the settings that the status of the accounts in r.keys depends
// on, if the query reads it.
func (r *reads) settingsAbove() (all []statekey.Key) {
	for _, k := range r.keys {
		if !r.status || k.Kind() != statekey.Account {
			continue
		}
		for name := journal.Parent(string(k)); name != ""; name = journal.Parent(name) {
			all = append(all, statekey.Settings.Key(name))
		}
	}
	return statekey.Sorted(all)
}

// note adds the reads of one expression. The caller visits its operands.
func (r *reads) note(e *tree.Expr) {
	switch {
	case e.Op == tree.OpColumn:
		c := e.Source.Columns[e.Index]
		r.history = r.history || c.Name == "version" || c.Kind == juno.LogIndex
		r.status = r.status || isAccounts(e.Source) && c.Name == "status"
		r.supply = r.supply || isCurrencies(e.Source) && c.Name == "supply"
		// In an uncommitted posting, balance_after changes with every payment of the account. A key
		// such as a reference does not cover that.
		r.everything = r.everything ||
			c.Name == "balance_after" && slices.Contains(r.byEntry, e.Source)
	case e.Source != nil:
		r.history, r.supply = true, r.supply || isCurrencies(e.Source)
		r.status = r.status || isAccounts(e.Source)
	case e.Func != nil && e.Func.Flags&types.ReadsLedger != 0:
		r.everything = true
	}
}
