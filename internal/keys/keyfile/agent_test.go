//go:build unix

package keyfile

import (
	"bufio"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"golang.org/x/crypto/ssh/agent"

	"juno"
	"juno/internal/sys/vfs"
	"juno/internal/test/testenv"
)

// startAgent starts OpenSSH's agent on a socket, and returns it with the function that ends it.
func startAgent(t *testing.T, socket string) (p *os.Process, stop func()) {
	cmd := exec.Command("ssh-agent", "-D", "-a", socket)
	cmd.Env = []string{"SSH_ASKPASS=false", "SSH_ASKPASS_REQUIRE=force"} // it confirms nothing
	out := must(cmd.StdoutPipe())
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	stop = func() {
		_ = cmd.Process.Kill() // it may have ended
		_ = cmd.Wait()
		_ = os.Remove(socket)
	}
	t.Cleanup(stop)
	must(bufio.NewReader(out).ReadString('\n')) // it listens by now
	return cmd.Process, stop
}

func TestOpenSSHAgent(t *testing.T) {
	testenv.Long(t)
	testenv.Need(t, "ssh-agent", "ssh-add", "ssh-keygen")
	newProcess(t)
	dir := must(os.MkdirTemp("", "agent")) // the path of a socket must be short
	t.Cleanup(func() { _ = os.RemoveAll(dir) })
	mine, other, socket := filepath.Join(dir, "a"), filepath.Join(dir, "b"), filepath.Join(dir, "s")
	run(t, "ssh-keygen", "-t", "ed25519", "-N", "", "-f", mine)
	run(t, "ssh-keygen", "-t", "ecdsa", "-N", "", "-f", other)
	fingerprint := func(path string) string {
		return strings.Fields(run(t, "ssh-keygen", "-l", "-f", path))[1]
	}
	f := must(ForAgent(vfs.OS{}, "alice.key", mine+".pub"))
	_, err := f.Key()
	wantError(t, err, juno.ErrSigner, "SSH_AUTH_SOCK is not set")

	t.Setenv(agentVariable, socket)
	_, stop := startAgent(t, socket)
	run(t, "ssh-add", other)
	_, err = f.Key()
	wantError(t, err, juno.ErrSigner, "does not have key "+fingerprint(mine))
	for _, which := range []string{other + ".pub", fingerprint(other)} {
		_, err = ForAgent(vfs.OS{}, "k", which)
		wantError(t, err, nil, "is ecdsa-sha2-nistp256; Juno needs Ed25519")
	}
	_, err = ForAgent(vfs.OS{}, "k", mine)
	wantError(t, err, nil, "want one OpenSSH public key")

	run(t, "ssh-add", mine)
	key := must(must(ForAgent(vfs.OS{}, "k", fingerprint(mine))).Key())
	message := make([]byte, 2*juno.CommandTextBytesMax)
	want := must(readKey(vfs.OS{}, mine)).Sign(message)
	signs := func(problem string) {
		t.Helper()
		var got juno.Signature
		err := key.Try(func(k juno.PrivateKey) { got = k.Sign(message) })
		if problem != "" {
			wantError(t, err, juno.ErrSigner, problem)
		} else if err != nil || got != want {
			t.Errorf("signature %x, %v", got, err)
		}
	}
	signs("")
	wantError(t, Write(vfs.OS{}, filepath.Join(dir, "k"), key), nil, "does not reveal")
	run(t, "ssh-add", "-c", mine)
	signs("refused to sign")
	if err := withAgent(time.Minute, func(a agent.Agent) error {
		return a.Lock([]byte("x"))
	}); err != nil {
		t.Fatal(err)
	}
	signs("locked")
	stop()
	signs("no SSH agent")

	p, _ := startAgent(t, socket)
	run(t, "ssh-add", mine)
	signs("")
	if err := p.Signal(syscall.SIGSTOP); err != nil {
		t.Fatal(err)
	}
	wantError(t, withAgent(20*time.Millisecond, func(a agent.Agent) error {
		for { // the signal takes a moment
			if _, err := a.List(); err != nil {
				return err
			}
		}
	}), nil, "has not answered")
}
