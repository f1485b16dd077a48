package execute

import "unsafe"

// partitionRows holds the rows of one partition in pages. The pages beyond its memory are spilled,
// and read again when they are needed.
type partitionRows struct {
	memory
	width, count int
	pages        []rowPage
	// pageBytes is the memory of the last page.
	pageBytes int
	spilled   *spool
	// loaded has the numbers of the spilled pages that are also in memory, the oldest first. There
	// are at most loadedMax.
	loaded    []int
	loadedMax int
}

const pageRows = 64

// rowPage holds up to pageRows consecutive rows. values is nil while the page is only in the spool,
// at stored.
type rowPage struct {
	values []value
	stored spoolReader
}

// add appends a row, with the number of its peer group as its last column.
func (p *partitionRows) add(row []value, peers int64) {
	n := p.count / pageRows
	if p.count%pageRows == 0 {
		if n > 0 && p.full() {
			p.spill(n - 1)
		}
		if n == len(p.pages) {
			// The first page starts without capacity, because many partitions are short.
			p.pages = append(p.pages, rowPage{values: make([]value, 0, min(n, 1)*pageRows*p.width)})
		}
		p.pages[n].values, p.pageBytes = p.pages[n].values[:0], 0
	}
	page, bytes := &p.pages[n], rowBytes(row)
	page.values = append(append(page.values, row...), integer(peers))
	p.count, p.pageBytes = p.count+1, p.pageBytes+bytes
	p.charge(bytes)
}

// spill writes the complete page n to the spool. Its values stay in memory until noteLoaded drops
// them.
func (p *partitionRows) spill(n int) {
	page, from := &p.pages[n], p.spilled.size()
	p.spilled.cold = true
	p.spilled.addRow(page.values)
	page.stored = p.spilled.between(from, p.spilled.size())
	p.charge(int(unsafe.Sizeof(*page)) - p.pageBytes)
	p.noteLoaded(n)
}

// noteLoaded records that a spilled page is in memory, and drops the oldest such page if there are
// too many.
func (p *partitionRows) noteLoaded(n int) {
	if len(p.loaded) == p.loadedMax {
		p.pages[p.loaded[0]].values, p.loaded = nil, p.loaded[1:]
	}
	p.loaded = append(p.loaded, n)
}

func (p *partitionRows) row(i int) []value {
	n, at := int(uint(i)/pageRows), int(uint(i)%pageRows)*p.width
	if p.pages[n].values == nil {
		p.reload(n)
	}
	return p.pages[n].values[at : at+p.width]
}

func (p *partitionRows) reload(n int) {
	page, stored := &p.pages[n], p.pages[n].stored
	page.values = make([]value, pageRows*p.width)
	decode(stored.next(), slotsIn(page.values))
	p.noteLoaded(n)
}

// reset removes all rows. The pages of a short partition serve the next.
func (p *partitionRows) reset() {
	if p.used > 8*pageBytes || p.loaded != nil {
		p.pages, p.loaded = nil, nil
		p.spilled.reset()
		p.release()
	}
	p.count, p.used = 0, 0
}
