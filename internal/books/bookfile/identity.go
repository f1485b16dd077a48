package bookfile

import (
	"iter"
	"slices"
	"strconv"
	"strings"
)

// Series is the sequence of references that the entries with one id, or with one content, get: one
// for the first occurrence, one for the second, and so on.
type Series struct {
	stem    string
	Derived bool // the references are derived from the content
}

// Reference returns the reference of the nth occurrence, counted from 1.
func (s Series) Reference(n int) string {
	switch {
	case s.Derived:
		return s.stem + strconv.Itoa(n)
	case n > 1:
		return referenceOf(s.stem + OccurrenceMark + strconv.Itoa(n))
	}
	return referenceOf(s.stem)
}

// series returns the series of the references that are derived from the content of b's entry. Its
// stem is the first reference without the occurrence number.
func (h *hasher) series(b *builder) Series {
	return Series{strings.TrimSuffix(h.derivedReference(h.content(b), 1), "1"), true}
}

// Name is a value that can identify an entry, such as its id or its payment id.
type Name struct {
	ID string
	// Given is the series that the entry's reference has in a file in which ID identifies the
	// entry. Derived is its series in a file that has ID, but derives the references from the
	// content.
	Given, Derived Series
}

// Identities are the references that an entry can have. Which one it gets depends on the other rows
// and columns of its file.
type Identities struct {
	// Names lists the values that can identify the entry. If Named is true, the entry has an id,
	// which is the first of them.
	Names []Name
	Named bool
	// Plain is the series of the entry's reference in a file without an id for it. It equals the
	// Derived series of any id that is a number, since the content leaves out such ids.
	Plain Series
	// Own is the series that the entry's Reference belongs to.
	Own Series
}

// Identities returns the references that an entry of the file could have in other downloads.
func (f *File) Identities(e *Entry) Identities {
	var h hasher
	b := builder{File: f, entry: *e, description: e.Description()}
	derived := func() Series { return h.series(&b) }
	all := Identities{Plain: derived(), Named: e.opening != "" || e.ID != ""}
	for _, id := range [...]string{e.opening, e.ID, e.label, e.PaymentID} {
		if id != "" && !slices.ContainsFunc(all.Names, func(n Name) bool { return n.ID == id }) {
			b.id = id
			all.Names = append(all.Names, Name{id, Series{stem: f.IDPrefix(e) + id}, derived()})
		}
	}
	switch {
	case !all.Named:
		all.Own = all.Plain
	case e.Derived:
		all.Own = all.Names[0].Derived
	default:
		all.Own = all.Names[0].Given
	}
	return all
}

// Description returns the memo without the notes.
func (e *Entry) Description() string { return e.Memo[:e.described] }

// HasNotes reports whether the file has a column of notes, which people change between downloads.
func (f *File) HasNotes() bool {
	return slices.ContainsFunc(f.texts, func(i int) bool { return f.columns[i].role == roleNote })
}

// Descriptions yields the memo and each beginning of it that ends before a separator. These texts
// can have been the Description of an entry with this memo. The longest comes first. For the memo
// "Rent | March", these are "Rent | March" and "Rent".
func Descriptions(memo string) iter.Seq[string] {
	return func(yield func(string) bool) {
		end := len(memo)
		for end >= 0 && yield(memo[:end]) {
			end = strings.LastIndex(memo[:end], textSeparator)
		}
	}
}

// IsDerived reports whether a reference comes from the content of an entry, and not from an id.
func IsDerived(reference string) bool {
	return strings.HasPrefix(reference, derivedPrefix) &&
		!strings.HasPrefix(reference, hashedIDPrefix)
}

// IDOf returns the id from which a reference was made, with its IDPrefix. It is empty if the
// reference is a hash. A final OccurrenceMark with digits is cut off, even if it was part of the
// id.
func IDOf(reference string) string {
	if strings.HasPrefix(reference, derivedPrefix) {
		return ""
	}
	if i := strings.LastIndex(reference, OccurrenceMark); i > 0 && allDigits(reference[i+1:]) {
		return reference[:i]
	}
	return reference
}

// FoldID returns an id without the differences that a spreadsheet or another export can introduce:
// the case of its letters, and leading zeros.
func FoldID(id string) string { return strings.ToLower(strings.TrimLeft(id, "0")) }

// EndsInNumber reports whether a reference was made from an id that is a number. For a statement,
// it ignores everything up to the last slash, such as the account in "assets:bank/17".
func (f *File) EndsInNumber(reference string) bool {
	id := strings.TrimSuffix(IDOf(reference), ".0")
	if f.Shape == Statement {
		id = id[strings.LastIndex(id, "/")+1:]
	}
	return id != "" && allDigits(id)
}

// findPaymentIDs looks for the column payment_id, which the table transfers has too. The column
// does not count if --columns gave it a role other than id or reference.
func (f *File) findPaymentIDs() error {
	f.paymentColumn = slices.IndexFunc(f.columns, func(c column) bool {
		// If --columns is a list by position, it must give the column a role.
		listed := c.role != roleNone || !f.options.positional()
		return strings.EqualFold(c.name, "payment_id") && listed &&
			(!c.given || c.role == roleID || c.role == roleReference)
	})
	return nil
}

// HasPaymentIDs reports whether entries can have a PaymentID.
func (f *File) HasPaymentIDs() bool { return f.paymentColumn != noColumn }
