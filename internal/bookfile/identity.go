package bookfile

import (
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
	b := builder{File: f, entry: *e, description: e.Memo[:e.described]}
	derived := func() Series {
		return Series{strings.TrimSuffix(h.derivedReference(h.content(&b), 1), "1"), true}
	}
	all := Identities{Plain: derived(), Named: e.opening != "" || e.ID != ""}
	for _, id := range [...]string{e.opening, e.ID, e.label, e.PaymentID} {
		if id != "" && !slices.ContainsFunc(all.Names, func(n Name) bool { return n.ID == id }) {
			b.id = id
			all.Names = append(all.Names, Name{id, Series{stem: b.idPrefix() + id}, derived()})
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

// findPaymentIDs looks for the column that transfers has too, unless --columns made it no id.
func (f *File) findPaymentIDs() error {
	f.paymentColumn = slices.IndexFunc(f.columns, func(c column) bool {
		return c.name == "payment_id" && (!c.given || c.role == roleID || c.role == roleReference)
	})
	return nil
}

// HasPaymentIDs reports whether entries can have a PaymentID.
func (f *File) HasPaymentIDs() bool { return f.paymentColumn != noColumn }
