package bookfile

import (
	"slices"

	"juno/internal/text/spreadsheet"
)

// Releases up to 0.9.0 kept the apostrophe that protects a spreadsheet from a text such as +4917.
// So it is part of the references that they stored, and their rows must be looked up with it.

// HasEscapes reports whether a cell of the file had such an apostrophe.
func (f *File) HasEscapes() bool {
	return f.escaped || slices.ContainsFunc(f.parts, func(p *part) bool { return p.escaped })
}

// EscapedSeries returns the series of references that those releases may have given an entry, apart
// from the series that it has without apostrophes.
func (f *File) EscapedSeries(e *Entry) ([]Series, error) {
	f, e = f.local(e)
	if !f.escaped {
		return nil, nil
	}
	escape := func(text string) string {
		if spreadsheet.Evaluated(text) {
			return "'" + text
		}
		return text
	}
	var r row
	if err := f.rows.read(e.DateCell.row, &r); err != nil {
		return nil, err
	}
	for i, cell := range r.cells {
		r.cells[i] = escape(cell)
	}
	b := builder{File: f, entry: e.Clone(), id: escape(e.ID)}
	b.description, _, _ = f.wording.describe(&r, f.Shape)
	for i, p := range b.entry.Postings {
		b.entry.Postings[i].Account = escape(p.Account)
	}
	var all []Series
	var h hasher
	own := h.series(&builder{File: f, entry: *e, id: e.ID, description: e.Description()})
	if s := h.series(&b); s != own {
		all = append(all, s)
	}
	if b.id != e.ID && !e.Derived {
		all = append(all, Series{stem: f.IDPrefix(&b.entry) + b.id})
	}
	return all, nil
}
