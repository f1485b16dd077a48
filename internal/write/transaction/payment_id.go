package transaction

import (
	"context"

	"juno"
	"juno/internal/query"
)

const idColumn = "payment_id"

// skips reports whether ON CONFLICT leaves out the item, which may be nil, after the refusal o.
// repeats says that the item has the reference and the content of an earlier payment. A conflict in
// another column than the one that the statement names stays an error, because the row would go
// unpaid.
func (it *item) skips(o juno.Outcome, repeats bool) bool {
	if it == nil || !it.optional {
		return false
	}
	// ON CONFLICT (payment_id) covers a used reference only for an exact repetition of a payment
	// with an id: the ledger reports the repeated reference before it looks at the id.
	return IsConflict(o.Result.Code, it.conflict) ||
		isDuplicate(o) && it.conflict == idColumn && repeats && it.id != ""
}

// IsConflict reports whether the code of a refusal means a conflict in the column that ON CONFLICT
// names. The column "" stands for any.
func IsConflict(code juno.Code, column string) bool {
	if code == juno.CodeID {
		return column != "reference"
	}
	return (code == juno.CodeReference || code == juno.CodeExists) && column != idColumn
}

// repeatsEarlier reports whether an item has the reference and the content of an earlier one.
func (b *buffer) repeatsEarlier(it *item) bool {
	content := func(it *item) string { return string(it.command().Journal.AppendContent(nil)) }
	for _, n := range it.names() {
		first := b.summarize().used[n]
		if first != nil && first.entry != nil && it.entry != nil && content(first) == content(it) {
			return true
		}
	}
	return false
}

// copies is a set of item texts. It finds the rows under ON CONFLICT (payment_id) that equal an
// earlier row of the same trial. The trial would report a conflict of their reference, and not of
// their id.
type copies map[string]bool

// add notes an item, and reports whether it is such a row.
func (c copies) add(it *item) bool {
	if it.conflict != idColumn || it.id == "" || it.dropped != 0 {
		return false
	}
	seen := c[it.Text]
	c[it.Text] = true
	return seen
}

func idUsedTwice(id string) juno.Outcome {
	return refusal(juno.CodeID, "id %q is used twice in the transaction", id)
}

// identifyReturned gives ids to the payments of a statement whose RETURNING names payment_id. A
// payment without an id shows its log position in that column, and the application could not pass
// that to Reverse.
//
// There are two exceptions. Drivers add RETURNING * unasked, so that gets no ids. A statement with
// a request number gets none, because it must be the same command when it is sent again.
func (b *buffer) identifyReturned(st *Statement) {
	if b.identifiesReturned(st) {
		b.identify()
	}
}

// identifiesReturned reports whether identifyReturned gives ids.
func (b *buffer) identifiesReturned(st *Statement) bool {
	return returns(st.Write, idColumn) && !returnsAll(st.Write) && b.request == 0
}

// nameReplays corrects the column payment_id of RETURNING for the rows that are replays. Such a row
// made no payment, so it gets the id of the original payment instead of its own.
func (s *Session) nameReplays(ctx context.Context, r *Result) error {
	if !returns(r.write, idColumn) {
		return nil
	}
	for _, row := range r.Rows {
		if !row.Replayed || row.Refused() || row.reference == "" || row.Index == 0 {
			continue
		}
		first, _, err := s.ask(ctx, juno.Query{
			Text: "SELECT payment_id FROM transfers WHERE log_index = ? AND reference = ? LIMIT 1",
			Args: juno.Args(juno.IndexValue(row.Index), juno.TextValue(row.reference)),
		})
		// The ledger may begin after the first payment, whose id is unknown then.
		if err != nil && !query.IsMissing(err, query.MissingEntries, query.MissingEntriesYet) {
			return WithCommitted(err, r.Committed())
		}
		var id juno.Value
		if len(first) > 0 {
			id = first[0][0]
		}
		for i, c := range r.write.Returning {
			if c.Of == idColumn {
				row.Values[i] = id
			}
		}
	}
	return nil
}
