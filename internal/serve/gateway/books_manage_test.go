package gateway

import (
	"context"
	"crypto/sha256"
	"fmt"
	"log/slog"
	"net/http/httptest"
	"strings"
	"testing"

	"juno"
	"juno/internal/command/manage"
)

// fixedBooks has one book with some tokens. Package serve tests the real ones.
type fixedBooks struct{ tokens *Tokens }

func (fixedBooks) Create(context.Context, string) (id juno.ClusterID, _ error)  { return id, nil }
func (fixedBooks) CheckRoot(context.Context) error                              { return nil }
func (fixedBooks) PutToken(context.Context, string, manage.Token, string) error { return nil }

func (fixedBooks) List(context.Context) ([]manage.Status, error) {
	return []manage.Status{{Book: "acme", State: "ok"}}, nil
}

func (b fixedBooks) Tokens(context.Context, string) ([]manage.Token, error) {
	return b.tokens.Describe(), nil
}

func (fixedBooks) RevokeToken(_ context.Context, _, name string) error {
	if name == "web" {
		return nil
	}
	return manage.Errorf(manage.NoToken, "there is no such token")
}

func TestManagingRoutesFitTheDocument(t *testing.T) {
	tokens, err := ReadTokens(strings.NewReader(fmt.Sprintf("signup %x manage read\n"+
		"old %064d until=2001-01-01T00:00:00Z accounts=shop client=till submit\n",
		sha256.Sum256([]byte("secret")), 0)))
	if err != nil {
		t.Fatal(err)
	}
	s := newSite(t, Options{})
	overview := NewOverview(Options{Tokens: tokens}, nil, nil, fixedBooks{tokens},
		slog.New(slog.DiscardHandler))
	for request, want := range map[string]string{
		"GET /-/books":      `"state":"ok"`,
		"PUT /-/books/acme": `"ledger":"`,
		"GET /-/books/acme/tokens": `[{"name":"old","role":"submit","accounts":["shop"],` +
			`"client":"till","until":"2001-01-01T00:00:00Z"},{"name":"signup","role":"read"}]`,
		`PUT /-/books/acme/tokens/web {"role":"read","secret":"s"}`: `"token":"web"`,
		"DELETE /-/books/acme/tokens/web":                           `"token":"web"`,
		"DELETE /-/books/acme/tokens/typo":                          "no_such_token",
		"GET /-/openapi.json":                                       `"/-/books/{book}"`,
	} {
		words := append(strings.Fields(request), "")
		r := httptest.NewRequest(words[0], "http://127.0.0.1"+words[1], strings.NewReader(words[2]))
		r.Header.Set("Authorization", "Bearer secret")
		r.Header.Set("Content-Type", typeJSON)
		w := httptest.NewRecorder()
		overview.ServeHTTP(w, r)
		if words[1] != "/-/openapi.json" {
			s.check(r, w, words[2])
		}
		if !strings.Contains(w.Body.String(), want) {
			t.Errorf("%s: status %d, %.300s; want %s", request, w.Code, w.Body, want)
		}
	}
}
