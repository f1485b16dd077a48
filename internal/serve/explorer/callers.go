package explorer

import (
	"slices"

	"juno"
)

// withCaller adds the caller of an entry's command, if it names one, after the first of its facts,
// which is the client.
func (v *visit) withCaller(facts []Fact, index juno.Index) ([]Fact, error) {
	caller, err := v.caller(index)
	return slices.Insert(facts, 1, caller...), err
}

// caller returns the caller of an entry's command, or nothing if it names none.
func (v *visit) caller(index juno.Index) ([]Fact, error) {
	// The nodes of a ledger with earlier rules may not know the table.
	if has, err := v.hasRules(juno.RulesShares); !has || err != nil {
		return nil, err
	}
	return v.facts("SELECT caller FROM callers WHERE log_index = ? AND caller IS NOT NULL",
		juno.IndexValue(index))
}

// callers returns the callers of some entries, and possibly of others.
func (v *visit) callers(indexes []juno.Index) (map[int64]string, error) {
	if has, err := v.hasRules(juno.RulesShares); !has || err != nil || len(indexes) == 0 {
		return nil, err
	}
	all := map[int64]string{}
	err := v.each("SELECT log_index, caller FROM callers WHERE "+amongSQL(indexes),
		func(row []juno.Value) { all[row[0].Integer] = oneLine(row[1].Text) })
	return all, unlessRefused(err)
}
