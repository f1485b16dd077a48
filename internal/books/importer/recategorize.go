package importer

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"juno"
	"juno/internal/books/bookfile"
	"juno/internal/command/imports"
	"juno/internal/command/journal"
)

// movePrefix begins the reference of a move. An entry's postings never change, so a row gets
// another category by a move: a further entry from the row's old category to its new one. The
// move's reference names the row's entry. The statement's own account is left alone.
const movePrefix = imports.MovePrefix

func isMove(reference string) bool { return strings.HasPrefix(reference, movePrefix) }

// moveStem returns the common prefix of the references of an entry's moves. A number follows it.
func moveStem(of usedAt) string {
	return fmt.Sprintf("%s%d:%s:", movePrefix, of.index, shortHash(of.reference))
}

// loadMoves returns all moves, by their stems.
func (b *books) loadMoves() (map[string][]*entry, error) {
	moves := map[string][]*entry{}
	return moves, b.eachStored("starts_with(reference, ?)", func(s *entry) {
		stem := stemOf(s)
		if r := b.runAt(s.index, s.actor); r != nil && r.account == "" {
			// The move came with an imported journal, and names the index that its entry had in
			// another ledger. It is filed under the index 0, where movesOf finds it by the entry's
			// reference.
			_, hash, _ := strings.Cut(strings.TrimPrefix(stem, movePrefix), ":")
			stem = movePrefix + "0:" + hash
		}
		moves[stem] = append(moves[stem], s)
	}, movePrefix)
}

// stemOf returns the reference of a move without its number.
func stemOf(move *entry) string {
	return move.reference[:strings.LastIndexByte(move.reference, ':')+1]
}

// movesOf returns the moves of an entry, including the ones that it had in another ledger.
func movesOf(at usedAt, moves map[string][]*entry) []*entry {
	return slices.Concat(moves[moveStem(usedAt{0, at.reference})], moves[moveStem(at)])
}

// laterMove returns the import of a later, standing move of the same row, if s is a move. Otherwise
// it returns nil.
func (b *books) laterMove(s *entry, moves map[string][]*entry) *run {
	for _, m := range moves[stemOf(s)] {
		if m.index > s.index && m.reversedBy == 0 {
			return b.runAt(m.index, m.actor)
		}
	}
	return nil
}

// openDate returns a date, or the first open one if the books are closed on it.
func (b *books) openDate(date journal.Date) journal.Date {
	if date > b.closed || b.closed == 0 {
		return date
	}
	return addDays(b.closed, 1)
}

// planMoves plans, for --recategorize, the moves of the known rows whose entries have other
// accounts than the rules give.
func (c *checker) planMoves() error {
	if !c.options.Recategorize {
		return nil
	}
	if c.file.Shape != bookfile.Statement {
		return errors.New("--recategorize applies the rules of a statement, and the file is none")
	}
	moves, errMoves := c.books.loadMoves()
	// itemized has the entries that one import has linked with several rows: the totals of batches.
	// linked has the entries that another account's statement has linked.
	itemized, errItemized := c.linkedEntries(
		"account = ? GROUP BY log_index, import_id HAVING count(*) > 1")
	linked, err := c.linkedEntries("account <> ?")
	if err = errors.Join(errMoves, errItemized, err); err != nil {
		return err
	}
	err = c.inChunks(noProgress, func(chunk []bookfile.Entry, n int) error {
		var references []string
		for i := range chunk {
			if at, ok := c.entryOf[n+i]; ok {
				references = append(references, at.reference)
			}
		}
		entries := map[usedAt]*entry{}
		err := c.books.storedUnder(references, func(s *entry) { entries[s.usedAt] = s })
		for i := 0; err == nil && i < len(chunk); i++ {
			s := entries[c.entryOf[n+i]]
			// Skip a row whose entry no import has categorized. A payment without a rule must not
			// move its batch's total either.
			if s == nil || !c.isEntryOfRow(s, &chunk[i]) ||
				itemized[s.index] && c.file.IsUncategorized(&chunk[i]) {
				continue
			}
			earlier := movesOf(s.usedAt, moves)
			// Leave a transfer alone that the statement of the other account has confirmed.
			if !linked[s.index] &&
				!slices.ContainsFunc(earlier, func(m *entry) bool { return linked[m.index] }) {
				c.countCategory(&chunk[i])
				err = c.planMove(&chunk[i], s, earlier)
			}
		}
		return err
	})
	c.Notes = append(c.Notes,
		correctionWarnings(c.corrections[bookfile.DefaultCounterAccount], c.movedRows)...)
	return err
}

// isEntryOfRow reports whether an import, and not a person, chose the accounts of a row's entry.
func (c *checker) isEntryOfRow(s *entry, e *bookfile.Entry) bool {
	own := e.Postings[0].Account
	return s.postings[0].Account == own && (strings.HasPrefix(s.reference, "import:") ||
		strings.HasPrefix(s.reference, own+"/"))
}

