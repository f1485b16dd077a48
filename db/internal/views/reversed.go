package views

import (
	"juno"
	"juno/db/internal/columns"
	"juno/internal/command/journal"
	"juno/internal/sys/budget"
)

// Few entries are reversed, and only a Reverse does it. So a view that is asked for many finds the
// reversals in the blocks, and looks up only the entries that they name.

// reversedEntries are the entries of the log of which any part was reversed.
type reversedEntries struct {
	indexes map[juno.Index]bool // nil until they are known
	// asked is for how many entries it was asked, and due at which number it searches.
	asked, due int
	held       budget.Buffer
}

// mayBeReversed is false only if no reversal up to the view names an entry or its group.
func (v *View) mayBeReversed(index juno.Index) (bool, error) {
	r := &v.reversed
	if r.indexes != nil {
		return r.indexes[index], nil
	}
	if r.asked++; r.asked < max(r.due, int(v.at)/stretchEntries) {
		return true, nil
	}
	r.due, r.held.Account = 4*r.asked, v.memory
	var err error
	if r.indexes, err = v.findReversed(4 * r.asked); r.indexes == nil {
		r.held.Release()
	}
	return true, err
}

// findReversed returns the reversed entries, or nil if there are more reversals than limit.
func (v *View) findReversed(limit int) (map[juno.Index]bool, error) {
	const itemBytes = 32
	scan, err := v.columns(columns.Journal, v.firstEntry(1), v.at+1, 0)
	if scan == nil {
		return nil, err
	}
	defer scan.Close()
	reader, actors := scan.NewReader(), scan.Dictionary(columns.Actor)
	defer reader.Close()
	var names []journal.Name
	for block := range scan.Blocks() {
		b, err := reader.Read(block, 1<<columns.Reverses|1<<columns.Actor)
		if err != nil {
			return nil, err
		}
		for row := range b.Rows {
			if name := b.Texts[columns.Reverses].At(row); len(name) > 0 {
				client := actors.Text(b.Codes[columns.Actor][row])
				names = append(names, journal.Name{Reference: string(name), Client: client})
			}
		}
		if len(names) > limit || hold(&v.reversed.held, 4*itemBytes*int64(len(names))) != nil {
			return nil, nil
		}
	}
	found := map[juno.Index]bool{}
	for _, name := range names {
		ref, err := v.reference(name.Reference, name.Client)
		if err != nil {
			return nil, err
		}
		found[ref.Index], found[ref.Entry()] = true, true
	}
	return found, nil
}
