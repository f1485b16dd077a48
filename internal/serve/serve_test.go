package serve

import (
	"context"
	"errors"
	"strings"
	"syscall"
	"testing"
	"time"

	"juno/internal/test/testcluster"
)

func TestFailedListenerEndsWait(t *testing.T) {
	for _, name := range []string{"gateway", "PostgreSQL"} {
		w := newWorld(t, false)
		w.must(map[string]*port{"gateway": w.http, "PostgreSQL": w.postgres}[name].listener.Close())
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		if err := w.Wait(ctx); err == nil || !strings.HasPrefix(err.Error(), name) {
			t.Errorf("the listener of %s failed, and Wait returns %v", name, err)
		}
		cancel()
	}
}

func TestFailedStartLeavesNoPortOpen(t *testing.T) {
	w := newWorld(t, false)
	free := testcluster.Address(t, 1)
	o := Options{HTTP: free, Flags: Flags{Postgres: w.postgres.listener.Addr().String()}}
	if _, err := Start(w.backend, o); !errors.Is(err, syscall.EADDRINUSE) {
		t.Fatalf("start on a port that is in use: %v", err)
	}
	o.AnyPort = true
	s, err := Start(w.backend, o)
	if w.must(err); s.URL() != "http://"+free || s.PostgresURL() == w.PostgresURL() {
		t.Errorf("the second start has %s and %s", s.URL(), s.PostgresURL())
	}
	w.must(s.Close())
}
