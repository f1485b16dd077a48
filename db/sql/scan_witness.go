package sql

import (
	"strings"

	"juno/db/internal/books"
	"juno/internal/sql/resolve"
	"juno/internal/sql/types"
)

// warnOfTextOrder warns if comparing references with a number as texts leaves out a row that a
// numeric comparison would include. For example, reference > '999' misses '1000'. The scan never
// reads the rows outside its bound, so this looks for such a row, a witness, in the index of
// references.
//
// It looks in ten places. A number with fewer digits than the bound is likely to be among the first
// references that begin with one of the digits 1 to 9. The numbers with one more digit begin at a
// power of ten, which is 1000 in the example.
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

// findWitness checks the first few references that are at or after from and have its first digit,
// and warns if one is a witness. The index has the references of all clients, so a reference counts
// only if the scan, without its bounds on references, returns a row for it.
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
