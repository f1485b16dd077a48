package keyfile

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"sync"

	"juno"
	"juno/internal/text/textfile"
)

// The environment variables that name files with passphrases.
const (
	PassphraseVariable    = "JUNO_PASSPHRASE_FILE"
	NewPassphraseVariable = "JUNO_NEW_PASSPHRASE_FILE"
)

const (
	credentialsVariable = "CREDENTIALS_DIRECTORY" // set by systemd
	credentialName      = "juno.passphrase"
	passphraseBytesMax  = 1024
)

// ErrPassphrase is wrapped by the error for an encrypted key that could not be decrypted.
var ErrPassphrase = errors.New("cannot decrypt the key")

// Prompt returns the passphrase of a key file or, if isNew, the one to encrypt it with.
type Prompt func(path string, isNew bool) (string, error)

// secret is a decrypted key and its passphrase.
type secret struct {
	key        juno.PrivateKey
	passphrase string
}

// attempt is an encrypted file's text and a passphrase.
type attempt struct{ pem, passphrase string }

// process caches the passphrases and decrypted keys of this process. Its own mutex guards
// unlocked and passphrases, and the mutex asking guards the other fields.
var process = struct {
	sync.Mutex
	prompt      Prompt
	unlocked    map[string]secret // by the file's text
	passphrases map[string]string // by the result of the function slot
	failed      map[attempt]error // so that a server does not run bcrypt at each request
	pipes       map[string]string // by path, for files that can be read only once
}{
	unlocked: map[string]secret{}, passphrases: map[string]string{}, failed: map[attempt]error{},
	pipes: map[string]string{},
}

// asking lets one goroutine at a time obtain a passphrase, while others use decrypted keys.
var asking sync.Mutex

// SetPrompt sets the function that is asked when the environment names no passphrase; nil: none.
func SetPrompt(p Prompt) {
	asking.Lock()
	defer asking.Unlock()
	process.prompt = p
}

// owner returns the name of a key file's owner: alice for keys/alice.key, for keys/alice-next.key,
// and for the replaced keys of either.
func owner(path string) string {
	name := filepath.Base(original(path))
	return strings.TrimSuffix(strings.TrimSuffix(name, filepath.Ext(name)), NextSuffix)
}

// slot returns the key for process.passphrases. It is the same for a key file and the next key
// beside it, which usually share a passphrase.
func slot(path string) string {
	return filepath.Join(filepath.Dir(path), owner(path)+filepath.Ext(path))
}

// remember caches a file's secret. The caller holds the mutex of process.
func (f *File) remember(s secret) {
	process.unlocked[f.pem], process.passphrases[slot(f.Path)] = s, s.passphrase
}

// recall returns the file's secret if it is known, and otherwise the passphrase of its slot.
func (f *File) recall() (s secret, known bool) {
	process.Lock()
	defer process.Unlock()
	if s, known = process.unlocked[f.pem]; !known {
		s.passphrase = process.passphrases[slot(f.Path)]
	}
	return s, known
}

// NeedsPrompt reports whether Key may have to ask for a passphrase.
func (f *File) NeedsPrompt() bool {
	if _, known := f.recall(); known || f.Form != Encrypted {
		return false
	}
	asking.Lock()
	defer asking.Unlock()
	_, from, _ := passphraseFile(f.Path) // Key reports the error
	return from == ""
}

// unlock returns the secret of an encrypted file. Unless the file was decrypted before, it tries
// the passphrase that is cached for the same owner, and then the passphrase file of the
// environment. It calls the prompt only if there is no such file.
func (f *File) unlock() (secret, error) {
	if s, known := f.recall(); known {
		return s, nil
	}
	asking.Lock()
	defer asking.Unlock()
	// Another goroutine may have decrypted the file while this one waited for the lock.
	s, known := f.recall()
	if known {
		return s, nil
	}
	if s, err := f.try(s.passphrase); err == nil {
		return s, nil
	}
	passphrase, from, err := passphraseFile(f.Path)
	if err == nil && from == "" {
		passphrase, err = ask(f.Path, false, PassphraseVariable+", or in the systemd credential "+
			credentialName)
	}
	if err == nil {
		// A passphrase from a file is tried as it is, and then without trailing blanks.
		if s, err = f.try(passphrase); err == errWrongPassphrase && from != "" {
			if s, err = f.try(trimBlanks(passphrase)); err == errWrongPassphrase {
				err = fmt.Errorf("%w in %s", err, from)
			}
		}
	}
	if err != nil {
		return secret{}, fmt.Errorf("%s: %w: %w", f.Path, ErrPassphrase, err)
	}
	return s, nil
}

