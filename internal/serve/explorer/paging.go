package explorer

import (
	"fmt"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"juno"
)

// A list is split into pages in one of two ways. A list that grows with the log continues at a
// position, such as the entry before which it resumes (turn). Any other list skips a number of rows
// (paged).

const (
	// listRows is how many rows a list shows at once.
	listRows = 50
	// printRowsMax is how many rows of a list, and how many accounts below one parent, are printed
	// at once.
	printRowsMax = 5000
	// trailBytesMax bounds paramBack, because proxies refuse long addresses.
	trailBytesMax = 1024
	// firstPage stands for the beginning of a list in paramBack.
	firstPage = "first"
)

// These URL parameters choose a page of a list.
const (
	paramBefore = "before" // the position before which a list continues
	paramAfter  = "after"  // the name after which it continues
	paramIn     = "in"     // the currency, log index or row that completes the position
	paramBack   = "back"   // the positions of the earlier pages, separated by blanks
	paramSkip   = "skip"   // the number of rows that are on earlier pages
	paramOf     = "of"     // the caption of the table whose rows are skipped
)

// positionParams are the parameters of a position.
var positionParams = []string{paramBefore, paramAfter, paramIn}

// size returns how many rows a page of a list has: as many as the reader has chosen or a print
// takes, and otherwise the usual number.
func (v *visit) size(usual int) int {
	chosen := v.values.Get(paramRows)
	switch {
	case v.format == formatPrint:
		return printRowsMax
	case slices.Contains(fields[paramRows].Choices, chosen):
		usual, _ = strconv.Atoi(chosen) // every choice is a number
	}
	return usual
}

// list reads the first rows of a statement into t, and reports whether there are more.
func (v *visit) list(t *Table, size int, text string, args ...juno.Value) (more bool, _ error) {
	t.whole = juno.Query{Text: text, Args: juno.Args(args...)}
	return v.table(t, size, fmt.Sprint(text, " LIMIT ", size+1), args...)
}

// paged reads the page of a statement's rows that the address asks for, and links to the pages
// before and after it. usual is the default number of rows.
func (v *visit) paged(t *Table, usual int, text string, args ...juno.Value) error {
	t.whole = juno.Query{Text: text, Args: juno.Args(args...)}
	more, err := v.table(t, v.size(usual), text+v.limit(t, usual), args...)
	v.linkPages(t, v.size(usual), more)
	return err
}

// limit returns the clause that paged appends to a statement. It asks for one row more than is
// shown, to learn whether there is a next page.
func (v *visit) limit(t *Table, usual int) string {
	clause := fmt.Sprint(" LIMIT ", v.size(usual)+1)
	if skip := v.skipped(t); skip > 0 {
		clause += fmt.Sprint(" OFFSET ", skip)
	}
	return clause
}

// pageOf is paged for rows that are in memory. It returns the rows of the page.
func pageOf[T any](v *visit, t *Table, usual int, all []T) []T {
	rest, size := all[min(v.skipped(t), len(all)):], v.size(usual)
	v.linkPages(t, size, len(rest) > size)
	return rest[:min(size, len(rest))]
}

// skipped returns how many rows of a table are on earlier pages.
func (v *visit) skipped(t *Table) int {
	if v.values.Get(paramOf) != t.Caption {
		return 0
	}
	return v.skip
}

// linkPages sets the links of a table that skips rows. more says that it has a next page.
func (v *visit) linkPages(t *Table, size int, more bool) {
	at := func(skip int) string {
		// Another list of the page stays at its position.
		pairs := []string{paramBack, v.values.Get(paramBack)}
		for _, name := range positionParams {
			pairs = append(pairs, name, v.values.Get(name))
		}
		if skip > 0 {
			pairs = append(pairs, paramSkip, strconv.Itoa(skip), paramOf, t.Caption)
		}
		return v.here(pairs...)
	}
	skip := v.skipped(t)
	if skip > 0 {
		t.Newer, t.Empty = at(skip-size), "The list has no further rows."
	}
	if skip > size {
		t.First = at(0)
	}
	if more {
		t.Older = at(skip + size)
	}
	v.needsPrintView = v.needsPrintView || more || skip > 0
}

// turn sets the links of a list that continues at a position. next has the parameters of the next
// page's position, as for Link, and is empty on the last page. A position does not tell where the
// previous page begins, so the address carries the positions of the pages that led to this one.
func (v *visit) turn(t *Table, next ...string) {
	position := url.Values{}
	for _, name := range positionParams {
		if value := v.values.Get(name); value != "" {
			position.Set(name, value)
		}
	}
	trail, this := strings.Fields(v.values.Get(paramBack)), firstPage
	if len(position) > 0 {
		this, t.First = position.Encode(), v.here()
	}
	if n := len(trail); n > 0 {
		// An invalid position leads to the first page.
		previous, _ := url.ParseQuery(trail[n-1])
		pairs := []string{paramBack, strings.Join(trail[:n-1], " ")}
		for _, name := range positionParams {
			pairs = append(pairs, name, previous.Get(name))
		}
		t.Newer = v.here(pairs...)
	}
	if t.Newer == t.First {
		t.First = ""
	}
	if len(next) > 0 {
		trail = append(trail, this)
		for len(strings.Join(trail, " ")) > trailBytesMax {
			trail = trail[1:]
		}
		t.Older = v.here(append(next, paramBack, strings.Join(trail, " "))...)
	}
	v.needsPrintView = v.needsPrintView || len(position) > 0 || len(next) > 0
}
