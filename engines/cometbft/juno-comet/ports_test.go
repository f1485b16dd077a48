package main

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/jackc/pgx/v5/pgconn"

	"juno/internal/cli"
)

// TestPorts writes and queries over HTTP and over the PostgreSQL protocol. With an hour between
// the rounds, only the final round can archive the writes.
func TestPorts(t *testing.T) {
	w, _ := createTown(t, 1, "bank")
	if err := initNodes(cli.Console{Out: io.Discard}, w.dir, 1); err != nil {
		t.Fatal(err)
	}
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	key := filepath.Join("keys", "bank.key")
	must(os.Rename(filepath.Join(w.dir, key), filepath.Join(w.path(0), key)))
	ctx, cancel := context.WithTimeout(t.Context(), within)
	defer cancel()
	var log bytes.Buffer
	vault := filepath.Join(t.TempDir(), "vault")
	node := exec.CommandContext(ctx, os.Args[0], "start", w.path(0),
		"--gateway", "127.0.0.1:0", "--pg", "127.0.0.1:0", "--sign-as", "bank",
		"--archive", vault, "--archive-every", "1h")
	node.Env, node.Stderr = append(os.Environ(), asProgram+"=1"), &log
	out, err := node.StdoutPipe()
	must(err)
	must(node.Start())
	lines := bufio.NewScanner(out)
	address := func(after string) string {
		for lines.Scan() {
			if _, url, found := strings.Cut(lines.Text(), after); found {
				return url
			}
		}
		t.Fatalf("the node ended before %q: %v\n%s", after, node.Wait(), &log)
		return ""
	}
	url, sql := address("is served at "), address("psql ")
	post := func(path, body, want string) {
		t.Helper()
		answer, err := http.Post(url+path, "application/json", strings.NewReader(body))
		must(err)
		defer answer.Body.Close()
		if text, err := io.ReadAll(answer.Body); !strings.Contains(string(text), want) {
			t.Errorf("%s: %s, %v; want %s", body, text, err, want)
		}
	}

	must(node.Process.Signal(syscall.SIGHUP))
	post("/v1/commands", `{"text":"CreateAccount a"}`, `"status":"applied"`)
	conn, err := pgconn.Connect(ctx, sql+"?user=bank&sslmode=disable")
	must(err)
	_, err = conn.Exec(ctx, "INSERT INTO accounts (name) VALUES ('b')").ReadAll()
	must(err)
	const query = "SELECT name FROM accounts WHERE name IN ('a', 'b') ORDER BY name"
	results, err := conn.Exec(ctx, query).ReadAll()
	must(errors.Join(err, conn.Close(ctx)))
	if got := fmt.Sprintf("%s", results[0].Rows); got != "[[a] [b]]" {
		t.Errorf("the accounts are %s", got)
	}
	post("/v1/query", `{"sql":"`+query+`"}`, `[["a"],["b"]]`)

	must(node.Process.Signal(syscall.SIGTERM))
	if err := node.Wait(); err != nil || strings.Count(log.String(), "event=write ") != 2 {
		t.Errorf("the node ended with %v, and should have logged two writes:\n%s", err, &log)
	}
	restored := filepath.Join(t.TempDir(), "restored")
	w.juno("restore", vault, restored)
	said := w.juno("shell", restored, "--format=csv", "-c", query)
	if !strings.HasSuffix(said, "name\na\nb\n") {
		t.Errorf("the archive lacks a write:\n%s", said)
	}
}
