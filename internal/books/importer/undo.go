package importer

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"

	"juno"
	"juno/internal/books/bookfile"
	"juno/internal/command/imports"
	"juno/internal/command/journal"
	"juno/internal/write/submit"
)

// Undone is what [Undo] did, or would do in a dry run.
type Undone struct {
	File               string
	Reversed, Unlinked int
	Notes              []string
}

// undoing is the plan of an undo. texts are its commands.
type undoing struct {
	Undone
	books   *books
	run     *run
	entries []*entry // in the order of their reversal
	texts   []string
	// corrections has what the undo takes back of other commands' work on its opening entries.
	corrections []correction
	// closed says that an entry, or the row of a link, is of a closed day.
	closed bool
}

// Undo reverses the entries of an import and removes its links, in one atomic batch if they fit.
// The record that says so comes last, so a second call completes one that was interrupted. Of the
// options, only DryRun applies.
func Undo(ctx context.Context, ledger Ledger, client, id string, o Options) (Undone, error) {
	// An undo may take several rounds, each with a new plan. The counts of the first are the
	// result.
	var first *undoing
	for round := 1; ; round++ {
		u := &undoing{books: &books{ctx: ctx, ledger: ledger, client: client}}
		if err := u.plan(id); err != nil {
			return Undone{}, err
		}
		if first == nil {
			first = u
		}
		if u.closed {
			return Undone{}, fmt.Errorf("%s the import has rows of closed days, through %s, which "+
				"cannot be posted again: reverse or correct its single entries on "+
				"an open day; nothing was written", juno.CodePeriod, u.books.closed)
		}
		if o.DryRun || u.run.undone {
			return first.Undone, nil
		}
		err := u.apply(ctx)
		refused, ok := errors.AsType[*refusedError](err)
		// These refusals can mean that another undo, or an attempt whose outcome was lost, has done
		// a part of the work. So plan again.
		again := ok && slices.Contains([]juno.Code{juno.CodeReversed, juno.CodeReference},
			refused.code)
		if !again || round == idleRoundsMax {
			return first.Undone, err
		}
	}
}

// plan finds the import with the given id, and fills u.texts with the commands that undo it. If
// several signers have used the id, it prefers the client's own import.
func (u *undoing) plan(id string) error {
	b := u.books
	if err := b.load(importing); err != nil {
		return err
	}
	for _, r := range b.runs {
		if r.id == id && (u.run == nil || r.signer == b.client) {
			u.run = r
		}
	}
	switch {
	case u.run == nil:
		return fmt.Errorf("the ledger has no import %q: SELECT * FROM imports lists them", id)
	case u.run.signer != b.client:
		return fmt.Errorf("only the signer of import %s can reverse its entries: give --as %s", id,
			signerOf(u.run.signer))
	}
	u.File = u.run.file
	if u.run.undone {
		u.Notes = append(u.Notes, "import "+id+" was undone before")
		return nil
	}
	err := inTurn(u.refuseThirdParty, u.planReversals, u.planOpenings, u.planUnlinking)
	if err != nil {
		return err
	}
	record := imports.Record{ID: id, Part: imports.UndoPart, Account: u.run.account}
	command := record.Command()
	u.texts = append(u.texts, command.String())
	return nil
}

// planReversals plans the reversals of the import's entries and of their moves. It orders them
// newest first, so that each balance goes back the way it came.
func (u *undoing) planReversals() (err error) {
	if u.entries, err = u.books.standing(u.run); err != nil {
		return err
	}
	if err := inTurn(u.refuseLaterRefunds, u.addWithdrawals); err != nil {
		return err
	}
	moves, err := u.books.loadMoves()
	if err != nil {
		return err
	}
	// The standing moves of each entry are reversed with it, and are appended to the list. If an
	// entry is itself a move, a later move of the same row must be undone first.
	for i := 0; len(moves) > 0 && i < len(u.entries); i++ {
		if r := u.books.laterMove(u.entries[i], moves); r != nil && u.holds(u.entries[i]) {
			return fmt.Errorf("import %s has recategorized its rows again: undo that first", r.id)
		}
		for _, m := range moves[moveStem(u.entries[i].usedAt)] {
			r := u.books.runAt(m.index, m.actor)
			if m.reversedBy != 0 || r == nil {
				continue
			}
			if err := u.refuseForeignMove(m, r); err != nil {
				return err
			}
			u.entries = append(u.entries, m)
		}
	}
	slices.SortFunc(u.entries, func(p, q *entry) int { return q.compare(p.usedAt) })
	for _, s := range u.entries {
		st := u.reversalOf(s)
		u.closed = u.closed || st.Entry.Date != s.date
		u.texts = append(u.texts, st.String())
	}
	u.Reversed = len(u.entries)
	if !slices.ContainsFunc(u.entries, (*entry).hasSuspense) {
		return nil
	}
	suspense, err := u.books.loadCorrections(bookfile.DefaultCounterAccount)
	u.Notes = append(u.Notes, correctionWarnings(suspense, u.entries)...)
	return err
}

// reversalOf returns the command that reverses an entry. It names another signer's entry by its log
// index, because a scope can hide the signer.
func (u *undoing) reversalOf(s *entry) *journal.Statement {
	st := &journal.Statement{Verb: journal.Reverse, Entry: journal.Entry{
		Reverses: s.reference, Date: u.books.openDate(s.date), Memo: "Undo import " + u.run.id,
	}}
	if s.actor != u.books.client {
		st.Entry.OfIndex = juno.Index(s.index)
	}
	return st
}

