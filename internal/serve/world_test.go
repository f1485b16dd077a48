package serve

import (
	"cmp"
	"context"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/sha256"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"encoding/pem"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"math/big"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/jackc/pgx/v5/pgconn"

	"juno/datadir"
	"juno/internal/node"
	"juno/internal/serve/backend"
	"juno/internal/serve/postgres"
	"juno/internal/test/testcluster"
)

// world is a ledger with both ports, whose writes alice signs.
type world struct {
	warnings strings.Builder
	*testing.T
	*Server
	ledger  *node.Ledger
	dir     string
	reloads chan os.Signal
	events  events
}

// events receives the lines of a log.
type events chan string

func (e events) Write(line []byte) (int, error) {
	e <- string(line)
	return len(line), nil
}

// secret is the token of a name.
func secret(name string) string { return "secret-of-" + name }

// tokenLines returns a tokens file of "NAME ROLE" pairs.
func tokenLines(t testing.TB, pairs ...string) string {
	var text strings.Builder
	for _, pair := range pairs {
		name, role, _ := strings.Cut(pair, " ")
		verifier, ok := verifiers.Load(name)
		if !ok {
			fresh, err := postgres.Verifier(secret(name))
			if err != nil {
				t.Fatal(err)
			}
			verifier, _ = verifiers.LoadOrStore(name, fresh)
		}
		fmt.Fprintf(&text, "%s %x %s %s\n", name, sha256.Sum256([]byte(secret(name))), role,
			verifier)
	}
	return text.String()
}

// verifiers keeps the salt of a name the same from file to file. Parallel tests share it.
var verifiers sync.Map

func newWorld(t *testing.T, secure bool, tokens ...string) *world {
	return newWorldWith(t, secure, func(*Options) {}, tokens...)
}

func newWorldWith(t *testing.T, secure bool, change func(*Options), tokens ...string) *world {
	w := &world{T: t, dir: t.TempDir(), reloads: make(chan os.Signal), events: make(events, 100)}
	_, err := datadir.Create(w.path("books"), datadir.Options{Clients: []string{"alice"}})
	w.must(err)
	w.ledger, err = node.Open(w.path("books"), node.Options{})
	w.must(err)
	t.Cleanup(func() { w.must(w.ledger.Close()) })
	o := Options{
		HTTP: "127.0.0.1:0", Reload: w.reloads, Log: slog.New(slog.NewJSONHandler(w.events, nil)),
		Flags: Flags{Postgres: "127.0.0.1:0", SignAs: "alice", Tokens: w.path("tokens")},
	}
	w.write("tokens", tokenLines(t, tokens...))
	if secure {
		cert, key := certificate(t, 1)
		w.write("cert", cert)
		w.write("key", key)
		o.Cert, o.Key = w.path("cert"), w.path("key")
	}
	change(&o)
	w.Server, err = Start(backend.NewLocal(w.ledger), o)
	w.must(err)
	t.Cleanup(func() { w.must(w.Close()) })
	return w
}

func (w *world) must(err error) {
	w.Helper()
	if err != nil {
		w.Fatal(err)
	}
}

func (w *world) path(name string) string { return filepath.Join(w.dir, name) }

func (w *world) write(name, text string) {
	w.must(os.WriteFile(w.path(name), []byte(text), 0o600))
}

// event returns the next log line of one of these events about a file, if one is named.
func (w *world) event(file string, names ...string) map[string]any {
	w.Helper()
	for {
		select {
		case line := <-w.events:
			if strings.Contains(line, secret("")) {
				w.Errorf("the log has a secret: %s", line)
			}
			var fields map[string]any
			w.must(json.Unmarshal([]byte(line), &fields))
			if slices.Contains(names, fields["event"].(string)) &&
				(file == "" || fields["file"] == w.path(file)) {
				return fields
			}
		case <-time.After(time.Minute):
			w.Fatalf("no event %v", names)
		}
	}
}

// reload replaces a file, sends SIGHUP, and waits for an event.
func (w *world) reload(file, text, want string) {
	w.Helper()
	w.write(file, text)
	w.reloads <- syscall.SIGHUP
	w.event(file, want)
	w.settle()
}

// settle discards the events of reloads that have been asked for.
func (w *world) settle() {
	w.unwatch()
	for len(w.events) > 0 {
		<-w.events
	}
	w.unwatch = watch(w.access.files, w.reloads, w.options.Log)
}

// request sends an HTTP request with the token of a name; a body makes it a POST.
func (w *world) request(name, path string, body io.Reader) *http.Response {
	w.Helper()
	method := http.MethodGet
	if body != nil {
		method = http.MethodPost
	}
	r, err := http.NewRequestWithContext(w.Context(), method, w.URL()+path, body)
	w.must(err)
	r.Header.Set("Authorization", "Bearer "+secret(name))
	r.Header.Set("Content-Type", "application/json")
	client := http.Client{Timeout: time.Minute, Transport: &http.Transport{
		DisableKeepAlives: true, TLSClientConfig: &tls.Config{InsecureSkipVerify: true},
	}}
	answer, err := client.Do(r)
	w.must(err)
	w.Cleanup(func() { answer.Body.Close() })
	return answer
}

// wantHTTP submits a command, or reads the head if there is none.
func (w *world) wantHTTP(name, command string, want int) {
	w.Helper()
	path, body := "/v1/head", io.Reader(nil)
	if command != "" {
		path, body = "/v1/commands", strings.NewReader(fmt.Sprintf(`{"text":%q}`, command))
	}
	if got := w.request(name, path, body).StatusCode; got != want {
		w.Errorf("%s, %q: status %d, want %d", name, command, got, want)
	}
}

// login connects to the PostgreSQL port.
func (w *world) login(name, parameters string) (*pgconn.PgConn, error) {
	if parameters == "" && w.options.Cert != "" {
		parameters = "sslmode=require"
	}
	config, err := pgconn.ParseConfig(fmt.Sprintf("%s?user=%s&password=%s&%s",
		w.PostgresURL(), name, secret(name), cmp.Or(parameters, "sslmode=disable")))
	w.must(err)
	config.DialFunc = testcluster.Dial
	conn, err := pgconn.ConnectConfig(w.Context(), config)
	if err == nil {
		w.Cleanup(func() { _ = conn.Close(context.Background()) })
	}
	return conn, err
}

func (w *world) session(name string) *pgconn.PgConn {
	w.Helper()
	conn, err := w.login(name, "")
	w.must(err)
	return conn
}

// stateOf returns the SQLSTATE of an error; "" for none.
func stateOf(err error) string {
	var e *pgconn.PgError
	if errors.As(err, &e) {
		return e.Code
	}
	if err != nil {
		return err.Error()
	}
	return ""
}

func (w *world) wantSQL(conn *pgconn.PgConn, text, want string) {
	w.Helper()
	if _, err := conn.Exec(w.Context(), text).ReadAll(); stateOf(err) != want {
		w.Errorf("%s: %v, want the state %q", text, err, want)
	}
}

// certificate returns a self-signed certificate and its key.
func certificate(t *testing.T, serial int64) (cert, key string) {
	private, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	template := &x509.Certificate{SerialNumber: big.NewInt(serial)}
	signed, errSign := x509.CreateCertificate(rand.Reader, template, template, private.Public(),
		private)
	encoded, errKey := x509.MarshalPKCS8PrivateKey(private)
	if err := errors.Join(errSign, errKey); err != nil {
		t.Fatal(err)
	}
	return string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: signed})),
		string(pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: encoded}))
}
