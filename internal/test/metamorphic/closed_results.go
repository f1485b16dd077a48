package metamorphic

import (
	"bytes"
	"cmp"
	"encoding/csv"
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"juno/internal/books/handover"
	outcome "juno/internal/query/known"
)

// checkResults requires that the packages' income statements, with the changes that a verifier
// reports, give the ledger's.
func (w *world) checkResults(paths []string) {
	w.catchUp()
	chain := must(handover.VerifyChain(w.ctx, paths, handover.Checks{Against: w.nodes[0]}))
	w.checkKnown(chain)
	for _, r := range chain {
		text := fmt.Sprintf("SELECT currency, total FROM income_statement('%s', '%s') "+
			"WHERE section = 'net income' AND total <> 0", r.From, r.To)
		staysClosed.compare("the ledger", observation{text: w.ask(text)}, "the packages",
			observation{text: normalize(amendedIncome(r))})
	}
}

// amendedIncome returns the rows of a package's net income after the reported changes.
func amendedIncome(r *handover.Report) []string {
	file := must(os.ReadFile(filepath.Join(r.Path, "income_statement.csv")))
	totals := map[string]string{}
	for _, row := range must(csv.NewReader(bytes.NewReader(file)).ReadAll()) {
		if row[0] == "net income" {
			totals[row[2]] = row[4]
		}
	}
	for _, c := range r.Changed {
		if c.Converted || c.From == "" {
			continue
		}
		if was := cmp.Or(totals[c.Currency], "0"); was != c.Was {
			staysClosed.failf("%s, but the package has %s", c, was)
		}
		totals[c.Currency] = c.Now
	}
	table := []byte("currency,total\n")
	for currency, total := range totals {
		if total != "0" {
			table = fmt.Appendf(table, "%s,%s\n", currency, total)
		}
	}
	return csvRows(table, nil)
}

// checkKnown requires that no entry of the ledger contradicts its packages, and that they prove no
// other.
func (w *world) checkKnown(chain handover.Chain) {
	ledger := w.nodes[0]
	for index := ledger.FirstEntry(); index <= ledger.Head().Index; index++ {
		at := must(ledger.Position(index))
		if err := chain.Known(at); err != nil && !errors.Is(err, outcome.ErrUndecided) {
			staysClosed.failf("honest packages: %v", err)
		}
		at.Hash[0] ^= 1
		if chain.Known(at) == nil {
			staysClosed.failf("the packages prove the false entry %s", at)
		}
	}
}
