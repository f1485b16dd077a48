package postgres

import (
	"encoding/binary"
	"errors"
	"fmt"
	"testing"
	"time"

	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgtype"
)

func TestDeadlineParameters(t *testing.T) {
	ledger, alice := shop(t)
	conn := connect(t, listen(t, ledger, Options{Sign: alice}))
	noon := time.Date(2099, 1, 8, 12, 0, 0, 0, time.UTC)
	for i, c := range []struct {
		deadline string
		args     []any
		state    string // empty: the deadline is noon
	}{
		{"$1", []any{noon.In(time.FixedZone("", 7200))}, ""},
		{"$1::timestamptz", []any{noon}, ""},
		{"$1::text", []any{"2099-01-08T14:00:00+02:00"}, ""},
		{"'2099-01-08T12:00:00Z'", nil, ""},
		{"TIMESTAMPTZ '2099-01-08T12:00:00Z'", nil, ""},
		{"to_timestamp($1)", []any{fmt.Sprint(noon.Unix())}, ""},
		{"to_timestamp($1)", []any{float64(noon.Unix())}, ""},
		{"$1::text", []any{"2099-01-08T12:00:00"}, "22007"},
		{"'2099-01-08 12:00:00'::timestamptz", nil, "22007"},
		{"$1::date", []any{noon}, "42601"},
		{"$1", []any{noon.AddDate(-90, 0, 0)}, "55000"},
	} {
		reference := fmt.Sprint("h", i)
		_, err := conn.Exec(t.Context(), "CALL Post ref '"+reference+"' pending until "+c.deadline+
			onePayment, c.args...)
		if e, refused := errors.AsType[*pgconn.PgError](err); refused && e.Code == c.state {
			continue
		}
		if err != nil || c.state != "" {
			t.Errorf("until %s with %v: %v, want SQLSTATE %q", c.deadline, c.args, err, c.state)
			continue
		}
		var got time.Time
		err = conn.QueryRow(t.Context(),
			"SELECT expires_at FROM pending_entries WHERE reference = $1", reference).Scan(&got)
		if err != nil || !got.Equal(noon) {
			t.Errorf("until %s with %v: expires at %v, %v", c.deadline, c.args, got, err)
		}
	}
}

// psycopg sends a datetime without a zone so.
func TestBinaryTimestampIsNoDeadline(t *testing.T) {
	ledger, alice := shop(t)
	conn := connect(t, listen(t, ledger, Options{Sign: alice}))
	const micros = 3_000_000_000_000_000 // in the year 2095
	_, err := conn.PgConn().ExecParams(t.Context(), "CALL Post ref 'h' pending until $1"+onePayment,
		[][]byte{binary.BigEndian.AppendUint64(nil, micros)}, []uint32{pgtype.TimestampOID},
		[]int16{pgtype.BinaryFormatCode}, nil).Close()
	if e, refused := errors.AsType[*pgconn.PgError](err); !refused || e.Code != "22007" {
		t.Errorf("got %v, want SQLSTATE 22007", err)
	}
}
