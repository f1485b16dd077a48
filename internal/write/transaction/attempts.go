package transaction

import (
	"fmt"
	"time"

	"juno"
	"juno/internal/query"
	"juno/internal/query/nearby"
)

const (
	// attemptsMax is how often a commit is sent while other writes defeat its preconditions.
	attemptsMax = 20
	// attemptsDistant is the least number of attempts before a commit to distant nodes is given up
	// as hopeless.
	attemptsDistant = 3
)

// attempts records the attempts of one commit that the ledger refused because another write had
// defeated their preconditions.
type attempts struct {
	// The queries of the commit set hint.Distant if the nodes are far away.
	hint  nearby.Hint
	began time.Time
	count int
	// overtaken counts the entries of other commands that got into the log between a check and its
	// command, over all attempts.
	overtaken int
}

// add notes an attempt that was checked at one entry and refused at another.
func (a *attempts) add(checked, refused juno.Index) {
	a.count++
	a.overtaken += int(refused) - int(checked) - 1
}

// hopeless reports whether the ledger is too busy to stay unchanged during an attempt: on average,
// at least two other entries have got between a check and its command. It gives up only if the
// nodes are distant, and only after attemptsDistant attempts and the time holdMax. Within one site
// attempts are cheap and their times vary widely, so all are made.
func (a *attempts) hopeless() bool {
	return a.hint.Distant.Load() && a.count >= attemptsDistant && a.overtaken >= 2*a.count &&
		time.Since(a.began) >= holdMax
}

// overtaken returns the error of a commit whose attempts have all failed. It names the first query
// that is not confined, if there is one, because such a query makes the commit depend on the whole
// ledger.
func (r *readSet) overtaken() error {
	e := serializationFailure("other writes were committed while its reads were checked")
	for _, read := range r.queries {
		if read.confined {
			continue
		}
		if q, err := query.Decode(read.query); err == nil {
			e.Message += fmt.Sprintf("; the query %.200q depends on every write", q.Statement())
			e.Hint += " Name the rows that the query reads, with = or IN."
			break
		}
	}
	return e
}
