package transaction

import (
	"context"
	"slices"
	"strconv"
	"strings"

	"juno"
	"juno/internal/journal"
	"juno/internal/query"
)

// trial is what buffered commands would do.
type trial struct {
	juno.Outcome
	at      juno.Head
	culprit *item // that is refused or replayed; nil if the refusal names none
}

// refusedItem is the refusal of a trial.
type refusedItem struct {
	item    *item // may be nil
	outcome juno.Outcome
	earlier bool // the item is of an earlier statement
}

// Error implements error.
func (r *refusedItem) Error() string { return r.outcome.Result.Message }

// admit tries a buffer to which a statement was added. It returns the buffer without the rows that
// are to be skipped, and the outcome of the last trial. A refusal is a *refusedItem.
func (s *Session) admit(ctx context.Context, b buffer) (buffer, juno.Outcome, error) {
	b, err := s.admitIncomplete(ctx, b)
	if err != nil {
		return b, juno.Outcome{}, err
	}
	for {
		t, err := s.tryFirst(ctx, b)
		if err != nil {
			return b, t.Outcome, err
		}
		it := t.culprit
		if it != nil && it.statement != b.statements && isRefused(t.Outcome) {
			return b, t.Outcome, &refusedItem{it, t.Outcome, true}
		}
		if s.moves(b) && (it != nil || !isRefused(t.Outcome)) {
			s.snapshot = max(s.snapshot, t.at.Index)
		}
		if t.Result.Code == juno.CodeReference && it != nil && it.entry == nil {
			alone, err := s.try(ctx, []*item{it}, t.at.Index)
			if err != nil {
				return b, t.Outcome, err
			}
			if alone.Replayed { // the group's refusal would speak of other content
				t.Outcome = alone.Outcome
			}
		}
		if t.Replayed && it != nil && (it.unique || s.hasSeveralWrites(b)) {
			t.Outcome = duplicate(it, t.Outcome)
		}
		switch {
		case t.Replayed && it != nil && it.entry == nil:
			b.repeated = t.Index
			return b.without(it), t.Outcome, nil
		case !isRefused(t.Outcome):
			return b, t.Outcome, checkSize(b.items)
		case it != nil && it.optional && isDuplicate(t.Outcome):
			if it.continued() {
				return b, t.Outcome, insertedRowConflict()
			}
			b = b.without(it)
		default:
			return b, t.Outcome, s.refuse(ctx, b, &t)
		}
	}
}

// tryFirst tries the complete items of a buffer. If they are too many for one command, it tries as
// many as fit: ON CONFLICT may still drop some.
func (s *Session) tryFirst(ctx context.Context, b buffer) (t trial, err error) {
	at, err := s.trialEntry(ctx, b)
	if err != nil {
		return t, err
	}
	items := b.complete()
	for i, size := 0, 0; i < len(items); i++ { // an estimate, which is cheaper than checkSize
		if size += len(items[i].Text); size > bytesMax && i > 0 && items[i].optional {
			items = items[:i]
		}
	}
	for len(items) > 1 && items[len(items)-1].optional && checkSize(items) != nil {
		items = items[:len(items)*3/4]
	}
	if err := checkSize(items); err != nil {
		return t, err
	}
	return s.try(ctx, items, at)
}

// trialEntry returns the entry after which a buffer is tried, 0 for the newest.
func (s *Session) trialEntry(ctx context.Context, b buffer) (juno.Index, error) {
	if s.moves(b) || s.state == Idle {
		return 0, nil
	}
	return s.Snapshot(ctx)
}

// moves reports whether writes are tried at the newest entry, and move the snapshot there.
func (s *Session) moves(b buffer) bool {
	return s.state != Idle && s.level != RepeatableRead && s.level != Serializable && b.logged == ""
}

// readsClock reports whether what an item does may depend on the commit time.
func readsClock(it *item) bool {
	members, _ := it.Members()
	return members == nil || slices.ContainsFunc(members, func(m journal.Statement) bool {
		return m.Verb == journal.CloseBooks || m.Entry.Program != "" ||
			m.Verb == journal.Do && juno.CommandLanguage(m.Text) == juno.LanguageHopper
	})
}

// refuse returns the error of a refused trial. What only a fixed snapshot refuses is a
// serialization failure: the next attempt can succeed.
func (s *Session) refuse(ctx context.Context, b buffer, t *trial) error {
	if !s.moves(b) && s.state != Idle && b.logged == "" && checkSize(b.items) == nil {
		now, err := s.try(ctx, b.complete(), 0)
		if err != nil {
			return err
		}
		if !isRefused(now.Outcome) && now.at.Index > t.at.Index {
			return serializationFailure("the write depends on a change after the snapshot")
		}
	}
	return &refusedItem{item: t.culprit, outcome: t.Outcome}
}

