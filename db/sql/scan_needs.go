package sql

import "slices"

// needs is a set of the parts of a row that a source computes only if the statement reads them.
// Each column declares the parts that it needs, and each table translates the parts that no column
// needs into options of its scan, such as AccountScan.NoDetails. The same bit can mean different
// parts in different tables.
type needs uint16

const (
	needCostly   needs = 1 << iota // the column tableInfo.costly
	needDetails                    // details such as an account's guard or an entry's refunded
	needUpdated                    // the time of an account's last change
	needKind                       // the kind of a command, or of the account of a dated balance
	needBody                       // the content of a command, an entry or a reference
	needChain                      // the chain hashes of an entry
	needTags                       // the tags of an entry
	needReverses                   // more than the reference of what an entry reverses
	needCaptures                   // more than the reference of what an entry captures
	needOwner                      // the key that may spend from an account
	needFloor                      // the floor of an account
	needEntry                      // the actor and the time of a change
	needCaller                     // the caller of a row's command
	needStatus                     // the status of the accounts above an account
)

// needing marks a column as needing the parts n, so that a source may leave it out.
func needing[R any](n needs, of field[R]) field[R] {
	of.needs = n
	return of
}

// allNeeding is needing for the columns with the given names.
func allNeeding[R any](n needs, fields []field[R], names ...string) {
	for i := range fields {
		if slices.Contains(names, fields[i].name) {
			fields[i].needs |= n
		}
	}
}

// needsOf returns what some columns need.
func (t *tableInfo) needsOf(read []int) (all needs) {
	for _, i := range read {
		all |= t.columns[i].needs
		if t.columns[i].name == t.costly {
			all |= needCostly
		}
	}
	return all
}

// omits reports whether the statement reads none of the parts n.
func (s *scan) omits(n needs) bool { return s.needs&n == 0 }

// omitted implements execute.Table.Omits. It returns the words with which EXPLAIN says that a scan
// of these columns leaves out a costly part.
func (t *tableInfo) omitted(read []int) []string {
	switch needed := t.needsOf(read); {
	case t.costly == "" || needed&needCostly != 0:
		return nil
	case t.name == "accounts" && needed&needDetails == 0:
		return []string{"with balance alone"}
	}
	return []string{"without " + t.costly}
}
