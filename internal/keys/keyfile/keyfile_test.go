package keyfile

import (
	"bytes"
	"encoding/binary"
	"encoding/pem"
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"juno"
	"juno/internal/sys/vfs"
	"juno/internal/test/testenv"
)

// goldenEncrypted was written by ssh-keygen -t ed25519 -a 1 -N secret.
const (
	goldenEncrypted = `-----BEGIN OPENSSH PRIVATE KEY-----
b3BlbnNzaC1rZXktdjEAAAAACmFlczI1Ni1jdHIAAAAGYmNyeXB0AAAAGAAAABCOiZMlYn
KeajOHZkB2bPUTAAAAAQAAAAEAAAAzAAAAC3NzaC1lZDI1NTE5AAAAIFh3tonV64wtDwSp
88A+cZv8Wn8botCOVrUS7S47Pi/9AAAAkLHOk7PPwh5H9z6Cgq1M6sUXmXSXmm2sm119QL
eqrG/gRjE5BrZ9NzgGwG84FuALtgzks5Xdrv80nrpClzXq2bItDBU+hZu8cm2Iu++urCPW
3+UtbhsJyXbsvzTaE1IxkFBCAV/NqU8ZauJehP3QkltX4m8vQ7cQ65K8+sAcW6nVOhg7AU
xM/6qGS1v/MBpuCQ==
-----END OPENSSH PRIVATE KEY-----
`
	goldenPublic = "5877b689d5eb8c2d0f04a9f3c03e719bfc5a7f1ba2d08e56b512ed2e3b3e2ffd"
	goldenAgent  = "juno key 1\npublic " + goldenPublic + "\nsigner ssh-agent\n"
)

// newProcess forgets all passphrases, and gives the test an environment without any.
func newProcess(t *testing.T) {
	for _, name := range []string{
		PassphraseVariable, NewPassphraseVariable, credentialsVariable, agentVariable,
	} {
		t.Setenv(name, "")
	}
	SetPrompt(nil)
	clear(process.unlocked)
	clear(process.passphrases)
	clear(process.failed)
	clear(process.pipes)
}

// answer sets a prompt, and returns how often it was asked.
func answer(passphrase string) *int {
	asked := new(int)
	SetPrompt(func(string, bool) (string, error) { *asked++; return passphrase, nil })
	return asked
}

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func write(t *testing.T, dir, name, text string) string {
	t.Helper()
	path := filepath.Join(dir, name)
	if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	return path
}

func wantError(t *testing.T, err, kind error, text string) {
	t.Helper()
	if err == nil || kind != nil && !errors.Is(err, kind) || !strings.Contains(err.Error(), text) {
		t.Errorf("got %v, want %v with %q", err, kind, text)
	}
}

func run(t *testing.T, program string, args ...string) string {
	t.Helper()
	out, err := exec.Command(program, args...).CombinedOutput()
	if err != nil {
		t.Fatalf("%s: %v: %s", program, err, out)
	}
	return string(out)
}

func TestEditedFiles(t *testing.T) {
	newProcess(t)
	answer("secret")
	plain := must(must(parse("k", []byte(goldenEncrypted))).Decrypt())
	for form, text := range map[Form]string{
		Plain: string(plain.data), Encrypted: goldenEncrypted, Agent: goldenAgent,
	} {
		edited := "\ufeff" + strings.ReplaceAll(strings.TrimSpace(text), "\n", " \r\n")
		wide := "\xff\xfe" + strings.Join(strings.Split(text, ""), "\x00") + "\x00"
		for _, text := range []string{text, edited, wide} {
			f, err := parse("k", []byte(text))
			if err != nil || f.Form != form || f.Public.String() != goldenPublic {
				t.Errorf("%s: %+v, %v", form, f, err)
			}
		}
		_, err := parse("k", []byte(text[:len(text)-8]))
		wantError(t, err, ErrDamaged, "k: ")
	}
}

