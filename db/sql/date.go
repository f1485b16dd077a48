package sql

import (
	"strings"

	"juno"
	"juno/internal/journal"
)

// An accounting date is a text of one form, 2026-01-31, so that byte order is calendar order. What
// it is compared with is checked and brought into that form.

// kindDate is the kind of an accounting date.
var kindDate = kind{class: classText, date: true}

const dateHint = "write '2026-01-31'"

// dateBytes is the length of a date.
const dateBytes = len("2026-01-31")

// parseDate reads a date, or a time, of which it takes the day in UTC.
func parseDate(s string) (journal.Date, bool) {
	t, ok := parseInstant(s)
	day := journal.DateOf(t.at)
	return day, ok && day.Valid()
}

// dateBound returns the text that a date is compared with. As in PostgreSQL, a date stands for its
// midnight: any later time of the day lies between it and the next date.
func dateBound(s string) (string, bool) {
	t, ok := parseInstant(s)
	return strings.TrimSuffix(t.bound(), "T00:00:00.000Z"), ok
}

// compareDates prepares a comparison in which an expression is an accounting date. It reports false
// if one is a time that only the run will know: then all are compared as times.
func (w *rewriter) compareDates(all []*expr) bool {
	for _, e := range all {
		plain := e.unparen()
		if e.kind.class == classInstant && plain.op != opInstant && plain.op != opParam {
			return false
		}
	}
	for _, e := range all {
		switch plain := e.unparen(); {
		case e.kind.class == classInteger, e.kind.class == classReal, e.kind.class == classBlob:
			fail(e.start, dateHint, "a date meets %s", article(e.kind.class))
		case plain.op == opParam && e.kind.class != classNull:
			w.convert(plain, toDate)
		case plain.op == opString, plain.op == opInstant:
			bound, ok := dateBound(plain.text)
			if !ok {
				fail(plain.start, dateHint, "'%.40s' is not a date", plain.text)
			}
			if w.emit {
				w.edits.replaceAgain(plain.start, plain.end, "'"+bound+"'")
			}
		}
	}
	return true
}

// wantDate refuses what cannot be the date that a table-valued function takes.
func (w *rewriter) wantDate(t *tableInfo, a *expr, k kind) {
	w.takes(a, juno.Text)
	if k.money || k.class == classInteger || k.class == classReal || k.class == classBlob {
		fail(a.start, dateHint, "%s wants a date here, not %s", t.name, article(k.class))
	}
	if plain := a.unparen(); plain.op == opString {
		if _, ok := parseDate(plain.text); !ok {
			fail(plain.start, dateHint, "'%.40s' is not a date", plain.text)
		}
	}
}

// date converts an argument that is compared with a date.
func (s *slot) date(v *juno.Value) (juno.Value, error) {
	text := v.Text
	if v.Kind == juno.Instant {
		text = juno.Millis(v.Integer).String()
	}
	bound, ok := dateBound(text)
	if !ok {
		return *v, s.refuse(dateHint, "'"+clip(text)+"' is not a date")
	}
	return juno.TextValue(bound), nil
}

// narrowDate bounds the accounting date. Both bounds are inclusive: SQLite drops what < and > leave
// over.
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
	day, ok := parseDate(a.text)
	if !ok {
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

// dayBefore returns the day before a date, 0 if there is none.
func dayBefore(day journal.Date) journal.Date {
	if before := journal.DateOfTime(day.Time().AddDate(0, 0, -1)); day != 0 && before.Valid() {
		return before
	}
	return 0
}