// refuseForeignMove refuses an undo if another signer's import r has moved a row's money into an
// account that the client may not debit. Any other move is reversed with its row, because its own
// signer may not be able to: anybody can credit suspense, but only its owner can debit it.
func (u *undoing) refuseForeignMove(move *entry, r *run) error {
	if move.actor == u.books.client {
		return nil
	}
	code, _, err := u.books.try(u.reversalOf(move).String())
	if code == juno.CodeAuth {
		return fmt.Errorf("import %s has recategorized its rows: undo that first, with --as %s",
			r.id, signerOf(move.actor))
	}
	return err
}

// refuseLaterRefunds refuses to undo payments that another import has refunded. The refunds would
// stay without their payments, and undoing them afterwards would make the payments again.
func (u *undoing) refuseLaterRefunds() error {
	b := u.books
	refuse := func(refund int64) error {
		if r := b.runAround(refund); r != nil && r != u.run && !r.undone {
			return fmt.Errorf("import %s has refunded its payments: undo that first", r.id)
		}
		return nil
	}
	// The state has the whole refunds, also before a snapshot. Only the log has the partial ones.
	for _, s := range u.entries {
		if err := refuse(s.reversedBy); err != nil {
			return err
		}
	}
	first, err := b.firstHeld()
	if err != nil {
		return err
	}
	query := fmt.Sprintf("SELECT log_index, reverses FROM journal WHERE log_index >= %d AND "+
		"reverses IS NOT NULL", max(first, u.run.index))
	return b.each(query, func(row []juno.Value) error {
		if b.runAround(row[1].Integer) != u.run {
			return nil
		}
		return refuse(row[0].Integer)
	})
}

// holds reports whether the import that is being undone has posted an entry.
func (u *undoing) holds(s *entry) bool { return u.books.runAt(s.index, s.actor) == u.run }

// planUnlinking plans the removal of the import's tags, and names the imports whose rows lose the
// entries that they are linked with.
func (u *undoing) planUnlinking() error {
	// reversed has the log indexes of the entries that are being reversed. bereft says, by the id
	// of another import, that one of its links names such an entry.
	reversed, bereft := map[int64]bool{}, map[string]bool{}
	for _, s := range u.entries {
		reversed[s.index] = true
	}
	// keys has the keys of the tags that this import's links have set, by entry.
	keys := map[usedAt][]string{}
	var references []string
	const query = "SELECT import_id, signer, account, log_index, reference, tagged, date " +
		"FROM import_links"
	err := u.books.each(query, func(row []juno.Value) error {
		at := usedAt{row[3].Integer, row[4].Text}
		if row[0].Text != u.run.id || row[1].Text != u.run.signer {
			bereft[row[0].Text] = bereft[row[0].Text] || reversed[at.index]
			return nil
		}
		u.Unlinked++
		u.closed = u.closed || dateOf(row[6]) <= u.books.closed
		if row[5].Integer != 0 {
			keys[at] = append(keys[at], clearedKey(row[2].Text))
			references = append(references, at.reference)
		}
		return nil
	})
	if err != nil {
		return err
	}
	for _, r := range u.books.runs {
		note := r.file + " may have had some of the reversed rows: import that file again"
		if bereft[r.id] {
			note = "rows of " + r.file + " are linked with reversed entries: import that file again"
		}
		concerned := bereft[r.id] || len(u.entries) > 0 && r.mayShareRows(u.run)
		if concerned && !slices.Contains(u.Notes, note) {
			u.Notes = append(u.Notes, note)
		}
	}
	// A tag command must name the entry's signer. An entry whose signer is hidden keeps its tag.
	actors := map[usedAt]string{}
	const uses = "SELECT log_index, reference, actor FROM entry_references WHERE reference"
	err = eachIn(u.books, uses+inList, references, func(row []juno.Value) error {
		if at := (usedAt{row[0].Integer, row[1].Text}); keys[at] != nil && row[2].Text != "" {
			actors[at] = row[2].Text
		}
		return nil
	})
	for _, at := range slices.SortedFunc(maps.Keys(actors), usedAt.compare) {
		for _, key := range keys[at] {
			u.texts = append(u.texts, tagCommand(at.reference, actors[at], u.books.client, key, ""))
		}
	}
	return err
}

// apply submits the commands in as few atomic batches as they fit.
func (u *undoing) apply(ctx context.Context) error {
	p := &Plan{ledger: u.books.ledger}
	var r Result
	for rest := u.texts; len(rest) > 0; {
		c := new(chunk)
		for len(rest) > 0 && submit.CheckAtomic(len(c.texts)+1, c.size+len(rest[0])) == nil {
			// Each command is marked as a creation, only so that r.Created counts the applied ones.
			c.add(rest[0], creation)
			rest = rest[1:]
		}
		err := p.submitAtomic(ctx, c, &r, func() {})
		if refused, ok := errors.AsType[*refusedError](err); ok {
			err = fmt.Errorf("%s: %w", refused.text, err)
		}
		switch {
		case err == nil:
		case r.Created+r.Unknown == 0:
			return fmt.Errorf("%w; nothing was written", err)
		default:
			return fmt.Errorf("%w; the same command undoes the rest", err)
		}
	}
	return nil
}

// signerOf returns the name of a client for a message, or a placeholder if a scope hides it.
func signerOf(name string) string { return cmp.Or(name, "SIGNER") }
