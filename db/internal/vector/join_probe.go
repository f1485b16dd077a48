package vector

import (
	"juno/db/internal/columns"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// probe is a join of one worker.
type probe struct {
	*join
	table   *hashTable
	columns columns.Set // that the keys read
	parts   []numbering // the number of each key's value plus one, or 0
	numbers *ids
	matches *ids // the row of the table that each row of the chunk has now
	rows    []row
}

// dictionary returns the texts of a coded or joined column.
func (w *worker) dictionary(c columns.Column) columns.Dictionary {
	if joined.Has(c) {
		return w.built.values[c]
	}
	return w.scan.Dictionary(c)
}

func (w *worker) compileJoins() {
	for i, j := range w.joins {
		p := &probe{
			join: j, table: w.built.tables[i], columns: uses(j.probes...), numbers: w.newIDs(),
			matches: w.newIDs(), rows: w.newRows(),
		}
		for k, e := range j.probes {
			p.parts = append(p.parts, w.keyNumbers(&p.table.parts[k], e))
		}
		for _, c := range j.columns {
			w.codes[c] = w.newIDs()[:]
		}
		w.probes = append(w.probes, p)
	}
	w.crossed = w.filters(w.Fragment.crossed)
}

func (w *worker) keyNumbers(part *keyPart, e *tree.Expr) numbering {
	if part.indexes > 0 {
		if part.class > types.Integer {
			check(errClass)
		}
		return func(rows []row, out *ids) {
			indexes := w.ints[columns.LogIndex]
			for _, r := range rows {
				out[r] = uint32(indexes[r]) + 1
			}
		}
	}
	value := w.forMemo(e)
	var buffer []byte
	return w.memoized(e, func(r row) uint32 {
		v := value(r)
		if v.IsNull() || part.class == types.Null {
			return 0
		}
		if v.Class != part.class {
			check(errClass) // SQLite would convert one
		}
		code, ok := part.names.Code(keyText(&buffer, part.t, v))
		return (code + 1) * uint32(oneIf(ok))
	})
}

// find sets the first match of some rows, or 0.
func (p *probe) find(rows []row) {
	t, keys := p.table, p.matches
	p.parts[0](rows, keys)
	for i := 1; i < len(p.parts); i++ {
		p.parts[i](rows, p.numbers)
		for _, r := range rows {
			keys[r] = t.parts[i].both.known(keys[r]-1, p.numbers[r]-1)
		}
	}
	for _, r := range rows {
		if key := keys[r] - 1; key < uint32(len(t.first)) {
			keys[r] = t.first[key]
		} else {
			keys[r] = 0
		}
	}
}

// join passes some rows of the chunk through the joins from the i-th on, and gives the result to
// the sink. A row with several matches comes once in each of several rounds.
func (w *worker) join(i int, rows []row) {
	if i == len(w.probes) {
		for _, keep := range w.crossed {
			rows = keep(rows)
		}
		if len(rows) > 0 {
			w.sink.add(rows)
		}
		return
	}
	p := w.probes[i]
	if p.find(rows); p.kind != leftJoin {
		rows = p.matched(rows, p.kind != antiJoin)
	}
	for len(rows) > 0 {
		check(w.Work(chunkRows))
		for k, c := range p.join.columns {
			codes, out := p.table.codes[k], w.codes[c]
			for _, r := range rows {
				out[r] = codes[p.matches[r]]
			}
		}
		if w.join(i+1, rows); p.kind >= semiJoin {
			return
		}
		for _, r := range rows {
			p.matches[r] = p.table.next[p.matches[r]]
		}
		rows = p.matched(rows, true)
	}
}

// matched returns the rows that have a match, or those that have none.
func (p *probe) matched(rows []row, have bool) []row {
	n := 0
	for _, r := range rows {
		p.rows[n] = r
		n += oneIf((p.matches[r] != 0) == have)
	}
	return p.rows[:n]
}
