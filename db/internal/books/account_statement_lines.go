package books

import (
	"cmp"
	"errors"
	"maps"
	"math"
	"slices"
	"strings"

	"juno"
)

// An account statement reads each account's postings in log order, but shows them by date. A first
// pass, the survey, sums them. If they are few, it also keeps them. Otherwise they are read again
// in parts, and each part is sorted in memory.
//
// To plan the parts, the log is cut into slices of equally many entries. A place is the postings of
// one date in one slice, and a part is a run of consecutive places that fits into memory. A part
// usually has several days, but a busy day may be spread over several parts.

const (
	// statementPartShare limits the lines of one part to an eighth of the query's work memory,
	// unless a single place is larger. Other reports limit their caches to the same fraction of its
	// total memory.
	statementPartShare = 8
	// sliceEntries is the least number of log entries in a slice. Slices divide the postings of one
	// date, so that a busy day can be read in several parts.
	sliceEntries = 256
	// lineBytes is about what a line takes in memory without its texts, allowing for the spare
	// capacity of the Go slice that holds it.
	lineBytes = 2 * reportRowBytes
	// heldStepBytes is the step in which the memory of lines is counted.
	heldStepBytes = 64 << 10
)

// statementPart describes the postings from the place first to the place last, both inclusive.
type statementPart struct {
	first, last linePlace
	entries     Range // the log entries that contain those postings
	bytes       int64 // the memory that their lines will take
}

// linePlace is a date and the number of a slice of the log. Places are ordered like the lines.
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
	lostLines []StatementLine         // the lines for lost postings that are still to be returned
	parts     []statementPart         // the parts that are still to be read
	lineSurvey

	totalLines []StatementLine // the opening or closing lines that are still to be returned
	lines      []StatementLine // the lines of the current part
	order      []int32         // the positions in lines that are still to be returned, sorted
	held       Buffer
	closed     bool // whether the closing lines have been produced
}

func (l *statementLines) placeOf(p *Posting) linePlace {
	return linePlace{p.Date, p.LogIndex / l.slice}
}

func bytesOfLine(p *Posting) int64 {
	return int64(lineBytes + len(p.Account) + len(p.Reference) + len(p.Memo))
}

// lineSurvey is what a first pass has found out about the postings of a statement.
type lineSurvey struct {
	ending map[string]*juno.Amount // the stored balances after all postings, by currency
	sizes  map[linePlace]int64     // the memory that the lines of each place take
	// slice is the number of log entries in a slice.
	slice juno.Index
}

// errOtherWay ends surveyRows or surveySums when the other one is better suited.
var errOtherWay = errors.New("books: the postings of a statement are surveyed in another way")

func (l *statementLines) partBytesMax() int64 {
	return l.WorkBytes / statementPartShare
}

// survey returns the balances after all postings. It keeps the postings if they are few, and
// otherwise plans the parts. It first reads up to RowsMin postings, which is cheapest for a short
// statement. If there are more, it asks the source for sums, and if that does not work, it reads
// all postings.
func (l *statementLines) survey() (map[string]*juno.Amount, error) {
	err := l.surveyRows(l.RowsMin)
	if errors.Is(err, errOtherWay) {
		err = l.surveySums()
	}
	if errors.Is(err, errOtherWay) {
		err = l.surveyRows(math.MaxInt)
	}
	l.totalLines = l.totals(nil, statementOpening, l.from, l.running)
	return l.ending, err
}

// beginSurvey discards the results of an earlier attempt. The ending balances begin as the opening
// balances plus the lost postings. slice is the number of log entries in a slice.
func (l *statementLines) beginSurvey(slice juno.Index) (err error) {
	l.lines = l.lines[:0]
	l.lineSurvey = lineSurvey{map[string]*juno.Amount{}, map[linePlace]int64{}, slice}
	for currency, sum := range l.running { // order: each by itself
		l.ending[currency] = new(*sum)
	}
	for i := 0; i < len(l.lostLines) && err == nil; i++ {
		err = l.count(&l.lostLines[i].Posting)
	}
	return err
}

// count adds a posting to the ending balance of its currency.
func (l *statementLines) count(p *Posting) error {
	if l.ending[p.Currency] == nil {
		currency := strings.Clone(p.Currency)
		l.ending[currency], l.running[currency] = new(juno.Amount), new(juno.Amount)
	}
	return addPosting(l.ending[p.Currency], p)
}

// note adds a posting, or a sum of postings, to the survey. bytes is the memory of its lines.
func (l *statementLines) note(p *Posting, bytes int64) (err error) {
	place := l.placeOf(p)
	// A new place takes the memory of one row.
	if l.sizes[place] == 0 {
		err = l.keep(0)
	}
	l.sizes[place] += bytes
	return cmp.Or(err, l.count(p))
}

