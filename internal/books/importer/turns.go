package importer

import (
	"context"
	"crypto/sha256"
	"fmt"
	"sort"

	"juno"
	"juno/internal/command/journal"
)

// A plan is valid only until another import posts or links the same rows. References cannot enforce
// that, because they belong to one client and depend on the columns of a file. So imports are
// serialized by turns. A turn is a number in a sequence, and has a payment id, which the ledger
// accepts only once. The record of the first batch has the id of the turn that was next at the
// check, and later batches have the following ones, so a batch is refused if another import has
// written since. The statements of each account have their own sequence, and all other files share
// one.

// turnID returns the payment id of a turn.
func (p *Plan) turnID(turn int) string {
	sum := sha256.Sum256(fmt.Appendf(nil, "turn %d %s", turn, p.account))
	return fmt.Sprintf("import:%x", sum[:12])
}

// nextTurn returns the turn of the batch that is sent next.
func (p *Plan) nextTurn() int { return p.turn + p.parts }

// isTaken reports whether a turn is used. It runs a trial, which also finds the turns of clients
// that this one cannot see.
func (p *Plan) isTaken(b *books, turn int) (bool, error) {
	code, _, err := b.try(p.turnProbe(turn))
	return code == juno.CodeID, err
}

// turnProbe returns a command that does nothing, but has the payment id of a turn.
func (p *Plan) turnProbe(turn int) string {
	st := journal.Statement{Verb: journal.Do, Text: `(do "")`}
	st.Entry.ID = p.turnID(turn)
	probe := journal.Command{Group: true, Statements: []journal.Statement{st}}
	return probe.String()
}

// planTurn finds the first turn that is free at the index of the check.
func (c *checker) planTurn() (err error) {
	c.turn, err = firstFree(func(turn int) (bool, error) { return c.isTaken(c.books, turn) })
	return err
}

// firstFree returns the first free number of a sequence whose numbers are taken in order, from 0.
func firstFree(isTaken func(int) (bool, error)) (free int, err error) {
	isFree := func(n int) bool {
		taken := false
		if err == nil {
			taken, err = isTaken(n)
		}
		return !taken
	}
	// Double the bound until a number is free, and then bisect.
	for !isFree(free) {
		free = 2*free + 1
	}
	free = sort.Search(free, isFree)
	return free, err
}

// checkTurn returns the refusal that the next batch would get if its turn is taken. Checking first
// keeps the refused batch out of the log.
func (p *Plan) checkTurn(ctx context.Context) error {
	// Skip the check between two batches of a large file, when another import has hardly any time
	// to take the turn. The query would also leave the ledger idle until it has stored all results
	// of the last batch.
	if p.tookTurn {
		return nil
	}
	// A new view reads at the newest index, and not at the index of the check. An error is ignored,
	// because the ledger checks the turn anyway.
	newest := &books{ctx: ctx, ledger: p.ledger, client: p.client}
	if taken, _ := p.isTaken(newest, p.nextTurn()); !taken {
		return nil
	}
	return &refusedError{record, "import " + p.id, juno.CodeID, "another import came first"}
}
