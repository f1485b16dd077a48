package importer

import (
	"slices"

	"juno/internal/command/imports"
)

// findings collects the evidence of successive searches. Evidence normally reserves its entries, so
// that later searches do not give them to other rows. A mere resemblance may be chance, so it
// reserves nothing, and it gives way to better evidence about its own rows.
type findings struct {
	// all includes the evidence that has given way since, and byRow has the current evidence of
	// each row. taken has the entries that are reserved.
	all   []*evidence
	byRow map[*line]*evidence
	taken map[*imports.Item]bool
}

func newFindings(first []*evidence) *findings {
	f := &findings{byRow: map[*line]*evidence{}, taken: map[*imports.Item]bool{}}
	for _, e := range first {
		f.add(e)
	}
	return f
}

// isResemblance reports whether the evidence is too weak to reserve its entries: its certainty is
// similar or weaker. The exceptions are evidence of a correction, of an equal later entry, and of a
// reversal, which do reserve them.
func (e *evidence) isResemblance() bool {
	return e.reason.certainty >= similar && e.reason != correctedEntry && e.reason != laterText &&
		e.reason != nextPayment && !slices.ContainsFunc(e.entries, (*item).isReversal)
}

// isFree reports whether a further search may pair a row.
func (f *findings) isFree(l *line) bool { return f.byRow[l] == nil || f.byRow[l].isResemblance() }

func (f *findings) free(lines []*line) []*line {
	return without(lines, func(l *line) bool { return !f.isFree(l) })
}

// add records some evidence, unless it is a resemblance and one of its rows is explained already.
func (f *findings) add(e *evidence) {
	weak := e.isResemblance()
	// A partial sum explains least, so it also gives way to another resemblance.
	explained := func(l *line) bool { return f.byRow[l] != nil && f.byRow[l].reason != partialSum }
	if weak && slices.ContainsFunc(e.rows, explained) {
		return
	}
	f.all = append(f.all, e)
	for _, l := range e.rows {
		f.byRow[l] = e
	}
	for i := 0; !weak && i < len(e.entries); i++ {
		it := e.entries[i]
		f.taken[&it.Item] = true
		if it.correction != nil {
			f.taken[&it.correction.Item] = true
		}
	}
}

// list returns the evidence that has not given way for any of its rows, in the order of the file.
func (f *findings) list() []*evidence {
	all := slices.DeleteFunc(f.all, func(e *evidence) bool {
		return slices.ContainsFunc(e.rows, func(l *line) bool { return f.byRow[l] != e })
	})
	slices.SortFunc(all, byFirstRow)
	return all
}
