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
// The public key is there for people, and is checked against the secret.
const plainHeader = "juno key 1\n"

func plainText(key juno.PrivateKey) []byte {
	return fmt.Appendf(nil, "%spublic %s\nsecret %x\n", plainHeader, key.Public(), key.Seed())
}

func (f *File) parsePlain(text string) error {
	rest, ok := strings.CutPrefix(text, plainHeader)
	if !ok {
		return fmt.Errorf("want %q on the first line", strings.TrimSpace(plainHeader))
	}
	public, rest, ok1 := strings.Cut(rest, "\n")
	secret, rest, ok2 := strings.Cut(rest, "\n")
	public, ok3 := strings.CutPrefix(public, "public ")
	secret, ok4 := strings.CutPrefix(secret, "secret ")
	b, err := hex.DecodeString(secret)
	if !ok1 || !ok2 || !ok3 || !ok4 || rest != "" || err != nil || len(b) != juno.SeedBytes {
		return errors.New("want a public and a secret line")
	}
	f.key = juno.NewPrivateKey([juno.SeedBytes]byte(b))
	if f.Public = f.key.Public(); f.Public.String() != public {
		return errors.New("the halves do not belong together")
	}
	return nil
}
