package resolve

import (
	"fmt"
	"slices"
	"strings"

	"juno/internal/sql/parse"
	"juno/internal/sql/schema"
	"juno/internal/sql/tree"
)

// While a statement is resolved with the columns of an older release (see releases.go), a name can
// ignore a newer column: one that SQL's rules would have chosen, or that would have made the name
// ambiguous. For example, transfers.payment_id is newer than its table, so payment_id in a subquery
// of transfers can mean the column of an outer query.
//
// A program that was written for the older release relies on that meaning, so it stays. But the
// author of a new query probably means the newer column, so the statement warns. This file has
// those warnings. If the older meaning is of no use to any program, pointless.go rejects it.

// reference records what a column name in the statement means.
type reference struct {
	meaning *tree.Expr
	scope   *scope // the scope in which the name was found
	// ignored is the nearest newer column that the name ignores, or nil. It belongs to ignoredIn.
	ignored   *column
	ignoredIn *scope
}

// ignore records a newer column of a scope, unless a nearer one has been recorded. c may be nil.
func (ref *reference) ignore(c *column, in *scope) {
	if ref.ignored == nil && c != nil {
		ref.ignored, ref.ignoredIn = c, in
	}
}

// noteColumn records that the name e means the column c, and warns if the name ignores a newer one.
func (r *resolver) noteColumn(e *parse.Expr, c *column, ref reference) {
	switch {
	case ref.ignored != nil && len(e.Names) > 1:
		r.warnOfIgnored(r.written(e), "an older column", ref, "give each table its own alias")
	// A visible column has won over a hidden newer one of the same SELECT.
	case ref.ignored != nil && ref.ignored.hidden && !c.hidden && ref.ignoredIn == ref.scope:
		r.noteYielded(e, c, ref)
		// The hidden column yields in every release, so trying a later one would not help.
		ref.ignored, ref.ignoredIn = nil, nil
	case ref.ignored != nil:
		r.ignoresNewer = true
		r.warn(r.otherColumnWarning(e, c, ref))
	case c.passesOn != nil:
		// The column of a subquery only repeats a name that has already been warned of. It counts
		// as that name, so that one more level of nesting does not hide a pointless meaning.
		found := ref.scope
		ref = *c.passesOn
		ref.ignoredIn = found
	}
	r.references[e] = ref
}

// yielded is a hidden column that has yielded to a visible one which may have the same value. Both
// journal.tags and postings.tags are the tags of a journal entry, so they are equal if the two
// tables are joined by that entry. Otherwise watchEntryJoins gives the warning.
type yielded struct {
	visible, hidden *tree.Source
	warning         string
}

// noteYielded handles a name that means the visible column c, and not a hidden one beside it.
func (r *resolver) noteYielded(e *parse.Expr, c *column, ref reference) {
	warning, stored := r.otherColumnWarning(e, c, ref), entryColumnOf(ref.meaning)
	// The warning can wait only if the visible column is the column of that name in a table of
	// journal entries, which may turn out to be joined with the other.
	if stored.name != c.name || stored.hidden || isPending(stored.table) {
		r.warn(warning)
		return
	}
	r.yielded = append(r.yielded, yielded{stored.table, ref.ignored.source, warning})
}

// otherColumnWarning says that an unqualified name means the column c, and not a newer one.
func (r *resolver) otherColumnWarning(e *parse.Expr, c *column, ref reference) string {
	meaning, newer := r.qualified(c, ref.scope), r.qualified(ref.ignored, ref.ignoredIn)
	remedy := "write " + meaning + " or " + newer
	switch {
	case newer == "" || meaning == newer:
		meaning, remedy = "an older column", "list the columns of each subquery instead of *, "+
			"give each table its own alias, and write the alias before the name"
	case meaning == "":
		meaning = "the column of an outer query"
		if ref.scope == ref.ignoredIn {
			meaning = "the column of a file or subquery"
		}
		remedy = "write " + newer + ", or give the other table an alias and write that"
	}
	return r.ignoredWarning(r.written(e), meaning, ref, remedy)
}

// noteAlias records that a name means the alias of a result, and warns if the name ignores a newer
// column.
func (r *resolver) noteAlias(e *parse.Expr, ref reference) {
	if ref.ignored != nil {
		r.warnOfIgnored(r.written(e), "the alias", ref,
			"write the table's name before the column, or choose another alias")
	}
	r.references[e] = ref
}

