package script

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"regexp"

	"juno"
	"juno/db/hopper"
)

// private returns the private key of a name. Anybody can compute it, so it is only for tests.
func private(name string) juno.PrivateKey {
	return juno.NewPrivateKey(sha256.Sum256([]byte("juno/hopper/test key\x00" + name)))
}

func keyOf(name string) hopper.Key { return hopper.Key(private(name).Public()) }

// named is the pattern for the end of a sign form: a name, a quoted text and a parenthesis.
const named = `([a-zA-Z0-9-]+)[ \t\r\n]+("(?:[^"\\]|\\.)*")[ \t\r\n]*\)`

var (
	keyName = regexp.MustCompile(`\$[a-zA-Z0-9-]+`)
	// signForm is &sign(name "text") or (sign $name "text").
	signForm = regexp.MustCompile(`&sign\(` + named + `|\(sign[ \t\r\n]+\$` + named)
)

// expand replaces each $name in text with its key, and each sign form with its signature.
func (s *session) expand(source, text string) (string, error) {
	for _, name := range keyName.FindAllString(text, -1) {
		if err := s.meet(name[1:]); err != nil {
			return "", fmt.Errorf("%s: %s: %w", source, name, err)
		}
	}
	var failed error
	text = signForm.ReplaceAllStringFunc(text, func(form string) string {
		parts := signForm.FindStringSubmatch(form)
		// Only one of the pattern's two alternatives has matched, and the groups of the other are
		// empty.
		name, quoted := parts[1]+parts[3], parts[2]+parts[4]
		forms, err := hopper.Read(source, s.withKeys(quoted))
		if err != nil || len(forms) != 1 {
			failed = fmt.Errorf("%s: %s: want a text to sign: %w", source, form, err)
			return form
		}
		signature := private(name).Sign(hopper.SignedMessage(forms[0].Value))
		return "0h" + hex.EncodeToString(signature[:])
	})
	return s.withKeys(text), failed
}

// meet looks up the signer that a name stands for, and records it in s.keys and s.signers. Without
// Runner.Signer, each name is a client with a test key, and "ops" is an operator.
func (s *session) meet(name string) error {
	if _, ok := s.keys[name]; ok {
		return nil
	}
	signer := hopper.Signer{Key: keyOf(name), Client: name, Operator: name == "ops"}
	if s.Signer != nil {
		var err error
		if signer, err = s.Signer(name); err != nil {
			return err
		}
	}
	s.keys[name], s.signers[signer.Key] = signer.Key, signer
	return nil
}

// withKeys replaces each $name in text with its key. meet must have been called for these names.
func (s *session) withKeys(text string) string {
	return keyName.ReplaceAllStringFunc(text, func(name string) string {
		return s.keys[name[1:]].String()
	})
}

var keyText = regexp.MustCompile(`k:[0-9a-f]{64}`)

// written undoes the replacement of names by keys in a line. It returns the line with the names,
// and the corresponding column. Sign forms stay replaced by their signatures.
func (s *session) written(line string, column int) (string, int) {
	before := line[:min(max(column-1, 0), len(line))]
	names := func(text string) string {
		return keyText.ReplaceAllStringFunc(text, func(key string) string {
			for name, k := range s.keys { // order: a key has one name
				if k.String() == key {
					return "$" + name
				}
			}
			return key
		})
	}
	return names(line), column - len(before) + len(names(before))
}
