package query

import "juno"

// Partial is a query result from a ledger that may not hold its whole history.
type Partial interface {
	juno.Rows
	// Lacks returns the last entry whose rows the result lacks, or 0 if the result is whole.
	// The value is reliable only after the last row has been read.
	Lacks() juno.Index
}

// Warned is a query result that can carry warnings.
type Warned interface {
	juno.Rows
	// Warnings returns one sentence for each reason why the result may not mean what it seems
	// to. The list is complete only after the last row has been read.
	Warnings() []string
	// WarningNotes returns the same warnings, and says of each whether it is harmless.
	WarningNotes() []Note
}

// Vouched is a query result that names the nodes that vouch for it.
type Vouched interface {
	juno.Rows
	// Vouchers returns a text such as "node1, node2 agree". It names no node while rows are still
	// arriving.
	Vouchers() string
}

// Rows adds the optional methods above to any result. A type that wraps a result should embed Rows,
// because embedding juno.Rows would hide those methods.
type Rows struct{ juno.Rows }

var _, _, _ = Partial(Rows{}), Warned(Rows{}), Vouched(Rows{})

// Lacks implements Partial.
func (r Rows) Lacks() juno.Index {
	if p, ok := r.Rows.(Partial); ok {
		return p.Lacks()
	}
	return 0
}

// Warnings implements Warned.
func (r Rows) Warnings() []string { return Texts(r.WarningNotes()) }

// WarningNotes implements Warned.
func (r Rows) WarningNotes() (clean []Note) {
	if w, ok := r.Rows.(Warned); ok {
		for _, n := range w.WarningNotes() {
			n.Text = juno.Clean(n.Text)
			clean = append(clean, n)
		}
	}
	return clean
}

// Vouchers implements Vouched.
func (r Rows) Vouchers() string {
	if v, ok := r.Rows.(Vouched); ok {
		return v.Vouchers()
	}
	return ""
}

// Wrap returns a result that has the methods of Partial, Warned and Vouched.
func Wrap(rows juno.Rows) Rows { return Rows{rows} }
