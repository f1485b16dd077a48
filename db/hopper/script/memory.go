package script

import (
	"maps"
	"slices"
	"strings"

	"juno/db/hopper"
)

// Memory is a hopper.State that is held in a map. An item whose value is nil was deleted.
type Memory map[hopper.Item]hopper.Value

// Get implements hopper.State.
func (m Memory) Get(i hopper.Item) (hopper.Value, error) { return m[i], nil }

// Rows implements hopper.State.
func (m Memory) Rows(module, table, from string, limit int) ([]hopper.Row, error) {
	var all []hopper.Row
	for i, v := range m {
		record, ok := v.(*hopper.Record)
		if ok && i.Kind == hopper.ItemRow && i.Name == module && i.Part == table && i.Key >= from {
			all = append(all, hopper.Row{Key: i.Key, Record: record})
		}
	}
	slices.SortFunc(all, func(a, b hopper.Row) int { return strings.Compare(a.Key, b.Key) })
	return all[:min(limit, len(all))], nil
}

func (m Memory) clone() Memory { return maps.Clone(m) }

// Apply applies the changes of a command to the state.
func (m Memory) Apply(diff []hopper.Change) {
	for _, c := range diff {
		m[c.Item] = c.After
	}
}

// overlay is a read-only base state, with the changes of a session on top of it in Memory.
type overlay struct {
	Memory
	base hopper.State
}

// Get implements hopper.State.
func (o overlay) Get(i hopper.Item) (hopper.Value, error) {
	if v, ok := o.Memory[i]; ok {
		return v, nil
	}
	return o.base.Get(i)
}

// Rows implements hopper.State.
func (o overlay) Rows(module, table, from string, limit int) ([]hopper.Row, error) {
	all, err := o.Memory.Rows(module, table, from, len(o.Memory))
	if err != nil {
		return nil, err
	}
	// Fetch extra rows, because each item in Memory may replace or delete a row of the base.
	below, err := o.base.Rows(module, table, from, limit+len(o.Memory))
	for _, row := range below {
		item := hopper.Item{Kind: hopper.ItemRow, Name: module, Part: table, Key: row.Key}
		if _, ok := o.Memory[item]; !ok {
			all = append(all, row)
		}
	}
	slices.SortFunc(all, func(a, b hopper.Row) int { return strings.Compare(a.Key, b.Key) })
	return all[:min(limit, len(all))], err
}
