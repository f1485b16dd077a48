package sql

import (
	"strings"

	"juno/db/internal/books"
	"juno/internal/sql/resolve"
	"juno/internal/sql/types"
)

// warnOfTextOrder warns if comparing references with a number as texts leaves out a row that a
// numeric comparison would include. The scan never reads the rows outside its bound, so this looks
// for such a row, a witness, in the index of references. In a series of numbers, the shorter ones
// come first among those with the same first digit, and the longer ones begin at a power of ten.
func (s *scan) warnOfTextOrder(t *tableInfo, bound types.Value) error {
	v, err := s.run.view(s.at)
	if err != nil {
		return err
	}
	defer s.run.release(v)
	index, ok := v.View.(listView)
	starts := append(strings.Split("123456789", ""), "1"+strings.Repeat("0", len(bound.Text)))
	for i := 0; ok && i < len(starts) && err == nil; i++ {
		err = s.findWitness(t, index, starts[i], bound)
	}
	return err
}

// findWitness checks the first few references from a text on. The index has the references of all
// clients, so a reference counts only if the scan would show it but for its bounds on references.
func (s *scan) findWitness(t *tableInfo, v listView, from string, bound types.Value) error {
	const triesMax = 8
	index, err := v.ReferenceIndex(books.Keys{From: from, To: books.PrefixEnd(from[:1])})
	if err != nil {
		return err
	}
	defer index.Close()
	for range triesMax {
		row, err := index.Next()
		if row == nil || err != nil {
			return err
		}
		warning := resolve.TextOrderWarning(types.Str(row.Reference), bound)
		if warning == "" {
			continue
		}
		one := *s
		one.keyRange, one.references = keyRange{}, keyRange{}
		one.name, one.entries.Reference = row.Reference, row.Reference
		rows, err := s.run.openTable(t, &one)
		if err != nil {
			return err
		}
		found, err := rows.next()
		rows.close()
		if found || err != nil {
			s.run.warnings.Warn(warning)
			return err
		}
	}
	return nil
}
