package query

import "juno"

// Partial is an answer of a ledger that may not hold its whole history.
type Partial interface {
	juno.Rows
	// Lacks returns the last entry whose rows the answer lacks, 0 if it is whole. It is complete
	// after the last row.
	Lacks() juno.Index
}

// Warned is an answer that may not mean what it seems to.
type Warned interface {
	juno.Rows
	// Warnings returns one sentence for each doubt. It is complete after the last row.
	Warnings() []string
}

// Vouched is an answer that says who stands behind it.
type Vouched interface {
	juno.Rows
	// Vouchers returns for example "node1, node2 agree"; empty: the answer is still coming in.
	Vouchers() string
}

// Rows gives any answer the optional methods. A type that wraps an answer embeds it, since
// embedding juno.Rows would hide them.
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
func (r Rows) Warnings() []string {
	var clean []string
	if w, ok := r.Rows.(Warned); ok {
		for _, text := range w.Warnings() {
			clean = append(clean, juno.Clean(text))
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

// Wrap returns an answer with the optional methods.
func Wrap(rows juno.Rows) Rows { return Rows{rows} }
