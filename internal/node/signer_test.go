package node

import (
	"crypto"
	"crypto/ed25519"
	"errors"
	"io"
	"os"
	"slices"
	"sync/atomic"
	"testing"

	"juno"
)

// faultySigner returns invalid signatures while it is broken.
type faultySigner struct {
	ed25519.PrivateKey
	broken atomic.Bool
}

func (s *faultySigner) Sign(r io.Reader, m []byte, o crypto.SignerOpts) ([]byte, error) {
	if s.broken.Load() {
		m = nil
	}
	return s.PrivateKey.Sign(r, m, o)
}

func TestClientWithAnExternalKey(t *testing.T) {
	ctx, path := t.Context(), newLedger(t, false, "bank")
	l := open(t, path)
	own, err := l.dir.ClientKey("bank")
	if err = errors.Join(err, os.Remove(keyPath(path, "bank"))); err != nil {
		t.Fatal(err)
	}
	seed := own.Seed()
	signer := &faultySigner{PrivateKey: ed25519.NewKeyFromSeed(seed[:])}
	key, err := juno.NewSignerKey(signer)
	if err != nil {
		t.Fatal(err)
	}
	for _, key := range []juno.PrivateKey{l.key, juno.NewPrivateKey([32]byte{1})} {
		if _, err := l.ClientWithKey(key); !errors.Is(err, juno.ErrUnknownKey) {
			t.Errorf("a key that is no client's: %v", err)
		}
	}
	bank, err := l.ClientWithKey(key)
	if err != nil || bank.Name() != "bank" {
		t.Fatal(err)
	}
	must(t, l, "bank", "CreateAccount a")
	head := l.Head()
	failed := func(what string, err error) {
		t.Helper()
		if !errors.Is(err, juno.ErrSigner) || errors.Is(err, juno.ErrUnknown) {
			t.Errorf("%s: %v", what, err)
		}
	}
	signer.broken.Store(true)
	for _, mode := range []juno.Mode{juno.Single, juno.Batch} {
		outcomes, err := bank.SubmitEach(ctx, slices.Repeat([]string{"CreateAccount b"}, 40),
			mode, nil)
		if err != nil || len(outcomes) != 40 {
			t.Fatal(err)
		}
		for _, o := range outcomes {
			failed("submit", o.Err)
		}
	}
	_, err = bank.Register(ctx, "carol", juno.RoleClient)
	failed("register", err)
	_, err = bank.Revoke(ctx, bank.KeyID())
	failed("revoke", err)
	c := juno.Command{Language: juno.CommandLanguage("CreateAccount b"), Text: "b", Request: 999}
	c.Sign(key, l.cluster)
	_, err = bank.SubmitSigned(ctx, juno.EntryCommand, c.Payload())
	failed("a command whose failure nobody has looked for", err)

	signer.broken.Store(false)
	if _, err := bank.Rotate(ctx); err == nil {
		t.Error("an external key was replaced by a plain file")
	}
	if pending, err := l.dir.PendingNames(); len(pending) > 0 || err != nil || l.Head() != head {
		t.Errorf("keys of %v are left, head %v, was %v: %v", pending, l.Head(), head, err)
	}
	must(t, l, "bank", "CreateAccount b")
}
