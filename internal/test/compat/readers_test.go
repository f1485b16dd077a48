//go:build unix

package compat

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"juno"
	"juno/embedded"
	"juno/internal/test/testenv"
)

// A released writer knows nothing of readers, and empties the tables that they have open.
func TestReadingBesideAReleasedWriter(t *testing.T) {
	old, dir := release("d5df7d8").program(t), filepath.Join(t.TempDir(), "books")
	t.Parallel()
	old.run(t, "init", dir, "--clients", "bank")
	const accountsPerRun = 50
	const names = "SELECT name FROM accounts WHERE length(name) > 50"
	opened := 0
	write := func() { // each run leaves a table
		var commands []string
		for range accountsPerRun {
			opened++
			commands = append(commands, fmt.Sprintf(`Open "%s%d"`, strings.Repeat("a", 50), opened))
		}
		old.run(t, "shell", dir, "-c", "Group { "+strings.Join(commands, "; ")+" }")
	}
	write()
	write()
	reader, err := embedded.OpenReader(dir, embedded.Options{Warn: func(s string) { t.Error(s) }})
	check(t, err)
	defer reader.Close()
	wantAccounts := func(want int) {
		rows, err := reader.Query(t.Context(), juno.Query{Text: names})
		check(t, err)
		defer rows.Close()
		got := 0
		for _, ok := rows.Next(); ok; _, ok = rows.Next() {
			got++
		}
		if rows.Err() != nil || got != want {
			t.Fatalf("%d accounts, %v, want %d", got, rows.Err(), want)
		}
	}
	tables, _ := filepath.Glob(filepath.Join(dir, "state", "*.sst"))
	for range 12 { // as many tables as make a compaction due
		write()
	}
	old.gateway(t, dir)
	for err == nil {
		_, err = os.Stat(tables[0])
		rows := current(t).shell(t, []string{dir}, names)[0]
		if len(rows) != opened {
			t.Fatalf("a new reader has %d accounts, want %d", len(rows), opened)
		}
	}
	wantAccounts(2 * accountsPerRun)
	check(t, reader.Refresh())
	wantAccounts(opened)
}

// Root may write to any file, so it reads as another user.
func TestReadingWithoutWritePermission(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	home, err := os.MkdirTemp("/tmp", "juno-shared-") // others may be unable to enter TMPDIR
	check(t, err)
	sh := func(script string, args ...string) {
		_, err := tool(home, "sh", append([]string{"-ec", script, "sh"}, args...)...)
		check(t, err)
	}
	defer sh(`chmod -R u+w .; rm -r "$PWD"`)
	sh(`cp -R "$1" books; cp "$2" juno; chmod -R a=rX .; chmod 1777 .`,
		release("d5df7d8").unpack(t, "quarters"), string(current(t)))
	const text = "SELECT count(*) FROM postings"
	want := current(t).run(t, "shell", filepath.Join(home, "books"), "-c", text)
	cmd := exec.Command("./juno", "shell", "books", "-c", text)
	cmd.Dir, cmd.Env = home, []string{"TMPDIR=."}
	if os.Geteuid() == 0 {
		user := &syscall.Credential{Uid: 4711, Gid: 4711}
		cmd.SysProcAttr = &syscall.SysProcAttr{Credential: user}
	}
	got := capture(cmd)
	if got.err != nil || got.stdout != want || strings.Contains(got.stderr, "computing the state") {
		t.Errorf("got %+v, want %q", got, want)
	}
}
