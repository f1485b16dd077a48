package writes

import (
	"slices"
	"strings"

	"juno"
	"juno/internal/command/written"
	"juno/internal/sql/parse"
	"juno/internal/sql/schema"
)

// This file has the clauses of an INSERT that ORMs write: DEFAULT, ON CONFLICT, and RETURNING of
// columns that the statement does not give.

// noteOmitted treats the columns tags, payment_id and currencies as generated, if every row gives
// them DEFAULT or NULL. A generated column is one that the ledger fills, and has the kind
// juno.Null. RETURNING * leaves generated columns out, except the primary key.
func (p *parser) noteOmitted() {
	for i, name := range p.write.Columns {
		if name != "tags" && name != "payment_id" && name != "currencies" {
			continue
		}
		rows := p.values()
		// rows is nil if a query computes the rows, which may give any value.
		given := rows == nil || slices.ContainsFunc(rows, func(row []*parse.Expr) bool {
			e := row[i]
			for e.Op == parse.OpCast {
				e = e.Args[0]
			}
			return e.Op != parse.OpNull
		})
		if !given {
			p.kinds[i] = juno.Null
		}
	}
}

// onConflict reads CONFLICT [(key)] DO NOTHING, after ON.
func (p *parser) onConflict() {
	keys := p.table.Conflicts
	hint := "ON CONFLICT (" + keys[0] + ") DO NOTHING"
	p.WantWord("conflict")
	if p.Symbol("(") {
		names := p.NameList()
		key := strings.ToLower(names[0].Text)
		if len(names) > 1 || !slices.Contains(keys, key) {
			fail(names[0].Start, hint, "the only unique column that an INSERT INTO %s gives is %s",
				p.write.Into, strings.Join(keys, " or "))
		}
		*written.Conflict(&p.write) = key
	}
	if at := p.Peek().Start; !p.Word("do") || !p.Word("nothing") {
		parse.Refuse(at, hint, "ON CONFLICT can only DO NOTHING: rows are never updated")
	}
	if key := *written.Conflict(&p.write); key != "" && !slices.Contains(p.write.Columns, key) {
		parse.Fail(written.StateNullKey, p.columns[0].Start, "add "+key+" to the columns",
			"%s: %v", key, written.ErrNullKey)
	}
	p.write.SkipConflicts = true
	*written.OptionalKeys(&p.write) = *written.Conflict(&p.write) == "" && p.listsKeys()
}

// listsKeys reports whether a statement has several rows of VALUES, whose references and ids are
// all written out as strings or NULL. Such a NULL means that the row has no key, as leaving out the
// column does. Rails' insert_all writes that, and always adds ON CONFLICT DO NOTHING. The NULL of a
// parameter, an expression or a single row more likely comes from an unset variable.
func (p *parser) listsKeys() bool {
	rows := p.values()
	for i, name := range p.write.Columns {
		isComputed := func(row []*parse.Expr) bool {
			return row[i].Op != parse.OpNull && row[i].Op != parse.OpString
		}
		if (name == "reference" || name == "payment_id") && slices.ContainsFunc(rows, isComputed) {
			return false
		}
	}
	return len(rows) > 1
}

// returnedByName lists what RETURNING can name although * leaves it out.
func (p *parser) returnedByName() []juno.ColumnInfo {
	var all []juno.ColumnInfo
	t := schema.Ledger(p.write.Into)
	for _, name := range p.table.Returned {
		if i := slices.Index(p.write.Columns, name); i < 0 || p.kinds[i] == juno.Null {
			all = append(all, juno.ColumnInfo{Name: name, Kind: t.Columns[t.Column(name)].Kind})
		}
	}
	return all
}
