package importer

import "juno/internal/books/bookfile"

// findOtherWordings finds the missing rows of a chunk that the ledger has with a description from
// other columns, so that importing a file again with a corrected --columns adds nothing. The
// description is part of a derived reference, so each other choice of columns gives another series
// to look up. So does a text that an earlier release stored with the apostrophe that escapes it.
// The chunk begins with row n.
func (c *checker) findOtherWordings(chunk []bookfile.Entry, n int) error {
	if !c.books.derived && !c.file.HasEscapes() {
		return nil
	}
	known := c.known[n:]
	series := map[int][]bookfile.Series{}
	var all []bookfile.Series
	for i := range chunk {
		if known[i] {
			continue
		}
		others, err := c.file.OtherWordings(&chunk[i])
		if err != nil {
			return err
		}
		escaped, err := c.file.EscapedSeries(&chunk[i])
		if err != nil {
			return err
		}
		others = append(others, escaped...)
		if len(others) > 0 {
			series[i], all = others, append(all, others...)
		}
	}
	var err error
	if c.found, err = c.candidatesIn(all); err != nil || len(c.found) == 0 {
		return err
	}
	for i := range chunk {
		for _, s := range series[i] {
			if known[i] || len(c.found[s]) == 0 {
				continue
			}
			r := c.rowOf(&chunk[i], n+i)
			if k := c.free(s, func(k *candidate) bool {
				// An entry with another id is another payment.
				other := k.id != "" && r.hasRealID() && k.id != r.ID && k.id != "'"+r.ID
				return !other && (k.own && s.Derived || c.sameMoney(k.held, r.Entry, &r.st))
			}); k != nil {
				c.claimFor(n+i, k.at())
				c.reworded.add(r.Entry)
			}
		}
	}
	return nil
}
