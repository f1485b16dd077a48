package juno

import (
	"crypto"
	"crypto/ecdsa"
	"crypto/ed25519"
	"errors"
	"fmt"
	"io"
	"strings"
	"testing"
)

// funcSigner is a crypto.Signer made of its two answers.
type funcSigner struct {
	public crypto.PublicKey
	sign   func(message []byte) ([]byte, error)
}

func (s funcSigner) Public() crypto.PublicKey { return s.public }

func (s funcSigner) Sign(_ io.Reader, m []byte, _ crypto.SignerOpts) ([]byte, error) {
	return s.sign(m)
}

func TestSignerKeySignsLikeItsSeed(t *testing.T) {
	seed := [SeedBytes]byte{7}
	want := NewPrivateKey(seed)
	key, err := NewSignerKey(ed25519.NewKeyFromSeed(seed[:]))
	if err != nil || !key.External() || want.External() || key.Public() != want.Public() {
		t.Fatalf("%v, %v", key, err)
	}
	var got Signature
	err = key.Try(func(k PrivateKey) { got = k.Sign([]byte("m")) })
	if err != nil || got != want.Sign([]byte("m")) {
		t.Errorf("signature %x, %v", got, err)
	}
	if text := fmt.Sprintf("%x", key); text != want.String() {
		t.Errorf("prints as %s", text)
	}
}

func TestSignerKeyNeedsAnEd25519Key(t *testing.T) {
	for i, s := range []crypto.Signer{
		nil,
		funcSigner{},
		funcSigner{public: &ecdsa.PublicKey{}},
		funcSigner{public: ed25519.PublicKey{1}},
		funcSigner{public: make(ed25519.PublicKey, PublicKeyBytes)}, // of small order
	} {
		if _, err := NewSignerKey(s); err == nil {
			t.Errorf("signer %d is accepted", i)
		}
	}
}

func TestSignerFailures(t *testing.T) {
	private := ed25519.NewKeyFromSeed(make([]byte, SeedBytes))
	for _, c := range []struct {
		want string
		sign func([]byte) ([]byte, error)
	}{
		{"unplugged", func([]byte) ([]byte, error) { return nil, errors.New("unplugged") }},
		{"panicked", func([]byte) ([]byte, error) { panic("bug") }},
		{"invalid", func([]byte) ([]byte, error) { return []byte{1}, nil }},
		{"invalid", func(m []byte) ([]byte, error) {
			m[0]++
			return ed25519.Sign(private, m), nil
		}},
	} {
		calls := 0
		key, err := NewSignerKey(funcSigner{private.Public(), func(m []byte) ([]byte, error) {
			if calls++; calls == 1 {
				return c.sign(m)
			}
			return ed25519.Sign(private, m), nil
		}})
		if err != nil {
			t.Fatal(err)
		}
		var first, second Signature
		sign := func(k PrivateKey) { first, second = k.Sign([]byte("a")), k.Sign([]byte("b")) }
		err = key.Try(sign)
		if !errors.Is(err, ErrSigner) || !strings.Contains(err.Error(), c.want) || calls != 1 ||
			first != (Signature{}) || second != (Signature{}) {
			t.Errorf("%s: %v after %d calls, signatures %x, %x", c.want, err, calls, first, second)
		}
		if err := key.Try(sign); err != nil || !VerifySignature(key.Public(), []byte("b"), second) {
			t.Errorf("%s: the signer is back: %v", c.want, err)
		}
	}
}
