//go:build unix

package main

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"juno/internal/test/testenv"
)

// stallFor keeps the requests whose path has a text waiting beyond the timeout of the probe.
func stallFor(text string) func(*http.Request) linkFault {
	return func(r *http.Request) linkFault {
		if !strings.Contains(r.URL.Path, text) {
			return passOn
		}
		return func(http.ResponseWriter, func(http.ResponseWriter)) {
			<-time.After(9 * time.Second)
			panic(http.ErrAbortHandler)
		}
	}
}

// loseRouteFor answers the requests whose path has a text as a proxy without a store does.
func loseRouteFor(text string) func(*http.Request) linkFault {
	return func(r *http.Request) linkFault {
		if strings.Contains(r.URL.Path, text) {
			return noRoute
		}
		return passOn
	}
}

// TestFirstStartOutlastsAnOutage fails each step of a start that begins the archive.
func TestFirstStartOutlastsAnOutage(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	for name, fault := range map[string]func(*http.Request) linkFault{
		"the probe stalls":      stallFor("-race-"),
		"nothing answers":       loseRouteFor(""),
		"the first round fails": loseRouteFor(".juno"),
	} {
		t.Run(name, func(t *testing.T) {
			way := newLink(memoryBucket(t))
			s := newSite(t).withEndpoint(way)
			s.create("east")
			way.disturb(fault)
			east := s.serve("gateway", "east", "--archive", vaultBucket)
			if got, body := east.call(http.MethodGet, "/readyz", ""); got != 503 {
				t.Errorf("/readyz has status %d in the outage: %s", got, body)
			}
			way.heal()
			s.awaitStatus(east, "/readyz", http.StatusOK)
			east.mustPay(t, "after")
			s.must(east.Stop())
		})
	}
}

func TestFirstStartOfBooksOutlastsAnOutage(t *testing.T) {
	testenv.Slow(t)
	way := newLink(memoryBucket(t))
	s := newSite(t).withEndpoint(way)
	s.create("tenants/acme")
	s.writeTokens("tenants/acme/tokens", "app")
	way.disturb(stallFor("-race-"))
	books := s.serveManaged("tenants", "--archive", vaultBucket)
	s.until("the failure", func() bool { return strings.Contains(s.output(books), "book_failed") })
	if got, body := books.call(http.MethodGet, "/readyz", ""); got != 503 {
		t.Errorf("/readyz has status %d in the outage: %s", got, body)
	}
	way.heal()
	s.until("the book", func() bool { return strings.Contains(s.output(books), "book_opened") })
	s.awaitStatus(books, "/readyz", http.StatusOK)
}

func TestStartOfAServerOutlastsAnOutage(t *testing.T) {
	testenv.Slow(t)
	way := newLink(memoryBucket(t))
	s := newSite(t).withEndpoint(way)
	s.create("east")
	for _, ref := range []string{"first", "second"} {
		way.disturb(loseRouteFor(""))
		healing := time.AfterFunc(3*time.Second, way.heal)
		defer healing.Stop()
		east := s.serve("server", "east", "--archive", vaultBucket)
		s.awaitStatus(east, "/readyz", http.StatusOK)
		east.mustPay(t, ref)
		s.must(east.Stop())
	}
}

// A wrong address must not become the directory's setting, and waiting would not correct it.
func TestFirstStartRefusesAMissingBucket(t *testing.T) {
	testenv.Slow(t)
	s := newSite(t).withEndpoint(newLink(memoryBucket(t)))
	s.create("east")
	s.fails(1, "bucket", "gateway", "east", "--listen", "127.0.0.1:0", "--archive", "s3://mistyped")
}
