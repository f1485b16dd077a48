package metamorphic

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"juno"
	"juno/datadir"
	"juno/internal/access/scope"
	"juno/internal/serve/backend"
)

// limitedPrefix makes a query one of the limited reader.
const limitedPrefix = "SET STATEMENT scope = '" + limitedScope + "' FOR "

// observeLimited returns every table as the limited reader sees it, and requires that no column has
// a hidden text. Tables that differ between two ledgers of one configuration are only searched.
func (w *world) observeLimited() observation {
	o := observation{}
	for _, s := range w.sources(perNode) {
		if strings.Contains(s.Name, ".") { // the contract is outside the scope
			continue
		}
		text := limitedPrefix + s.scan(perGrouping)
		rows, lacks, err := w.query(w.nodes[0], juno.Query{Text: text})
		if !lacks && !errors.Is(err, scope.ErrForbidden) {
			check(err)
		}
		for _, row := range rows {
			if strings.Contains(row, w.secret) {
				hiddenData.failf("%s\nshows %s", text, row)
			}
		}
		if s.same <= perGrouping {
			o[text] = rows
		}
	}
	for _, text := range columnQueries {
		// A reader without a limit keeps cells, which the limited one must not get. Its own last
		// run reads the cells that its second has kept.
		for _, prefix := range []string{"", "", limitedPrefix, limitedPrefix, limitedPrefix} {
			rows, _, err := w.query(w.nodes[0], juno.Query{Text: prefix + text})
			o[text] = append(rows, fmt.Sprint(err))
		}
	}
	return o
}

// checkLimitedBlocks requires that the limited reader gets the same rows from column blocks as from
// the log. Another process reads the log, because it has the usual thresholds.
func (w *world) checkLimitedBlocks() {
	all := scans(w.sources(perLedger), perLedger)
	var queries []string
	for _, text := range slices.Concat(all, columnQueries) {
		// Some tables are outside the scope, and observeLimited reports every other error.
		if _, _, err := w.query(w.nodes[0], juno.Query{Text: limitedPrefix + text}); err == nil {
			queries = append(queries, limitedPrefix+text)
		}
	}
	got := must(runShell(w, operator, queries))
	w.whileStopped(w.nodes[0], func() {
		for i, want := range must(runProgram(w, operator, queries)) {
			scoped.compare("the log", observation{queries[i]: want},
				"column blocks", observation{queries[i]: got[i]})
		}
	})
}

// checkGuest requires that a node shows the guest's key the balances in its scope, and no others.
func (w *world) checkGuest(n *instance) {
	key := must(must(datadir.Open(w.home)).ClientPublic(guest))
	w.checkGuestBalances(n.path, keyReader{n, key.ID()})
}

func (w *world) checkGuestBalances(name string, ledger backend.Queried) {
	want := slices.DeleteFunc(w.model.observe()[balancesQuery], func(row string) bool {
		account, _, _ := strings.Cut(row, "|")
		covers := func(prefix string) bool { return strings.HasPrefix(account+":", prefix+":") }
		return w.model.scope != nil && !slices.ContainsFunc(w.model.scope, covers)
	})
	got, _, err := w.query(ledger, juno.Query{Text: balancesQuery})
	scoped.compare(fmt.Sprint("the scope ", w.model.scope), observation{balancesQuery: want},
		name, observation{balancesQuery: must(got, err)})
}

// keyReader queries a node as the node's port does for the session of a key.
type keyReader struct {
	node *instance
	key  juno.KeyID
}

// Query implements backend.Queried.
func (r keyReader) Query(ctx context.Context, q juno.Query) (juno.Rows, error) {
	return r.node.Query(must(r.node.AsReader(ctx, r.key)), q)
}
