package sql

import (
	"slices"
	"strings"

	"juno"
)

// The clauses of an INSERT that ORMs write: DEFAULT, ON CONFLICT, and RETURNING of columns that the
// statement does not give.

const wordDefault = "DEFAULT"

// valuesRow reads a row of the VALUES that begins at an offset. DEFAULT is read as NULL, which is
// how a row leaves a column to the ledger.
func (p *parser) valuesRow(values int) (row []*expr) {
	for more := true; more; more = p.symbol(",") {
		if at := p.peek().start; values != 0 && values == p.defaultsAt && p.word(wordDefault) {
			row = append(row, p.node(&expr{op: opNull, text: wordDefault}, at))
		} else {
			row = append(row, p.expr())
		}
	}
	return row
}

// checkGenerated refuses a column that the ledger generates, unless every row says DEFAULT or NULL.
func (p *writeParser) checkGenerated() {
	for i, kind := range p.kinds {
		if kind != juno.Null {
			continue
		}
		rows := p.values()
		if rows == nil || slices.ContainsFunc(rows, func(row []*expr) bool {
			e := row[i].unparen()
			for e.op == opCast {
				e = e.args[0].unparen()
			}
			return e.op != opNull
		}) {
			p.failUnwritten(p.columns[i])
		}
	}
}

func (p *writeParser) failUnwritten(column name) {
	fail(column.start, "it takes "+p.writtenColumns(), "%s of %s cannot be written", column.text,
		p.write.Into)
}

// onConflict reads CONFLICT [(key)] DO NOTHING, after ON.
func (p *writeParser) onConflict() {
	key := "reference"
	if p.write.Into == "accounts" {
		key = "name"
	}
	hint := "ON CONFLICT (" + key + ") DO NOTHING"
	p.wantWord("CONFLICT")
	if p.symbol("(") {
		if names := p.nameList(); len(names) > 1 || !strings.EqualFold(names[0].text, key) {
			fail(names[0].start, hint, "the only unique column that an INSERT INTO %s gives is %s",
				p.write.Into, key)
		}
	}
	if at := p.peek().start; !p.word("DO") || !p.word("NOTHING") {
		fail(at, hint, "ON CONFLICT can only DO NOTHING: rows are never updated")
	}
	p.write.SkipConflicts = true
}

// returnedByName lists what RETURNING can name although * leaves it out.
func (p *writeParser) returnedByName() []juno.ColumnInfo {
	if p.write.Into == "accounts" {
		return nil
	}
	names := []string{"memo", "reference", "date", "actor"}
	if p.write.Into == "transfers" {
		names = append(names, "transfer_id")
	}
	var all []juno.ColumnInfo
	for _, name := range names {
		if i := slices.Index(p.write.Columns, name); i < 0 || p.kinds[i] == juno.Null {
			all = append(all, juno.ColumnInfo{Name: name, Kind: juno.Text})
		}
	}
	return all
}
