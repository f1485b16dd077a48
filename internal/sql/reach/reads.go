package reach

import (
	"slices"

	"juno"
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
		r.tables, r.history = r.tables+1, r.history || s.Table.Name != "accounts"
		if !statekey.AreAccounts(keys) {
			r.byEntry = append(r.byEntry, s)
		}
	}
}

func isCurrencies(s *tree.Source) bool { return s.Table != nil && s.Table.Name == "currencies" }

// note adds the reads of one expression. The caller visits its operands.
func (r *reads) note(e *tree.Expr) {
	switch {
	case e.Op == tree.OpColumn:
		c := e.Source.Columns[e.Index]
		r.history = r.history || c.Name == "version" || c.Kind == juno.LogIndex
		r.supply = r.supply || isCurrencies(e.Source) && c.Name == "supply"
		// In an uncommitted posting, balance_after changes with every payment of the account. A key
		// such as a reference does not cover that.
		r.everything = r.everything ||
			c.Name == "balance_after" && slices.Contains(r.byEntry, e.Source)
	case e.Source != nil:
		r.history, r.supply = true, r.supply || isCurrencies(e.Source)
	case e.Func != nil && e.Func.Flags&types.ReadsLedger != 0:
		r.everything = true
	}
}
