//go:build integration

package explorer_test

import (
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"testing"

	"juno/internal/serve/gateway"
)

// loads embeds an address in the page, and returns whether the browser has got a success from it.
const loads = `new Promise(done => {
	const element = document.createElement("object");
	element.data = %q;
	element.onload = () => done(true);
	element.onerror = () => done(false);
	document.body.append(element);
})`

// A page cannot read the responses of another origin, but it sees which of them are errors. A
// statement that fails for some balances would so reveal a balance, one comparison at a time.
func TestBrowserPageOfAnotherOriginLearnsNothing(t *testing.T) {
	b, s := openBrowser(t), serve(t, gateway.Options{})
	page := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/missing" {
			w.WriteHeader(http.StatusNotFound)
		}
		_, _ = io.WriteString(w, "<!doctype html><body>")
	}))
	defer page.Close()
	b.open(strings.Replace(page.URL, "127.0.0.1", "localhost", 1))
	succeeds := func(address string) bool { return eval[bool](b, fmt.Sprintf(loads, address)) }
	if !succeeds(page.URL) || succeeds(page.URL+"/missing") {
		t.Fatal("the page cannot tell a success from an error, so this test shows nothing")
	}
	// All these hosts lead to the gateway's listener.
	for _, host := range []string{"127.0.0.1", "localhost", "0.0.0.0", "[::ffff:127.0.0.1]"} {
		query := strings.Replace(s.URL, "127.0.0.1", host, 1) + "/v1/query?sql=" +
			url.QueryEscape("SELECT 1 / count(*) FROM accounts WHERE name = ")
		if succeeds(query+"'alice'") != succeeds(query+"'nobody'") {
			t.Errorf("through %s, the page learns which accounts exist", host)
		}
	}
}
