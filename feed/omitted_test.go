package feed

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
)

func TestOmittedPaymentsStopTheFeed(t *testing.T) {
	const posted = `{"found":"posted"}`
	for _, c := range []struct {
		members, rows string
		status        int
		stops         bool
	}{
		{`"type":"noop"`, posted, http.StatusOK, true},
		{`"type":"term-start"`, posted, http.StatusOK, true},
		{`"type":"command","command":{"kind":"Capture"}`, posted, http.StatusOK, true},
		{`"type":"noop","journal":[{}]`, posted, http.StatusOK, false},
		{`"type":"noop"`, "", http.StatusOK, false},
		{`"type":"noop"`, "no such table", http.StatusBadRequest, false},
	} {
		old := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if r.URL.Path == "/v1/query" {
				http.Error(w, c.rows, c.status)
				return
			}
			w.Header().Set("Juno-Ledger", "aaaa")
			w.Header().Set("Juno-Head", "1/abcd")
			fmt.Fprintf(w, `{"index":1,"hash":"abcd",%s}`+"\n", c.members)
		}))
		receiver := &hook{t: t}
		sink, server := receiver.open()
		o := newBooks(t).options(sink)
		o.Source.URL = old.URL
		err := Run(t.Context(), o)
		old.Close()
		server.Close()
		stopped := err != nil && strings.Contains(err.Error(), "upgrade that gateway")
		if stopped != c.stops || (receiver.newest == 0) != c.stops {
			t.Errorf("%+v: delivered up to entry %d, %v", c, receiver.newest, err)
		}
	}
}
