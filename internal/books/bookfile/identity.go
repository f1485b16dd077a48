package bookfile

import (
	"iter"
	"slices"
	"strconv"
	"strings"
)

// Series is the references of the entries with one id, or with one content.
type Series struct {
	stem    string
	Derived bool // from the content
}

// Reference returns that of the nth entry, from 1.
func (s Series) Reference(n int) string {
	switch {
	case s.Derived:
		return s.stem + strconv.Itoa(n)
	case n > 1:
		return referenceOf(s.stem + OccurrenceMark + strconv.Itoa(n))
	}
	return referenceOf(s.stem)
}

func (h *hasher) series(b *builder) Series {
	return Series{strings.TrimSuffix(h.derivedReference(h.content(b), 1), "1"), true}
}

// Name is a cell that can identify an entry.
type Name struct {
	ID string
	// Given has the entry if the column identified the entries of its file, and otherwise Derived.
	Given, Derived Series
}

// Identities are the references that an entry can have. Which one it gets depends on the other rows
// and columns of its file.
type Identities struct {
	// Names begins with the entry's id, if Named.
	Names []Name
	Named bool
	// Plain has the entry if its file had no id for it. It is also the Derived of a number.
	Plain Series
	// Own has the entry's Reference.
	Own Series
}

// Identities returns those of an entry of the file.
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

// Descriptions yields what the Description of an entry with a memo can be, the longest first.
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

// IDOf returns the id that gave a reference, with its IDPrefix; it is empty for a hash.
func IDOf(reference string) string {
	if strings.HasPrefix(reference, derivedPrefix) {
		return ""
	}
	if i := strings.LastIndex(reference, OccurrenceMark); i > 0 && allDigits(reference[i+1:]) {
		return reference[:i]
	}
	return reference
}

// EndsInNumber reports whether a file of this shape gives a reference to an id that is a number.
func (f *File) EndsInNumber(reference string) bool {
	id := strings.TrimSuffix(IDOf(reference), ".0")
	if f.Shape == Statement {
		id = id[strings.LastIndex(id, "/")+1:]
	}
	return id != "" && allDigits(id)
}

// findPaymentIDs looks for the column that transfers has too, unless --columns made it no id.
func (f *File) findPaymentIDs() error {
	f.paymentColumn = slices.IndexFunc(f.columns, func(c column) bool {
		listed := c.role != roleNone || !f.options.positional()
		return c.name == "payment_id" && listed &&
			(!c.given || c.role == roleID || c.role == roleReference)
	})
	return nil
}

// HasPaymentIDs reports whether entries can have a PaymentID.
func (f *File) HasPaymentIDs() bool { return f.paymentColumn != noColumn }
