package serve

import (
	"crypto/sha256"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"juno/internal/test/testcluster"
	"juno/internal/test/testenv"
)

// managed starts a gateway with an archive, a master key and the managing token of "signup".
func (h *hosted) managed(under ...string) *hosted {
	operators := fmt.Appendf(h.line("operator", "monitor read"), "signup %x manage read\n",
		sha256.Sum256([]byte(secret("signup"))))
	h.must(os.WriteFile(h.path(".operators"), operators, 0o600))
	h.must(os.WriteFile(h.path(".master-key"), []byte(strings.Repeat("k", 32)), 0o600))
	return h.run(append(under, testenv.Juno(h), "gateway", "--books", h.root, "--tokens",
		h.path(".operators"), "--archive", h.path(".vault")))
}

// revoke makes a managing call that must wait for other gateways, and leaves it waiting.
func (h *hosted) revoke(request string) {
	h.Helper()
	h.want(testcluster.UntilRevoked(h, h.log, func() string { return h.ask("signup", request) }),
		testcluster.Waiting)
}

// long is a name whose secret is long enough for a managing call.
const long = "a-name-of-twenty-six-bytes"

func tokenBody(name, more string) string {
	return fmt.Sprintf(` {"role":"submit","secret":%q%s}`, secret(name), more)
}

func TestManagingCallsTakeEffectAtOnce(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	h := newHosted(t).managed()
	h.want(h.ask("signup", "GET /-/books"), "200", `{"books":[]}`)
	var answers [4]string
	var calls sync.WaitGroup
	for i := range answers {
		calls.Go(func() { answers[i] = h.ask("signup", "PUT /-/books/acme {}") })
	}
	calls.Wait()
	for _, got := range answers {
		h.want(got, answers[0])
		h.want(got, "200", `{"book":"acme","ledger":"`)
	}
	const web = "/-/books/acme/tokens/app"
	h.want(h.ask("signup", "PUT "+web+tokenBody(long, "")), "200", `{"book":"acme","token":"app"}`)
	conn, err := h.connect("acme", long)
	h.must(err)
	h.want(h.sql(conn, `CALL Open "till"`), "[")
	h.want(h.sql(conn, "CALL CreateCurrency USD 2"), "42501")

	// A repeated call changes nothing, and so ends no session.
	h.want(h.ask("signup", "PUT "+web+tokenBody(long, "")), "200")
	h.want(h.sql(conn, "SELECT 1"), "[[1]]")
	h.want(h.ask("signup", "GET /-/books"), "200", `"state":"ok"`, `"backup_age_ms":-1`)
	h.want(h.ask("signup", "GET /acme/v1/head"), "401")
	h.want(h.ask(long, "GET /-/books"), "401")

	h.want(h.ask("signup", "DELETE "+web+"-typo"), "404", `"reason":"no_such_token"`)
	h.want(h.ask("signup", "PUT "+web+`-2 {"role":"read","accounts":["shop"],"secret":"`+
		secret(long+"3")+`"}`), "200")
	h.revoke("PUT " + web + ` {"role":"read","accounts":["shop"],"until":"2999-01-01",` +
		`"secret":"` + secret(long+"2") + `"}`)
	h.want(h.ask(long, "GET /acme/v1/head"), "401")
	h.want(h.ask(long+"2", "GET /acme/v1/accounts"), "200")
	h.want(h.ask(long+"2", "GET /acme/metrics"), "403")
	h.revoke("DELETE " + web)
	h.want(h.ask(long+"2", "GET /acme/v1/accounts"), "401")

	h.want(h.ask("operator", "PUT /-/books/other"), "403")
	h.awaitLog("path=/-/books/other status=403")
	h.want(h.logged(), "", "event=manage token=signup address=127.0.0.1",
		"method=PUT path="+web+"-2 status=200 role=read accounts=shop",
		"method=DELETE path="+web+"-typo status=404", "method=GET path=/-/books status=200",
		"!"+long)
}

