package keyfile

import (
	"bytes"
	"crypto"
	"crypto/ed25519"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"slices"
	"strings"
	"time"

	"golang.org/x/crypto/ssh"
	"golang.org/x/crypto/ssh/agent"

	"juno"
	"juno/internal/keys/signing"
	"juno/internal/sys/vfs"
	"juno/internal/text/textfile"
)

const (
	agentVariable = "SSH_AUTH_SOCK"
	// agentListTimeout bounds a request that no person has to confirm.
	agentListTimeout = 5 * time.Second
)

// ErrNodeAgent is returned for a node's key that is in an agent.
var ErrNodeAgent = errors.New("a node's key cannot be held by an SSH agent: the node needs the " +
	"key itself for its transport; use a key file with a passphrase")

// ForAgent returns a file for path that names a key of the SSH agent. which is the key's
// fingerprint as ssh-add -l prints it, or the path of its OpenSSH public key.
func ForAgent(fsys vfs.FS, path, which string) (*File, error) {
	find := func() (ssh.PublicKey, error) { return readSSHPublic(fsys, which) }
	if strings.HasPrefix(which, "SHA256:") {
		find = func() (ssh.PublicKey, error) { return findInAgent(which) }
	}
	key, err := find()
	if err != nil {
		return nil, err
	}
	public, err := fromSSHPublic(key)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", which, err)
	}
	return newText(path, public, agentLine)
}

func readSSHPublic(fsys vfs.FS, path string) (ssh.PublicKey, error) {
	data, err := vfs.ReadFile(fsys, path, BytesMax)
	if err != nil {
		return nil, fmt.Errorf("read the SSH public key: %w", err)
	}
	text, err := textfile.Compact(data)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	key, _, _, rest, err := ssh.ParseAuthorizedKey([]byte(text))
	if err != nil || len(bytes.TrimSpace(rest)) > 0 {
		return nil, fmt.Errorf("%s: want one OpenSSH public key, as in id_ed25519.pub", path)
	}
	return key, nil
}

// withAgent calls the agent over a connection of its own, so that an agent that was restarted is
// found again.
func withAgent(timeout time.Duration, call func(agent.Agent) error) error {
	socket := os.Getenv(agentVariable)
	if socket == "" {
		return errors.New("no SSH agent: " + agentVariable + " is not set")
	}
	deadline := time.Now().Add(timeout)
	conn, err := net.DialTimeout("unix", socket, timeout)
	if err != nil {
		return fmt.Errorf("no SSH agent at %s: %w", agentVariable, err)
	}
	defer conn.Close()
	if err := conn.SetDeadline(deadline); err != nil {
		return err
	}
	if err = call(agent.NewClient(conn)); err != nil && !time.Now().Before(deadline) {
		return fmt.Errorf("the SSH agent has not answered within %s", timeout)
	}
	return err
}

// findInAgent returns the agent's key with a fingerprint.
func findInAgent(fingerprint string) (ssh.PublicKey, error) {
	var keys []*agent.Key
	err := withAgent(agentListTimeout, func(a agent.Agent) (err error) {
		if keys, err = a.List(); err != nil {
			return fmt.Errorf("list the keys of the SSH agent: %w", err)
		}
		return nil
	})
	i := slices.IndexFunc(keys, func(k *agent.Key) bool {
		return ssh.FingerprintSHA256(k) == fingerprint
	})
	switch {
	case err != nil:
		return nil, err
	case len(keys) == 0: // a locked agent answers as an empty one does
		return nil, fmt.Errorf("the SSH agent is locked or has no keys: unlock it with "+
			"ssh-add -X, or load key %s with ssh-add", juno.Clean(fingerprint))
	case i < 0:
		return nil, fmt.Errorf("the SSH agent does not have key %s: load it with ssh-add",
			juno.Clean(fingerprint))
	}
	return keys[i], nil
}

// CheckAgent returns an error unless the SSH agent holds a key. It asks for no signature.
func CheckAgent(public juno.PublicKey) error {
	key, err := ssh.NewPublicKey(ed25519.PublicKey(public[:]))
	if err == nil {
		_, err = findInAgent(ssh.FingerprintSHA256(key))
	}
	return err
}

// agentKey returns the key of a file of the form Agent.
func (f *File) agentKey() (juno.PrivateKey, error) {
	public := ed25519.PublicKey(f.Public[:])
	key, err := ssh.NewPublicKey(public)
	if err == nil {
		err = CheckAgent(f.Public)
	}
	if err != nil {
		return juno.PrivateKey{}, fmt.Errorf("%s: %w: %w", f.Path, juno.ErrSigner, err)
	}
	return juno.NewSignerKey(agentSigner{public, key})
}

// agentSigner is a key of the SSH agent.
type agentSigner struct {
	public ed25519.PublicKey
	key    ssh.PublicKey
}

// Public implements crypto.Signer.
func (s agentSigner) Public() crypto.PublicKey { return s.public }

// Sign implements crypto.Signer.
func (s agentSigner) Sign(_ io.Reader, message []byte, _ crypto.SignerOpts) ([]byte, error) {
	var signature *ssh.Signature
	var refusal error
	err := withAgent(signing.Timeout, func(a agent.Agent) error {
		signature, refusal = a.Sign(s.key, message)
		return refusal
	})
	switch {
	case err == nil:
		return signature.Blob, nil
	// The agent was not reached or has timed out, so it has not refused anything.
	case err != refusal:
		return nil, err
	}
	// The protocol gives no reason for a refusal. If the agent is locked or lacks the key,
	// findInAgent has an error that says so.
	if _, err := findInAgent(ssh.FingerprintSHA256(s.key)); err != nil {
		return nil, err
	}
	return nil, fmt.Errorf("the SSH agent refused to sign: %w", refusal)
}
