package postgres

import (
	"slices"

	"juno"
)

// keptRows is the result of a query of the catalog, which a portal keeps while it is read in parts.
// A second run could give other rows, and would repeat the effects of functions such as set_config.
// Each copy of the value reads the rows independently.
type keptRows struct{ rest [][]juno.Value }

// keepRows reads and closes the rows of a portal, and reserves their memory for the portal.
func (s *session) keepRows(p *portal, all rows) (*keptRows, error) {
	defer all.Close()
	kept, memory := new(keptRows), 0
	for row, more := all.Next(); more; row, more = all.Next() {
		kept.rest = append(kept.rest, slices.Clone(row))
		for i := range row {
			memory += valueMemory(&row[i])
		}
	}
	if err := all.Err(); err != nil {
		return nil, err
	}
	if err := s.reserveKept(counted("", memory)); err != nil {
		return nil, err
	}
	p.attached = memory
	return kept, nil
}

// Next implements rows.
func (k *keptRows) Next() ([]juno.Value, bool) {
	if len(k.rest) == 0 {
		return nil, false
	}
	row := k.rest[0]
	k.rest = k.rest[1:]
	return row, true
}

// Err implements rows.
func (*keptRows) Err() error { return nil }

// Close implements rows.
func (*keptRows) Close() error { return nil }
