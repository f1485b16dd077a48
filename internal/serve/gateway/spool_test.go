package gateway

import (
	"bufio"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"
)

// askAsProxy sends a request in HTTP/1.0, as nginx does by default.
func (s *site) askAsProxy(path, form string) *http.Response {
	s.t.Helper()
	server := httptest.NewServer(s)
	s.t.Cleanup(server.Close)
	conn, err := net.Dial("tcp", server.Listener.Addr().String())
	if err != nil {
		s.t.Fatal(err)
	}
	s.t.Cleanup(func() { _ = conn.Close() })
	fmt.Fprintf(conn, "GET %s HTTP/1.0\r\nHost: localhost\r\nAccept: %s\r\n\r\n", path, form)
	response, err := http.ReadResponse(bufio.NewReader(conn), nil)
	if err != nil {
		s.t.Fatal(err)
	}
	return response
}

// longQuery has 2,000 rows of a kilobyte, and divides by zero in the row failing.
func longQuery(failing int) string {
	return "?dialect=postgres&sql=" + url.QueryEscape(fmt.Sprintf(
		"SELECT 1 / (n - %d), repeat('x', 1000) FROM generate_series(1, 2000) n", failing))
}

func bodyOf(t *testing.T, r *http.Response) string {
	t.Helper()
	body, err := io.ReadAll(r.Body)
	if err != nil {
		t.Fatal(err)
	}
	return string(body)
}

func TestHTTP10ResponsesHaveALengthOrFail(t *testing.T) {
	s, temporary := newSite(t, Options{}), t.TempDir()
	t.Setenv("TMPDIR", temporary)
	for _, c := range []struct{ path, form string }{
		{"/v1/query" + longQuery(0), typeCSV},
		{"/v1/query" + longQuery(0), typeLines},
		{"/v1/entries", typeLines},
	} {
		got := s.askAsProxy(c.path, c.form)
		want := s.ask("GET", c.path, "", "Accept: "+c.form).Body.String()
		if got.ContentLength != int64(len(want)) || bodyOf(t, got) != want {
			t.Errorf("%v: %s with length %d, want %d", c, got.Status, got.ContentLength, len(want))
		}
		failed := s.askAsProxy("/v1/query"+longQuery(1999), c.form)
		if failed.StatusCode < 400 || !strings.Contains(bodyOf(t, failed), "division by zero") {
			t.Errorf("%s that fails midway: %s", c.form, failed.Status)
		}
	}
	if left, err := os.ReadDir(temporary); err != nil || len(left) > 0 {
		t.Errorf("temporary files %v, %v", left, err)
	}
}

func TestHTTP10FeedIsNotBuffered(t *testing.T) {
	got := newSite(t, Options{}).askAsProxy("/v1/entries?follow=1", typeLines)
	line, err := bufio.NewReader(got.Body).ReadString('\n')
	if err != nil || !strings.Contains(line, `"index":1,`) ||
		got.Header.Get("X-Accel-Buffering") != "no" {
		t.Errorf("first line %q, %v, headers %v", line, err, got.Header)
	}
}

func TestHTTP10WithoutTemporaryDirectory(t *testing.T) {
	s, path := newSite(t, Options{}), "/v1/query"+longQuery(0)
	t.Setenv("TMPDIR", filepath.Join(t.TempDir(), "missing"))
	want := s.ask("GET", path, "", "Accept: "+typeCSV).Body.String()
	if got := bodyOf(t, s.askAsProxy(path, typeCSV)); got != want {
		t.Errorf("%d bytes, want %d", len(got), len(want))
	}
}

func TestSpoolBoundary(t *testing.T) {
	s, path := newSite(t, Options{}), "/v1/query"+longQuery(0)
	want := s.ask("GET", path, "", "Accept: "+typeCSV).Body.String()
	for beyond, length := range []int{len(want), -1} {
		others := spoolBytesMax - int64(len(want)-beyond)
		s.spooled.Store(others)
		w, r := httptest.NewRecorder(), httptest.NewRequest("GET", "http://localhost"+path, nil)
		r.Proto, r.Header["Accept"] = "HTTP/1.0", []string{typeCSV}
		s.ServeHTTP(w, r)
		if got := w.Result().ContentLength; got != int64(length) || w.Body.String() != want {
			t.Errorf("length %d and %d bytes, want %d and %d", got, w.Body.Len(), length, len(want))
		}
		if got := s.spooled.Load(); got != others {
			t.Errorf("%d bytes stay counted", got-others)
		}
	}
}

func TestSlowHTTP10ResponseBeginsBeforeTheProxyGivesUp(t *testing.T) {
	w := httptest.NewRecorder()
	g := &Gateway{spooled: new(atomic.Int64)}
	s := &spool{ResponseWriter: w, gateway: g, started: time.Now(), status: http.StatusOK}
	fmt.Fprint(s, "a")
	early := w.Body.String()
	s.started = s.started.Add(-spoolWithin - 1)
	fmt.Fprint(s, "b")
	if early != "" || w.Body.String() != "ab" {
		t.Errorf("sent %q at first, and then %q", early, w.Body)
	}
}
