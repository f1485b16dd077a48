package writes

import (
	"slices"
	"strings"

	"juno"
	"juno/internal/command/written"
	"juno/internal/sql/parse"
)

// The clauses of an INSERT that ORMs write: DEFAULT, ON CONFLICT, and RETURNING of columns that the
// statement does not give.

// checkGenerated refuses a column that the ledger generates, unless every row says DEFAULT or NULL.
// Tags, ids and currencies that no row gives count as such a column, which RETURNING * leaves out.
func (p *parser) checkGenerated() {
	for i, kind := range p.kinds {
		name := p.write.Columns[i]
		optional := name == "tags" || name == "payment_id" || name == "currencies"
		if kind != juno.Null && !optional {
			continue
		}
		rows := p.values()
		given := rows == nil || slices.ContainsFunc(rows, func(row []*parse.Expr) bool {
			e := row[i]
			for e.Op == parse.OpCast {
				e = e.Args[0]
			}
			return e.Op != parse.OpNull
		})
		if !given {
			p.kinds[i] = juno.Null
		} else if kind == juno.Null {
			p.failUnwritten(p.columns[i])
		}
	}
}

func (p *parser) failUnwritten(column parse.Ident) {
	fail(column.Start, "it takes "+p.writtenColumns(), "%s of %s cannot be written", column.Text,
		p.write.Into)
}

// uniqueColumns are those that ON CONFLICT can name.
var uniqueColumns = map[string][]string{
	"accounts": {"name"}, "postings": {"reference"}, "transfers": {"reference", "payment_id"},
}

// onConflict reads CONFLICT [(key)] DO NOTHING, after ON.
func (p *parser) onConflict() {
	keys := uniqueColumns[p.write.Into]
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
	p.write.SkipConflicts = true
}

// returnedByName lists what RETURNING can name although * leaves it out.
func (p *parser) returnedByName() []juno.ColumnInfo {
	if p.write.Into == "accounts" {
		return nil
	}
	names := []string{"memo", "reference", "date", "actor"}
	if p.write.Into == "transfers" {
		names = append(names, "transfer_id", "payment_id")
	}
	var all []juno.ColumnInfo
	for _, name := range names {
		if i := slices.Index(p.write.Columns, name); i < 0 || p.kinds[i] == juno.Null {
			all = append(all, juno.ColumnInfo{Name: name, Kind: juno.Text})
		}
	}
	return all
}
