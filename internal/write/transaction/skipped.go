package transaction

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"juno"
)

// idsPerQuery bounds the arguments of one lookup. A lookup for each row would take a round trip
// each on a cluster.
const idsPerQuery = 500

// skipped collects the rows that ON CONFLICT has left out of the running statement although they
// may not be retries. For example, two clients both call a payment INV-1.
type skipped struct {
	warnings []string
	usedIDs  []usedID
}

// usedID is a skipped row, from 0, of which only the id is known to be used.
type usedID struct {
	row int
	id  string
}

// memory estimates the memory of the skipped rows.
func (s *skipped) memory() int { return (len(s.warnings) + len(s.usedIDs)) * keyBytes }

// add records a skipped item that is no replay. The ledger compares content only under a reference,
// and only for a whole entry, so an item that has only an id needs a later lookup. uncommitted says
// that an earlier item of the transaction has that id.
func (s *skipped) add(it *item, o juno.Outcome, uncommitted bool) {
	switch {
	case it.entry == nil || it.incomplete():
	case !it.unnamed:
		s.warnings = append(s.warnings, fmt.Sprintf("row %d was skipped, and is not paid: its "+
			"reference %q or its id was used for other content", it.rows[0]+1, it.entry.Reference))
	case o.Result.Code == juno.CodeID && !uncommitted:
		s.usedIDs = append(s.usedIDs, usedID{it.rows[0], it.entry.ID})
	}
}

// usesID reports whether an earlier item of the buffer has the id of an item.
func (b *buffer) usesID(it *item) bool {
	return it.entry != nil && b.summarize().used[uniqueName{name: it.entry.ID, id: true}] != nil
}

// warningsOfSkipped returns the warnings of ON CONFLICT for the running statement. It looks only
// for the client's own payments, because a limited client may not see other clients' payments.
func (s *Session) warningsOfSkipped(ctx context.Context) []string {
	warnings := s.skipped.warnings
	for used := range slices.Chunk(s.skipped.usedIDs, idsPerQuery) {
		own, err := s.ownIDs(ctx, used)
		if err != nil { // the ledger may lack those entries, and the statement has succeeded
			continue
		}
		for _, u := range used {
			if !own[u.id] {
				warnings = append(warnings, fmt.Sprintf("row %d was skipped, and is not paid: its "+
					"id %q is in use, but not by a payment of client %q", u.row+1, u.id,
					s.ledger.Client()))
			}
		}
	}
	return warnings
}

// ownIDs returns the used ids that name payments of the session's client.
func (s *Session) ownIDs(ctx context.Context, used []usedID) (map[string]bool, error) {
	values := []juno.Value{juno.TextValue(s.ledger.Client())}
	for _, u := range used {
		values = append(values, juno.TextValue(u.id))
	}
	rows, _, err := s.ask(ctx, juno.Query{
		Text: "SELECT payment_id FROM transfers WHERE actor = ? AND payment_id IN (?" +
			strings.Repeat(", ?", len(used)-1) + ")",
		Args: juno.Args(values...),
	})
	own := make(map[string]bool, len(rows))
	for _, row := range rows {
		own[row[0].Text] = true
	}
	return own, err
}
