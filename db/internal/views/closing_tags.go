package views

import (
	"cmp"
	"strings"

	"juno"
	"juno/db/internal/books"
	"juno/db/internal/store"
	"juno/db/sql"
	"juno/db/state"
	"juno/internal/access/budget"
	"juno/internal/command/journal"
)

// A Tag statement can set or remove the tag closing of an earlier entry. The state has the newest
// value of that tag, whoever set it. But reports count a change only if its author spoke for the
// entry's accounts (speakers.go), and on a closed day only if an operator made it. So they replay
// the Tag statements with that key. A change that counts on a closed day is a restatement, because
// it alters the reports of a closed period.

// closingTags is the result of that replay.
type closingTags struct {
	// counted says for each retained, posted entry that such a Tag names whether it counts as a
	// closing entry.
	counted   map[books.Position]bool
	restating []tagRestatement // the changes that affect closed days
	held      budget.Buffer
}

// tagRestatement is a restatement that a Tag statement has made.
type tagRestatement struct {
	books.Restatement
	accounts []string // the entry's accounts, which decide which limited readers see it
}

// closingTag is one Tag statement with the key closing.
type closingTag struct {
	target journal.Name
	set    bool // false: it removes the tag
	author
}

// CountedClosing implements books.Source. It returns closingTags.counted, which the caller must not
// modify.
func (v *View) CountedClosing() (map[books.Position]bool, error) {
	tags, err := v.closingTags()
	return tags.counted, err
}

// CountedClosing needs no filter: it only classifies entries, which a report then reads through the
// scope.
func (l *limitedView) CountedClosing() (map[books.Position]bool, error) {
	return l.v.CountedClosing()
}

// closingTags replays the Tag statements with the key closing, once per view. The result is empty
// if no Tag was ever applied.
func (v *View) closingTags() (*closingTags, error) {
	t := &v.closing
	if t.counted != nil || !v.l.features.annotations.Load() {
		return t, nil
	}
	t.counted, t.held.Account = map[books.Position]bool{}, v.memory
	all, err := v.readClosingTags()
	for i := 0; i < len(all) && err == nil; i++ {
		err = v.replayClosingTag(&all[i])
	}
	if err != nil {
		t.counted, t.restating = nil, nil
	}
	return t, err
}

// readClosingTags returns the retained Tag statements with the key closing, in log order.
func (v *View) readClosingTags() (all []closingTag, _ error) {
	found, err := v.tagged(appendTagPrefix(nil, laterMark+journal.ClosingTag), anyNumber)
	if err != nil {
		return nil, err
	}
	retained := spans{{v.firstEntry(1), v.at + 1}}
	entries := &spanScan{v: v, depth: depthOps, rest: found.normalize().intersect(retained)}
	defer entries.close()
	for {
		e, err := entries.next()
		if err = cmp.Or(err, v.ctx.Err()); e == nil || err != nil {
			return all, err
		}
		for i := range e.statements {
			st := &e.statements[i].Statement
			if st.Verb != journal.Annotate || st.Entry.Tags[0].Key != journal.ClosingTag {
				continue
			}
			name := st.Target.Name(e.actor)
			name.Reference, name.Client = strings.Clone(name.Reference), strings.Clone(name.Client)
			all = append(all, closingTag{name, st.Entry.Tags[0].Value != "", authorOf(e)})
		}
		if err := hold(&v.closing.held, restatementBytes*int64(len(all))); err != nil {
			return nil, err
		}
	}
}