// try asks what items would do after an entry, 0 for the newest.
func (s *Session) try(ctx context.Context, items []*item, at juno.Index) (t trial, err error) {
	t.Result.Status = juno.StatusOK
	if len(items) == 0 {
		_, t.at, err = s.ask(ctx, juno.Query{Text: "SELECT 1", At: at})
		return t, err
	}
	text, owners := items[0].Text, items
	if len(items) > 1 {
		c, all, err := group(items)
		if err != nil {
			return t, err
		}
		c.Reference = randomName() // never a replay, so that a used reference is located
		text, owners = c.String(), all
	}
	q := juno.Query{
		Text: "SELECT what, item FROM trial WHERE command = ? AND signers = ? " +
			"AND what IN ('status', 'code', 'message', 'value', 'gas')",
		Args: juno.Args(juno.TextValue(text), juno.TextValue(s.ledger.Client())), At: at,
	}
	if slices.ContainsFunc(items, readsClock) {
		// A trial has the time of the entry before it, which is old on an idle ledger.
		q = query.Writes{Client: s.ledger.Client(), Command: "(now)", Time: s.time}.Attach(q)
	}
	rows, head, err := s.ask(ctx, q)
	if err != nil {
		return t, err
	}
	t.at, t.Result = head, resultOf(rows)
	if first, ok := journal.Replayed(&t.Result); ok {
		t.Outcome = first
	}
	if t.culprit = items[0]; len(items) > 1 {
		t.culprit = locate(&t.Result, owners)
		t.Result.Value = valueOf(t.Result.Value, len(owners))
	}
	return t, nil
}

// valueOf returns the value of the n-th statement, from 1, of the value of a group.
func valueOf(group string, n int) string {
	for _, v := range journal.Values(group) {
		if v.Statement == n-1 {
			return v.Value
		}
	}
	return ""
}

// resultOf reads rows of the table trial.
func resultOf(rows [][]juno.Value) (r juno.Result) {
	lines := make(map[string][]string)
	for _, row := range rows {
		lines[row[0].Text] = append(lines[row[0].Text], row[1].Text)
	}
	field := func(what string) string { return strings.Join(lines[what], "\n") }
	if r.Status = juno.StatusRefused; field("status") == "applied" {
		r.Status = juno.StatusOK
	}
	r.Code, r.Message, r.Value = juno.Code(field("code")), field("message"), field("value")
	r.Gas, _ = strconv.ParseUint(field("gas"), 10, 64) // 0 if there is none
	return r
}

// locate returns the item that the refusal of a group is about, and takes the place out of its
// message: the application has not written a group.
func locate(r *juno.Result, owners []*item) *item {
	i, own, located := journal.Refused(r.Message)
	if r.Code == codeGas && len(owners) > 1 && owners[0] != owners[len(owners)-1] {
		r.Message, own = gasUsedUp, gasUsedUp // the statement's own names only what was left
	}
	switch {
	case located && i < len(owners):
		r.Message = own
		return owners[i]
	case len(owners) == 1:
		return owners[0]
	}
	return nil
}

// ask returns a short answer, and where it was read.
func (s *Session) ask(ctx context.Context, q juno.Query) ([][]juno.Value, juno.Head, error) {
	rows, err := s.ledger.Query(ctx, q)
	if err != nil {
		return nil, juno.Head{}, err
	}
	defer rows.Close()
	var all [][]juno.Value
	for row, ok := rows.Next(); ok; row, ok = rows.Next() {
		row = slices.Clone(row)
		for i := range row {
			row[i].Text = strings.Clone(row[i].Text)
		}
		all = append(all, row)
	}
	return all, rows.Head(), rows.Err()
}

// Mode returns the mode that is in force if one is wanted: Immediate on a ledger without groups.
func (s *Session) Mode(ctx context.Context, wanted Mode) (Mode, error) {
	if wanted == Immediate || s.coordinator.upgraded.Load() {
		return wanted, nil
	}
	rows, _, err := s.ask(ctx, juno.Query{
		Text: "SELECT value FROM settings WHERE name = 'rules_version'",
	})
	if err != nil || len(rows) == 0 {
		return Immediate, err
	}
	if version, _ := strconv.Atoi(rows[0][0].Text); version < juno.RulesJournal {
		return Immediate, nil
	}
	s.coordinator.upgraded.Store(true)
	return wanted, nil
}
