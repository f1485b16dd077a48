package postgres

import (
	"testing"

	"juno"
	"juno/db/sql"
	"juno/internal/sql/dialect"
)

func TestCastsInCall(t *testing.T) {
	call, err := dialect.Read("CALL m.f!('2099-01-01T01:00:00.250000+01:00'::timestamptz, " +
		"'2099-01-02'::date, $1::timestamp, '2.50'::numeric, 'a::b')")
	if err != nil {
		t.Fatal(err)
	}
	w, err := sql.ParseWrite(call.Text, juno.Args(juno.TextValue("2099-01-03 10:00:00")))
	want := `(m.f! @2099-01-01T00:00:00.250Z @2099-01-02T00:00:00.000Z @2099-01-03T10:00:00.000Z ` +
		`2.5 "a::b")`
	if err != nil || w.Texts[0] != want {
		t.Errorf("got %+v, %v, want %s", w, err, want)
	}
}
