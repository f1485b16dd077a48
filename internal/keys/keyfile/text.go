package keyfile

import (
	"encoding/hex"
	"errors"
	"fmt"
	"strings"

	"juno"
)

// A plain key file is three lines of text:
//
//	juno key 1
//	public 64 hexadecimal digits
//	secret 64 hexadecimal digits
//
// The file of an agent's key has agentLine in the place of the secret.
const (
	textHeader = "juno key 1\n"
	agentLine  = "signer ssh-agent"
)

// errHalves means that the private key of a file does not match its public key.
var errHalves = errors.New("the halves do not belong together")

func newPlain(path string, key juno.PrivateKey) (*File, error) {
	if key.External() {
		return nil, fmt.Errorf("write %s: an external signer does not reveal its key", path)
	}
	return newText(path, key.Public(), fmt.Sprintf("secret %x", key.Seed()))
}

func newText(path string, public juno.PublicKey, lastLine string) (*File, error) {
	return parse(path, fmt.Appendf(nil, "%spublic %s\n%s\n", textHeader, public, lastLine))
}

func (f *File) parseText(text string) error {
	rest, ok := strings.CutPrefix(text, textHeader)
	if !ok {
		return fmt.Errorf("want %q on the first line, or an OpenSSH private key",
			strings.TrimSpace(textHeader))
	}
	first, last, _ := strings.Cut(strings.TrimSuffix(rest, "\n"), "\n")
	public, hasPublic := hexField(first, "public ")
	seed, hasSeed := hexField(last, "secret ")
	f.Public = public
	switch {
	case hasPublic && last == agentLine:
		f.Form = Agent
		return f.Public.Check()
	case !hasPublic || !hasSeed:
		return errors.New("want a public and a secret line")
	}
	if f.Form, f.key = Plain, juno.NewPrivateKey(seed); f.key.Public() != f.Public {
		return errHalves
	}
	return nil
}

// hexField parses a line that is a name and 32 bytes in hexadecimal.
func hexField(line, name string) (value [32]byte, ok bool) {
	digits, ok := strings.CutPrefix(line, name)
	b, err := hex.DecodeString(digits)
	copy(value[:], b)
	return value, ok && err == nil && len(b) == len(value)
}