func (r *resolver) warnOfIgnored(name, meaning string, ref reference, remedy string) {
	r.ignoresNewer = true
	r.warn(r.ignoredWarning(name, meaning, ref, remedy))
}

func (r *resolver) ignoredWarning(name, meaning string, ref reference, remedy string) string {
	newer := r.qualified(ref.ignored, ref.ignoredIn)
	if newer == "" {
		newer = "of that name"
	}
	return fmt.Sprintf("%s means %s here, and not the newer column %s: %s",
		name, meaning, newer, remedy)
}

// qualified returns table.column for a column of a scope, or "" if the statement has no name for
// its table.
func (r *resolver) qualified(c *column, in *scope) string {
	r.step(-1, len(in.columns))
	for _, it := range in.items {
		named := it.name != "" && !strings.HasPrefix(it.name, parse.FilePrefix)
		if named && slices.Contains(it.columns, c) {
			return clip(it.name) + "." + clip(c.name)
		}
	}
	return ""
}

// passedOn returns the reference of a name among the results of a SELECT, if the name ignores a
// newer column and means a value of an outer query. Otherwise it returns nil.
func (r *resolver) passedOn(name *parse.Expr, sc *scope) *reference {
	if ref := r.references[name]; ref.ignored != nil && ref.scope != sc {
		return &ref
	}
	return nil
}

// warnOfSortName warns if a name in ORDER BY, GROUP BY or DISTINCT ON chooses a result, although *
// stands for a newer column of the same name.
func (r *resolver) warnOfSortName(e *parse.Expr, rel *relation, chosen output) {
	r.search(e.Start, chosen.name, len(rel.newer))
	for _, o := range rel.newer {
		if r.sameName(o.name, chosen.name) {
			r.warn(r.written(e) + " means the older result here, and not the newer column of " +
				"that name in *: choose another alias, or list the columns instead of *")
		}
	}
}

// warnOfNewerTable warns if a name means a WITH query that is defined later in the statement,
// although a newer table of the ledger has that name.
func (r *resolver) warnOfNewerTable(name parse.Ident) {
	if schema.Ledger(strings.ToLower(name.Text)) != nil {
		r.warn(clip(name.Text) + " means the WITH query here, and not the newer table of that " +
			"name: give the WITH query another name")
	}
}

// warnOfOmitted warns of the newer columns that * leaves out because they could change the rows of
// an operation, which is DISTINCT or a set operation.
func (r *resolver) warnOfOmitted(rel *relation, operation string) {
	var names []string
	for _, o := range rel.newer {
		r.step(-1, len(names))
		if name := clip(o.name); !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	if names != nil {
		r.warn("with " + operation + ", * leaves out the newer columns (" +
			strings.Join(names, ", ") + "): list the columns that you want instead of *")
	}
}

// addOmitted gives the item of a subquery the newer columns that its * has left out. They have no
// values and cannot be named. They are there so that a name which ignores one of them is noticed.
func (r *resolver) addOmitted(it *item, rel *relation) {
	r.visit(-1, len(rel.newer))
	for _, o := range rel.newer {
		it.columns = append(it.columns, &column{name: o.name, release: o.release, omitted: true})
	}
}

// inheritOmitted notes that a * over some columns lacks those that their subquery has left out.
func (rel *relation) inheritOmitted(columns []*column) {
	for _, c := range columns {
		if c.omitted {
			rel.newer = append(rel.newer, output{name: c.name, release: c.release})
		}
	}
}

// checkNatural looks for a newer column that both sides of a NATURAL JOIN have, and that the join
// therefore ignores. joined is the number of columns by which it does join.
func (r *resolver) checkNatural(at, joined int, left, right []*column) {
	for _, a := range left {
		r.search(at, a.name, len(right))
		for _, b := range right {
			if a.hidden || b.hidden || !r.sameName(a.name, b.name) ||
				r.has(max(a.release, b.release)) {
				continue
			}
			if joined == 0 { // The join would be a cross join.
				r.rejectPointless(at)
			}
			r.warn("NATURAL JOIN ignores the newer column " + clip(a.name) +
				": list the columns to join by in USING (…)")
		}
	}
}
