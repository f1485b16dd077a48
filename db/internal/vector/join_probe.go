package vector

import (
	"juno/db/internal/columns"
	"juno/internal/sql/tree"
)

// probe is a join of one worker.
type probe struct {
	*join
	table   *HashTable
	columns columns.Set // that the keys read
	parts   []numbering // the number of each key's value plus one, or 0
	numbers *ids
	matches *ids // the row of the table that each row of the chunk has now
	ends    *ids // of the rows with its key
	rows    []row
}

// codeCount returns how many codes a coded or joined column has.
func (w *worker) codeCount(c columns.Column) int {
	if joined.Has(c) {
		return len(w.built.values[c].ends)
	}
	return w.scan.Dictionary(c).Len()
}

func (w *worker) compileJoins() {
	for i, j := range w.joins {
		p := &probe{
			join: j, table: w.built.tables[i], columns: uses(j.probes...), numbers: w.newIDs(),
			matches: w.newIDs(), ends: w.newIDs(), rows: w.newRows(),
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
	if part.to != 0 {
		return func(rows []row, out *ids) {
			indexes := w.ints[columns.LogIndex]
			for _, r := range rows {
				out[r] = uint32(indexes[r]-part.from) + 1
			}
		}
	}
	value := w.forMemo(e)
	var buffer []byte
	return w.memoized(e, func(r row) uint32 {
		v := value(r)
		part.refuseFraction(v)
		n, known, ok := part.number(&buffer, v, nil)
		if !ok {
			check(errClass)
		}
		return (n + 1) * uint32(oneIf(known))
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
		p.matches[r], p.ends[r] = t.rowsOf(keys[r] - 1)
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
	p.find(rows)
	if p.kind != leftJoin {
		rows = p.matched(rows, p.kind != antiJoin)
	}
	for len(rows) > 0 {
		check(w.Work(chunkRows))
		for k, c := range p.join.columns {
			codes, out := p.table.columns[k].codes, w.codes[c]
			for _, r := range rows {
				out[r] = codes[p.matches[r]]
			}
		}
		w.join(i+1, rows)
		if p.kind >= semiJoin {
			return
		}
		for _, r := range rows {
			next := p.matches[r] + 1
			p.matches[r] = next * uint32(oneIf(next < p.ends[r]))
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
