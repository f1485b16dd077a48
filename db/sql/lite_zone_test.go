package sql

import "testing"

func TestLocalTimeIsThatOfTheStatement(t *testing.T) {
	l := newLedger()
	l.transfer("a b 1")
	e := l.engine(t, Options{})
	for expression, want := range map[string]string{
		"datetime('2026-03-31 23:30', 'localtime')":      "2026-04-01 08:30:00",
		"datetime('2026-04-01', 'utc')":                  "2026-03-31 15:00:00",
		"date('2026-03-31 23:30')":                       "2026-03-31",
		"date(t)":                                        "2026-04-01",
		"date(t, 'start of month')":                      "2026-04-01",
		"time(t, 'localtime')":                           "08:30:00",
		"strftime('%Y-%m', t)":                           "2026-04",
		"strftime('%s', t)":                              "1774999800",
		"datetime('now') = datetime(now(), 'localtime')": "1",
		"datetime() = datetime('now')":                   "1",
	} {
		got, err := ask(e, "SET STATEMENT timezone = 'Asia/Tokyo' FOR SELECT "+expression+
			" FROM (SELECT timestamptz '2026-03-31 23:30Z' AS t)")
		if err != nil || got != want+"\n" {
			t.Errorf("%s: got %q, %v; want %q", expression, got, err, want)
		}
	}
}