// surveyRows reads the postings one by one. It returns errOtherWay if there are more than limit.
func (l *statementLines) surveyRows(limit int) error {
	// A longer log gets longer slices, so that there are never many more than sliceEntries slices.
	if err := l.beginSurvey(max(sliceEntries, l.At/sliceEntries)); err != nil {
		return err
	}
	bytes, bytesMax, whole := int64(0), l.partBytesMax(), Range{From: 1, To: l.At + 1}
	err := l.eachPosting(whole, DateText(l.from), DateText(l.to), func(p *Posting) (err error) {
		limit, bytes = limit-1, bytes+bytesOfLine(p)
		switch {
		case limit < 0:
			return errOtherWay
		case bytes <= bytesMax:
			// The lines are kept as long as all of them may fit into one part.
			err = l.addLine(p, bytes)
		}
		return cmp.Or(err, l.note(p, bytesOfLine(p)))
	})
	switch {
	case err != nil:
	case bytes > bytesMax:
		l.planParts()
	default:
		l.sortLines()
	}
	return err
}

// surveySums has the source sum the postings of each date. The sums have no log index, so the whole
// log is one slice. It returns errOtherWay if the source cannot sum them, or if the lines of one
// date do not fit into a part.
func (l *statementLines) surveySums() error {
	const textBytes = 256 // a generous estimate for the texts of a line
	if err := l.beginSurvey(l.At + 1); err != nil {
		return err
	}
	summed, err := l.Source.EachTurnover(TurnoverScan{
		From: DateText(l.from), To: DateText(l.to), Wants: l.covers, Together: true,
		Period: func(date string) string { return date },
	}, func(sum *Posting, terms int64) error {
		err := l.note(sum, terms*(lineBytes+textBytes))
		if l.sizes[l.placeOf(sum)] > l.partBytesMax() {
			return errOtherWay
		}
		return err
	})
	if !summed || err != nil {
		return cmp.Or(err, errOtherWay)
	}
	l.planParts()
	return nil
}

// addPosting adds a posting to a stored balance, which is credits less debits.
func addPosting(sum *juno.Amount, p *Posting) (err error) {
	if p.Side == 'D' {
		*sum, err = sum.Sub(p.Amount)
	} else {
		*sum, err = sum.Add(p.Amount)
	}
	return err
}

// planParts groups consecutive places into parts. The first part has a lower size limit than the
// others, since many readers want only the first lines.
func (l *statementLines) planParts() {
	const firstShare = 16
	sizes, bytesMax := l.sizes, l.partBytesMax()/firstShare
	for _, place := range slices.SortedFunc(maps.Keys(sizes), linePlace.compare) {
		from := max(place.slice*l.slice, 1)
		to := min((place.slice+1)*l.slice, l.At+1)
		if n := len(l.parts); n == 0 || l.parts[n-1].bytes+sizes[place] > bytesMax {
			l.parts = append(l.parts, statementPart{first: place, entries: Range{From: from}})
		}
		if len(l.parts) > 1 {
			bytesMax = l.partBytesMax()
		}
		p := &l.parts[len(l.parts)-1]
		p.last, p.bytes = place, p.bytes+sizes[place]
		p.entries.From, p.entries.To = min(p.entries.From, from), max(p.entries.To, to)
	}
}

// addLine adds a line for a posting. bytes is the memory of all lines, including this one.
func (l *statementLines) addLine(p *Posting, bytes int64) error {
	row := StatementLine{Posting: *p, Line: statementPosting}
	// The texts are copied, so that they do not keep a buffer of the log in memory.
	for _, text := range []*string{&row.Account, &row.Currency, &row.Reference, &row.Memo} {
		*text = strings.Clone(*text)
	}
	l.lines = append(l.lines, row)
	return l.held.Grow((bytes/heldStepBytes + 1) * heldStepBytes)
}

// sortLines orders the lines by date, and within a date as in the log. At the same position a debit
// comes before a credit.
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

// readPart replaces the current lines with the lines of the next part.
func (l *statementLines) readPart() error {
	part, bytes := &l.parts[0], int64(0)
	l.parts, l.lines = l.parts[1:], l.lines[:0]
	err := l.eachPosting(part.entries, part.first.date, part.last.date, func(p *Posting) error {
		if place := l.placeOf(p); place.compare(part.first) < 0 || place.compare(part.last) > 0 {
			return nil
		}
		bytes += bytesOfLine(p)
		return l.addLine(p, bytes)
	})
	l.sortLines()
	return err
}

// Next implements Cursor. It returns the opening lines, then the postings in order of date, and
// then the closing lines. Within a date, the lines for lost postings come first.
func (l *statementLines) Next() (row *StatementLine, _ error) {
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
	err := addPosting(sum, &row.Posting)
	row.Balance = BookBalance(l.kind, *sum)
	return row, err
}

// Close implements Cursor.
func (l *statementLines) Close() { l.held.Release() }
