package sql

import "slices"

// needs is a set of the parts of a row that a source computes only if the statement reads them.
type needs uint16

const (
	needCostly   needs = 1 << iota // the column tableInfo.costly
	needDetails                    // of an account: what its balance lacks; of an entry: refunded
	needUpdated                    // the time of an account's last change
	needKind                       // of a command, or of the account of a dated balance
	needBody                       // of a command
	needTags                       // of an entry
	needReverses                   // more than the reference of what an entry reverses
	needCaptures                   // or captures
	needEntry                      // the actor and the time of a change
)

// needing marks a column as one that a source may leave out.
func needing[R any](n needs, of field[R]) field[R] {
	of.needs = n
	return of
}

// allNeeding marks some columns by their names.
func allNeeding[R any](n needs, fields []field[R], names ...string) {
	for i := range fields {
		if slices.Contains(names, fields[i].name) {
			fields[i].needs |= n
		}
	}
}

// needsOf returns what some columns need. Bit i of used stands for column i, and the last bit for
// all further ones.
func (t *tableInfo) needsOf(used uint64) (all needs) {
	for i := range t.columns {
		if c := &t.columns[i]; used&columnBit(i) != 0 {
			if all |= c.needs; c.name == t.costly {
				all |= needCostly
			}
		}
	}
	return all
}

func columnBit(i int) uint64 { return 1 << min(i, 63) }

// omits reports whether the statement reads none of some parts.
func (s *scan) omits(n needs) bool { return s.needs&n == 0 }

// noteNeeds records which parts the statement reads.
func (p *planner) noteNeeds() {
	t := p.bound.tableInfo
	p.plan.needs = t.needsOf(p.info.FcolUsed)
	switch {
	case t.costly == "" || p.plan.needs&needCostly != 0:
	case t.bare != "" && p.plan.needs&needDetails == 0:
		p.text.WriteString(" with " + t.bare + " alone")
	default:
		p.text.WriteString(" without " + t.costly)
	}
}
