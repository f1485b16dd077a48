// Package ties decides whether recorded rows are a valid result of a query, whichever plan has
// produced them. The rows come from a receipt, which is a query's result that nodes have signed,
// and which a later release may have to verify with another plan.
//
// Rows are tied if the top-level ORDER BY does not tell them apart; without one, all are. Tied rows
// may come in any order, and a top-level LIMIT or OFFSET may keep any of them. The exception is a
// query whose LIMIT or OFFSET applies to the order of a subquery (see inheritsOrder). The values of
// the rows must be equal byte for byte. The candidates of a query are its rows without that LIMIT
// and OFFSET, among which the recorded rows are sought.
//
// If the rows differ, but the order of rows could explain that elsewhere in the statement, the
// comparison is undecided and returns [ErrUndecided]. So does [CompareReceipt] if the statement may
// have had another meaning in an earlier release (meaning.go). The package needs only the statement
// and a ledger that runs it. Read compare.go first.
//
// Profile.LooseNames and Profile.SQLiteTokens are set in Juno's own dialect of SQL, which resembles
// SQLite's, and clear in PostgreSQL's.
package ties

import (
	"errors"
	"fmt"
	"math"
	"strconv"
	"strings"

	"juno"
	"juno/internal/query/reading"
)

// Verdict says how recorded rows relate to the rows that a ledger returns.
type Verdict int

// The verdicts.
const (
	Different  Verdict = iota
	Identical          // the same rows in the same order
	Equivalent         // another order or choice of tied rows
)

// ErrUndecided means that a difference may come from the release that produced the recorded rows:
// from the order in which its plan read rows, or from the meaning that it gave the statement.
var ErrUndecided = errors.New("verify it with the release that signed it")

// undecided returns an ErrUndecided. cause names the part of the statement that depends on the
// order.
func undecided(cause string) error {
	return fmt.Errorf("the rows differ, but another plan can change the result of %s; %w", cause,
		ErrUndecided)
}

// Runner starts a query. All calls of one comparison must read the same state.
type Runner func(juno.Query) (juno.Rows, error)

// Compare runs a query, whose text has its settings, and compares the result with recorded rows. If
// they differ, it may look for them among the candidates, which are the query's rows without its
// LIMIT and OFFSET. The error is an ErrUndecided, or comes from parsing or running the query or its
// candidates.
func Compare(run Runner, q juno.Query, recorded [][]juno.Value) (Verdict, error) {
	rows, err := run(q)
	if err != nil {
		return Different, err
	}
	columns, count, same := rows.Columns(), 0, true
	for row, ok := rows.Next(); ok; row, ok = rows.Next() {
		same = same && count < len(recorded) && exactly(row) == exactly(recorded[count])
		count++
	}
	err = rows.Err()
	_ = rows.Close() // Err has the outcome
	if err != nil {
		return Different, err
	}
	if same && count == len(recorded) {
		return Identical, nil
	}
	s, err := parseNumbered(q.Text)
	if err != nil {
		return Different, err
	}
	// Ties cannot explain another number of rows. EXPLAIN has no candidates, and a query that
	// inherits its order must not get any other rows.
	if count == len(recorded) && !s.Explain && !inheritsOrder(s) {
		c, err := newCandidates(s, q, columns)
		if err != nil {
			return Different, err
		}
		if verdict, err := c.compare(run, recorded); verdict != Different || err != nil {
			return verdict, err
		}
	}
	if cause := dependence(s); cause != "" {
		return Different, undecided(cause)
	}
	return Different, nil
}

// compare checks recorded rows against the candidates. The caller has checked that the query
// returns as many rows. Rows that match only approximately are not accepted, but leave the
// comparison undecided.
func (c *candidates) compare(run Runner, recorded [][]juno.Value) (Verdict, error) {
	found, err := c.include(run, recorded, exactly)
	if found {
		return Equivalent, nil
	}
	if err == nil {
		// A group shows either of 1.5 and 1.50, and a sum of floats depends on their order.
		found, err = c.include(run, recorded, approximately)
	}
	if found {
		err = undecided("floating-point arithmetic, or of a choice among equal numbers")
	}
	return Different, err
}

// include reports whether each recorded row is among the candidates that are tied with the
// candidate at its position. No candidate stands for two rows. Rows are equal if encode gives them
// the same text.
func (c *candidates) include(
	run Runner, recorded [][]juno.Value, encode func([]juno.Value) string,
) (bool, error) {
	rows, err := c.open(run)
	if err != nil {
		return false, err
	}
	defer rows.Close()
	// Only rows of the receipt are counted, so the memory does not grow with the ledger.
	texts, relevant := make([]string, len(recorded)), map[string]bool{}
	for i, row := range recorded {
		texts[i] = encode(row)
		relevant[texts[i]] = true
	}
	group := ""
	// The candidates are read in groups of tied rows. surplus counts, for each text, the group's
	// candidates minus its recorded rows so far. missing counts the recorded rows that still lack a
	// candidate, which must come before the group ends. i is the position in the result, and is
	// negative for the rows that OFFSET skips.
	surplus, missing := map[string]int{}, 0
	for i := -c.offset; i < len(recorded) || missing > 0; i++ {
		row, ok := rows.Next()
		if !ok && i+c.offset >= searchedRows {
			return false, undecided("a LIMIT among so many rows")
		} else if !ok {
			return false, rows.Err()
		}
		if key := c.sortKey(row); key != group && missing > 0 {
			return false, nil
		} else if key != group {
			group, surplus = key, map[string]int{}
		}
		if text := encode(row[:len(row)-c.added]); relevant[text] {
			surplus[text]++
			if surplus[text] <= 0 {
				missing--
			}
		}
		if i >= 0 && i < len(recorded) {
			surplus[texts[i]]--
			if surplus[texts[i]] < 0 {
				missing++
			}
		}
	}
	return true, nil
}

// exactly encodes a row as it is signed.
func exactly(row []juno.Value) string {
	var b []byte
	for i := range row {
		b = reading.AppendCell(b, &row[i])
	}
	return string(b)
}

// approximately encodes a row without the scales of its numbers and the last digits of its floats.
func approximately(row []juno.Value) string {
	var b []byte
	for _, v := range row {
		if v.Kind == juno.Float {
			v.Float, _ = strconv.ParseFloat(strconv.FormatFloat(v.Float, 'e', 9, 64), 64)
		}
		b = AppendValue(b, v)
	}
	return string(b)
}

// AppendValue encodes equal numbers alike, such as 2, 2.00 and the float 2.0.
func AppendValue(b []byte, v juno.Value) []byte {
	if v.Kind == juno.Float && v.Float == math.Trunc(v.Float) && math.Abs(v.Float) < 1<<63 {
		v = juno.Value{Kind: juno.Integer, Integer: int64(v.Float)}
	}
	if v.Kind == juno.Integer {
		v = juno.Value{Kind: juno.Exact, Text: strconv.FormatInt(v.Integer, 10)}
	}
	if v.Kind == juno.Exact && strings.Contains(v.Text, ".") {
		v.Text = strings.TrimSuffix(strings.TrimRight(v.Text, "0"), ".")
	}
	return reading.AppendCell(b, &v)
}
