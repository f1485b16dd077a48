package sql

import "testing"

func TestLocalTimeIsThatOfTheStatement(t *testing.T) {
	l := newLedger()
	l.transfer("a b 1")
	got, err := ask(l.engine(t, Options{}), "SET STATEMENT timezone = 'Asia/Tokyo' FOR SELECT "+
		"datetime('2026-03-31 23:30', 'localtime') || datetime('2026-04-01', 'utc')")
	if want := "2026-04-01 08:30:002026-03-31 15:00:00\n"; err != nil || got != want {
		t.Errorf("got %q, %v; want %q", got, err, want)
	}
}
