package feed

import (
	"context"
	"net/http"
	"net/http/httptest"
	"strconv"
	"strings"
	"testing"

	"juno"
)

// staleGateway serves some books with the warning of a stale node. If it is unfit, it refuses a
// follower that wants an entry which it lacks.
func staleGateway(b *books, unfit bool) string {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Juno-Warning", "the answer may be stale")
		if from, _ := strconv.Atoi(r.URL.Query().Get("from")); unfit && from >= len(b.hashes) {
			http.Error(w, "the node was removed", http.StatusServiceUnavailable)
			return
		}
		b.ServeHTTP(w, r)
	}))
	b.t.Cleanup(server.Close)
	return server.URL
}

// newestSink remembers the last entry that it was sent.
type newestSink struct{ kept }

func (s *newestSink) Send(_ context.Context, m *Message) error { return s.take(m.ID(), m.Lines) }

func (*newestSink) Close() error { return nil }

// A feed that runs once must not take the head of a removed node for the end of the log. It does
// end at the head of a standby, with a warning.
func TestOnceAtAStaleGateway(t *testing.T) {
	for name, c := range map[string]struct {
		unfit   bool
		newest  juno.Index
		warning string
	}{
		"removed node": {true, 20, "the node was removed"},
		"standby":      {false, 10, "may be stale"},
	} {
		stale, current := newBooks(t), newBooks(t)
		stale.grow(10)
		current.grow(20)
		var sink newestSink
		var warnings strings.Builder
		o := current.options(&sink)
		others := []Source{o.Source}
		o.Source.URL = staleGateway(stale, c.unfit)
		o.Warn = func(text string) { warnings.WriteString(text + "\n") }
		ctx, cancel := context.WithTimeout(t.Context(), patience)
		err := RunWithSources(ctx, o, others)
		if err != nil || ctx.Err() != nil || sink.newest != c.newest ||
			!strings.Contains(warnings.String(), c.warning) {
			t.Errorf("%s: delivered %d entries (%v, %v), want %d and a warning with %q:\n%s", name,
				sink.newest, err, ctx.Err(), c.newest, c.warning, &warnings)
		}
		cancel()
	}
}
