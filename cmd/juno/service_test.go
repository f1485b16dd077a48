//go:build unix

package main

import (
	"bufio"
	"context"
	"errors"
	"net/http"
	"os"
	"os/exec"
	"strings"
	"syscall"
	"testing"
	"time"

	"juno/datadir"
	"juno/internal/test/testcluster"
)

// TestStandardErrorStopsNoNode runs a node that logs to a full pipe, and to one without a reader.
func TestStandardErrorStopsNoNode(t *testing.T) {
	for name, spoil := range map[string]func(r, w *os.File) error{
		"closed": func(r, _ *os.File) error { return r.Close() },
		"full": func(_, w *os.File) error {
			_ = w.SetWriteDeadline(time.Now().Add(100 * time.Millisecond))
			if _, err := w.Write(make([]byte, 4<<20)); !errors.Is(err, os.ErrDeadlineExceeded) {
				return errors.Join(errors.New("the pipe is not full"), err)
			}
			return nil
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			must := func(err error) {
				t.Helper()
				if err != nil {
					t.Fatal(err)
				}
			}
			path := t.TempDir()
			_, err := datadir.Create(path, datadir.Options{Clients: []string{"bank"}})
			must(err)
			address := testcluster.Address(t, 1)
			r, w, err := os.Pipe()
			must(err)
			defer r.Close()
			defer w.Close()
			must(spoil(r, w))
			ctx, cancel := context.WithTimeout(t.Context(), testcluster.Timeout)
			defer cancel()
			cmd := exec.CommandContext(ctx, "juno", "server", path, "--listen", address,
				"--gateway", "127.0.0.1:0", "--sign-as", "bank")
			cmd.Stderr = w
			out, err := cmd.StdoutPipe()
			must(err)
			must(cmd.Start())
			v := &village{t: t}
			for lines := bufio.NewScanner(out); v.url == "" && lines.Scan(); {
				_, v.url, _ = strings.Cut(lines.Text(), "is served at ")
			}
			if v.url == "" {
				t.Fatalf("the node has not started: %v", cmd.Wait())
			}
			v.want(http.StatusOK, "applied", "/v1/commands", `{"text":"CreateAccount a"}`)
			must(cmd.Process.Signal(syscall.SIGTERM))
			must(cmd.Wait())
		})
	}
}
