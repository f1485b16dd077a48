package feed

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	standardwebhooks "github.com/standard-webhooks/standard-webhooks/libraries/go"
)

// deliver sends two entries to a webhook, and returns what arrives and the warnings.
func deliver(t *testing.T, a Access) (h http.Header, body []byte, warnings []string) {
	t.Helper()
	s := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		h = r.Header
		body, _ = io.ReadAll(r.Body)
	}))
	defer s.Close()
	to, err := Open(s.URL, a, func(text string) { warnings = append(warnings, text) })
	if err != nil {
		t.Fatal(err)
	}
	if err := to.Send(t.Context(), &Message{Ledger: "ab", First: 3, Last: 4, Lines: []byte(
		`{"index":3,"text":"a<b\n"}` + "\n" + `{"index":4,"time":"2026-01-01T00:00:00Z"}` + "\n",
	)}); err != nil {
		t.Fatal(err)
	}
	return h, body, warnings
}

// TestStandardWebhooksVerify: the specification's library accepts the signature, with the decoded
// key and with the secret's text as the key.
func TestStandardWebhooksVerify(t *testing.T) {
	for _, test := range []struct {
		secret, key string // key is the decoded one, if any
		warnings    int
	}{
		{"whsec_MDEyMzQ1Njc4OWFiY2RlZg==", "0123456789abcdef", 0},
		{"whsec_MDEyMzQ1Njc4OWFiY2RlZg", "0123456789abcdef", 0},
		{"whsec_not base64!", "", 1},
		{"whsec_", "", 1},
		{"c2VjcmV0", "", 0},
	} {
		for _, asJSON := range []bool{false, true} {
			h, body, warnings := deliver(t, Access{Secret: []byte(test.secret), JSON: asJSON})
			keys := []string{test.secret}
			if test.key != "" {
				keys = append(keys, test.key)
			}
			signatures := strings.Fields(h.Get("Webhook-Signature"))
			if len(signatures) != len(keys) || len(warnings) != test.warnings {
				t.Errorf("%s: signatures %q, warnings %q", test.secret, signatures, warnings)
			}
			for _, key := range keys {
				receiver, err := standardwebhooks.NewWebhookRaw([]byte(key))
				if err != nil {
					t.Fatal(err)
				}
				if err := receiver.Verify(body, h); err != nil {
					t.Errorf("secret %s, key %s: %v", test.secret, key, err)
				}
			}
		}
	}
}

func TestJSONBody(t *testing.T) {
	h, body, _ := deliver(t, Access{JSON: true})
	want := `{"type":"juno.entries","timestamp":"2026-01-01T00:00:00Z","data":{"ledger":"ab",` +
		`"first":3,"last":4,"entries":[{"index":3,"text":"a<b\n"},` +
		`{"index":4,"time":"2026-01-01T00:00:00Z"}]}}`
	if string(body) != want || !json.Valid(body) || h.Get("Content-Type") != "application/json" {
		t.Errorf("got %s as %s, want %s", body, h.Get("Content-Type"), want)
	}
}

// TestGone: status 410 ends the feed, and the refused message is the first of the next run.
func TestGone(t *testing.T) {
	b := newBooks(t)
	b.grow(3)
	h := &hook{t: t}
	h.moods = append(h.moods, func(w http.ResponseWriter, _ *http.Request) {
		w.WriteHeader(http.StatusGone)
	})
	to, _ := h.open()
	if err := Run(t.Context(), b.options(to)); !strings.Contains(fmt.Sprint(err), "410") {
		t.Fatalf("got %v, want status 410", err)
	}
	if b.run(to); h.newest != 3 {
		t.Errorf("up to %d, want 3", h.newest)
	}
}

// TestErrorsHideSecrets: no error or warning shows a secret from the URL of a receiver or gateway.
func TestErrorsHideSecrets(t *testing.T) {
	s := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch kind, _, _ := strings.Cut(r.URL.Path[1:], "/"); kind {
		case "quote":
			http.Error(w, "cannot serve "+r.URL.String(), http.StatusNotFound)
		case "move":
			http.Redirect(w, r, "/cut/SECRET", http.StatusFound)
		case "cut":
			panic(http.ErrAbortHandler)
		}
	}))
	defer s.Close()
	host := s.Listener.Addr().String()
	b := newBooks(t)
	b.grow(1)
	check := func(address string, o Options) {
		ctx, stop := context.WithCancel(t.Context())
		defer stop()
		var said string
		o.Warn = func(text string) { said += text; stop() }
		if err := Run(ctx, o); err != nil {
			said += err.Error()
		}
		if said == "" || strings.Contains(said, "SECRET") {
			t.Errorf("%s: %q", address, said)
		}
	}
	for _, form := range []string{
		"http://%s/cut?token=SECRET", "http://%s/cut/SECRET", "http://SECRET@%s/cut",
		"http://%s/quote/SECRET", "http://%s/quote?token=SECRET", "http://%s/move/SECRET",
		"http://a:SECRET/b@%s", "nats://SECRET@%s", "ftp://SECRET@%s", "SECRET:SECRET@%s",
	} {
		address := fmt.Sprintf(form, host)
		if to, err := Open(address, Access{}, nil); err == nil {
			check(address, b.options(to))
		} else if strings.Contains(err.Error(), "SECRET") {
			t.Errorf("%s: %v", address, err)
		}
		o := b.options(nil)
		o.Source.URL = address
		check(address, o)
	}
	o := b.options(nil)
	o.Source.URL = "http://SECRET@" + host + "/no-gateway"
	check(o.Source.URL, o)
}
