package sql

import (
	"juno/internal/command/journal"
)

// An accounting date is a text of one form, 2026-01-31, so that byte order is calendar order. A
// value that is compared with a date is checked and brought into that form.

// kindDate is the kind of an accounting date.
var kindDate = kind{class: classText, date: true}

const dateHint = "write '2026-01-31'"

// dateBytes is the length of a date.
const dateBytes = len("2026-01-31")

// narrowDate bounds the accounting date of a scan. In op, 'l' stands for <= and 'g' for >=. Both
// bounds are inclusive, also for < and >; the executor drops the rows that are equal.
func (s *scan) narrowDate(op byte, text string) {
	text = text[:min(len(text), dateBytes)]
	if _, err := journal.ParseDate(text); err != nil {
		return
	}
	if op != '<' && op != 'l' {
		s.entries.DateFrom = max(s.entries.DateFrom, text)
	}
	if op != '>' && op != 'g' && (s.entries.DateTo == "" || text < s.entries.DateTo) {
		s.entries.DateTo = text
	}
	s.none = s.none || s.entries.DateTo != "" && s.entries.DateTo < s.entries.DateFrom
}

// dateArgument returns the n-th argument of a function as a date; 0 if it is optional and NULL.
func (s *scan) dateArgument(function string, n int, optional bool) (journal.Date, error) {
	a := &s.arguments[n]
	if !a.given {
		if optional {
			return 0, nil
		}
		return 0, refuse(dateHint, "%s wants a date, not NULL", function)
	}
	day, err := journal.ParseDate(a.text)
	if err != nil {
		return 0, refuseAs("22007", dateHint, "%s: '%.40s' is not a date", function, a.text)
	}
	return day, nil
}

// period returns the n-th argument of a function and the next one as the first and the last day.
func (s *scan) period(function string, n int, optional bool) (from, to journal.Date, err error) {
	if from, err = s.dateArgument(function, n, optional); err != nil {
		return 0, 0, err
	}
	if to, err = s.dateArgument(function, n+1, optional); err != nil {
		return 0, 0, err
	}
	if to != 0 && to < from {
		return 0, 0, refuse("", "%s from %s to %s: the end is before the beginning", function,
			from, to)
	}
	return from, to, nil
}
