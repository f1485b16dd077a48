package bookfile

import (
	"errors"
	"slices"
)

// Misread returns the references under which release eb8a9c4 may have imported an entry of a
// workbook before its cells were corrected. That release reads a formula without a result as empty
// or as 0, a cell under a merge as empty, and TRUE as 1.
func (f *File) Misread(e *Entry) (references []string, err error) {
	if !f.workbook || f.Exported || !e.Derived {
		return nil, nil
	}
	var h hasher
	own := h.content(&builder{File: f, entry: *e, id: e.ID, description: e.Description()})
	add := func(b *builder) error {
		if content := h.content(b); content != own {
			references = append(references, h.derivedReference(content, 1))
		}
		return nil
	}
	if f.Shape == Journal { // with another amount, the entry would not have balanced
		for _, description := range [...]string{"", "0"} {
			_ = add(&builder{File: f, entry: *e, id: e.ID, description: description})
		}
		return references, nil
	}
	var r row
	if err := f.rows.read(e.DateCell.row, &r); err != nil {
		return nil, err
	}
	for _, edit := range f.misreadings(&r) {
		err := f.buildRows([]int32{int32(r.index)}, edit, add)
		// A row that is refused when it is misread was not imported so.
		if _, refused := errors.AsType[*Error](err); err != nil && !refused {
			return nil, err
		}
	}
	return references, nil
}

// misreadings returns the ways to misread a row: its amounts, its texts and its fee.
func (f *File) misreadings(r *row) (all []func(*row)) {
	set := func(value string, columns ...int) {
		all = append(all, func(r *row) {
			for _, i := range columns {
				r.cells[i] = value
			}
		})
	}
	var optional []int
	for i := range f.columns {
		switch of := f.columns[i].role; {
		case r.raw(i) == "" || of == roleBalance || of == roleNote:
		case of == roleFee || slices.Contains(f.texts, i):
			optional = append(optional, i)
			set(typedMark+"0", i)
		case isMoney(of):
			set(typedMark+"1", i)
		}
	}
	if len(optional) > 1 {
		set(typedMark+"0", optional...)
	}
	const combined = 4 // further cells go with the last of these
	for subset := 1; subset < 1<<min(len(optional), combined); subset++ {
		var empty []int
		for at, i := range optional {
			if subset>>min(at, combined-1)&1 != 0 {
				empty = append(empty, i)
			}
		}
		set("", empty...)
	}
	return all
}
