package keyfile

import (
	"crypto/ed25519"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"fmt"

	"golang.org/x/crypto/ssh"

	"juno"
)

// An encrypted key file is an OpenSSH private key (PROTOCOL.key), which ssh-add can load. Package
// ssh refuses a file that asks for more than 2,048 rounds of bcrypt.
const opensshHeader = "-----BEGIN OPENSSH PRIVATE KEY-----\n"

// parseOpenSSH reads an OpenSSH private key. One without a passphrase has the form Plain.
func (f *File) parseOpenSSH(text string) error {
	raw, err := ssh.ParseRawPrivateKey([]byte(text))
	if missing := (*ssh.PassphraseMissingError)(nil); errors.As(err, &missing) {
		f.Form, f.pem = Encrypted, text
		f.Public, err = fromSSHPublic(missing.PublicKey)
		return err
	}
	if err != nil {
		return errors.New("it is not a complete OpenSSH private key of type ssh-ed25519")
	}
	if f.key, err = fromSSHPrivate(raw); err != nil {
		return err
	}
	f.Form, f.Public = Plain, f.key.Public()
	return nil
}

func errKeyType(name string) error {
	return fmt.Errorf("the key is %s; Juno needs Ed25519 (ssh-keygen -t ed25519)", juno.Clean(name))
}

func fromSSHPublic(key ssh.PublicKey) (juno.PublicKey, error) {
	if key == nil {
		return juno.PublicKey{}, errKeyType("of an unknown type")
	}
	if key.Type() != ssh.KeyAlgoED25519 {
		return juno.PublicKey{}, errKeyType(key.Type())
	}
	parsed, err := ssh.ParsePublicKey(key.Marshal()) // an agent's key is an opaque blob
	if err != nil {
		return juno.PublicKey{}, err
	}
	public := juno.PublicKey(parsed.(ssh.CryptoPublicKey).CryptoPublicKey().(ed25519.PublicKey))
	return public, public.Check()
}

func fromSSHPrivate(raw any) (juno.PrivateKey, error) {
	private, ok := raw.(*ed25519.PrivateKey)
	if !ok {
		return juno.PrivateKey{}, errKeyType("of another type")
	}
	key := juno.NewPrivateKey([juno.SeedBytes]byte(private.Seed()))
	if key.Public() != juno.PublicKey((*private)[juno.SeedBytes:]) {
		return juno.PrivateKey{}, errHalves
	}
	return key, nil
}

// newEncrypted returns an encrypted file, which this process can then use without asking.
func newEncrypted(path string, s secret) (*File, error) {
	seed := s.key.Seed()
	block, err := ssh.MarshalPrivateKeyWithPassphrase(ed25519.NewKeyFromSeed(seed[:]),
		"juno key "+s.key.Public().ID().String(), []byte(s.passphrase))
	if err != nil {
		return nil, fmt.Errorf("encrypt %s: %w", path, err)
	}
	f, err := parse(path, pem.EncodeToMemory(block))
	if err == nil {
		process.Lock()
		defer process.Unlock()
		f.remember(s)
	}
	return f, err
}

// errWrongPassphrase is the error of decrypt for a passphrase that is not the file's.
var errWrongPassphrase = errors.New("wrong passphrase")

// decrypt returns the key of an encrypted file. The format has no message authentication code,
// so a changed key is detected by comparing it with the file's public key.
func (f *File) decrypt(passphrase string) (juno.PrivateKey, error) {
	raw, err := ssh.ParseRawPrivateKeyWithPassphrase([]byte(f.pem), []byte(passphrase))
	if passphrase == "" || errors.Is(err, x509.IncorrectPasswordError) {
		return juno.PrivateKey{}, errWrongPassphrase
	}
	if err != nil {
		return juno.PrivateKey{}, err
	}
	key, err := fromSSHPrivate(raw)
	if err != nil || key.Public() != f.Public {
		return juno.PrivateKey{}, fmt.Errorf("the file is damaged: %w", errHalves)
	}
	return key, nil
}
