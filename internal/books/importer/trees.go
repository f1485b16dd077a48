package importer

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"juno"
	"juno/internal/books/bookfile"
	"juno/internal/command/journal"
	payments "juno/internal/command/payment"
)

// boundedTree is an account with a min or a max in one currency. The trials cannot check those,
// because they move each balance by itself, and the bounds apply to the total of the tree.
type boundedTree struct {
	bounds journal.Bounds
	// total has the sums of the tree after the entries so far, and before has its balance without
	// the current entry.
	total  journal.Total
	before juno.Amount
}

// checkTrees refuses the first missing entry that takes the total of a tree beyond its bounds.
func (c *checker) checkTrees() error {
	trees, err := c.readTrees()
	if len(trees) == 0 || err != nil {
		return err
	}
	return c.eachMissingEntry(func(_ int, e *bookfile.Entry, st *journal.Statement) error {
		// each visits the trees of each posting. The ledger checks only an entry's net effect.
		each := func(visit func(t *boundedTree, root string, i int)) {
			for i, p := range st.Entry.Postings {
				for _, root := range rootsOf(p.Account) {
					if t := trees[flowKey{root, p.Currency}]; t != nil {
						visit(t, root, i)
					}
				}
			}
		}
		each(func(t *boundedTree, _ string, _ int) { t.before = t.total.Balance })
		each(func(t *boundedTree, _ string, i int) {
			t.total.Balance = plus(t.total.Balance, st.Entry.Postings[i].Change())
		})
		var refused error
		each(func(t *boundedTree, root string, i int) {
			if why := t.excess(root, st.Entry.Postings[i].Currency); why != "" && refused == nil {
				refused = c.file.Errorf(e.Postings[i].AmountCell, "%s", why)
			}
		})
		return refused
	})
}

// excess returns why the ledger would refuse the current entry, or "". A total that is beyond a
// bound may move towards it.
func (t *boundedTree) excess(root, currency string) string {
	// Pending amounts count in the direction in which the total moves.
	way, pending := t.total.Balance.Cmp(t.before), t.total.Credits
	if way < 0 {
		pending = t.total.Debits.Neg()
	}
	b := &t.bounds
	total := b.Kind.Book(plus(t.total.Balance, pending))
	const format = "%s %s would hold %s %s with the accounts below it and what is pending, %s of %s"
	switch rises := (way < 0) == b.Kind.DebitsRaise(); {
	case way == 0:
	case rises && b.HasMax && total.Cmp(b.Max) > 0:
		return fmt.Sprintf(format, juno.CodeCeiling, root, total, currency, "above its max", b.Max)
	case !rises && b.HasMin && total.Cmp(b.Min) < 0:
		return fmt.Sprintf(format, juno.CodeFunds, root, total, currency, "below its min", b.Min)
	}
	return ""
}

// rootsOf returns the names of the trees that an account can belong to.
func rootsOf(account string) (all []string) {
	for name := account; name != "" && !payments.IsReserved(account); name = journal.Parent(name) {
		all = append(all, name)
	}
	return all
}

// treeRoots returns the names of the trees that the missing entries post to. Earlier rules have no
// trees.
func (c *checker) treeRoots() []string {
	if c.books.rules < juno.RulesControls {
		return nil
	}
	roots := map[string]bool{}
	for _, f := range c.flowList {
		for _, root := range rootsOf(f.account) {
			roots[root] = true
		}
	}
	return slices.Sorted(maps.Keys(roots))
}

const treeBoundsSQL = "SELECT name, currency, kind, min, max FROM accounts " +
	"WHERE coalesce(min, max) IS NOT NULL AND name" + inList

// prefetchTrees may start the queries of readTrees for the bounds.
func (c *checker) prefetchTrees() {
	_ = eachList(c.treeRoots(), func(_ []string, list string) error { // texts always have a JSON
		c.books.prefetch(treeBoundsSQL, list)
		return nil
	})
}

// readTrees returns the treeRoots that have bounds, as far as the client sees them.
func (c *checker) readTrees() (map[flowKey]*boundedTree, error) {
	trees := map[flowKey]*boundedTree{}
	err := eachIn(c.books, treeBoundsSQL, c.treeRoots(), func(row []juno.Value) error {
		t := new(boundedTree)
		t.bounds.Kind = kindNamed(row[2].Text)
		t.bounds.Min, t.bounds.HasMin = amountOf(row[3])
		t.bounds.Max, t.bounds.HasMax = amountOf(row[4])
		trees[flowKey{strings.Clone(row[0].Text), strings.Clone(row[1].Text)}] = t
		return nil
	})
	for key, t := range trees {
		if err == nil {
			err = c.books.each(treeTotalSQL, t.add, key.account, key.currency)
		}
	}
	return trees, err
}

// treeTotalSQL returns the sums of an account, and then the sums of the accounts below it. The
// character ';' follows ':'.
const treeTotalSQL = "SELECT balance, pending_debits, pending_credits FROM accounts " +
	"WHERE name = ?1 AND currency = ?2 UNION ALL " +
	"SELECT sum(balance), sum(pending_debits), sum(pending_credits) FROM accounts " +
	"WHERE name >= ?1 || ':' AND name < ?1 || ';' AND currency = ?2"

// add adds a row of treeTotalSQL to the total.
func (t *boundedTree) add(row []juno.Value) error {
	for i, sum := range []*juno.Amount{&t.total.Balance, &t.total.Debits, &t.total.Credits} {
		amount, _ := amountOf(row[i])
		*sum = plus(*sum, amount)
	}
	return nil
}
