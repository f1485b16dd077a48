package activity

import (
	"log/slog"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"juno/internal/access/caller"
)

func TestSlowLog(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var out strings.Builder
		r := &Registry{Log: slog.New(slog.NewTextHandler(&out, nil)), Slow: 5 * time.Second}
		who := &caller.Caller{Token: "bi", Secret: "hush"}
		s := r.Open(Client{Caller: who})
		s.Begin("short")
		<-time.After(r.Slow - 1)
		s.Begin("SELECT 'hush'")
		<-time.After(7 * time.Second)
		if sum := r.Summary(); sum.Running != 1 || sum.Oldest != 7*time.Second {
			t.Errorf("during the statement: %+v", sum)
		}
		who.Log = r.Log
		s.End(IdleInTransaction)
		<-time.After(time.Hour)
		s.Close()
		lines := strings.Split(out.String(), "\n")
		if len(lines) != 3 || !strings.HasSuffix(lines[0], "seconds=5 state=running") ||
			!strings.HasSuffix(lines[1], `seconds=7 state=ended sql="SELECT '[token]'"`) {
			t.Errorf("the log is\n%s", &out)
		}
		if sum := r.Summary(); sum.Running != 0 || sum.Ended != 2 || sum.Within[5] != 1 {
			t.Errorf("at the end: %+v", sum)
		}
	})
}

// BenchmarkRegistry measures all that the registry adds to a read on each port.
func BenchmarkRegistry(b *testing.B) {
	r := &Registry{Log: slog.Default(), Slow: time.Minute}
	b.Run("postgres", func(b *testing.B) {
		s := r.Open(Client{})
		defer s.Close()
		for b.Loop() {
			s.Begin("SELECT 1")
			s.SetApplication("psql")
			s.End(Idle)
		}
	})
	b.Run("http", func(b *testing.B) {
		for b.Loop() {
			s := r.Open(Client{})
			s.SetApplication("GET /v1/query")
			s.Begin("/v1/query")
			From(With(b.Context(), s)).SetText("SELECT 1")
			s.Close()
		}
	})
}