func TestManagingCallsRefuseBadInput(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	h := newHosted(t, "closed", "gone").managed()
	h.want(h.ask("signup", "PUT /-/books/acme"), "200")
	h.want(h.ask("signup", "PUT /-/books/acme/tokens/first"+tokenBody(long+"1", "")), "200")
	for _, name := range []string{"closed", "gone"} {
		h.must(os.Remove(h.path(name, "tokens")))
		h.awaitLog("book=" + name + " event=book_closed")
	}
	h.must(os.RemoveAll(h.path("gone")))
	h.must(os.WriteFile(h.path(".vault", "books", "elsewhere"), []byte("1234\n"), 0o600))
	before, err := os.ReadFile(h.path("acme", "tokens"))
	h.must(err)
	const put = "PUT /-/books/acme/tokens/web"
	withSecret := func(s string) string { return put + ` {"role":"read","secret":"` + s + `"}` }
	for request, want := range map[string]string{
		"PUT /-/books/-x":                                  "400",
		"PUT /-/books/.served":                             "400",
		"PUT /-/books/a%2Fb":                               "400",
		"PUT /-/books/" + strings.Repeat("n", 64):          "400",
		`PUT /-/books/new {"clients":["a"]}`:               "400",
		"PUT /-/books/new null":                            "400",
		"PUT /-/books/new?dry=1":                           "400",
		"PUT /-/books/closed":                              "409",
		"PUT /-/books/gone":                                "409",
		"PUT /-/books/elsewhere":                           "409",
		"DELETE /-/books/acme":                             "404",
		"DELETE /-/books/new/tokens/web":                   "404",
		"PUT /-/books/new/tokens/a" + tokenBody(long, ""):  "404",
		"PUT /-/books/gone/tokens/a" + tokenBody(long, ""): "409",
		put + "%0Aadmin" + tokenBody(long, ""):             "400",
		put + "%C2%A0x" + tokenBody(long, ""):              "400",
		put:                                                "400",
		put + ` {"role":"all","secret":"` + long + `"}`:    "400",
		put + tokenBody(long, `,"accounts":null`):          "400",
		put + tokenBody(long, `,"accounts":[]`):            "400",
		put + tokenBody(long, `,"accounts":"shop"`):        "400",
		put + tokenBody(long, `,"accounts":[""]`):          "400",
		put + tokenBody(long, `,"account":["shop"]`):       "400",
		put + tokenBody(long, `,"manage":true`):            "400",
		put + tokenBody(long, `,"role":"read"`):            "400",
		put + tokenBody(long, `,"until":""`):               "400",
		put + tokenBody(long, `,"until":"2001-01-01"`):     "400",
		put + tokenBody(long+"1", ""):                      "409",
		withSecret(long[1:]):                               "400",
		withSecret(long + " "):                             "400",
		withSecret(strings.Repeat("s", 257)):               "400",
	} {
		if got := h.ask("signup", request); !strings.HasPrefix(got, want) {
			t.Errorf("%s: got %s, want %s", request, got, want)
		}
	}
	after, err := os.ReadFile(h.path("acme", "tokens"))
	h.must(err)
	books, _ := filepath.Glob(h.path("[a-z]*"))
	if len(books) != 2 || string(after) != string(before) {
		t.Errorf("the root has %v, and the tokens are\n%s", books, after)
	}
	h.want(h.ask("", "PUT /-/books/new"), "401")
	h.want(h.ask("signup", withSecret(long)), "200")
	h.revoke(withSecret(strings.Repeat("s", 256)))

	// Without the key that the archive knows, nothing can be added, but a token can be revoked.
	h.must(os.WriteFile(h.path(".master-key"), []byte(strings.Repeat("x", 32)), 0o600))
	h.want(h.ask("signup", "PUT /-/books/new"), "409", "another master key")
	h.must(os.Remove(h.path(".master-key")))
	h.want(h.ask("signup", "PUT /-/books/new"), "409", "/dev/urandom")
	h.want(h.ask("signup", withSecret(long)), "409", "/dev/urandom")
	h.revoke("DELETE /-/books/acme/tokens/web")
}

func TestCreationStopsAtTheLimitOfBooks(t *testing.T) {
	testenv.Long(t)
	testenv.Need(t, "prlimit")
	t.Parallel()
	h := newHosted(t).managed("prlimit", fmt.Sprint("--nofile=", 2*filesPerBook))
	for _, name := range []string{"a", "b", "a"} {
		h.want(h.ask("signup", "PUT /-/books/"+name), "200")
	}
	h.want(h.ask("signup", "PUT /-/books/c"), "409", "limit of 2 books")
	h.want(h.ask("signup", "GET /-/books"), "200", `!"c"`)
}

func TestTokenFileBoundary(t *testing.T) {
	const line = "web hash read verifier\n"
	for extra, fits := range []bool{true, false} {
		file := strings.Repeat("#", tokenFileBytesMax-len(line)-1+extra) + "\n"
		if _, err := withToken([]byte(file), "web", "secret", line); (err == nil) != fits {
			t.Errorf("%d bytes beyond the limit: %v", extra, err)
		}
	}
}
