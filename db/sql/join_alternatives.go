package sql

import "slices"

// A side that is joined by an OR, as in "w.account IN (t.source, t.target)", has a key for each
// alternative. It is scanned once by each, and the scans are merged in the order of its rows.

// planAlternatives returns a plan for each alternative of a side, or nil if it has none.
func (t *boundTable) planAlternatives(whole scanPlan) (plans []*scanPlan) {
	for _, c := range whole.conditions {
		if !t.side.isAlternative(c.column) {
			continue
		}
		plan := whole
		plan.conditions = slices.Clone(whole.conditions)
		for i, other := range plan.conditions {
			if t.side.isAlternative(other.column) && other.column != c.column {
				plan.conditions[i].op = 0 // which the scan ignores
			}
		}
		plans = append(plans, &plan)
	}
	return plans
}

// openAlternatives starts a scan whose plan has alternatives.
func (cur *cursor) openAlternatives(r *run, plan *scanPlan, args *arguments) error {
	merged, ok := cur.reader.(*mergedRows)
	if !ok || cur.plan != plan {
		cur.closeReader()
		merged = &mergedRows{run: r}
		for range plan.alternatives {
			merged.scans = append(merged.scans, &cursor{table: cur.table})
		}
		cur.reader, cur.plan = merged, plan
	}
	merged.number, cur.probed, cur.useful = 0, nil, never
	for i, scan := range merged.scans {
		if err := scan.open(r, plan.alternatives[i], args); err != nil {
			return err
		}
	}
	return cur.advance(r)
}

// mergedRows reads each row of some scans of one side once.
type mergedRows struct {
	run     *run
	scans   []*cursor
	current *cursor
	number  int64 // of the current row in the side; 0 before the first
}

func (m *mergedRows) next() (bool, error) {
	last := m.number
	m.current, m.number = nil, never
	for _, scan := range m.scans {
		if !scan.end && scan.rowNumber() == last {
			if err := scan.advance(m.run); err != nil {
				return false, err
			}
		}
		if !scan.end && scan.rowNumber() < m.number {
			m.current, m.number = scan, scan.rowNumber()
		}
	}
	return m.current != nil, nil
}

func (m *mergedRows) column(i int, out *result) { m.current.reader.column(i, out) }

func (m *mergedRows) close() {
	for _, scan := range m.scans {
		scan.closeReader()
		scan.disown()
	}
}
