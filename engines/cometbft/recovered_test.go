package cometbft

import (
	"strings"
	"testing"

	"juno"
	"juno/internal/node"
)

func TestRecoveredLedgerIsRefused(t *testing.T) {
	g := &juno.Genesis{Recoveries: make([]juno.Recovery, 1)}
	_, err := Engine(t.TempDir(), g, nil).Start(node.EngineOptions{})
	if err == nil || !strings.Contains(err.Error(), "recovered ledger") {
		t.Errorf("got %v", err)
	}
}
