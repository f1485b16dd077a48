package catalog

import (
	"fmt"
	"sync"
	"testing"
	"testing/synctest"
	"time"
)

// TestSessions: sessions share connections, and see none of each other.
func TestSessions(t *testing.T) {
	c, err := New(testSchema, "PostgreSQL")
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	var all sync.WaitGroup
	for i := range 16 {
		all.Go(func() {
			s := &Session{Database: fmt.Sprint("base", i), User: fmt.Sprint("user", i)}
			s.Process = int32(i)
			setting := "" // of who has none
			if i%2 == 0 {
				setting = s.User
				s.Setting = func(name string) (string, bool) {
					return setting, name == "application_name"
				}
			}
			for range 3 {
				rows, err := c.Query(t.Context(), s, Query{Text: `SELECT current_database(), user,
					pg_backend_pid()::text, d.datname, r.rolname, p.setting
					FROM pg_database d, pg_roles r, pg_settings p
					WHERE r.rolname = current_user AND p.name = 'application_name'`})
				if err != nil {
					t.Error(err)
					return
				}
				row, _ := rows.Next()
				want := []string{s.Database, s.User, fmt.Sprint(i), s.Database, s.User, setting}
				for n, v := range row {
					if v.Text != want[n] {
						t.Errorf("column %d of session %d: got %q, want %q", n, i, v.Text, want[n])
					}
				}
			}
		})
	}
	all.Wait()
}

// TestSleep: pg_sleep takes its time, and ends with its query.
func TestSleep(t *testing.T) { synctest.Test(t, testSleep) }

func testSleep(t *testing.T) {
	c, err := New(testSchema, "PostgreSQL")
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	c.queryTime = time.Second / 10
	start := time.Now()
	const text = "SELECT pg_sleep(300)"
	if _, err := c.Query(t.Context(), &Session{}, Query{Text: text}); err == nil {
		t.Error("slept longer than a query may run")
	}
	if took := time.Since(start); took != c.queryTime {
		t.Errorf("took %s", took)
	}
}

func TestSetConfig(t *testing.T) {
	c := mustNew(t, testSchema)
	var got string
	s := &Session{SetSetting: func(name string, value *string, local bool) (string, error) {
		got = fmt.Sprintln(name, *value, local)
		return "new", nil
	}}
	q := Query{Text: "SELECT set_config('a', 'b', true)"}
	if _, err := c.Describe(t.Context(), s, q); err != nil || got != "" {
		t.Fatalf("Describe: %v, and it set %q", err, got)
	}
	rows, err := c.Query(t.Context(), s, q)
	if err != nil {
		t.Fatal(err)
	}
	if row, _ := rows.Next(); row[0].Text != "new" || got != "a b true\n" {
		t.Errorf("it returned %q, and set %q", row[0].Text, got)
	}
}
