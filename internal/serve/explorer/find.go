package explorer

import (
	"context"
	"fmt"
	"strings"

	"juno"
	"juno/internal/access/scope"
	"juno/internal/command/journal"
	"juno/internal/query"
)

// The statements return the kind of a match, its name, and its log index unless it is an account.
const (
	exactMatchesSQL = "SELECT DISTINCT 'Account', name, NULL FROM accounts WHERE name = ?1 " +
		"UNION ALL SELECT 'Payment id', payment_id, log_index FROM transfers WHERE payment_id = ?1"
	referenceMatchesSQL = "SELECT 'Reference', reference, log_index FROM entry_references " +
		"WHERE reference = ?1"
	// limitedMatchesSQL replaces referenceMatchesSQL for a limited reader. In entry_references such
	// a reader sees only the references of its own client and of entries that post to its scope
	// alone, and is refused if its scope has no client.
	limitedMatchesSQL = "SELECT 'Reference', reference, log_index FROM journal " +
		"WHERE reference = ?1 UNION ALL SELECT '" + pendingMatch + "', reference, log_index " +
		"FROM pending_entries WHERE reference = ?1"
	nameMatchesSQL = "SELECT DISTINCT 'Account', name, NULL FROM accounts " +
		"WHERE regexp(?, name) ORDER BY name LIMIT ?"

	// codeMatchesSQL finds the code or number that an imported file gave to an entry.
	codeMatchesSQL = "SELECT 'Code', value, log_index FROM journal_tags " +
		"WHERE key = 'code' AND value = ?1"
	// anyCaseMatchesSQL takes a regular expression, so no index serves it. Its format argument is
	// the table of the references. anyCasePendingSQL extends it for a limited reader.
	anyCaseMatchesSQL = "SELECT 'Reference', reference, log_index FROM %s " +
		"WHERE regexp(?1, reference) UNION ALL SELECT 'Payment id', payment_id, log_index " +
		"FROM transfers WHERE regexp(?1, payment_id) UNION ALL SELECT 'Code', value, log_index " +
		"FROM journal_tags WHERE key = 'code' AND regexp(?1, value)"
	anyCasePendingSQL = " UNION ALL SELECT '" + pendingMatch + "', reference, log_index " +
		"FROM pending_entries WHERE regexp(?1, reference)"

	// refusedMatchesSQL extends that statement. A refused command uses up no reference, so only its
	// text has one. ?3 is the regular expression for that text, and ?4 the reference.
	refusedMatchesSQL = " UNION ALL SELECT 'Refused command', ?4, log_index FROM commands " +
		"WHERE status = 'refused' AND regexp(?3, body)"

	pendingMatch = "Pending entry"
)

// findInAnyCase calls add for the references, payment ids and codes that differ from a text only in
// upper and lower case, and for the refused commands that name it. It reads the whole log, so it
// gives up after buildWithin, and then returns false. It also returns false if the statement is
// refused. most limits the matches.
func (v *visit) findInAnyCase(
	text string, most juno.Value, add func([]juno.Value),
) (complete bool, _ error) {
	statement := fmt.Sprintf(anyCaseMatchesSQL, "entry_references")
	if scope.From(v.ctx).Limited() {
		statement = fmt.Sprintf(anyCaseMatchesSQL, "journal") + anyCasePendingSQL
	}
	// A copy of the visit gets the shorter deadline, so that the page can still be shown
	// afterwards.
	hurried := *v
	ctx, cancel := context.WithTimeout(v.ctx, buildWithin)
	defer cancel()
	hurried.ctx = ctx
	hurried.beginQueries()
	defer hurried.endQueries()
	err := hurried.each(statement+refusedMatchesSQL+" LIMIT ?2", add,
		juno.TextValue("^"+anyCase(text)+"$"), most,
		juno.TextValue(`(?i)\b(ref|id)\s*`+anyCase(journal.Quote(text))), juno.TextValue(text))
	if err != nil && ctx.Err() != nil && v.ctx.Err() == nil {
		return false, nil
	}
	return err == nil, unlessRefused(err)
}

