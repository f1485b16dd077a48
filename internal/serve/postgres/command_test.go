package postgres

import (
	"errors"
	"testing"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
)

func TestCommandsThatWouldDoNothingAreRefused(t *testing.T) {
	url := listen(t, open(t), Options{})
	conn := connect(t, url)
	const feed = "Follow the change feed: juno feed, or GET /v1/entries?follow=1&journal=all."
	for text, want := range map[string]string{
		"LISTEN payments":               "0A000 " + feed,
		"notify payments, 'paid'":       "0A000 " + feed,
		"UNLISTEN *":                    "",
		"unlisten payments":             "",
		"SET juno.transaction = strict": "42704 Did you mean juno.transactions?",
		"SET LOCAL JUNO.Requests = 5":   "42704 Did you mean juno.request?",
		"RESET juno.asof":               "42704 Did you mean juno.as_of?",
		"SET juno.nothing_like_it = 1":  "42704 SHOW ALL lists the settings.",
		"SET app.tenant = 7":            "",

		"SELECT set_config('juno.row', '2', false)": "42704 Did you mean juno.rows?",
	} {
		if _, err := conn.Exec(t.Context(), text); stateAndHint(err) != want {
			t.Errorf("%s: got %q, want %q", text, stateAndHint(err), want)
		}
	}
	_, err := pgx.Connect(t.Context(), url+"?options=-c%20juno.transaction%3Dstrict")
	if got, want := stateAndHint(err), "42704 Did you mean juno.transactions?"; got != want {
		t.Errorf("at connection: got %q, want %q", got, want)
	}
}

func stateAndHint(err error) string {
	if e, ok := errors.AsType[*pgconn.PgError](err); ok {
		return e.Code + " " + e.Hint
	}
	if err != nil {
		return err.Error()
	}
	return ""
}