// replayClosingTag applies one Tag statement to v.closing.
func (v *View) replayClosingTag(tag *closingTag) error {
	ref, err := v.reference(tag.target.Reference, tag.target.Client)
	if err = cmp.Or(err, v.ctx.Err()); err != nil || len(ref.Postings) == 0 {
		return err // a pending entry is in no report
	}
	r := tagRestatement{Restatement: books.Restatement{LogIndex: tag.index, Actor: tag.client}}
	r.Change, r.Name = books.ChangeClosing, tag.target.Reference
	if r.Close, err = v.closeBefore(tag.index); err != nil {
		return err
	}
	was, err := v.describeTagged(&r.Restatement, tag, ref.Entry())
	if err != nil {
		return err
	}
	for _, p := range ref.Postings {
		r.accounts = append(r.accounts, p.Account)
	}
	// closed is true if the entry, or a reversal of it, is dated on a day that was closed before
	// the Tag. was and is say whether the entry counts as a closing entry before and after the Tag.
	counts, closed := false, r.Days.Overlaps(books.Period{To: r.Close.Through})
	if closed {
		counts, err = v.hasOperator(tag.author)
	} else {
		counts, err = v.mayClose(tag.author, r.accounts)
	}
	is := was
	if counts {
		is = tag.set
	}
	// Uncertain means that the tagged entry is lost, so its position in its command is unknown.
	if !r.Uncertain {
		v.closing.counted[r.Tagged] = is
	}
	if closed && is != was {
		r.Old, r.New, r.Days.To = closingText(was), closingText(is), min(r.Days.To, r.Close.Through)
		v.closing.restating = append(v.closing.restating, r)
	}
	return err
}

func closingText(closing bool) string {
	if closing {
		return "closing"
	}
	return "ordinary"
}

// describeTagged fills r with the position and the days of the entry that a Tag names, which is in
// the log entry at index. It reports whether that entry counted as a closing entry before the Tag.
func (v *View) describeTagged(
	r *books.Restatement, tag *closingTag, index juno.Index,
) (was bool, _ error) {
	r.Tagged.LogIndex = index
	// If the entry is lost, assume the worst: the Tag changed it, and it can have any closed date.
	if index < v.l.FirstEntry() {
		r.Uncertain, r.Days = true, books.Period{To: r.Close.Through}
		return !tag.set, nil
	}
	e, err := v.entryAt(depthOps, index)
	if err != nil {
		return false, err
	}
	for i := range e.moves {
		if m := &e.moves[i]; m.Reference == tag.target.Reference {
			day := cmp.Or(m.Date, journal.DateOf(e.Time))
			r.Tagged.Entry, r.Days = uint32(m.Place), books.Period{From: day, To: day}
		}
	}
	if counted, known := v.closing.counted[r.Tagged]; known {
		was = counted
	} else if was, err = v.closingAsPosted(r.Tagged, min(index, tag.index)-1); err != nil {
		return false, err
	}
	// The entry was posted after the Tag, so it is a scheduled payment that was still pending then.
	// The Tag has changed no report, and gets no days.
	if index > tag.index { // a scheduled payment that was still pending
		r.Days = books.Period{}
		return was, nil
	}
	return was, v.addReversalDays(r)
}

// addReversalDays extends the days of a tagged entry to its earlier reversals, which reports
// classify with it. A reversal can be dated in a closed period while its original is not.
func (v *View) addReversalDays(r *books.Restatement) error {
	for rest := []books.Position{r.Tagged}; len(rest) > 0; rest = rest[1:] {
		of := rest[0]
		rows, err := v.Journal(sql.Range{From: of.LogIndex, To: r.LogIndex + 1},
			books.EntryScan{Reverses: of.LogIndex, NoReversedBy: true, NoTags: true})
		if err != nil {
			return err
		}
		e, err := rows.Next()
		for ; e != nil; e, err = rows.Next() {
			// ReversesEntry is the position of the reversed entry plus 1, or 0 for the reversal of
			// a whole group.
			named := e.ReversesEntry == int(of.Entry)+1
			if e.Reverses != of.LogIndex || !named && e.ReversesEntry != 0 {
				continue
			}
			day, _ := journal.ParseDate(e.Date) // dateOf wrote the date, so it is valid
			r.Days = books.Period{From: min(r.Days.From, day), To: max(r.Days.To, day)}
			if named {
				rest = append(rest, e.Position())
			}
		}
		rows.Close()
		if err = cmp.Or(err, v.ctx.Err()); err != nil {
			return err
		}
	}
	return nil
}

// hasOperator reports whether an author satisfied the guard of operators, as in the state machine.
// A key never changes its role.
func (v *View) hasOperator(by author) (bool, error) {
	if v.l.options.Genesis.Open {
		return true, nil
	}
	for _, key := range by.keys {
		record, _, err := store.Parsed(v.l.store, state.AppendKeyKey(nil, key), v.at,
			state.ParseKeyRecord)
		if err != nil || record.Role == juno.RoleOperator {
			return err == nil, err
		}
	}
	return false, nil
}
