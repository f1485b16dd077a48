package node

import (
	"errors"
	"os"
	"path/filepath"
	"testing"

	"juno"
	"juno/cluster/consensus"
	"juno/internal/directory/lineage"
)

// A primary that is fenced while it runs must refuse key changes and the administrators' orders as
// it refuses commands. They would be acknowledged, but the new primary would never have them.
func TestFencedLedgerChangesNoKey(t *testing.T) {
	archive, ctx := t.TempDir(), t.Context()
	t.Setenv("JUNO_ARCHIVE", archive)
	l := open(t, newLedger(t, false, "bank", "alice"))
	must(t, l, "bank", "CreateAccount a")
	bank, errBank := l.Client("bank")
	alice, errAlice := l.Client("alice")

	name := l.cluster.String() + "/fence-" + lineage.Draw(2, true).String()
	signature, path := l.key.Sign([]byte("juno fence 1\n"+name)), filepath.Join(archive, name)
	err := errors.Join(errBank, errAlice, os.MkdirAll(filepath.Dir(path), 0o700),
		os.WriteFile(path, signature[:], 0o600))
	if err != nil {
		t.Fatal(err)
	}
	l.guard.Check(ctx)
	fenced, last, key := l.guard.CheckWrite(), l.log.wal().LastIndex(), bank.KeyID()
	if fenced == nil {
		t.Fatal("the ledger is not fenced")
	}

	if _, err := bank.Register(ctx, "carol", juno.RoleClient); !errors.Is(err, fenced) {
		t.Errorf("Register: got %v, want %v", err, fenced)
	}
	if _, err := bank.Revoke(ctx, alice.KeyID()); !errors.Is(err, fenced) {
		t.Errorf("Revoke: got %v, want %v", err, fenced)
	}
	if _, err := bank.Rotate(ctx); !errors.Is(err, fenced) {
		t.Errorf("Rotate: got %v, want %v", err, fenced)
	}
	halt := &juno.ModeChange{Halted: true, Nonce: 1}
	halt.Approve(l.key, l.cluster)
	if err := l.Halt(halt); !errors.Is(err, fenced) {
		t.Errorf("Halt: got %v, want %v", err, fenced)
	}
	if err := l.Revolution(&consensus.Revolution{}); !errors.Is(err, fenced) {
		t.Errorf("Revolution: got %v, want %v", err, fenced)
	}
	if got := l.log.wal().LastIndex(); got != last {
		t.Errorf("the log ends with entry %d, want %d", got, last)
	}
	if got, err := l.dir.ClientPublic("bank"); err != nil || got.ID() != key {
		t.Errorf("the key file of bank has %s, %v; want %s", got.ID(), err, key)
	}
}
