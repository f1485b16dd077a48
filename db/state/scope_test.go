package state

import (
	"strings"
	"testing"

	"juno"
)

func TestNobodyIsLimitedInAnOpenLedger(t *testing.T) {
	g := testGenesis(true)
	g.Contracts = juno.RulesJournal
	r := newLedgerOf(t, g).send("ops", `SetScope "bob" "bob"`)
	if r.Code != juno.CodeAuth || !strings.Contains(r.Message, "open ledger") {
		t.Errorf("%+v", r)
	}
}
