package serve

import (
	"bufio"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"strings"
	"syscall"
	"testing"

	"github.com/jackc/pgx/v5/pgconn"

	"juno"
	"juno/internal/serve/backend"
)

const createA = "INSERT INTO accounts (name) VALUES ('a')"

func TestRevokedTokenStopsAtOnce(t *testing.T) {
	w := newWorld(t, false, "gone submit", "less submit", "same submit")
	before := w.ledger.Head().Index
	gone, less, same := w.session("gone"), w.session("less"), w.session("same")
	feedGone := w.request("gone", "/v1/entries?follow=1", nil)
	feedLess := w.request("less", "/v1/entries?follow=1", nil)
	w.wantSQL(gone, "BEGIN; "+createA, "")
	w.wantSQL(less, "BEGIN; "+createA, "")

	w.reload("tokens", tokenLines(t, "less read", "same submit", "new submit"), "reloaded")
	w.wantHTTP("gone", "", http.StatusUnauthorized)
	w.wantHTTP("less", "", http.StatusOK)
	w.wantHTTP("less", "CreateAccount a", http.StatusForbidden)
	w.wantSQL(gone, "COMMIT", "57P01")
	w.wantSQL(less, "COMMIT", "57P01")
	w.wantSQL(w.session("less"), createA, "25006")
	if _, err := w.login("gone", ""); stateOf(err) != "28P01" {
		t.Errorf("a revoked token logs in: %v", err)
	}
	if _, err := io.ReadAll(feedGone.Body); !errors.Is(err, io.ErrUnexpectedEOF) {
		t.Errorf("the feed of a revoked token ends with %v", err)
	}
	if got := w.ledger.Head().Index; got != before {
		t.Fatalf("the log grew from %d to %d", before, got)
	}

	w.wantSQL(same, createA, "")
	w.wantHTTP("new", "CreateAccount last", http.StatusOK)
	for lines := bufio.NewScanner(feedLess.Body); !strings.Contains(lines.Text(), "last"); {
		if !lines.Scan() {
			t.Fatalf("the feed of a token that may still read has ended: %v", lines.Err())
		}
	}
}

// TestRevocationRefusesAdmittedWrites: the requests begin before the revocation, and end after it.
func TestRevocationRefusesAdmittedWrites(t *testing.T) {
	w := newWorld(t, false, "shop submit")
	before := w.ledger.Head().Index
	conn, err := net.Dial("tcp", w.http.listener.Addr().String())
	w.must(err)
	defer conn.Close()
	const body = `{"text":"CreateAccount a"}`
	fmt.Fprintf(conn, "POST /v1/commands HTTP/1.1\r\nHost: localhost\r\nExpect: 100-continue\r\n"+
		"Authorization: Bearer %s\r\nContent-Type: application/json\r\nContent-Length: %d\r\n\r\n",
		secret("shop"), len(body))
	answers := bufio.NewReader(conn)
	wantStatus := func(want int) {
		answer, err := http.ReadResponse(answers, nil)
		if w.must(err); answer.StatusCode != want {
			t.Fatalf("status %d, want %d", answer.StatusCode, want)
		}
	}
	wantStatus(http.StatusContinue)

	rows, feed := io.Pipe()
	copied := make(chan error)
	session := w.session("shop")
	go func() {
		_, err := session.CopyFrom(t.Context(), rows, "COPY accounts (name) FROM STDIN")
		copied <- err
	}()
	fmt.Fprintln(feed, "b")

	w.reload("tokens", tokenLines(t, "shop read"), "reloaded")
	fmt.Fprint(conn, body)
	wantStatus(http.StatusUnauthorized)
	if w.must(feed.Close()); <-copied == nil {
		t.Error("COPY succeeded")
	}
	if got := w.ledger.Head().Index; got != before {
		t.Errorf("the log grew from %d to %d", before, got)
	}
}

