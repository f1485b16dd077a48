package db

import (
	"strings"
	"testing"

	"juno/db/internal/books"
	"juno/db/sql"
	"juno/internal/bench/audit"
)

func TestJoinsAvoidProducts(t *testing.T) {
	l, _, _ := countedLedger(t, auditBooks(0, 30))
	e := newComparedEngines(t, l, eagerLimits)
	const (
		refunds = "journal j LEFT JOIN journal o ON o.log_index = j.reverses"
		key     = " p.reference = coalesce(o.reference, j.reference) " +
			"AND p.account = 'liabilities:tax'"
	)
	for from, want := range map[string]string{
		refunds + " JOIN postings p ON" + key:                          "SCAN p (reference=",
		"postings p, " + refunds + " WHERE" + key:                      "SCAN p (reference=",
		"journal j RIGHT JOIN postings p ON p.log_index < j.log_index": "RANGE JOIN",
	} {
		text := "SELECT j.log_index, p.log_index FROM " + from
		plan := strings.Join(query(t, e.fast, "EXPLAIN "+text), "\n")
		if !strings.Contains(plan, want) {
			t.Errorf("%s: the plan lacks %q:\n%s", text, want, plan)
		}
		if err := e.check(t.Context(), t, text, ""); err != nil {
			t.Errorf("%s: %v", text, err)
		}
	}
}

func (v countedView) AccountChangesFor(
	s sql.AccountChangeScan, wanted books.ChangeScan,
) (sql.Cursor[sql.AccountChangeRow], error) {
	v.counts.scans++
	return v.View.AccountChangesFor(s, wanted)
}

// The hash table must return an entry's currencies in the order of a lookup.
func TestHistoryIsHashedByName(t *testing.T) {
	w := auditBooks(0, 100)
	for _, text := range audit.JoinedCommands() {
		w.text("%s", text)
	}
	l, _, _ := countedLedger(t, w)
	counts, e := &countedViews{Ledger: l}, newComparedEngines(t, l, eagerLimits)
	e.fast = mustEngine(t, counts)
	const text = "SELECT h.* FROM transfers t CROSS JOIN accounts_history h " +
		"WHERE h.name = t.source AND h.log_index >= t.log_index"
	err := e.check(t.Context(), t, text, "")
	if err != nil || counts.scans == 0 || counts.scans > 20 {
		t.Errorf("%d scans, %v", counts.scans, err)
	}
}
