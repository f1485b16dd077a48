package juno

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"juno/internal/syntax"
)

// An INSERT that names one of journalColumns becomes a Post or an Open, in the canonical text of
// internal/journal. The values that may be NULL are left out of the command then.

var journalColumns = []string{"reference", "date", "kind", "owner", "floor", "ceiling"}

var accountKinds = []string{"asset", "liability", "equity", "income", "expense"}

// clause keeps the value of one of journalColumns, as a command has it.
func (r *writtenRow) clause(column string, v *Value) error {
	if r.clauses == nil {
		r.clauses = make(map[string]string)
	}
	if v.Kind == Null {
		return nil
	}
	text, err := clauseText(column, v)
	r.clauses[column] = text
	return err
}

func clauseText(column string, v *Value) (string, error) {
	switch {
	case column == "date":
		return v.day()
	case column == "floor" || column == "ceiling":
		if v.Kind == Text && v.Text == "none" {
			return v.Text, nil
		}
		a, err := v.amount()
		return a.String(), err
	case v.Kind != Text:
		return "", fmt.Errorf("want a text, not %s: CAST(x AS TEXT)", v.Kind)
	case column != "kind":
		return syntax.Quote(v.Text), CheckName(v.Text)
	case !slices.Contains(accountKinds, v.Text):
		return "", fmt.Errorf("%.40q: want one of %s", v.Text, strings.Join(accountKinds, ", "))
	}
	return v.Text, nil
}

// day returns a date as YYYY-MM-DD. Drivers send dates as times at midnight, or with the offset of
// their zone. Any other time is refused: its day depends on a zone.
func (v *Value) day() (string, error) {
	text := v.Text
	if v.Kind == Instant {
		text = Millis(v.Integer).String()
	} else if v.Kind != Text {
		return "", fmt.Errorf("want a date such as '2026-01-31', not %s", v.Kind)
	}
	for _, layout := range []string{
		time.DateOnly, time.RFC3339, time.DateTime, "2006-01-02 Z07", "2006-01-02 Z07:00",
		"2006-01-02 15:04:05Z07:00",
	} {
		t, err := time.Parse(layout, text)
		if err == nil && t.Year() > 0 && t.Hour()+t.Minute()+t.Second()+t.Nanosecond() == 0 {
			return t.Format(time.DateOnly), nil
		}
	}
	return "", fmt.Errorf("%.40q is not a date: want YYYY-MM-DD, as in 2026-01-31", text)
}

// optional returns the clause of a column after its keyword, "" if the column is NULL.
func (r *writtenRow) optional(keyword, column string) string {
	if r.clauses[column] == "" {
		return ""
	}
	return " " + keyword + " " + r.clauses[column]
}

// post returns the Post of a row of transfers.
func (r *writtenRow) post() (string, error) {
	if err := checkTransfer(r.source, r.target, r.amount, r.currency); err != nil {
		return "", err
	}
	text := "Post" + r.optional("ref", "reference") + r.optional("date", "date")
	if r.memo != "" {
		text += " memo " + syntax.Quote(r.memo)
	}
	amount := " " + r.amount.String() + " " + r.currency
	text += " debit " + syntax.Quote(r.source) + amount + ", credit " + syntax.Quote(r.target) +
		amount
	switch {
	case !utf8.ValidString(r.memo) || strings.IndexByte(r.memo, 0) >= 0:
		return "", &CellError{"memo", errMemoBytes(r.memo)}
	case len(text) > CommandTextBytesMax:
		return "", &CellError{"memo", errMemoLength(r.memo)}
	}
	return text, nil
}

// open returns the Open of a row of accounts.
func (r *writtenRow) open() (string, error) {
	if _, err := AccountText(r.name); err != nil {
		return "", err
	}
	text := "Open " + syntax.Quote(r.name) + r.optional("owner", "owner") +
		r.optional("kind", "kind")
	for _, limit := range []string{"floor", "ceiling"} {
		text += r.optional(limit, limit)
		switch amount := r.clauses[limit]; {
		case amount == "" || amount == "none":
		case r.currency != "":
			if err := checkCurrency(r.currency); err != nil {
				return "", err
			}
			text += " " + r.currency
		case limit != "floor" || amount != "0":
			return "", &CellError{limit, errors.New("an amount needs the column currency")}
		}
	}
	return text, nil
}
