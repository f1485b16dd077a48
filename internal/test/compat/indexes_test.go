package compat

import (
	"path/filepath"
	"slices"
	"testing"
)

// withIndexes are the releases that have the fixtures indexes, fences, losses, unfinished, tenants
// and units.
var withIndexes = releases[7:]

// The secondary indexes that a release stored agree with its log, and take further entries.
func TestStoredSecondaryIndexes(t *testing.T) {
	eachOf(t, withIndexes, func(t *testing.T, r release) {
		now, dir, want := current(t), r.unpack(t, "indexes"), r.facts(t).Indexes
		verifies(t, dir, want.Ledger, want.State) // This compares the indexes with the log.
		now.run(t, "verify", r.file("indexes-receipt.json"), "--against", dir, pinTo(t, dir))

		now.shell(t, []string{dir, "--as", "bank"}, `Void "late"`, `Reverse "c13"`,
			`Post ref "next" pending debit "cash" 9 USD, credit "shop:eu" 9 USD`)
		verifies(t, dir, want.Ledger, "")
		references := func(sql string) (all []any) {
			for _, row := range now.shell(t, []string{dir}, sql+" ORDER BY log_index")[0] {
				all = append(all, row["reference"])
			}
			return all
		}
		got := references(
			"SELECT reference FROM pending_entries WHERE target = 'shop:eu' AND state = 'pending'")
		if want := []any{"h100", "h120", "h240", "h260", "h280", "next"}; !slices.Equal(got, want) {
			t.Errorf("the open pending entries are %q, want %q", got, want)
		}
		got = references("SELECT reference FROM journal WHERE reversed_by IS NOT NULL")
		if want := []any{"c5", "c12", "c13"}; !slices.Equal(got, want) {
			t.Errorf("the reversed entries are %q, want %q", got, want)
		}
	})
}

// A restore that was killed under a release is no ledger yet, and ends when it is repeated.
func TestUnfinishedRestore(t *testing.T) {
	eachOf(t, withIndexes, func(t *testing.T, r release) {
		now, top, want := current(t), r.unpack(t, "unfinished"), r.facts(t).Unfinished
		target := filepath.Dir(onlyFile(t, top, "target/UNFINISHED"))
		now.refuses(t, "make it again", "shell", target, "-c", "SELECT 1")
		now.run(t, "restore", filepath.Join(top, "backup"), target)
		sameRows(t, []string{target}, r.expected(t, "unfinished-expected.json"))
		verifies(t, target, want.Ledger, want.State)
	})
}
