package cometbft

import (
	"strings"
	"testing"

	"juno"
	"juno/embedded"
)

func TestRecoveredLedgerIsRefused(t *testing.T) {
	g := &juno.Genesis{Recoveries: make([]juno.Recovery, 1)}
	_, err := Engine(t.TempDir(), g, nil).Start(embedded.EngineOptions{})
	if err == nil || !strings.Contains(err.Error(), "recovered ledger") {
		t.Errorf("got %v", err)
	}
}
