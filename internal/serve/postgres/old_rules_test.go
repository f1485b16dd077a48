package postgres

import (
	"fmt"
	"strings"
	"testing"

	"juno"
	"juno/internal/test/oldrules"
)

func TestOldRulesTakeOnlyCommandTexts(t *testing.T) {
	const call = "CALL transfer!('alice', 'bob', 'USD', 1)"
	for _, rules := range []uint8{juno.ContractsVersion, juno.RulesJournal, juno.RulesHold} {
		ledger := openUnder(t, rules)
		alice, err := ledger.Client("alice")
		if err != nil {
			t.Fatal(err)
		}
		address := listen(t, ledger, Options{Sign: alice})
		conn, before := connect(t, address), ledger.Head()
		refused := fmt.Sprintf("…0A000 the ledger has rules version %d, … juno upgrade\n", rules)
		for _, text := range []string{
			"PAY <1>", "PAY <1>, <99>", "BEGIN; PAY <1>", "BEGIN; " + call, call + "; " + call,
			"INSERT INTO accounts (name) VALUES ('c')",
			"BEGIN; SET LOCAL juno.transactions = immediate; PAY <1>",
		} {
			wantAnswer(t, conn, text, refused)
			simple(t, conn, "ROLLBACK")
		}
		_, err = conn.PgConn().CopyFrom(t.Context(), strings.NewReader("alice,bob,1,USD\n"),
			"COPY transfers (source, target, amount, currency) FROM STDIN csv")
		if got := stateOf(err); got != "0A000" {
			t.Errorf("COPY: %v, want 0A000", err)
		}
		if after := ledger.Head(); after != before {
			t.Errorf("the log went from entry %d to %d", before.Index, after.Index)
		}
		wantAnswer(t, conn, "BEGIN ISOLATION LEVEL SERIALIZABLE; BALANCE; COMMIT",
			"BEGIN\n87.5\nSELECT 1\nCOMMIT\n")

		// A command text pays in both protocols, also while another session holds a lock.
		locker := connect(t, address)
		wantAnswer(t, locker, "BEGIN; SELECT 1 FROM accounts WHERE name = 'sys:fees' FOR UPDATE",
			"BEGIN\n…SELECT …")
		wantAnswer(t, conn, call, "CALL\n")
		result := conn.PgConn().ExecParams(t.Context(), "CALL CreateAccount d", nil, nil, nil, nil)
		if err := result.Read().Err; err != nil {
			t.Error(err)
		}
		wantAnswer(t, locker, "COMMIT", "COMMIT\n")

		if err := oldrules.Upgrade(t.Context(), ledger); err != nil {
			t.Fatal(err)
		}
		wantAnswer(t, conn, "BEGIN; PAY <1>; ROLLBACK; PAY <2>; BALANCE", "…84.5\nSELECT 1\n")
	}
}
