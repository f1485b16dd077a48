package serve

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5/pgconn"

	"juno/datadir"
	"juno/internal/serve/postgres"
	"juno/internal/sys/launch"
	"juno/internal/test/testcluster"
	"juno/internal/test/testenv"
)

// hosted is a process juno gateway --books. Every book has the client bank, and the token app,
// whose secret is that of the book's name.
type hosted struct {
	testing.TB
	root, web, pg, log string
	gateway            *launch.Process
	client             *http.Client
}

func newHosted(t testing.TB, names ...string) *hosted {
	h := &hosted{
		TB: t, root: t.TempDir(), web: testcluster.Address(t, 1), pg: testcluster.Address(t, 1),
		log: filepath.Join(t.TempDir(), "log"),
		client: &http.Client{
			Transport: &http.Transport{MaxIdleConnsPerHost: 64},
			CheckRedirect: func(*http.Request, []*http.Request) error {
				return http.ErrUseLastResponse
			},
		},
	}
	h.must(os.WriteFile(h.path(".operators"), h.line("operator", "monitor read"), 0o600))
	for _, name := range names {
		h.add(name, name)
	}
	return h
}

func (h *hosted) must(err error) {
	h.Helper()
	if err != nil {
		h.Fatal(err)
	}
}

func (h *hosted) path(names ...string) string {
	return filepath.Join(append([]string{h.root}, names...)...)
}

// line returns the line of the token app with the secret of a name.
func (h *hosted) line(name, rights string) []byte {
	verifier, err := postgres.Verifier(secret(name))
	h.must(err)
	return fmt.Appendf(nil, "app %x %s %s\n", sha256.Sum256([]byte(secret(name))), rights, verifier)
}

// add creates a ledger in a folder, for the secret of a name.
func (h *hosted) add(folder, name string) {
	_, err := datadir.Create(h.path(folder), datadir.Options{Clients: []string{"bank"}})
	h.must(err)
	h.must(os.WriteFile(h.path(folder, "tokens"), h.line(name, "monitor admin"), 0o600))
}

// start runs the gateway, under a program such as prlimit if one is given.
func (h *hosted) start(under ...string) *hosted {
	return h.run(append(under, testenv.Juno(h), "gateway", "--books", h.root, "--tokens",
		h.path(".operators"), "--access-log"))
}

func (h *hosted) run(args []string) *hosted {
	args = append(args, "--listen", h.web, "--pg", h.pg, "--sign-as", "bank")
	h.gateway = testcluster.Serve(h, exec.Command(args[0], args[1:]...), h.log)
	return h
}

// ask sends a request such as "GET /north/v1/head" with the secret of a name, if one is given. It
// returns the status, the headers that do not vary, and the body.
func (h *hosted) ask(name, request string, headers ...string) string {
	words := append(strings.SplitN(request, " ", 3), "")
	r, err := http.NewRequestWithContext(h.Context(), words[0], "http://"+h.web+words[1],
		strings.NewReader(words[2]))
	h.must(err)
	r.Header.Set("Content-Type", "application/json")
	if name != "" {
		r.Header.Set("Authorization", "Bearer "+secret(name))
	}
	for i := 0; i < len(headers); i += 2 {
		r.Header.Set(headers[i], headers[i+1])
	}
	answer, err := h.client.Do(r)
	if err != nil {
		return err.Error()
	}
	defer answer.Body.Close()
	body, _ := io.ReadAll(answer.Body)
	answer.Header.Del("Date")
	answer.Header.Del("Content-Length")
	return fmt.Sprint(answer.StatusCode, " ", answer.Header, "\n", string(body))
}

func (h *hosted) connect(database, name string) (*pgconn.PgConn, error) {
	conn, err := pgconn.Connect(h.Context(),
		fmt.Sprintf("postgresql://app:%s@%s/%s?sslmode=disable", secret(name), h.pg, database))
	if err == nil {
		h.Cleanup(func() { _ = conn.Close(context.Background()) })
	}
	return conn, err
}

func (h *hosted) session(name string) *pgconn.PgConn {
	h.Helper()
	conn, err := h.connect(name, name)
	h.must(err)
	return conn
}

// sql returns the rows of the last statement, or the SQLSTATE.
func (h *hosted) sql(conn *pgconn.PgConn, text string) string {
	results, err := conn.Exec(h.Context(), text).ReadAll()
	if err != nil {
		return stateOf(err)
	}
	return fmt.Sprintf("%s", results[len(results)-1].Rows)
}

// furnish opens the accounts of pay in a book.
func (h *hosted) furnish(name string) *pgconn.PgConn {
	h.Helper()
	conn := h.session(name)
	for _, text := range []string{`CreateCurrency USD 2`, `Open "shop" floor none`, `Open "till"`} {
		h.want(h.sql(conn, "CALL "+text), "[")
	}
	return conn
}

func (h *hosted) want(got string, parts ...string) {
	h.Helper()
	if !strings.HasPrefix(got, parts[0]) {
		h.Fatalf("got %q, want %q first\n%s", got, parts[0], h.gateway.Tail())
	}
	for _, part := range parts[1:] {
		text, absent := strings.CutPrefix(part, "!")
		if strings.Contains(got, text) == absent {
			h.Fatalf("got %q, want %q", got, part)
		}
	}
}

// await repeats a call until its result has a prefix.
func (h *hosted) await(prefix string, call func() string) {
	h.Helper()
	var got string
	err := testcluster.Until(prefix, func() bool {
		got = call()
		return strings.HasPrefix(got, prefix)
	})
	if err != nil {
		h.Fatal(errors.Join(err, errors.New(got)), h.gateway.Tail())
	}
}

func (h *hosted) awaitHead(status, book, name string) {
	h.Helper()
	h.await(status, func() string { return h.ask(name, "GET /"+book+"/v1/head") })
}

func (h *hosted) logged() string {
	text, err := os.ReadFile(h.log)
	h.must(err)
	return string(text)
}

// awaitLog waits until the log has a text.
func (h *hosted) awaitLog(text string) {
	h.Helper()
	testcluster.Await(h, text, func() bool { return strings.Contains(h.logged(), text) })
}
