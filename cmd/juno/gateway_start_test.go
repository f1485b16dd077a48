package main

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"io"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"juno/internal/cli"
	"juno/internal/test/testcluster"
)

// TestFailedPortEndsTheProgram: juno server ends as juno gateway does, and announces nothing.
func TestFailedPortEndsTheProgram(t *testing.T) {
	v := newVillage(t, 1)
	v.Stop(1)
	taken, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer taken.Close()
	missing := filepath.Join(t.TempDir(), "missing.pem")
	for verb, flag := range map[string]string{"server": "--gateway", "gateway": "--listen"} {
		for _, c := range []struct {
			want  string
			flags []string
		}{
			{"missing.pem", []string{"127.0.0.1:0", "--tls-cert", missing, "--tls-key", missing}},
			{"in use", []string{taken.Addr().String()}},
			{"in use", []string{"127.0.0.1:0", "--pg", taken.Addr().String()}},
		} {
			ctx, cancel := context.WithTimeout(t.Context(), testcluster.Timeout)
			var out, says bytes.Buffer
			words := append([]string{verb, v.Paths[0], flag}, c.flags...)
			code := program().Run(ctx, cli.Console{Out: &out, Err: &says}, words)
			cancel()
			if code != 1 || !strings.Contains(says.String(), c.want) ||
				strings.Contains(out.String(), "served") {
				t.Errorf("%v: exit code %d\n%s%s", words, code, &out, &says)
			}
		}
	}
}

// TestHangupReloads sends SIGHUP to real processes.
func TestHangupReloads(t *testing.T) {
	v := newVillage(t, 1)
	v.Stop(1)
	tokens := filepath.Join(t.TempDir(), "tokens")
	if err := os.WriteFile(tokens, nil, 0o600); err != nil {
		t.Fatal(err)
	}
	for verb, flag := range map[string]string{"server": "--gateway", "gateway": "--listen"} {
		ctx, cancel := context.WithTimeout(t.Context(), testcluster.Timeout)
		defer cancel()
		process := exec.CommandContext(ctx, "juno", verb, v.Paths[0], flag, "127.0.0.1:0",
			"--tokens", tokens)
		out, err := process.StdoutPipe()
		if process.Stderr = process.Stdout; err == nil {
			err = process.Start()
		}
		if err != nil {
			t.Fatal(err)
		}
		lines := bufio.NewScanner(out)
		signalAfter := func(text string, signal os.Signal) {
			for !strings.Contains(lines.Text(), text) {
				if !lines.Scan() {
					t.Fatalf("juno %s ended before %q: %v", verb, text, process.Wait())
				}
			}
			if err := process.Process.Signal(signal); err != nil {
				t.Fatal(err)
			}
		}
		signalAfter("is served at", syscall.SIGHUP)
		signalAfter("event=reloaded", syscall.SIGTERM)
		if _, err := io.Copy(io.Discard, out); errors.Join(err, process.Wait()) != nil {
			t.Errorf("juno %s ended with %s", verb, process.ProcessState)
		}
	}
}
