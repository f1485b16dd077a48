package serve

import (
	"bufio"
	"fmt"
	"io"
	"log/slog"
	"net"
	"net/http"
	"strings"
	"testing"
	"testing/synctest"

	"juno/internal/access/budget"
)

// Headers take memory before any route or token is known. Callers that never finish theirs must
// not take more than the budget, and must not keep a short request out.
func TestUnfinishedHeadersStayWithinTheBudget(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const limit, callers = 4 << 20, 100
		pipes := pipeListener{conns: make(chan net.Conn)}
		defer close(pipes.conns)
		listener := newCallers(pipes, 1024)
		listener.own = budget.NewBuffers(func() int64 { return limit }).
			Book("", slog.New(slog.DiscardHandler))
		server := &http.Server{Handler: http.NotFoundHandler(), ConnState: listener.Note}
		go func() { _ = server.Serve(listener) }()
		send := func(request string) (net.Conn, error) {
			caller, conn := net.Pipe()
			t.Cleanup(func() { _ = caller.Close() })
			pipes.conns <- conn
			_, err := io.WriteString(caller, request)
			return caller, err
		}
		wantAnswer := func(caller net.Conn, err error) {
			t.Helper()
			if err == nil {
				_, err = http.ReadResponse(bufio.NewReader(caller), nil)
			}
			if err != nil {
				t.Fatal(err)
			}
		}
		const begin = "GET / HTTP/1.1\r\nHost: a\r\n"
		var wide strings.Builder
		// Package http refuses a header of more than 500 lines.
		for i := 0; wide.Len() < 60<<10; i++ {
			fmt.Fprintf(&wide, "%x: %0130d\r\n", i, 0)
		}
		wantAnswer(send(begin + wide.String() + "\r\n"))
		synctest.Wait()
		if listener.own.BufferBytes.Load() != 0 {
			t.Errorf("%d bytes are reserved after a request", listener.own.BufferBytes.Load())
		}

		var accepted []net.Conn
		for range callers {
			if caller, err := send(begin + wide.String()); err == nil {
				accepted = append(accepted, caller)
			}
		}
		// Such a header reserves about a megabyte.
		if got := len(accepted); got == 0 || got > limit>>20+1 {
			t.Errorf("%d of %d headers are in memory, with a budget of %d", got, callers, limit)
		}
		wantAnswer(send(begin + "\r\n"))
		for _, caller := range accepted {
			_ = caller.Close()
		}
		synctest.Wait()
		if listener.own.BufferBytes.Load() != 0 {
			t.Errorf("%d bytes stay reserved", listener.own.BufferBytes.Load())
		}
	})
}
