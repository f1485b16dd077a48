package query

import (
	"context"
	"slices"
	"strings"
	"time"

	"juno"
)

// Clock is the current time as the caller of a statement knows it. Nodes sign their results,
// which must be equal, so they cannot each read their own clock. A zero field means that the
// caller does not give that time.
type Clock struct {
	// Statement is the value of clock_timestamp(), unless the newest entry is later.
	Statement juno.Millis
	// Transaction is the value of now(). If it is zero, now() is the time of the statement.
	Transaction juno.Millis
	// Deadlines makes the statement read pending entries as expired or captured if their deadline
	// is at or before that time. It has no setting, so no signed result can depend on it.
	Deadlines juno.Millis
}

type clockKey struct{}

// WithClock returns a context that carries a clock. Within a process the clock is passed this way,
// so that the texts of statements stay unchanged. A client of a cluster moves Statement and
// Transaction into the prefix of a statement that may need them.
func WithClock(ctx context.Context, c Clock) context.Context {
	if c == ClockFrom(ctx) {
		return ctx
	}
	return context.WithValue(ctx, clockKey{}, c)
}

// ClockFrom returns the clock of a context.
func ClockFrom(ctx context.Context) Clock {
	c, _ := ctx.Value(clockKey{}).(Clock)
	return c
}

// Settings returns the clock as settings for a prefix.
func (c Clock) Settings() (s Settings) {
	if c.Statement != 0 {
		s.StatementTime = c.Statement.String()
	}
	if c.Transaction != 0 {
		s.TransactionTime = c.Transaction.String()
	}
	return s
}

// CutClock removes the clock's settings from the request, because they do not affect the
// statement's plan, and returns them as a Clock.
func (r *Request) CutClock() (c Clock, err error) {
	s := r.settings
	if !s.HasClock() {
		return c, nil
	}
	if c.Statement, err = readTime(s.StatementTime); err != nil {
		return c, err
	}
	c.Transaction, err = readTime(s.TransactionTime)
	s.StatementTime, s.TransactionTime = "", ""
	r.Set(s)
	return c, err
}

// HasClock reports whether a time is among the settings.
func (s Settings) HasClock() bool { return s.StatementTime != "" || s.TransactionTime != "" }

// readTime parses the value of a clock's setting. An empty text gives 0.
func readTime(text string) (juno.Millis, error) {
	if text == "" {
		return 0, nil
	}
	t, err := time.Parse(time.RFC3339, text)
	if err != nil || t.UnixMilli() <= 0 || t.UTC().Year() > 9999 {
		return 0, invalid(-1, "SET STATEMENT: %.40q is not a time such as 2026-03-31T23:59:59Z",
			text)
	}
	return juno.Millis(t.UnixMilli()), nil
}

var (
	// clockWords name the current time, as keywords, functions or the text of a literal.
	clockWords = strings.Fields(`now today tomorrow yesterday current_date current_time
		current_timestamp localtime localtimestamp transaction_timestamp statement_timestamp
		clock_timestamp age datetime strftime julianday unixepoch`)
	// timeTypes are also common names of columns, so they count only as a function or in a
	// cast. They then read the clock if there is no argument, or if it is a text such as
	// 'today', which may come from a row.
	timeTypes = []string{"date", "time", "timestamp", "timestamptz"}
)

// MayReadClock reports whether the text of a query or of an argument names the current time, or
// converts to a time. Unless they read uncommitted writes, other queries need no clock, and can be
// sent in the form that nodes of every release accept.
func MayReadClock(q juno.Query) bool { return NamesClock(q.Text) || ArgsNameClock(q.Args) }

// ArgsNameClock reports whether NamesClock is true for the text of an argument.
func ArgsNameClock(args []juno.Arg) bool {
	return slices.ContainsFunc(args, func(a juno.Arg) bool {
		return a.Value.Kind == juno.Text && NamesClock(a.Value.Text)
	})
}

// NamesClock reports whether a text has one of clockWords, or one of timeTypes as a function or
// in a cast. It does not parse the text, so words in literals and comments count too.
func NamesClock(text string) bool {
	for start, end := 0, 0; start < len(text); start = end + 1 {
		end = start
		for end < len(text) && isWordByte(text[end]) {
			end++
		}
		is := func(w string) bool {
			return len(w) == end-start && strings.EqualFold(w, text[start:end])
		}
		rest := reader{text: text, at: end}
		if slices.ContainsFunc(clockWords, is) ||
			slices.ContainsFunc(timeTypes, is) && (rest.symbol('(') || endsInCast(text[:start])) {
			return true
		}
	}
	return false
}

// endsInCast reports whether a text ends in "::" or "as", after which a cast names its type.
func endsInCast(text string) bool {
	text = strings.TrimRight(text, " \t\r\n")
	return strings.HasSuffix(text, "::") || strings.EqualFold(text[max(len(text)-2, 0):], "as")
}
