package shell

import (
	"context"
	"slices"
	"strings"
	"time"

	"juno"
	"juno/internal/query"
	"juno/internal/sql/dialect"
	"juno/internal/sql/times"
)

// timeZoneSetting is the name under which dialect.Read reports SET TIME ZONE.
const timeZoneSetting = "timezone"

// withSettings returns a statement that the user wrote, with the session's dialect and time zone
// folded into its text, as a prefix SET STATEMENT … FOR. The shell's own queries do not use these
// settings.
func (s *session) withSettings(text string) (query.Request, error) {
	return query.Decode(juno.Query{Text: text, Dialect: s.sql.Dialect, TimeZone: s.sql.TimeZone})
}

// askAsUser is like ask, for a query that the user wrote, to which the session's settings apply.
func (s *session) askAsUser(ctx context.Context, text string, args ...juno.Arg) error {
	folded, err := s.withSettings(text)
	if err != nil {
		return &failedStatement{text, err}
	}
	return unfolded(s.ask(ctx, folded.Text, s.format, args...), text, folded)
}

// unfolded converts the error of a statement from withSettings, so that it refers to the text that
// the user wrote.
func unfolded(err error, text string, q query.Request) error {
	if failed, ok := err.(*failedStatement); ok {
		return &failedStatement{text, q.Locate(failed.err)}
	}
	return err
}

// displayZone returns the zone in which people are shown times, or nil for UTC.
func (s *session) displayZone() *time.Location {
	if s.sql.TimeZone == "" {
		return nil
	}
	zone, _ := times.LoadZone(s.sql.TimeZone) // the name was checked when it was set
	return zone
}

// inZone returns a row whose times have the offset of a zone.
func inZone(row []juno.Value, columns []juno.Column, zone *time.Location) []juno.Value {
	row = slices.Clone(row)
	for i := range row {
		t, err := time.Parse(time.RFC3339, row[i].Text)
		if columns[i].Kind != juno.Instant || err != nil {
			continue
		}
		layout := "2006-01-02T15:04:05.000Z07:00"
		if t.Nanosecond()%int(time.Millisecond) != 0 {
			layout = "2006-01-02T15:04:05.000000Z07:00"
		}
		row[i].Text = t.In(zone).Format(layout)
	}
	return row
}

// checkZone returns an error unless a name is empty or names a time zone.
func checkZone(name string) (err error) {
	if name != "" {
		_, err = times.LoadZone(name)
	}
	return err
}

// setDialect is \dialect.
func (s *session) setDialect(_ context.Context, args []string) error {
	if len(args) > 0 {
		if err := (query.Settings{Dialect: args[0]}).Check(); err != nil {
			return err
		}
		s.sql.Dialect = args[0]
	}
	if s.sql.Dialect == "" {
		s.sql.Dialect = juno.DialectJuno
	}
	s.remark("dialect is " + s.sql.Dialect)
	return nil
}

// timeZone is SET, RESET and SHOW of the time zone.
func (s *session) timeZone(c *dialect.Statement) error {
	zone := c.Value
	switch {
	case c.Verb == dialect.Show:
		t := table("TimeZone")
		if t.Add(textValue(s.sql.TimeZone)); s.sql.TimeZone == "" {
			t.Cells[0][0].Text = "UTC"
		}
		return s.answer(t)
	case c.Local:
		return &juno.QueryError{
			Message: "SET LOCAL TIME ZONE is not supported in the shell", Offset: -1,
			Hint: "SET STATEMENT timezone = '…' FOR SELECT …",
		}
	case c.Verb == dialect.Reset || c.Default || strings.EqualFold(zone, "local"):
		zone = s.initialZone
	}
	if err := checkZone(zone); err != nil {
		return err
	}
	s.sql.TimeZone = zone
	return s.tag(c.Tag)
}