// try decrypts the file with a passphrase. The caller holds asking.
func (f *File) try(passphrase string) (secret, error) {
	if err := process.failed[attempt{f.pem, passphrase}]; err != nil {
		return secret{}, err
	}
	key, err := f.decrypt(passphrase)
	if err != nil {
		process.failed[attempt{f.pem, passphrase}] = err
		return secret{}, err
	}
	process.Lock()
	defer process.Unlock()
	f.remember(secret{key, passphrase})
	return secret{key, passphrase}, nil
}

// newPassphrase returns the passphrase to encrypt a key file with. It comes from
// NewPassphraseVariable, or else from the prompt. Unless it replaces an existing passphrase, the
// file from which the passphrase will later be read is tried before the prompt.
func newPassphrase(path string, replaces bool) (passphrase string, err error) {
	asking.Lock()
	defer asking.Unlock()
	from := os.Getenv(NewPassphraseVariable)
	if from != "" {
		passphrase, err = readPassphrase(from)
	} else if !replaces {
		passphrase, from, err = passphraseFile(path)
	}
	if passphrase = trimBlanks(passphrase); err == nil && from == "" {
		passphrase, err = ask(path, true, NewPassphraseVariable)
	}
	if err == nil && (passphrase == "" || len(passphrase) > passphraseBytesMax) {
		err = fmt.Errorf("the new passphrase has %d bytes, want 1 to %d", len(passphrase),
			passphraseBytesMax)
	}
	if err != nil {
		return "", fmt.Errorf("encrypt %s: %w", path, err)
	}
	return passphrase, nil
}

// trimBlanks removes the invisible trailing characters that an editor, or echo on Windows,
// leaves at the end of a file.
func trimBlanks(passphrase string) string { return strings.TrimRight(passphrase, " \t\r\n") }

// ask calls the prompt. Its error names alternative as another source of the passphrase. The
// caller holds asking.
func ask(path string, isNew bool, alternative string) (passphrase string, err error) {
	err = errors.New("no passphrase is given")
	if process.prompt != nil {
		passphrase, err = process.prompt(path, isNew)
	}
	if err != nil {
		return "", fmt.Errorf("%w; put it in a file named by %s", err, alternative)
	}
	return passphrase, nil
}

// passphraseFile returns the passphrase that the environment has for a key file, and the path
// from which it was read; from is "" if there is none. It tries the systemd credential of the
// key's owner, then the general credential, and then PassphraseVariable. The caller holds
// asking.
func passphraseFile(path string) (passphrase, from string, err error) {
	if dir := os.Getenv(credentialsVariable); dir != "" {
		for _, name := range []string{credentialName + "." + owner(path), credentialName} {
			from = filepath.Join(dir, name)
			if passphrase, err = readPassphrase(from); !errors.Is(err, fs.ErrNotExist) {
				return passphrase, from, err
			}
		}
	}
	if from = os.Getenv(PassphraseVariable); from == "" {
		return "", "", nil
	}
	passphrase, err = readPassphrase(from)
	return passphrase, from, err
}

// readPassphrase reads a passphrase from a file, which may be a pipe. The caller holds asking.
func readPassphrase(path string) (string, error) {
	if passphrase, ok := process.pipes[path]; ok {
		return passphrase, nil
	}
	file, err := os.Open(path)
	if err != nil {
		return "", fmt.Errorf("read the passphrase: %w", err)
	}
	defer file.Close()
	const fileBytesMax = 8 * passphraseBytesMax // allows for any encoding and for line ends
	data, err := io.ReadAll(io.LimitReader(file, fileBytesMax+1))
	if err != nil {
		return "", fmt.Errorf("read the passphrase: %w", err)
	}
	passphrase, err := textfile.Secret(data)
	if n := len(trimBlanks(passphrase)); err == nil &&
		(n == 0 || n > passphraseBytesMax || len(data) > fileBytesMax) {
		err = fmt.Errorf("want a passphrase of 1 to %d bytes", passphraseBytesMax)
	}
	if err != nil {
		return "", fmt.Errorf("%s: %w", path, err)
	}
	if info, err := file.Stat(); err == nil && !info.Mode().IsRegular() {
		process.pipes[path] = passphrase
	}
	return passphrase, nil
}
