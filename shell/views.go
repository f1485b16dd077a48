package shell

import (
	"context"
	"errors"
	"slices"
	"strings"

	"juno"
	"juno/internal/write/transaction"
	"juno/shell/expand"
)

// The ledger knows neither temporary views nor the files that read_csv reads. This file keeps the
// views of a session, and lets package expand write the views and the files' contents into each
// statement.

// expanded calls run with a statement into which its temporary views and files have been expanded.
// It makes an error of run refer to the text that the user wrote.
func (s *session) expanded(
	ctx context.Context, text string, run func(*expand.Statement) error,
) error {
	scope := expand.Scope{
		Views: s.views, Dialect: s.sql.Dialect, Args: s.arguments(text),
		Remote: s.ledger.Identity().Remote,
	}
	statement, err := scope.Expand(ctx, text)
	if err != nil {
		s.provable.keep(nil, err)
		return &failedStatement{text, err}
	}
	for _, warning := range statement.Warnings {
		s.note(warning.String())
	}
	if statement.Locking {
		s.warnOfLocking()
	}
	err = run(statement)
	refusal, refused := errors.AsType[*juno.QueryError](err)
	if !refused || statement.Text == text {
		return err
	}
	located := *refusal
	text, located.Offset = statement.Locate(refusal.Offset)
	return &failedStatement{text, &located}
}

// warnOfLocking warns that FOR UPDATE locks nothing. Row locks exist in the memory of one process,
// and no other session shares the shell's process.
func (s *session) warnOfLocking() {
	effect := "after BEGIN, it makes COMMIT fail if the rows have changed"
	if s.txn.State() != transaction.Idle {
		effect = "other writers do not wait, and COMMIT fails if they change these rows"
	}
	s.note("warning: FOR UPDATE or FOR SHARE locks nothing in the shell: " + effect)
}

// changeViews is CREATE TEMP VIEW and DROP VIEW.
func (s *session) changeViews(ctx context.Context, c *expand.Change) error {
	if s.txn.State() == transaction.Failed {
		return transaction.ErrAborted
	}
	before := s.views
	s.views = c.Views
	if v := c.Created; v != nil {
		if err := s.probe(ctx, v); err != nil {
			s.views = before
			return err
		}
	}
	return s.tag(c.Tag)
}

// probe runs a query on a new view that returns no rows. The ledger thereby checks the view's
// definition, and probe records the columns in v.
func (s *session) probe(ctx context.Context, v *expand.View) error {
	return s.expanded(ctx, v.Probe(), func(e *expand.Statement) error {
		text := e.Text
		folded, err := s.withSettings(text)
		if err != nil {
			return err
		}
		rows, err := s.read(ctx, juno.Query{Text: folded.Text})
		if err != nil {
			return folded.Locate(err)
		}
		defer rows.Close()
		for _, c := range rows.Columns() {
			v.Columns = append(v.Columns, juno.ColumnInfo{Name: c.Name, Kind: c.Kind})
		}
		rows.Next() // there is no row, but a cluster may report an error only now
		return folded.Locate(rows.Err())
	})
}

// schema returns the tables and functions of the ledger, and the views after the tables.
func (s *session) schema() juno.Schema {
	all := s.ledger.Schema()
	all.Tables = slices.Clip(all.Tables)
	for _, v := range s.views {
		all.Tables = append(all.Tables,
			juno.TableInfo{Name: v.Name, Doc: "temporary view", Columns: v.Columns})
	}
	return all
}

// listViews is \dv.
func (s *session) listViews(context.Context, []string) error {
	t := table("view", "definition")
	for _, v := range s.views {
		t.Add(textValue(v.Name), textValue(definitionLine(v)))
	}
	return s.answer(t)
}

func definitionLine(v *expand.View) string { return strings.ReplaceAll(v.Definition(), "\n", " ") }
