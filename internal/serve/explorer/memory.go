package explorer

import (
	"bytes"

	"juno/internal/access/budget"
)

// These estimates of memory follow measurements of the live heap.
const (
	// cellBytes is a Cell or a Heading without its texts.
	cellBytes = 128
	// nodeBytes is a node of a tree without its name and its sums. sumBytes is a sum without its
	// amounts, each of which takes amountBytes.
	nodeBytes, sumBytes, amountBytes = 160, 48, 24
	// pageCopies is the memory for each byte of a rendered page, whose buffer grows by doubling.
	pageCopies = 3
)

// keep reserves n further bytes, which stay in memory until the page is sent.
func (v *visit) keep(n int) error {
	v.kept += n
	return budget.ReserveResponse(v.ctx, v.kept)
}

// keepRow reserves the memory of a row of a table.
func (v *visit) keepRow(cells []Cell) error {
	n := 0
	for i := range cells {
		n += cellBytes + len(cells[i].Text) + len(cells[i].Href)
	}
	return v.keep(n)
}

// pageBuffer holds a page while it is rendered, and reserves memory before it grows.
type pageBuffer struct {
	visit *visit
	text  bytes.Buffer
}

// Write implements io.Writer.
func (p *pageBuffer) Write(b []byte) (int, error) {
	if len(b) > p.text.Available() {
		n := p.visit.kept + pageCopies*(p.text.Len()+len(b))
		if err := budget.ReserveResponse(p.visit.ctx, n); err != nil {
			return 0, err
		}
	}
	return p.text.Write(b)
}
