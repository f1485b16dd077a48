package node

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"juno"
	"juno/internal/test/testenv"
)

// TestExpensiveBatchesAreExecutedInOrder sends more than the budget of a batch allows: cheap
// programs first, so that the client takes the batch for larger than the ledger will have it.
func TestExpensiveBatchesAreExecutedInOrder(t *testing.T) {
	testenv.Slow(t)
	l := open(t, newLedger(t, false, "bank", "eve"))
	const burn = "(len (map (lambda (i) (len (range 0 1000))) (range 0 12)))"
	texts := slices.Repeat([]string{"(+ 1 1)"}, 30)
	for i := range 90 {
		texts = append(texts, fmt.Sprintf("(do %s %d)", burn, i))
	}
	eve, err := l.Client("eve")
	if err != nil {
		t.Fatal(err)
	}
	chosen, err := eve.SubmitEachAt(t.Context(), 1, texts, juno.Batch, nil)
	if err != nil {
		t.Fatal(err)
	}
	automatic := submitTexts(t, l, "eve", juno.Batch, texts...)
	for _, outcomes := range [][]juno.Outcome{chosen, automatic} {
		gas := uint64(0)
		for i, o := range outcomes {
			if o.Result.Status != juno.StatusOK || i > 0 && o.Index <= outcomes[i-1].Index ||
				i >= 30 && o.Result.Value != fmt.Sprint(i-30) {
				t.Fatalf("command %d: %+v", i, o)
			}
			gas += o.Result.Gas
		}
		if gas < 3_000_000 {
			t.Fatalf("the commands used %d gas, which is too little for this test", gas)
		}
	}
	got := query(t, l, "SELECT count(*) FROM commands WHERE status = 'applied' "+
		"AND request_id > 120 AND body LIKE '(do%'")
	if want := "90\n"; got != want {
		t.Errorf("expensive commands that were executed: %q, want %s", got, want)
	}
}

func TestQuotaSurvivesARestartAndShowsInSQL(t *testing.T) {
	path := newLedger(t, false, "bank", "eve")
	l := open(t, path)
	must(t, l, "bank", `SetQuota "eve" 1 KiB`)
	long := `Open "a" tag "note" "` + strings.Repeat("x", 1000) + `"`
	if o := submitTexts(t, l, "eve", juno.Single, long)[0]; o.Result.Code != juno.CodeQuota {
		t.Fatalf("beyond the quota: %+v", o)
	}
	if err := l.Close(); err != nil {
		t.Fatal(err)
	}
	l = open(t, path)
	if !l.db().OverQuota("eve") || l.db().OverQuota("bank") {
		t.Error("after a restart the ledger does not know who is over a quota")
	}
	got := query(t, l, "SELECT name FROM settings WHERE name LIKE 'quota%' AND "+
		"CAST(value AS INTEGER) BETWEEN 1024 AND 2000")
	if want := "quota_bytes/eve\nquota_used_bytes/eve\n"; got != want {
		t.Errorf("settings: %q, want %q", got, want)
	}
	must(t, l, "bank", `SetQuota "eve" 1 MiB`)
	must(t, l, "eve", long)
}
