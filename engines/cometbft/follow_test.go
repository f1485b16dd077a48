package cometbft

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"juno"
	"juno/internal/node"
)

// An observer without a peer gets all blocks from one answer, and none without a valid commit.
func TestObserverFollows(t *testing.T) {
	_, path := newPair(t)
	copied := filepath.Join(t.TempDir(), "observer")
	if err := os.CopyFS(copied, os.DirFS(path)); err != nil {
		t.Fatal(err)
	}
	ledger, voter := runAlone(t, path, nil)
	bank, err := ledger.Client("bank")
	for i := 0; i < 3 && err == nil; i++ {
		_, err = bank.SubmitEach(t.Context(), []string{fmt.Sprint("CreateAccount a", i)},
			juno.Single, nil)
	}
	if err != nil {
		t.Fatal(err)
	}
	follows, observer := runAlone(t, copied, func(o *node.EngineOptions) {
		o.ID, o.Key, o.Keys = 2, juno.NewPrivateKey([juno.SeedBytes]byte{2}), nil
	})
	state, err := observer.stores.Load().states.Load()
	if err != nil {
		t.Fatal(err)
	}
	observer.comet.ConsensusReactor().SwitchToConsensus(state, false) // as after block sync

	blocks := newFollower(voter).answer(1)[1+8:]
	block, commit, err := decodeCommitted(juno.NewDecoder(blocks))
	if err != nil {
		t.Fatal(err)
	}
	if newFollower(voter).ingest(block, commit) == nil {
		t.Error("a validator takes a block")
	}
	commit.Signatures[0].Signature[0] ^= 1
	if newFollower(observer).ingest(block, commit) == nil {
		t.Fatal("a forged commit is taken")
	}
	for range 2 { // the gossip may have brought the same blocks
		if err := newFollower(observer).ingestAll(juno.NewDecoder(blocks)); err != nil {
			t.Fatal(err)
		}
	}
	if got, want := stateHash(t, follows), stateHash(t, ledger); got != want {
		t.Errorf("the observer has state %s, want %s", got, want)
	}
}

func FuzzDecodeCommitted(f *testing.F) {
	f.Add([]byte{2, 10, 0, 2, 8, 1})
	f.Fuzz(func(t *testing.T, b []byte) {
		block, commit, err := decodeCommitted(juno.NewDecoder(b))
		if err == nil && (block.ValidateBasic() != nil || commit.ValidateBasic() != nil) {
			t.Errorf("%x gives an invalid block or commit", b)
		}
	})
}
