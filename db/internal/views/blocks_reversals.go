package views

import (
	"cmp"

	"juno"
	"juno/db/effects"
	"juno/db/internal/columns"
	"juno/db/sql"
)

// reversingEntries returns the log entries of a range that have a reversal, from three short
// columns of the blocks. It returns errTooMany if there are no blocks, or if it is cheaper to read
// the given number of candidates from the log.
func (v *View) reversingEntries(r sql.Range, candidates uint64) (found spans, _ error) {
	// entriesPerLookup is how many entries of these columns are read in the time of one lookup.
	const entriesPerLookup = 4 * blockPointCost
	if candidates*entriesPerLookup < uint64(r.To-r.From) || !v.hasMemoryForBlocks() {
		return nil, errTooMany
	}
	scan, err := v.columns(nil, columns.Journal, r.From, r.To, 0)
	if scan == nil {
		return nil, cmp.Or(err, errTooMany)
	}
	defer scan.Close()
	reader := scan.NewReader()
	defer reader.Close()
	for block := range scan.Blocks() {
		b, err := reader.Read(block, 1<<columns.LogIndex|1<<columns.Reverses|1<<columns.Mark)
		if err = cmp.Or(err, v.ctx.Err()); err != nil {
			return nil, err
		}
		for row := range b.Rows {
			if len(b.Texts[columns.Reverses].At(row)) > 0 ||
				markOf(b.Texts[columns.Mark].At(row)).Has(effects.ReversesOther) {
				found = found.add(juno.Index(b.Ints[columns.LogIndex][row]))
			}
		}
	}
	return found, nil
}
