package cometbft

import (
	"errors"
	"fmt"
	"log/slog"
	"strings"
	"testing"

	"github.com/cometbft/cometbft/crypto/ed25519"
	"github.com/cometbft/cometbft/libs/log"
	sm "github.com/cometbft/cometbft/state"
	"github.com/cometbft/cometbft/types"
)

// The error is CometBFT's own, so an upgrade that rewords it fails here.
func TestWrongStateNamesReset(t *testing.T) {
	key := ed25519.GenPrivKey().PubKey()
	state, err := sm.MakeGenesisState(&types.GenesisDoc{
		ChainID: "books", Validators: []types.GenesisValidator{{PubKey: key, Power: 1}},
	})
	if err != nil {
		t.Fatal(err)
	}
	block, err := state.MakeBlock(1, nil, &types.Commit{}, nil, key.Address())
	if err != nil {
		t.Fatal(err)
	}
	state.AppHash = []byte{1}
	executor := sm.NewBlockExecutor(nil, log.NewNopLogger(), nil, nil, sm.EmptyEvidencePool{}, nil)
	wrong := executor.ValidateBlock(state, block)

	n := &Node{home: "node3/comet", ended: make(chan struct{})}
	n.chain = &beginning{}
	events := logger{slog.New(slog.DiscardHandler), n.Fail}
	events.Error(invalidSyncedBlock, "err", errors.New("a peer's text: "+wrong.Error()))
	if err := n.Err(); err != nil {
		t.Fatalf("a peer has stopped the node: %v", err)
	}
	events.Error(invalidSyncedBlock, "err", fmt.Errorf("validate block: %w", wrong))
	if err := n.Err(); err == nil || !strings.Contains(err.Error(), "`juno-comet reset node3`") {
		t.Errorf("got %v, want the remedy", err)
	}
}
