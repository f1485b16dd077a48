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
	// currencies is set if the query reads that table, which counts in none of the fields above.
	// supply is set if it reads that table's column supply, the only one that shows a balance.
	currencies, supply bool
	// byEntry is the tables that are not confined to accounts alone.
	byEntry []*tree.Source
}

// query adds the tables in the FROM of a query.
func (r *reads) query(q *tree.Query) bool {
	if s := q.Select; s != nil {
		r.source(s.From, conjuncts(nil, s.Where))
	}
	return true
}

// source adds a part of FROM. Only its rows that pass the conditions matter.
func (r *reads) source(s *tree.Source, conditions []*tree.Expr) {
	if s == nil {
		return
	}
	if j := s.Join; j != nil {
		// A row of the outer side stays in the result although it fails ON.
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

// note adds the reads of an expression without its operands.
func (r *reads) note(e *tree.Expr) {
	switch {
	case e.Op == tree.OpColumn:
		c := e.Source.Columns[e.Index]
		r.history = r.history || c.Name == "version" || c.Kind == juno.LogIndex
		r.supply = r.supply || isCurrencies(e.Source) && c.Name == "supply"
		// In an uncommitted posting this column changes with every payment of the account.
		r.everything = r.everything ||
			c.Name == "balance_after" && slices.Contains(r.byEntry, e.Source)
	case e.Source != nil:
		r.history, r.supply = true, r.supply || isCurrencies(e.Source)
	case e.Func != nil && e.Func.Flags&types.ReadsLedger != 0:
		r.everything = true
	}
}
