//go:build unix

package typist

import (
	"os"
	"os/exec"
	"regexp"
	"strconv"
	"syscall"
	"testing"
)

// User is the shell of another Unix user.
type User struct{ shell *shell }

// NewUser starts a shell in home with id as its uid and gid, which needs root but no account. It
// inherits only PATH, and finds programs in the folder bin first. The test fails if a process of
// the shell outlives it.
func NewUser(t *testing.T, id uint32, home, bin string) *User {
	t.Helper()
	cmd := exec.Command("bash")
	cmd.Dir = home
	cmd.Env = []string{
		"PATH=" + bin + ":" + os.Getenv("PATH"), "HOME=" + home, "TMPDIR=" + home, "NO_COLOR=1",
	}
	cmd.SysProcAttr = &syscall.SysProcAttr{
		Credential: &syscall.Credential{Uid: id, Gid: id}, Setpgid: true,
	}
	t.Cleanup(func() { // after the shell has ended
		if cmd.Process != nil && syscall.Kill(-cmd.Process.Pid, syscall.SIGKILL) == nil {
			t.Errorf("a process of user %d has outlived its shell", id)
		}
	})
	u := &User{startShell(t, cmd)}
	// The jobs also end if the test's process dies, which closes the shell's input.
	u.Run(`trap 'kill -9 $(jobs -p) 2>/dev/null || true' EXIT; set -o pipefail; ` +
		`trap 'echo "--- failed $?"' ERR`)
	return u
}

var failed = regexp.MustCompile(`--- failed (\d+)\n`)

// Run types a line. code is the exit code of its first command that fails, unless the line handles
// that failure.
func (u *User) Run(line string) (out string, code int) {
	u.shell.t.Helper()
	out, code = u.shell.run(line)
	if m := failed.FindStringSubmatch(out); m != nil {
		code, _ = strconv.Atoi(m[1])
	}
	return failed.ReplaceAllString(out, ""), code
}
