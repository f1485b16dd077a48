package transaction

// awaited is a buffered statement whose RETURNING rows the caller holds back until the commit has
// supplied their positions in the log; see Statement.Awaited. items are the commands that the
// statement added to the buffer, and replays are its rows that repeat an earlier write, and so
// needed no command.
type awaited struct {
	result  *Result
	items   []*item
	replays []finding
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
		r.Rows, r.Buffered = nil, false
		for _, it := range a.items {
			r.add(it, places[it].Outcome, places[it].op, s.ledger.Client())
		}
		for _, f := range a.replays {
			if f.Index == 0 { // it repeats an earlier statement of the transaction
				f.Outcome = places[byText[f.item.Text]].Outcome
				f.Replayed = true
			}
			r.add(f.item, f.Outcome, 0, s.ledger.Client())
		}
		r.sorted()
	}
}
