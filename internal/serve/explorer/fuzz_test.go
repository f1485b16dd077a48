package explorer_test

import (
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"testing"

	"juno/internal/serve/gateway"
)

// FuzzPages: whatever stands in an address, the answer is a page or says what is wrong with it, and
// shows nothing that a browser could take for its own.
func FuzzPages(f *testing.F) {
	site := serve(f, gateway.Options{})
	for _, s := range sights {
		path, query, _ := strings.Cut(s.path, "?")
		f.Add(path, query)
	}
	f.Add("/accounts", "moment=%FF&newest=x")
	f.Add("/account", "name=%00&at=3")
	f.Add("/find", "q=%ED%A0%80")
	f.Fuzz(func(t *testing.T, path, query string) {
		r := httptest.NewRequest(http.MethodGet, "http://127.0.0.1/", nil)
		r.URL = &url.URL{Path: "/" + strings.TrimLeft(path, "/"), RawQuery: query}
		r.Header.Set("Accept", "text/html")
		if strings.HasPrefix(r.URL.Path, "/v1/") || strings.HasPrefix(r.URL.Path, "/static/") {
			t.Skip("no page")
		}
		w := httptest.NewRecorder()
		site.Config.Handler.ServeHTTP(w, r)
		if w.Code >= http.StatusInternalServerError {
			t.Errorf("%s: status %d\n%s", r.URL, w.Code, w.Body)
		}
		if hostile(w.Body.String()) {
			t.Errorf("%s: what was asked stands in the page as it is\n%s", r.URL, w.Body)
		}
	})
}
