package shell

import (
	"context"
	"strings"

	"juno"
	sqlsettings "juno/internal/sql/settings"
	"juno/postgres/dialect"
)

// timeZoneSetting is the name under which dialect.Read reports SET TIME ZONE.
const timeZoneSetting = "timezone"

// withSettings returns a statement that the user wrote, with the session's dialect and time zone.
// The shell's own queries never get them.
func (s *session) withSettings(text string) (_ string, shift int, err error) {
	q, shift, err := sqlsettings.Fold(juno.Query{
		Text: text, Dialect: s.sql.Dialect, TimeZone: s.sql.TimeZone,
	})
	return q.Text, shift, err
}

// askAsUser is ask for a query that the user wrote.
func (s *session) askAsUser(ctx context.Context, text string, args ...juno.Arg) error {
	folded, shift, err := s.withSettings(text)
	if err != nil {
		return &failedStatement{text, err}
	}
	return unfolded(s.ask(ctx, folded, s.format, args...), text, shift)
}

// unfolded makes the error of a statement with settings refer to the text that the user wrote.
func unfolded(err error, text string, shift int) error {
	if failed, ok := err.(*failedStatement); ok {
		return &failedStatement{text, sqlsettings.Unshift(failed.err, shift)}
	}
	return err
}

// setDialect is \dialect.
func (s *session) setDialect(_ context.Context, args []string) error {
	if len(args) > 0 {
		if err := (sqlsettings.Settings{Dialect: args[0]}).Check(); err != nil {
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
func (s *session) timeZone(ctx context.Context, c *dialect.Statement) error {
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
	if zone != "" { // the ledger has the zone data
		rows, err := s.ledger.Query(ctx, juno.Query{Text: "SELECT 1", TimeZone: zone})
		if err != nil {
			return err
		}
		_ = rows.Close() // it was accepted
	}
	s.sql.TimeZone = zone
	return s.tag(c.Tag)
}