func TestPassphraseSources(t *testing.T) {
	for _, c := range []struct {
		name, file, general, own, typed string
		want                            string // in the error
		asked                           int
	}{
		{name: "none", want: PassphraseVariable},
		{name: "typed", typed: "secret", asked: 1},
		{name: "mistyped", typed: "secret ", want: "wrong passphrase", asked: 2},
		{name: "file", file: "secret\n", typed: "x"},
		{name: "edited file", file: "\ufeffsecret \r\n\r\n"},
		{name: "wrong file", file: "other\n", typed: "secret", want: "wrong passphrase in "},
		{name: "empty file", file: "\n", want: "1 to 1024 bytes"},
		{name: "longest file", file: strings.Repeat("x", 1024), want: "wrong passphrase"},
		{name: "long file", file: strings.Repeat("x", 1025), want: "1 to 1024 bytes"},
		{name: "credential", general: "secret", file: "other"},
		{name: "own credential", own: "secret", general: "other"},
	} {
		t.Run(c.name, func(t *testing.T) {
			newProcess(t)
			dir, asked := t.TempDir(), new(int)
			t.Setenv(credentialsVariable, dir)
			if c.file != "" {
				t.Setenv(PassphraseVariable, write(t, dir, "file", c.file))
			}
			if c.general != "" {
				write(t, dir, "juno.passphrase", c.general)
			}
			if c.own != "" {
				write(t, dir, "juno.passphrase.alice", c.own)
			}
			if c.typed != "" {
				asked = answer(c.typed)
			}
			path := write(t, dir, "alice-next.key", goldenEncrypted)
			if public, err := Public(vfs.OS{}, path); err != nil || *asked != 0 ||
				public.String() != goldenPublic {
				t.Errorf("public key %s, %v, after %d prompts", public, err, *asked)
			}
			for range 2 {
				key, err := readKey(vfs.OS{}, path)
				if c.want != "" {
					wantError(t, err, ErrPassphrase, c.want)
				} else if err != nil || key.External() || key.Public().String() != goldenPublic {
					t.Errorf("%v, %v", key, err)
				}
			}
			if *asked != c.asked {
				t.Errorf("asked %d times, want %d", *asked, c.asked)
			}
		})
	}
}

// No changed byte gives another key or a damaged-file error, which would make a node read-only.
func TestTamperedFile(t *testing.T) {
	newProcess(t)
	answer("secret")
	block, _ := pem.Decode([]byte(goldenEncrypted))
	tampered := func(change func([]byte)) error {
		b := bytes.Clone(block.Bytes)
		change(b)
		_, err := must(parse("k", pem.EncodeToMemory(&pem.Block{Type: block.Type, Bytes: b}))).Key()
		if errors.Is(err, ErrDamaged) {
			t.Errorf("%v", err)
		}
		return err
	}
	const rounds, seed = 63, 200 // offsets in the golden file
	wantError(t, tampered(func(b []byte) { binary.BigEndian.PutUint32(b[rounds:], 2049) }),
		ErrPassphrase, "rounds 2049 exceed")
	wantError(t, tampered(func(b []byte) { b[seed] ^= 1 }), ErrPassphrase, "damaged")
}

func TestSuccessorKeepsThePassphrase(t *testing.T) {
	newProcess(t)
	asked := answer("secret")
	present := must(parse("keys/node.key", []byte(goldenEncrypted)))
	next := must(present.Successor("keys/node-next.key"))
	if next.Form != Encrypted || next.Public == present.Public || *asked != 1 {
		t.Fatalf("%s %s after %d prompts", next.Form, next.Public, *asked)
	}
	// A running node has decrypted its key, and finds the one that another process has made.
	newProcess(t)
	asked = answer("secret")
	must(present.Key())
	if key := must(next.Key()); key.Public() != next.Public || *asked != 1 {
		t.Errorf("%v after %d prompts", key, *asked)
	}
	_, err := must(parse("k", []byte(goldenAgent))).Successor("k-next")
	wantError(t, err, ErrNoSuccessor, "--to")
}

