package gateway

import (
	"io"
	"net/http"
	"strconv"
	"testing"
)

// staleAnswer answers like an unfit node whose state lacks the newest entries.
func (p *gatewayPair) staleAnswer(status int, body string) http.HandlerFunc {
	return onPath("/v1/query", func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Juno-Unfit", "1")
		w.Header().Set("Content-Type", typeJSON)
		w.WriteHeader(status)
		_, _ = io.WriteString(w, body)
	}, p.site.ServeHTTP)
}

// A read takes the answer of an unfit node only if no other gateway has a better one.
func TestClientsReadFromAFitGateway(t *testing.T) {
	needClients(t)
	t.Parallel()
	for _, language := range []string{"python", "asyncio", "typescript"} {
		t.Run(language, func(t *testing.T) {
			t.Parallel()
			p := newGatewayPair(t, language)
			stale := p.staleAnswer(http.StatusOK, `{"rows":[[0]]}`)
			for _, second := range []http.HandlerFunc{
				responding(http.StatusServiceUnavailable),
				p.staleAnswer(http.StatusOK, `{"rows":[[-1]]}`),
			} {
				p.set(stale, second)
				p.returns("[[0]]", "query", "SELECT 1")
			}
			p.set(stale, p.site.ServeHTTP)
			p.returns("[[1]]", "query", "SELECT 1")
			p.returns(strconv.Quote(p.urls[1]), "url")

			// An unfit node may also refuse a read because it lacks an entry.
			p.set(p.site.ServeHTTP, p.staleAnswer(http.StatusNotFound, `{}`))
			p.returns("[[1]]", "query", "SELECT 1")
		})
	}
}
