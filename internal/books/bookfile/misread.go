package bookfile

import (
	"errors"
	"slices"

	"juno"
)

// Misread returns the references under which release 0.3.0 (eb8a9c4) may have imported an entry
// wrongly. A derived reference depends on the amount, so a row that was once misread and is now
// read correctly would otherwise look new, and be posted a second time.
func (f *File) Misread(e *Entry) ([]string, error) {
	f, e = f.local(e)
	if f.Exported || !e.Derived {
		return nil, nil
	}
	columns, err := f.misreadColumns(e)
	if err != nil {
		return nil, err
	}
	cells, err := f.misreadCells(e)
	return append(columns, cells...), err
}

// misreadColumns returns the references that a statement's entry gets when the file is read without
// a column that a flag chose or that its cells revealed: the direction, the amount, the fee, the
// currency or the subaccount.
func (f *File) misreadColumns(e *Entry) (references []string, err error) {
	// chosen reports whether a role is held by a column whose name does not suggest it. It is false
	// if the roles were guessed or listed by position. The names of a source's columns suggest no
	// role.
	chosen := func(of role) bool {
		return f.has(of) && f.columns[f.at[of]].named.role != of && !f.guessed &&
			!f.options.positional()
	}
	// rival says that the user chose the amount column, so another one may have been read before.
	// directed says that a chosen column or --unmarked gives the sign, without which all amounts
	// came in.
	rival := f.has(roleAmount) && f.columns[f.at[roleAmount]].given && !f.options.positional()
	directed := chosen(roleDirection) || f.isUnsigned() && f.options.unmarked == "out"
	if f.Shape != Statement || !rival && !directed && !slices.ContainsFunc(
		[]role{roleFee, roleCurrency, roleSubaccount}, chosen) {
		return nil, nil
	}
	var r row
	if err := f.rows.read(e.DateCell.row, &r); err != nil {
		return nil, err
	}
	var h hasher
	// add records the reference that the entry has with another first posting.
	own := e.Postings[0]
	add := func(account string, a juno.Amount, currency string) {
		if account != own.Account || !a.Equal(own.Amount) || currency != own.Currency {
			b := builder{File: f, id: e.ID, description: e.Description()}
			b.entry = Entry{Date: e.Date, Postings: []Posting{
				{Account: account, Amount: a, Currency: currency},
			}}
			references = append(references, h.series(&b).Reference(1))
		}
	}
	if directed && own.Amount.Sign() < 0 {
		add(own.Account, own.Amount.Neg(), own.Currency)
	}
	if m, err := f.movement(&r); err == nil && chosen(roleFee) {
		add(own.Account, m.gross.Amount, own.Currency)
	}
	if chosen(roleCurrency) && f.options.currency != "" {
		add(own.Account, own.Amount, f.options.currency)
	}
	if chosen(roleSubaccount) {
		add(f.options.account, own.Amount, own.Currency)
	}
	for i := 0; rival && i < len(r.cells); i++ {
		if c := &f.columns[i]; c.role == roleNone && isMoney(c.named.role) {
			a := f.ignoredAmount(&r, i).Abs()
			if own.Amount.Sign() < 0 {
				a = a.Neg()
			}
			add(own.Account, a, own.Currency)
		}
	}
	return references, nil
}

// misreadCells returns the references that a workbook's entry had before the user corrected its
// cells. Release eb8a9c4 reads a formula without a result as empty or as 0, a cell hidden by a
// merge as empty, and TRUE as 1.
func (f *File) misreadCells(e *Entry) (references []string, err error) {
	if !f.workbook {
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
		// If the misread row is refused, that release cannot have imported it.
		if _, refused := errors.AsType[*Error](err); err != nil && !refused {
			return nil, err
		}
	}
	return references, nil
}

// misreadings returns an edit for each way in which r's amounts, texts and fee may have been
// misread: an amount as 1, and the fee or a text as 0 or as empty.
func (f *File) misreadings(r *row) (all []func(*row)) {
	set := func(value string, columns ...int) {
		all = append(all, func(r *row) {
			for _, i := range columns {
				r.cells[i] = value
			}
		})
	}
	// optional lists the columns of the fee and the texts that r fills, except notes. A row is
	// valid even if they are empty.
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
	for _, empty := range subsets(optional) {
		set("", empty...)
	}
	return all
}

// subsets returns the subsets of a list, apart from the empty one. To bound their number, the
// elements from the fourth on are chosen only together.
func subsets[T any](list []T) (all [][]T) {
	const combined = 4
	for bits := 1; bits < 1<<min(len(list), combined); bits++ {
		var chosen []T
		for at, x := range list {
			if bits>>min(at, combined-1)&1 != 0 {
				chosen = append(chosen, x)
			}
		}
		all = append(all, chosen)
	}
	return all
}