func TestConvertChangesNothingAfterAnError(t *testing.T) {
	newProcess(t)
	dir := t.TempDir()
	path := write(t, dir, "alice.key", goldenEncrypted)
	t.Setenv(PassphraseVariable, write(t, dir, "old", "secret"))
	wantError(t, Convert(vfs.OS{}, path, (*File).Encrypt), nil, NewPassphraseVariable)
	answer("")
	wantError(t, Convert(vfs.OS{}, path, (*File).Encrypt), nil, "0 bytes")
	next := filepath.Join(dir, "alice-next.key")
	if err := Write(vfs.OS{}, next, juno.NewPrivateKey([32]byte{1})); err != nil {
		t.Fatal(err)
	}
	keep := func(f *File) (*File, error) { return f, nil }
	wantError(t, Convert(vfs.OS{}, path, keep), nil, "would replace the protected key")
	if string(must(os.ReadFile(path))) != goldenEncrypted {
		t.Error("the file has changed")
	}
	rotated := must(Public(vfs.OS{}, next))
	wantError(t, Convert(vfs.OS{}, path, func(f *File) (*File, error) {
		return f, os.Rename(next, path)
	}), nil, "changed meanwhile")
	if must(Public(vfs.OS{}, path)) != rotated {
		t.Error("the rotated key is lost")
	}
}

func TestOpenSSHReadsOurFiles(t *testing.T) {
	testenv.Long(t)
	testenv.Need(t, "ssh-keygen")
	newProcess(t)
	answer("pass phrase")
	dir := t.TempDir()
	path := filepath.Join(dir, "k")
	f := must(Generate(path, true))
	if err := f.Save(vfs.OS{}, path); err != nil {
		t.Fatal(err)
	}
	run(t, "ssh-keygen", "-p", "-P", "pass phrase", "-N", "", "-f", path)
	if g := must(Load(vfs.OS{}, path)); g.Form != Plain || must(g.Key()).Public() != f.Public {
		t.Errorf("decrypted by ssh-keygen: %s %s", g.Form, g.Public)
	}
	for _, passphrase := range []string{"", "secret"} {
		path := filepath.Join(dir, "ecdsa"+passphrase)
		run(t, "ssh-keygen", "-t", "ecdsa", "-a", "1", "-N", passphrase, "-f", path)
		_, err := Load(vfs.OS{}, path)
		wantError(t, err, ErrDamaged, "Juno needs Ed25519")
	}
}

func TestSystemdCredential(t *testing.T) {
	testenv.Long(t)
	testenv.Need(t, "systemd-creds")
	newProcess(t)
	dir, credentials := t.TempDir(), t.TempDir()
	t.Setenv("SYSTEMD_CREDENTIAL_SECRET", filepath.Join(dir, "host.secret")) // not the machine's
	sealed := filepath.Join(dir, "juno.node1")
	out, err := exec.Command("systemd-creds", "encrypt", "--with-key=host",
		"--name="+credentialName, write(t, dir, "plain", "secret\n"), sealed).CombinedOutput()
	if err != nil {
		t.Skipf("systemd-creds needs root and a machine ID: %v: %s", err, out)
	}
	run(t, "systemd-creds", "decrypt", "--name="+credentialName, sealed,
		filepath.Join(credentials, credentialName))
	t.Setenv(credentialsVariable, credentials)
	if _, err := readKey(vfs.OS{}, write(t, dir, "node.key", goldenEncrypted)); err != nil {
		t.Error(err)
	}
}

func FuzzParse(f *testing.F) {
	plain := must(newPlain("k", juno.NewPrivateKey([32]byte{1})))
	for _, text := range []string{goldenEncrypted, goldenAgent, string(plain.data)} {
		f.Add([]byte(text))
	}
	f.Fuzz(func(t *testing.T, data []byte) {
		file, err := parse("k", data)
		switch {
		case err != nil:
			wantError(t, err, ErrDamaged, "k: ")
		case file.Public.Check() != nil:
			t.Errorf("accepted the public key %s", file.Public)
		case file.Form == Plain && must(file.Key()).Public() != file.Public:
			t.Error("the halves differ")
		}
	})
}

// readKey returns the private key of a key file; see [File.Key].
func readKey(fsys vfs.FS, path string) (juno.PrivateKey, error) {
	f, err := Load(fsys, path)
	if err != nil {
		return juno.PrivateKey{}, err
	}
	return f.Key()
}
