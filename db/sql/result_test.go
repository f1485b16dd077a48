package sql

import (
	"fmt"
	"strings"
	"testing"
)

// A table shows the same cells whatever else the statement computes.
func TestCellsOfEveryTable(t *testing.T) {
	l := newLedger()
	l.transfer("bank A 100")
	l.transfer("A B 12.50", "B C 1%3")
	l.transfer("bank D 7 EUR")
	e := l.engine(t, Options{})
	for _, table := range catalog() {
		arguments := ""
		if table.args[0] > 0 {
			arguments = map[string]string{"statement": "('A')"}[table.name]
		}
		for _, rest := range []string{"", " WHERE 1 = 1", " LIMIT 2", " WHERE 1 = 1 OR 1 = 2"} {
			from := " FROM " + table.name + arguments + rest
			columns := make([]string, len(table.columns))
			for i, c := range table.columns {
				columns[i] = `"` + c.name + `"`
			}
			list := strings.Join(columns, ", ")
			want, err := ask(e, "SELECT "+list+", 'end' AS x"+from)
			if err != nil {
				continue // it needs arguments
			}
			got, err := ask(e, "SELECT "+list+from)
			if want = strings.ReplaceAll(want, "|end\n", "\n"); err != nil || got != want {
				t.Errorf("%s: got %q, %v, want %q", from, got, err, want)
			}
		}
	}
	for _, text := range []string{
		"SELECT amount AS a FROM transfers WHERE a > 5", "SELECT t.* FROM transfers AS t LIMIT 1",
		"SELECT name FROM accounts WHERE name IN (SELECT source FROM transfers)",
		"SELECT name FROM accounts WHERE name = 'A' OR currency = 'EUR'",
		"SELECT name FROM accounts UNION SELECT 'x'", "SELECT name FROM accounts ORDER BY balance",
		"SELECT name FROM accounts AS OF 2 WHERE balance > 1", "EXPLAIN SELECT name FROM accounts",
	} {
		got, err := ask(e, text)
		want, errWant := ask(e, fmt.Sprintf("SELECT * FROM (%s)", text))
		if strings.HasPrefix(text, "EXPLAIN") {
			want, errWant = got, nil
		}
		if got != want || err != nil || errWant != nil {
			t.Errorf("%s: got %q, %v, want %q, %v", text, got, err, want, errWant)
		}
	}
}

// Texts around the size of the buffer that values are written to stay whole.
func TestTextsAroundTheBufferSize(t *testing.T) {
	const resultBytes = len(result{}.buf)
	for n := resultBytes - 2; n <= resultBytes+2; n++ {
		l := newLedger()
		l.append("command", CommandRow{Body: strings.Repeat("a", n)})
		l.log[0].Payload = strings.Repeat("a", n/2)
		for text, length := range map[string]int{ // order: each by itself
			"SELECT length(payload) FROM log": n / 2 * 2, "SELECT length(body) FROM commands": n,
		} {
			got, err := ask(l.engine(t, Options{}), text)
			if want := fmt.Sprintln(length); err != nil || !strings.HasSuffix(got, want) {
				t.Errorf("%s: %q, %v, want %q", text, got, err, want)
			}
		}
	}
}
