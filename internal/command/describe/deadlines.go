package describe

import (
	"fmt"
	"strings"

	"juno/internal/command/journal"
)

// Ended is a pending entry that has reached its deadline, such as the scheduled payment "rent" of
// the client bank.
type Ended struct {
	journal.Name
	// Paid has the postings of a scheduled payment. It is nil if the pending entry has expired.
	Paid []journal.Posting
}

func deadlines(all []Ended) string {
	var texts []string
	for _, e := range all {
		name := journal.Quote(e.Reference) + " of " + e.Client
		if e.Paid == nil {
			texts = append(texts, "the pending entry "+name+" expires")
			continue
		}
		var postings []string
		for _, p := range e.Paid {
			side := "credit"
			if p.Debit {
				side = "debit"
			}
			postings = append(postings,
				fmt.Sprintf("%s %s %s %s", side, journal.Quote(p.Account), p.Amount, p.Currency))
		}
		texts = append(texts,
			"the scheduled payment "+name+" is made: "+strings.Join(postings, ", "))
	}
	return strings.Join(texts, "; ")
}

// Unexecuted describes an entry of the kind juno.EntryNoop for a caller that does not know which
// pending entries it has ended.
const Unexecuted = "the ledger records the time, and may end pending entries at their deadlines"
