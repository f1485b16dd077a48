package feed

import (
	"context"
	"io"
	"net/http"
	"strings"
	"testing"
	"testing/synctest"
	"time"
)

// silentGateway begins a feed if it has headers, and answers probes if it is live.
type silentGateway struct{ headers, live bool }

func (g silentGateway) RoundTrip(r *http.Request) (*http.Response, error) {
	response := &http.Response{
		StatusCode: http.StatusOK, Header: http.Header{"Juno-Head": {"1/00"}}, Body: http.NoBody,
	}
	switch probe := r.URL.Path == "/livez"; {
	case probe && g.live:
	case !probe && g.headers:
		body, writer := io.Pipe()
		context.AfterFunc(r.Context(), func() { writer.CloseWithError(r.Context().Err()) })
		response.Body = body
	default:
		<-r.Context().Done()
		return nil, r.Context().Err()
	}
	return response, nil
}

// A frozen gateway is left within 30 seconds, and one that is only slow gets more time.
func TestSilentGateway(t *testing.T) {
	for gateway, want := range map[silentGateway]struct {
		after  time.Duration
		reason string
	}{
		{}:                          {22 * time.Second, "does not answer /livez"},
		{headers: true}:             {22 * time.Second, "does not answer /livez"},
		{headers: true, live: true}: {50 * time.Second, "has sent nothing for 50s"},
	} {
		synctest.Test(t, func(t *testing.T) {
			source := Source{URL: "http://gateway", Client: &http.Client{Transport: gateway}}
			began := time.Now()
			stream, err := source.open(t.Context(), &cursor{Next: 1})
			if err == nil {
				defer stream.close()
				_, err = stream.next()
			}
			took := time.Since(began)
			if err == nil || took != want.after || !strings.Contains(err.Error(), want.reason) {
				t.Errorf("%+v: %v after %s, want %+v", gateway, err, took, want)
			}
		})
	}
}
