package sql

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"juno"
	"juno/internal/sys/budget"
)

// The postings of a statement come in the order of the log, and are shown in that of their dates.
// If they are too many to sort in memory, they are read again, a few days at a time.

const (
	// statementPartShare is the part of a statement's memory that lines may take.
	statementPartShare = 8
	// sliceEntries is how many entries of the log the postings of one date are divided by.
	sliceEntries = 256
	// lineBytes is about what a line takes in a slice that grows, without its texts.
	lineBytes = 2 * reportRowBytes
)

// statementPart is the postings from one date and entry to another, both inclusive.
type statementPart struct {
	first, last linePlace
	entries     Range // that have them
	bytes       int64
}

// linePlace is a date and a slice of the log.
type linePlace struct {
	date  string
	slice juno.Index
}

func (p linePlace) compare(other linePlace) int {
	return cmp.Or(strings.Compare(p.date, other.date), cmp.Compare(p.slice, other.slice))
}

// statementLines is the cursor of account_statement.
type statementLines struct {
	*datedStatement
	running   map[string]*juno.Amount // the stored balances after the last line
	lostLines []datedRow              // that are still to come
	parts     []statementPart         // that are still to be read
	// entriesPerSlice grows with the log, so that a date has a bounded number of slices.
	entriesPerSlice juno.Index

	totalLines []datedRow
	lines      []datedRow // of the current part
	order      []int32    // of those that are still to come
	held       budget.Buffer
	closed     bool // the closing balances were made
}

func (l *statementLines) placeOf(p *PostingRow) linePlace {
	return linePlace{p.Date, p.LogIndex / l.entriesPerSlice}
}

func bytesOfLine(p *PostingRow) int64 {
	return int64(lineBytes + len(p.Account) + len(p.Reference) + len(p.Memo))
}

// survey reads all postings, and returns the balances that they lead to. It keeps them if they are
// few, and otherwise plans the parts.
func (l *statementLines) survey() (ending map[string]*juno.Amount, _ error) {
	ending = map[string]*juno.Amount{}
	for currency, sum := range l.running { // order: each by itself
		ending[currency] = new(*sum)
	}
	count := func(p *PostingRow) error {
		if ending[p.Currency] == nil {
			currency := strings.Clone(p.Currency)
			ending[currency], l.running[currency] = new(juno.Amount), new(juno.Amount)
		}
		return addPosting(ending[p.Currency], p)
	}
	for i := range l.lostLines {
		if err := count(&l.lostLines[i].PostingRow); err != nil {
			return nil, err
		}
	}
	l.held.Account, l.entriesPerSlice = l.run.memory, max(sliceEntries, l.at/sliceEntries)
	sizes, bytesMax, bytes := map[linePlace]int64{}, l.run.options.statementBytes(), int64(0)
	bytesMax /= statementPartShare
	whole := Range{From: 1, To: l.at + 1}
	err := l.eachPosting(whole, dateText(l.from), dateText(l.to), func(p *PostingRow) (err error) {
		place := l.placeOf(p)
		if sizes[place] == 0 {
			err = l.keep(0)
		}
		sizes[place] += bytesOfLine(p)
		if bytes += bytesOfLine(p); bytes <= bytesMax && err == nil {
			err = l.addLine(p, bytes)
		}
		return cmp.Or(err, count(p))
	})
	if l.sortLines(); bytes > bytesMax {
		l.order = nil
		l.planParts(sizes, bytesMax)
	}
	l.totalLines = l.totals(nil, statementOpening, l.from, l.running)
	return ending, err
}

func addPosting(sum *juno.Amount, p *PostingRow) (err error) {
	if p.Side == 'D' {
		*sum, err = sum.Sub(p.Amount)
	} else {
		*sum, err = sum.Add(p.Amount)
	}
	return err
}

func (l *statementLines) planParts(sizes map[linePlace]int64, bytesMax int64) {
	for _, place := range slices.SortedFunc(maps.Keys(sizes), linePlace.compare) {
		from := max(place.slice*l.entriesPerSlice, 1)
		to := min((place.slice+1)*l.entriesPerSlice, l.at+1)
		if n := len(l.parts); n == 0 || l.parts[n-1].bytes+sizes[place] > bytesMax {
			l.parts = append(l.parts, statementPart{first: place, entries: Range{From: from}})
		}
		p := &l.parts[len(l.parts)-1]
		p.last, p.bytes = place, p.bytes+sizes[place]
		p.entries.From, p.entries.To = min(p.entries.From, from), max(p.entries.To, to)
	}
}

// addLine adds a posting, with which the lines take some bytes.
func (l *statementLines) addLine(p *PostingRow, bytes int64) error {
	row := datedRow{PostingRow: *p, line: statementPosting}
	// Copies, which keep no stretch of the log in memory.
	for _, text := range []*string{&row.Account, &row.Currency, &row.Reference, &row.Memo} {
		*text = strings.Clone(*text)
	}
	l.lines = append(l.lines, row)
	return l.held.Grow((bytes/smallBytes + 1) * smallBytes)
}

// sortLines orders the lines by date, and within a date as in the log.
func (l *statementLines) sortLines() {
	l.order = make([]int32, len(l.lines))
	for i := range l.order {
		l.order[i] = int32(i)
	}
	slices.SortFunc(l.order, func(i, j int32) int {
		a, b := &l.lines[i], &l.lines[j]
		if a.Date != b.Date {
			return strings.Compare(a.Date, b.Date)
		}
		return cmp.Or(cmp.Compare(a.LogIndex, b.LogIndex), cmp.Compare(a.Op, b.Op),
			cmp.Compare(b.Side, a.Side), cmp.Compare(i, j))
	})
}

func (l *statementLines) readPart() error {
	part, bytes := &l.parts[0], int64(0)
	l.parts, l.lines = l.parts[1:], l.lines[:0]
	err := l.eachPosting(part.entries, part.first.date, part.last.date, func(p *PostingRow) error {
		if place := l.placeOf(p); place.compare(part.first) < 0 || place.compare(part.last) > 0 {
			return nil
		}
		bytes += bytesOfLine(p)
		return l.addLine(p, bytes)
	})
	l.sortLines()
	return err
}

// Next implements Cursor.
func (l *statementLines) Next() (row *datedRow, _ error) {
	for len(l.totalLines)+len(l.order) == 0 && len(l.parts) > 0 {
		if err := l.readPart(); err != nil {
			return nil, err
		}
	}
	switch {
	case len(l.totalLines) > 0:
		row, l.totalLines = &l.totalLines[0], l.totalLines[1:]
		return row, nil
	case len(l.lostLines) > 0 &&
		(len(l.order) == 0 || l.lostLines[0].Date <= l.lines[l.order[0]].Date):
		row, l.lostLines = &l.lostLines[0], l.lostLines[1:]
	case len(l.order) > 0:
		row, l.order = &l.lines[l.order[0]], l.order[1:]
	case l.closed:
		return nil, nil
	default:
		l.totalLines, l.closed = l.totals(nil, statementClosing, l.to, l.running), true
		return l.Next()
	}
	sum := l.running[row.Currency]
	err := addPosting(sum, &row.PostingRow)
	row.balance = bookBalance(l.kind, *sum)
	return row, err
}

// Close implements Cursor.
func (l *statementLines) Close() { l.held.Release() }
