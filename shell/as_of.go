package shell

import (
	"context"
	"fmt"

	"juno"
	"juno/internal/sql/dialect"
	"juno/internal/write/typed"
)

// past is the setting juno.as_of: its text, such as "2026-03-31", and the log index that it stands
// for. The zero value is the present.
type past struct {
	value string
	index juno.Index
}

// travel runs SET, RESET and SHOW for juno.as_of.
func (s *session) travel(ctx context.Context, c *dialect.Statement) (err error) {
	switch {
	case c.Verb == dialect.Show:
		t := table(typed.AsOfSetting)
		t.Add(textValue(s.asOf.value))
		return s.answer(t)
	case c.Local:
		return &juno.QueryError{
			Message: "SET LOCAL juno.as_of is not supported in the shell", Offset: -1,
			Hint: "SET it, and RESET it afterwards",
		}
	}
	var to past
	if c.Verb == dialect.Set && !c.Default {
		if to, err = s.findPast(ctx, c.Value); err != nil {
			return err
		}
	}
	s.asOf = to
	return s.tag(c.Tag)
}

// findPast resolves a value of juno.as_of to a log index.
func (s *session) findPast(ctx context.Context, value string) (past, error) {
	// An entry that is known here needs no query, for which a node would have to ask a quorum.
	newest := s.ledger.Head().Index
	if typed.NeedsNewest(value, newest) {
		var err error
		if newest, err = s.last(ctx); err != nil {
			return past{}, err
		}
	}
	index, err := typed.AsOf{
		Query: s.ledger.Query, Rules: new(typed.Rules), Zone: s.sql.TimeZone, Newest: newest,
		Warn: func(text, _ string) { s.note("warning: " + text) },
	}.Index(ctx, value)
	if index == 0 {
		return past{}, err
	}
	return past{value, index}, nil
}

// checkPresent refuses a write while juno.as_of is set, because the session's queries would not
// show its effect.
func (s *session) checkPresent() error {
	if s.asOf.index == 0 {
		return nil
	}
	return &juno.QueryError{
		Message: fmt.Sprintf("cannot write at entry %d", s.asOf.index), Offset: -1,
		Hint: "RESET juno.as_of returns to the present",
	}
}