// planMove plans the move that takes the entry of a row, after its earlier moves, to the accounts
// that the row's rule gives now.
func (c *checker) planMove(e *bookfile.Entry, s *entry, earlier []*entry) error {
	if _, err := c.meetInSuspense(e); err != nil {
		return err
	}
	// The move is the row's new postings less everything that its entry and its standing moves have
	// posted. An Entry counts debits as positive and Change counts credits as positive, so adding
	// the latter subtracts.
	row := e.Postings[0]
	postings := slices.Clone(e.Postings)
	for _, held := range append([]*entry{s}, earlier...) {
		for _, p := range held.postings {
			i := slices.IndexFunc(postings, func(q bookfile.Posting) bool {
				return q.Account == p.Account && q.Currency == p.Currency
			})
			if i < 0 {
				i, postings = len(postings), append(postings, row)
				postings[i].Account, postings[i].Currency = p.Account, p.Currency
				postings[i].Amount = juno.Amount{}
			}
			if held.reversedBy == 0 {
				postings[i].Amount = plus(postings[i].Amount, p.Change())
			}
		}
	}
	// The posting to the statement's own account must cancel. Otherwise the entry is more than this
	// row, and is left alone.
	alone := postings[0].Amount.Sign() == 0
	postings = slices.DeleteFunc(postings, func(p bookfile.Posting) bool {
		return p.Amount.Sign() == 0
	})
	if !alone || len(postings) == 0 {
		return nil
	}
	// Do not move a row that a person has moved by hand.
	for i := range postings {
		if it, err := c.takeCorrection(s, &postings[i]); it != nil || err != nil {
			c.corrected.add(e)
			return err
		}
	}
	if err := c.checkMovedTransfer(e, s); err != nil {
		return err
	}
	return c.addMove(e, s, earlier, len(earlier)+1, postings)
}

// addMove plans the nth move of an entry, for a row. earlier are the moves that the ledger has.
func (c *checker) addMove(
	e *bookfile.Entry, s *entry, earlier []*entry, n int, postings []bookfile.Posting,
) error {
	m := &bookfile.Entry{
		Reference: fmt.Sprint(moveStem(s.usedAt), n), Memo: e.Memo, Postings: postings,
		Date: c.books.openDate(e.Date), DateCell: e.DateCell,
	}
	var st journal.Statement
	c.statement(m, &st)
	st.Entry.ID = m.Reference // so that two clients do not both move the row
	for i := range postings {
		if err := c.checkPosting(&postings[i]); err != nil {
			return err
		}
	}
	if c.file.IsUncategorized(e) {
		c.unruled.add(e)
	}
	c.follow(m, &st, nil)
	c.earlier = append(c.earlier, postingsOf(m, &st, e.Date, append([]*entry{s}, earlier...))...)
	c.movedRows = append(c.movedRows, s)
	c.moves, c.Moved = append(c.moves, st.String()), c.Moved+1
	return nil
}

// checkMovedTransfer refuses a move that would make a row a transfer which the other account's
// statement has posted already. It also refuses it if that statement has posted the opposite row
// to a third account.
func (c *checker) checkMovedTransfer(e *bookfile.Entry, s *entry) error {
	if c.options.Match == matchNone {
		return nil
	}
	it := c.openTransfer(e)
	if it == nil {
		// The argument true asks for a row that went to a third account, and not to suspense.
		found, err := c.otherSideHas(e, true, c.options.days())
		if found {
			return c.file.Errorf(e.DateCell, "the row may be %s: correct that row or this rule; "+
				"--match none moves the row all the same", fmt.Sprintf(crossed.claim, ""))
		}
		return err
	}
	remedy := "reverse the row's entry, add --repost"
	if r := c.books.runAt(s.index, s.actor); r != nil {
		remedy = "run " + c.undoLine(r)
	}
	return c.file.Errorf(e.DateCell, "the row would repeat the transfer in %s: %s, and import the "+
		"file with these rules; --match none moves the row all the same", it.name(), remedy)
}

// refuseLoneMoves refuses to post a row again while a move of its reversed entry stands.
func (c *checker) refuseLoneMoves() error {
	if c.missingOf(c.reversedRows).count == 0 {
		return nil
	}
	moves, err := c.books.loadMoves()
	for _, at := range slices.SortedFunc(maps.Keys(c.void), usedAt.compare) {
		for _, m := range movesOf(at, moves) {
			if m.reversedBy == 0 {
				return fmt.Errorf("entry %d is reversed, but not its recategorization: first run "+
					"Reverse %s date %s", at.index, journal.Quote(m.reference),
					c.books.openDate(m.date))
			}
		}
	}
	return err
}

// otherAccount returns the account to which the entry of a row, with its moves, has posted; one of
// them if the row is split.
func otherAccount(s *entry, moves map[string][]*entry) string {
	sums := map[string]juno.Amount{}
	for _, m := range append([]*entry{{postings: s.postings[1:]}}, movesOf(s.usedAt, moves)...) {
		for _, p := range m.postings {
			if m.reversedBy == 0 {
				sums[p.Account] = plus(sums[p.Account], p.Change())
			}
		}
	}
	for _, account := range slices.Sorted(maps.Keys(sums)) {
		if sums[account].Sign() != 0 {
			return account
		}
	}
	return ""
}