// buildFind runs the search box. It redirects to the match if a complete search finds only one, and
// otherwise lists the matches.
func buildFind(v *visit) (any, error) {
	text := strings.TrimSpace(strings.ToValidUTF8(v.values.Get("q"), ""))
	t := Table{
		Caption: "Matches for " + juno.Clean(text),
		Columns: []Heading{{Text: "Found"}, {Text: "Name"}, {"Entry", classNumber}},
		Empty:   "No entry, reference, payment id or account matches.",
	}
	if scope.From(v.ctx).Limited() {
		t.Empty = "Nothing that you can see matches. The payment id of an entry with hidden " +
			"postings, such as a fee, is hidden from you: search for the entry's reference."
	}
	most, seen := juno.IntegerValue(int64(v.skipped(&t)+v.size(listRows)+1)), map[string]bool{}
	// add adds a match, unless an earlier one leads to the same page.
	add := func(kind, name, index, href string) {
		if !seen[href] {
			seen[href] = true
			link := Cell{Text: juno.Clean(name), Href: href, Class: classParty}
			t.Rows = append(t.Rows, []Cell{{Text: kind}, link, {Text: index, Class: classNumber}})
		}
	}
	addRow := func(row []juno.Value) {
		kind, name, index := row[0].Text, row[1].Text, row[2].Plain()
		switch {
		case row[2].Kind == juno.Null:
			add(kind, name, "", toAccount(v, name))
		case kind == pendingMatch:
			// The page of its log entry needs the command, which a limited reader may not see.
			add(kind, name, index, toPending(v, name))
		default:
			add(kind, name, index, toEntry(v, index))
		}
	}
	if index, err := entryNumber(strings.TrimPrefix(text, "#")); err == nil &&
		index <= v.Newest.Index {
		add("Entry", text, indexText(index), toEntry(v, indexText(index)))
	}
	incomplete, err := v.search(text, most, addRow, func() bool { return len(t.Rows) > 0 })
	if err != nil {
		return nil, err
	} else if incomplete == "" && len(t.Rows) == 1 {
		return redirection(t.Rows[0][1].Href), nil
	}
	page := &tables{Intro: incomplete, Further: []NavLink{
		{Title: "Search in memos and tags", Href: v.Link("/journal", paramText, text)},
		{
			Title: "Search in memos of pending entries",
			Href:  v.Link("/pending", paramState, anyState, paramText, text),
		},
	}}
	t.Rows = pageOf(v, &t, listRows, t.Rows)
	page.Tables = []Table{t}
	return page, nil
}

// search calls add for the matches of a text, of which most limits each kind. found reports whether
// there is a match so far. incomplete, unless it is empty, says why some may be missing.
func (v *visit) search(
	text string, most juno.Value, add func([]juno.Value), found func() bool,
) (incomplete string, err error) {
	const lacksEntries = "The search was not completed, because early entries are not held " +
		"here; " + query.ArchiveHint + "."
	references := referenceMatchesSQL
	if scope.From(v.ctx).Limited() {
		references = limitedMatchesSQL
	}
	err = v.each(exactMatchesSQL+" UNION ALL "+references, add, juno.TextValue(text))
	if err == nil {
		err = v.each(codeMatchesSQL+" LIMIT ?2", add, juno.TextValue(text), most)
	}
	// Without the early entries, the accounts can still be searched.
	if query.StateOf(err) == query.StateNotHeld {
		incomplete, err = lacksEntries, nil
	}
	if err == nil {
		err = v.each(nameMatchesSQL, add, juno.TextValue(anyCase(text)), most)
	}
	if err != nil || incomplete != "" || found() {
		return incomplete, err
	}
	if complete, err := v.findInAnyCase(text, most, add); !complete {
		return "The search for other spellings and for refused commands was not completed. " +
			"Enter the reference exactly as it was written.", err
	}
	if found() {
		return "", nil
	}
	// The statements may also have skipped the early entries without an error.
	first, err := v.one("SELECT log_index FROM log ORDER BY log_index LIMIT 1")
	if err == nil && v.At > 0 && (first == nil || first[0].Integer > 1) {
		return lacksEntries, nil
	}
	return "", unlessRefused(err)
}
