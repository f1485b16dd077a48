package vector

import (
	"math"

	"juno/db/internal/columns"
	"juno/internal/sql/types"
)

// survey is the number and the range of the rows that meet the conditions. It is a sink.
type survey struct {
	w           *worker
	rows        int
	first, last int64 // log indexes
	// watchers are shown those rows, with some columns.
	watchers []func(rows []row)
	columns  columns.Set
}

// newSurvey returns one whose worker the caller releases.
func (x *execution) newSurvey() *survey {
	s := &survey{w: x.newWorker(), first: math.MaxInt64, columns: 1 << columns.LogIndex}
	s.w.sink = s
	return s
}

func (s *survey) watch(set columns.Set, watcher func(rows []row)) {
	s.columns, s.watchers = s.columns|set, append(s.watchers, watcher)
}

// run reads one in every few blocks.
func (s *survey) run(every int) {
	w := s.w
	conditions, reader := w.compileConditions(), w.scan.NewReader()
	defer reader.Close()
	for block := every / 2; block < w.scan.Blocks(); block += every {
		if summary := w.scan.Summary(block); len(conditions)+len(s.watchers) == 0 {
			s.note(summary.Rows, summary.Min[columns.LogIndex], summary.Max[columns.LogIndex])
		} else {
			w.scanBlock(reader, block, conditions)
		}
	}
}

func (s *survey) needs(*columns.Summary) (columns.Set, bool) { return s.columns, false }

func (s *survey) add(rows []row) {
	indexes := s.w.ints[columns.LogIndex]
	s.note(len(rows), indexes[rows[0]], indexes[rows[len(rows)-1]])
	for _, watcher := range s.watchers {
		watcher(rows)
	}
}

func (s *survey) note(rows int, first, last int64) {
	s.rows, s.first, s.last = s.rows+rows, min(s.first, first), max(s.last, last)
}

// keyGroups are the values that a coded column has in the rows of a survey.
type keyGroups struct {
	dictionary columns.Dictionary
	codes      []uint32
}

// groupBy makes the survey collect those of a column, whose memory a payer is charged for.
func (s *survey) groupBy(c columns.Column, owner payer) *keyGroups {
	g := &keyGroups{dictionary: s.w.scan.Dictionary(c)}
	seen := grown[bool](s.w, nil, g.dictionary.Len())
	s.watch(1<<c, func(rows []row) {
		codes := s.w.codes[c]
		for _, r := range rows {
			if !seen[codes[r]] {
				seen[codes[r]], g.codes = true, appended(owner, g.codes, codes[r])
			}
		}
	})
	return g
}

func (g *keyGroups) result() *Result {
	return &Result{Rows: len(g.codes), Read: func(row int, into []types.Value) error {
		into[0] = textOf(g.dictionary.Text(g.codes[row]))
		return nil
	}}
}

// An estimate reads one in sampleEvery blocks, but about samplesMin at least.
const sampleEvery, samplesMin = 8, 4

// Estimate returns about how many rows of its table meet the conditions of a fragment, or 0 if it
// cannot tell.
func (f *Fragment) Estimate(h *Host, scan columns.Scan) int {
	s := f.newExecution(h, scan).newSurvey()
	defer s.w.release()
	every := max(1, min(sampleEvery, scan.Blocks()/samplesMin))
	s.w.guard(func() { s.run(every) })
	return s.rows * every * oneIf(s.w.outcome() == nil)
}
