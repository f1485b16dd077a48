package serve

import (
	"bufio"
	"io"
	"net"
	"net/http"
	"testing"
	"testing/synctest"
	"time"
)

// pipeListener accepts one connection.
type pipeListener struct {
	net.Listener
	conns chan net.Conn
}

func (l pipeListener) Accept() (net.Conn, error) {
	if conn, open := <-l.conns; open {
		return conn, nil
	}
	return nil, net.ErrClosed
}

func (pipeListener) Close() error { return nil }

// pausingReader waits before each read.
type pausingReader struct {
	io.Reader
	pause time.Duration
}

func (r pausingReader) Read(b []byte) (int, error) {
	<-time.After(r.pause)
	return r.Reader.Read(b)
}

// readPausing reports whether a caller that pauses before each read gets a whole response.
func readPausing(t *testing.T, pause time.Duration, handler http.HandlerFunc) (whole bool) {
	synctest.Test(t, func(t *testing.T) {
		caller, conn := net.Pipe()
		defer caller.Close()
		listener := pipeListener{conns: make(chan net.Conn, 1)}
		listener.conns <- conn
		close(listener.conns)
		_ = (&http.Server{Handler: DropStalled(handler)}).Serve(listener)
		if _, err := io.WriteString(caller, "GET / HTTP/1.1\r\nHost: a\r\n\r\n"); err != nil {
			t.Fatal(err)
		}
		in := bufio.NewReaderSize(pausingReader{caller, pause}, 1<<20)
		answer, err := http.ReadResponse(in, nil)
		if err == nil {
			_, err = io.Copy(io.Discard, answer.Body)
		}
		whole = err == nil
	})
	return whole
}

func TestStalledCallerBoundary(t *testing.T) {
	for name, handler := range map[string]http.HandlerFunc{
		"no body": func(http.ResponseWriter, *http.Request) {},
		"a body":  func(w http.ResponseWriter, _ *http.Request) { _, _ = io.WriteString(w, "row") },
		"a flush": func(w http.ResponseWriter, _ *http.Request) {
			_ = http.NewResponseController(w).Flush()
		},
	} {
		if !readPausing(t, 30*time.Second-1, handler) {
			t.Errorf("%s: a caller is dropped within 30 seconds", name)
		}
		if readPausing(t, 30*time.Second+1, handler) {
			t.Errorf("%s: a caller is kept after 30 seconds", name)
		}
	}
}

func TestSlowCallerGetsLongResponse(t *testing.T) {
	long := func(w http.ResponseWriter, _ *http.Request) {
		_, _ = w.Write(make([]byte, 1<<20))
		<-time.After(time.Hour)
		_, _ = w.Write(make([]byte, 1<<20))
	}
	if !readPausing(t, 10*time.Second, long) {
		t.Error("a caller that keeps reading is dropped")
	}
	hurried := func(w http.ResponseWriter, r *http.Request) {
		_ = http.NewResponseController(w).SetWriteDeadline(time.Now().Add(time.Minute))
		_, _ = w.Write(make([]byte, 1<<20))
	}
	if readPausing(t, 10*time.Second, hurried) {
		t.Error("a write has extended the deadline of the handler")
	}
}
