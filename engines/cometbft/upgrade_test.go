package cometbft

import (
	"math/rand/v2"
	"testing"

	"juno"
	"juno/datadir"
	"juno/internal/node"
	"juno/internal/sys/vfs"
	"juno/internal/test/oldrules"
	"juno/wal"
)

// An upgrade has the same effect on both engines, and fences the log of this one too.
func TestUpgradeOnBothEngines(t *testing.T) {
	one, other := newPairWith(t, datadir.Options{Clients: []string{"bank", "alice", "bob"}})
	for _, path := range []string{one, other} {
		if err := oldrules.Set(path, juno.ContractsVersion); err != nil {
			t.Fatal(err)
		}
	}
	said := newJournal()
	own, err := node.Open(one, node.Options{Answer: said.add})
	if err != nil {
		t.Fatal(err)
	}
	defer own.Close()
	comet := drive(t, other, nil)
	said.take(own)
	bank, err := own.Client("bank")
	if err != nil {
		t.Fatal(err)
	}
	open := func(want juno.Code) {
		t.Helper()
		o, err := bank.SubmitEach(t.Context(), []string{`Open "a" floor none`}, juno.Single, nil)
		if err != nil || o[0].Err != nil || o[0].Result.Code != want {
			t.Fatalf("%+v, %v, want code %q", o, err, want)
		}
	}
	open(juno.CodeLanguage)
	key, err := own.Directory().NodeKey()
	if err != nil {
		t.Fatal(err)
	}
	change := juno.ModeChange{Rules: juno.RulesJournal, Nonce: 1}
	change.Approve(key, own.Directory().Genesis.ID())
	o, err := own.Propose(t.Context(), juno.EntryMode, change.Payload())
	if err != nil || o.Err != nil {
		t.Fatal(err, o.Err)
	}
	open("")
	repeat(t, said, own, comet, rand.New(rand.NewPCG(*seed, 0)))
	if got, want := stateHash(t, comet.Ledger), stateHash(t, own); got != want {
		t.Errorf("state %s, want %s", got, want)
	}
	if err := comet.Close(); err != nil {
		t.Fatal(err)
	}
	log, err := wal.OpenReadOnly(wal.Options{FS: vfs.OS{}, Dir: comet.Directory().LogPath()})
	if err != nil {
		t.Fatal(err)
	}
	defer log.Close()
	if !log.Fenced() {
		t.Error("the log is not fenced")
	}
}
