package views

import (
	"slices"

	"juno"
	"juno/db/hopper"
	"juno/db/sql"
	"juno/internal/command/journal"
)

// The state does not show a setting that a group has changed and put back. So the first query for
// the changes of an account reads the log, and the ledger keeps what it found, as for reversals.

// alteredAccounts are the statements that may have changed an existing account. It does not change.
type alteredAccounts struct {
	through juno.Index // the last entry whose statements it has
	all     []alteration
}

type alteration struct {
	index   juno.Index
	account uint32 // see accountHash
}

// alteredMax bounds the statements that a ledger keeps so. Later entries are read each time.
const alteredMax = 1 << 20

// alteringEntries returns the entries of a range that may make or change an account.
func (v *View) alteringEntries(r sql.Range, name string, created juno.Index) (spans, error) {
	v.l.altered.CompareAndSwap(nil, &alteredAccounts{})
	known := v.l.altered.Load()
	if known.through+1 < r.To && r.From <= max(known.through+1, created, v.l.FirstEntry()) {
		longer, err := v.findAltered(known, r.To)
		if err != nil {
			return nil, err
		}
		v.l.altered.CompareAndSwap(known, longer)
		known = longer
	}
	found, hash := spans{{created, created + 1}, {known.through + 1, r.To}}, accountHash(name)
	for _, a := range known.all {
		if a.account == hash {
			found = found.add(a.index)
		}
	}
	return found.normalize().intersect(spans{{v.firstEntry(r.From), r.To}}), nil
}

// findAltered extends a list to the entries before one.
func (v *View) findAltered(known *alteredAccounts, to juno.Index) (*alteredAccounts, error) {
	x := &alteredAccounts{known.through, slices.Clip(known.all)}
	entries := v.newEntryScan(sql.Range{From: x.through + 1, To: to}, depthOps)
	defer entries.close()
	for len(x.all) < alteredMax {
		e, err := entries.next()
		if e == nil || err != nil {
			return x, err
		}
		x.through = e.Index
		for i := range e.statements {
			st := &e.statements[i]
			if st.Verb == journal.SetAccount {
				x.all = append(x.all, alteration{e.Index, accountHash(st.Account.Name)})
			}
			for j := range st.Ops {
				if o := &st.Ops[j]; o.Kind == hopper.OpRotate {
					x.all = append(x.all, alteration{e.Index, accountHash(o.Account)})
				}
			}
		}
	}
	return x, nil
}
