package transaction

import "slices"

// awaited is a statement of an implicit block whose RETURNING rows the caller holds back until the
// commit has supplied their positions in the log; see Result.Awaited.
type awaited struct {
	result *Result
	named  string // see namedBeforeCommit
	// items are the commands that the statement added to the buffer. replays are its rows that
	// repeat an earlier write, and so needed no command.
	items   []*item
	replays []finding
}

// StopAwaiting lets the caller show the awaited rows before the commit, without their positions. It
// returns an error if a statement has named such a column, and the block must then fail.
func (s *Session) StopAwaiting() error {
	for _, a := range s.awaited {
		if a.named != "" {
			return notKnownBeforeCommit(a.named)
		}
	}
	s.awaited = nil
	return nil
}

// completeAwaited replaces the trial outcomes in the awaited results by the outcomes of the commit.
func (s *Session) completeAwaited(v *verdict) {
	// places has the outcome of each committed item, and byText finds an item by its command.
	places, byText := make(map[*item]place), make(map[string]*item)
	for it, p := range v.places {
		for ; it != nil; it = it.replaces { // a later statement may have added postings
			places[it], byText[it.Text] = p, it
		}
	}
	for _, a := range s.awaited {
		r := a.result
		// Only the replays of earlier entries have their positions already.
		r.Rows = slices.DeleteFunc(r.Rows, func(row Row) bool { return row.Index == 0 })
		r.Buffered = false
		for _, it := range a.items {
			// A resend is the same command as the first attempt, so its rows have the same places.
			p := places[it]
			p.Replayed = p.Replayed && !r.resent
			r.add(it, p.Outcome, p.op, s.ledger.Client())
		}
		for _, f := range a.replays {
			if f.Index == 0 { // it repeats an earlier statement of the transaction
				f.Outcome = places[byText[f.item.Text]].Outcome
				f.Replayed = true
				r.add(f.item, f.Outcome, 0, s.ledger.Client())
			}
		}
		r.sorted()
	}
}
