//go:build unix

package compat

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"juno/internal/test/testenv"
)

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
