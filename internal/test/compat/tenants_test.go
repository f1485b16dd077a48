package compat

import (
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5/pgconn"

	"juno/internal/test/testcluster"
)

// tenants is a gateway that serves the books of the fixture tenants: "north" with a token of each
// kind, "south", and the copy "north.old".
type tenants struct {
	*process
	url, postgres  string
	names, secrets map[string]string // Both are by the label of a token in the file secrets.
}

func serveTenants(t *testing.T, top string) *tenants {
	t.Helper()
	address := testcluster.Address(t, 1)
	g := &tenants{
		url: "http://" + address, postgres: testcluster.Address(t, 1),
		names: map[string]string{}, secrets: map[string]string{},
	}
	for _, line := range readLines(t, filepath.Join(top, "secrets")) {
		words := strings.Fields(line)
		g.names[words[0]], g.secrets[words[0]] = words[1], words[2]
	}
	g.process = current(t).serve(t, address, "gateway", "--books", filepath.Join(top, "root"),
		"--tokens", filepath.Join(top, "operators"), "--sign-as", "app", "--pg", g.postgres)
	return g
}

func (g *tenants) get(t *testing.T, token, path string) (status int, body string) {
	t.Helper()
	return request(t, "GET", g.url+path, "", "Authorization", "Bearer "+g.secrets[token])
}

// awaitBook waits until a book is served. The book has a token that is labeled with its name.
func (g *tenants) awaitBook(t *testing.T, book string) {
	t.Helper()
	testcluster.Await(t, "the opening of "+book, func() bool {
		status, _ := g.get(t, book, "/"+book+"/v1/head")
		return status == http.StatusOK
	})
}

func TestStoredTokens(t *testing.T) {
	eachOf(t, withIndexes, func(t *testing.T, r release) {
		g := serveTenants(t, r.unpack(t, "tenants"))
		g.awaitBook(t, "north")
		for token, valid := range map[string]bool{
			"north": true, "second": true, "monitor": true, "expiring": true, "limited": true,
			"expired": false, "south": false, "operator": false,
		} {
			want := http.StatusUnauthorized
			if valid {
				want = http.StatusOK
			}
			if got, body := g.get(t, token, "/north/v1/accounts"); got != want {
				t.Errorf("token %s over HTTP: got %d %s, want %d", token, got, body, want)
			}
			conn, err := pgconn.Connect(t.Context(), fmt.Sprintf(
				"postgres://%s:%s@%s/north?sslmode=disable", g.names[token], g.secrets[token],
				g.postgres))
			if (err == nil) != valid {
				t.Errorf("token %s on the PostgreSQL port: %v", token, err)
			}
			if err == nil {
				check(t, conn.Close(t.Context()))
			}
		}
		_, accounts := g.get(t, "limited", "/north/v1/accounts")
		if !strings.Contains(accounts, "shop") || strings.Contains(accounts, "cash") {
			t.Errorf("the token that is limited to shop reads %s", accounts)
		}
		_, metrics := g.get(t, "operator", "/metrics")
		if !strings.Contains(metrics, "juno_token_expiry_seconds{") {
			t.Error("the metrics have no token that expires")
		}
	})
}

// The original is absent at first, so only the directory .served can keep its copy out.
func TestServedNames(t *testing.T) {
	eachOf(t, withIndexes, func(t *testing.T, r release) {
		top := r.unpack(t, "tenants")
		original, away := filepath.Join(top, "root", "north"), filepath.Join(top, "north")
		check(t, os.Rename(original, away))
		g := serveTenants(t, top)
		g.awaitBook(t, "south")
		testcluster.Await(t, "the refusal of the copy", func() bool {
			return strings.Contains(g.Tail(), "has the ledger of the book north")
		})
		status, body := g.get(t, "north", "/north.old/v1/head")
		if status != http.StatusServiceUnavailable {
			t.Errorf("the copy answers with %d %s", status, body)
		}
		check(t, os.Rename(away, original))
		g.awaitBook(t, "north")
	})
}
