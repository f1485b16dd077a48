package sql

import (
	"cmp"
	"slices"

	"juno/db/internal/execute"
	"juno/internal/sql/tree"
)

// selectivities estimates how many rows an equality leaves, for each push that has an index.
var selectivities = map[push]execute.Selectivity{
	pushIndex: execute.FewRows, pushTime: execute.FewRows, pushName: execute.FewRows,
	pushTransfer: execute.FewRows, pushPayment: execute.FewRows, pushReference: execute.FewRows,
	pushRequest: execute.SomeRows, pushTagValue: execute.SomeRows, pushReverses: execute.SomeRows,
	pushCaptures: execute.SomeRows, pushSource: execute.ManyRows, pushTarget: execute.ManyRows,
	pushAccount: execute.ManyRows, pushParty: execute.ManyRows, pushDate: execute.ManyRows,
	pushTagKey: execute.ManyRows, pushPlaced: execute.ManyRows,
}

// describe completes a table with what the executor needs to know of it.
func (t *tableInfo) describe() *tableInfo {
	d := &execute.Table{
		Handle: t, Backward: t.backward, Position: -1, Computed: t.computed, Omits: t.omitted,
		Cheap: t.foreign || t.cheap, KeepsTies: t.keepsTies,
		Derived: t.reorders, Long: t.ofLog() || t.long, Kept: t.kept,
	}
	for _, name := range t.order {
		d.Order = append(d.Order, t.column(name))
	}
	if t.ofLog() {
		d.Position = d.Order[0]
	}
	for i, c := range t.columns {
		// Three of these fields need a word. The table trial cannot be read without its command and
		// signers, which it passes as pushAccount and pushClient (trial.go). A Historic column can
		// reveal missing history (unheld.go). A column with Pages can serve ORDER BY … LIMIT
		// without a full scan.
		column := execute.Column{
			Operators: t.operators(i), Index: selectivities[c.push],
			Parameter:       c.push == pushAsOf || c.push == pushArg,
			Required:        t.name == "trial" && (c.push == pushAccount || c.push == pushClient),
			Historic:        slices.Contains(changeColumns, c.name),
			Costly:          c.needs&(needEntry|needDetails) != 0,
			Sparse:          isListed(t.sparse, c.name),
			KeepsTableOrder: c.push == pushParty || c.push == pushState || c.push == pushPlaced,
		}
		column.Pages = c.push == pushReference && t.takesPrefix(i) || c.push == pushPlaced ||
			c.push == pushRequest || t.pagesByKey && t.isOrderedKey(i)
		if c.push == pushReference && t.name == "transfers" {
			column.ExtraOperators = "<>lg^"
		}
		// In a table of the log, one name has a row for each of its changes.
		if c.push == pushName && t.ofLog() {
			column.Index = execute.ManyRows
		}
		if c.push == pushName && t.reorders {
			column.Order = []int{d.Position, t.column("currency")}
		}
		d.Columns = append(d.Columns, column)
	}
	t.described = d
	return t
}

// operators returns the operators whose bounds on a column narrow a scan, as for
// execute.Column.Operators. Each is one character: 'l' is <=, 'g' is >=, '^' is execute.HasPrefix,
// and '|' is execute.EitherEquals.
func (t *tableInfo) operators(column int) string {
	switch c := &t.columns[column]; {
	case c.name == t.rare:
		return string(execute.NotNull)
	case c.name == "tags" && t.indexesTags:
		return string(execute.HasTag)
	case t.takesPrefix(column):
		return "=<>lg^"
	case c.push == pushIndex, c.push == pushTime, c.push == pushName, c.push == pushDate,
		c.push == pushPlaced:
		return "=<>lg"
	case c.push == pushCovers:
		return "=<l"
	case t.name == "transfers" && (c.push == pushSource || c.push == pushTarget):
		return "=|"
	case c.push != pushNone:
		return "="
	}
	return ""
}

// Describe implements execute.Database.
func (r *run) Describe(t *tree.Table) *execute.Table {
	if t.Catalog {
		return relations()[t.Name]
	}
	return cmp.Or(r.plan.tables[t.Name], findTable(t.Name)).described
}
