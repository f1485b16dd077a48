package importer

import (
	"juno"
	"juno/internal/books/bookfile"
	"juno/internal/command/imports"
	"juno/internal/query/nearby"
)

// prefetcher returns the Prefetcher of the check, which starts queries early if the ledger is
// distant, to save round trips. A check reads at one index, so an early start does not change a
// result. A distant ledger's rows are complete in memory, so unused ones need no Close.
func (b *books) prefetcher() *nearby.Prefetcher[juno.Rows] {
	if b.queries == nil {
		b.queries = nearby.NewPrefetcher(b.ctx, b.ledger.Query)
	}
	return b.queries
}

// prefetch may start a query for a later call of each.
func (b *books) prefetch(text string, args ...string) { b.prefetcher().Start(b.query(text, args)) }

// prefetchTrial may start the trial for a later call of try.
func (b *books) prefetchTrial(command string) { b.prefetch(trialSQL, command, b.client) }

// prefetchBooks starts the queries that need only the settings.
func (b *books) prefetchBooks() {
	for _, text := range []string{scalesSQL, derivedSQL, referencesSQL, firstSQL("postings")} {
		b.prefetch(text)
	}
	b.prefetch(runsSQL)
}

// prefetchFile starts the queries that need only the account and the size of the file.
func (c *checker) prefetchFile() {
	b := c.books
	if c.file.Shape == bookfile.Statement {
		b.prefetch(registerSQL, c.account)
		b.prefetch(storedWhere+openingsWhere, c.account+imports.OpeningInfix)
	}
	if b.references {
		for _, prefix := range c.filterPrefixes() {
			b.prefetch(c.filterSQL(), prefix)
		}
	}
	if c.options.purpose != importing {
		return
	}
	if c.options.Create {
		b.prefetchTrial(b.floorProbe())
	}
	if c.account != "" {
		b.prefetchTrial(assertProbe(c.account))
	}
	// firstFree will try the turns 0, 1, 3, 7 and so on. The earlier batches bound how far it gets.
	for turn := 0; turn <= min(2*len(b.batches), prefetchedTurnMax); turn = 2*turn + 1 {
		b.prefetchTrial(c.turnProbe(turn))
	}
}

// prefetchedTurnMax limits the early trials of turns to five.
const prefetchedTurnMax = 15