// TestRevocationAnswersSubmittedWrites: a payment that is under way gets its outcome.
func TestRevocationAnswersSubmittedWrites(t *testing.T) {
	for _, port := range []string{"http", "postgres"} {
		w := newWorld(t, false, "shop submit")
		o, empty := w.options, [][]byte{nil}
		w.must(w.Close())
		var err error
		w.Server, err = Start(interrupted{backend.NewLocal(w.ledger), func() {
			if err := w.access.tokens.setTokens(empty); err != nil {
				t.Error(err)
			}
		}}, o)
		w.must(err)
		if port == "http" {
			w.wantHTTP("shop", "CreateAccount a", http.StatusOK)
		} else {
			results, _ := w.session("shop").Exec(t.Context(), createA).ReadAll()
			if len(results) != 1 || results[0].CommandTag != pgconn.NewCommandTag("INSERT 0 1") {
				t.Errorf("the write is answered with %v", results)
			}
		}
		w.wantHTTP("shop", "", http.StatusUnauthorized)
	}
}

// interrupted is a backend that calls a function when a command is submitted.
type interrupted struct {
	backend.Backend
	call func()
}

func (b interrupted) Signer(name string) (backend.Signer, error) {
	signer, err := b.Backend.Signer(name)
	return interruptedSigner{signer, b.call}, err
}

type interruptedSigner struct {
	backend.Signer
	call func()
}

func (s interruptedSigner) SubmitEach(
	ctx context.Context, texts []string, mode juno.Mode, progress juno.Progress,
) ([]juno.Outcome, error) {
	s.call()
	return s.Signer.SubmitEach(ctx, texts, mode, progress)
}

func TestTokenIsValidOnlyWhileItsLineIsInTheFile(t *testing.T) {
	shop, other := tokenLines(t, "shop submit"), tokenLines(t, "other submit")
	w := newWorld(t, false, "shop submit", "other submit")
	wantRevoked := func(open *pgconn.PgConn) {
		t.Helper()
		w.wantHTTP("shop", "", http.StatusUnauthorized)
		w.wantSQL(open, "SELECT 1", "57P01")
		if _, err := w.login("shop", ""); stateOf(err) != "28P01" {
			t.Errorf("the token logs in: %v", err)
		}
	}
	bystander := w.session("other")
	for _, line := range []string{
		"revoked: " + shop, "shop 12\n", shop[:len(shop)-20] + "\n", secret("shop") + "\n",
		shop + tokenLines(t, "shop read") + shop,
	} {
		open := w.session("shop")
		w.reload("tokens", line+other, "reload_failed")
		wantRevoked(open)
		w.wantHTTP("other", "", http.StatusOK)
		w.wantSQL(bystander, "SELECT 1", "")
		w.reload("tokens", shop+other, "reloaded")
	}
	for _, lose := range []func(){
		func() { w.reload("tokens", "", "reloaded") },
		func() { w.reload("tokens", shop+"\x00", "reload_failed") },
		func() {
			w.must(os.Remove(w.path("tokens")))
			w.reloads <- syscall.SIGHUP
			w.event("tokens", "reload_failed")
		},
	} {
		open := w.session("shop")
		lose()
		wantRevoked(open)
		w.reload("tokens", shop, "reloaded")
	}
	w.wantHTTP("shop", "", http.StatusOK)
}

func TestCertificateIsReloaded(t *testing.T) {
	w := newWorld(t, true, "shop submit")
	want := func(serial int64) *pgconn.PgConn {
		t.Helper()
		conn, err := w.login("shop", "sslmode=require&channel_binding=require")
		w.must(err)
		for port, state := range map[string]tls.ConnectionState{
			"http":     *w.request("shop", "/v1/head", nil).TLS,
			"postgres": conn.Conn().(*tls.Conn).ConnectionState(),
		} {
			if got := state.PeerCertificates[0].SerialNumber.Int64(); got != serial {
				t.Errorf("%s presents certificate %d, want %d", port, got, serial)
			}
		}
		return conn
	}
	open := want(1)
	cert, key := certificate(t, 2)
	w.reload("cert", cert, "reload_failed") // with the old key
	want(1)
	w.write("cert", cert+cert[:100])
	w.write("key", key)
	w.reload("cert", cert+cert[:100], "reload_failed")
	want(1)
	w.reload("cert", cert, "reloaded")
	want(2)
	w.wantSQL(open, "SELECT 1", "")
}
