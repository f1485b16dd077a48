package serve

import (
	"bufio"
	"fmt"
	"net"
	"net/http"
	"runtime"
	"testing"
)

// TestCallersAreBounded: whoever opens connections without end takes no files that the ledger
// needs, and does not keep others out by being idle.
func TestCallersAreBounded(t *testing.T) {
	inner, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	l := newCallers(inner, 32) // 8 for all, 6 for each address
	busy, done, idle := make(chan bool), make(chan bool), make(chan bool, 100)
	server := &http.Server{
		ConnState: func(conn net.Conn, state http.ConnState) {
			if l.Note(conn, state); state == http.StateIdle {
				idle <- true
			}
		},
		Handler: http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
			if r.URL.Path == "/busy" {
				busy <- true
				<-done
			}
		}),
	}
	ended := make(chan error)
	go func() { ended <- server.Serve(l) }()
	defer func() {
		close(done)
		server.Close()
		<-ended
	}()
	open := func() int {
		l.mu.Lock()
		defer l.mu.Unlock()
		return len(l.open)
	}
	ask := func(from, path string) (*bufio.Reader, error) {
		t.Helper()
		dialer := net.Dialer{LocalAddr: &net.TCPAddr{IP: net.ParseIP(from)}}
		conn, err := dialer.DialContext(t.Context(), "tcp", inner.Addr().String())
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { conn.Close() })
		_, err = fmt.Fprintf(conn, "GET %s HTTP/1.1\r\nHost: localhost\r\n\r\n", path)
		return bufio.NewReader(conn), err
	}
	answered := func(from string) bool {
		t.Helper()
		r, err := ask(from, "/")
		if err != nil {
			return false
		}
		answer, err := http.ReadResponse(r, nil)
		if err != nil {
			return false
		}
		<-idle
		return answer.Body.Close() == nil
	}

	for i := range 50 { // they stay open, and idle
		if !answered("127.0.0.1") {
			t.Fatalf("connection %d has no answer", i)
		}
		if n := open(); n > 6 {
			t.Fatalf("%d connections of one address, want at most 6", n)
		}
	}
	for range 6 {
		if _, err := ask("127.0.0.1", "/busy"); err != nil {
			t.Fatal(err)
		}
		<-busy
	}
	if answered("127.0.0.1") {
		t.Error("an address has more than its connections")
	}
	if runtime.GOOS != "linux" {
		return // other systems have only one loopback address by default
	}
	for range 5 {
		if !answered("127.0.0.2") {
			t.Error("another address is kept out")
		}
	}
	if n := open(); n != 8 {
		t.Errorf("%d connections, want 8", n)
	}
}

func TestCallerBoundaries(t *testing.T) {
	for addresses, limit := range map[int]int{1: 192, 2: 256} {
		l := newCallers(nil, 1024)
		for n := range limit + 1 {
			if l.admit(&connection{address: fmt.Sprint(n % addresses)}) != (n < limit) {
				t.Fatalf("%d addresses: connection %d of %d", addresses, n+1, limit)
			}
		}
	}
	for files, want := range map[uint64]int{4*8192 - 1: 8191, 4 * 8192: 8192, 4 * 8193: 8192} {
		if got := newCallers(nil, files).max; got != want {
			t.Errorf("%d open files: %d connections, want %d", files, got, want)
		}
	}
}
