package db

import (
	"fmt"
	"slices"
	"testing"

	"juno"
)

// newAtomicWriter is newBookWriter under juno.RulesAtomic, with USD and the accounts bank, a and b.
func newAtomicWriter() *writer {
	w := newBookWriter()
	w.genesis.Contracts = juno.RulesAtomic
	w.log = newMemoryLog(juno.Pos{Hash: w.genesis.ID()})
	w.text("CreateCurrency USD 2")
	w.text(`Group { Open "bank" floor none; Open "a"; Open "b" }`)
	return w
}

func TestTrialOfPreconditions(t *testing.T) {
	w := newAtomicWriter()
	changed := w.text("transfer(bank->a, 1 USD)").Index
	w.text("ObserveAccounts")
	w.commit()
	l := mustOpen(t, w.options(t.TempDir()))
	mustApply(t, l, w.log.entries...)
	for range 2 {
		e := mustEngine(t, l)
		try := func(column, format string, args ...any) string {
			return query(t, e, fmt.Sprintf("SELECT %s FROM trial WHERE signers = 'alice' AND "+
				"command = '%s' AND what = 'status'", column, fmt.Sprintf(format, args...)))[0]
		}
		const pinned = `Group expect moves "%s" { Do "transfer(a->b, %s USD)" }`
		moves := try("moves", `(transfer! "a" "b" "USD" 1)`)
		got := []string{
			try("item", "Group expect unchanged since %d { }", changed),
			try("item", "Group expect unchanged since %d { }", changed-1),
			try("item", pinned, moves, "1"), try("item", pinned, moves, "0.99"),
		}
		if want := []string{"applied", "refused", "applied", "refused"}; !slices.Equal(got, want) {
			t.Errorf("got %q, want %q", got, want)
		}
		l = restart(t, l, false)
	}
}
