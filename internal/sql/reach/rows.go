package reach

import (
	"cmp"
	"strings"

	"juno"
	"juno/internal/sql/parse"
)

// Lock returns the locking clauses of the query, and whether it has one.
func (q *Query) Lock() (parse.Lock, bool) {
	if q == nil {
		return parse.Lock{}, false
	}
	return q.parsed.Lock, q.parsed.Locking
}

// ListsAccounts reports whether each row of the result is a row of the table accounts.
func (q *Query) ListsAccounts() bool {
	body := q.parsed.Query.Body
	s := body.Select
	if s == nil || len(q.parsed.Query.With) > 0 || s.Distinct || len(s.From) != 1 ||
		len(s.Results) == 0 || len(s.GroupBy) > 0 || s.Having != nil {
		return false
	}
	from := s.From[0]
	return from.Table != nil && strings.EqualFold(from.Table.Text, "accounts") &&
		(from.Schema == nil || strings.EqualFold(from.Schema.Text, "public")) &&
		from.AsOf == nil && len(from.Columns) == 0 &&
		strings.EqualFold(q.parsed.Text[body.Start:][:len("select")], "select")
}

// Without returns the query without SKIP LOCKED, which released nodes refuse. If it ListsAccounts,
// the result lacks the rows of some accounts.
func (q *Query) Without(accounts []string) juno.Query {
	out, skip := q.query, q.parsed.Lock.Skip
	out.Text = out.Text[:skip[0]] + strings.Repeat(" ", skip[1]-skip[0]) + out.Text[skip[1]:]
	if len(accounts) == 0 {
		return out
	}
	quoted := make([]string, len(accounts))
	for i, name := range accounts {
		quoted[i] = "'" + strings.ReplaceAll(name, "'", "''") + "'"
	}
	others := "name NOT IN (" + strings.Join(quoted, ", ") + ")"
	s := q.parsed.Query.Body.Select
	if w := s.Where; w != nil {
		out.Text = insert(insert(out.Text, w.End, ")"), w.Start, " "+others+" AND (")
	} else {
		out.Text = insert(out.Text, cmp.Or(s.From[0].Alias, s.From[0].Table).End, " WHERE "+others)
	}
	return out
}

// Naming is Without for a query that ListsAccounts, with the account of each row as one more
// column.
func (q *Query) Naming(without []string) juno.Query {
	results := q.parsed.Query.Body.Select.Results
	last := results[len(results)-1]
	end := last.Expr.End
	if last.Alias != nil {
		end = last.Alias.End
	}
	out := q.Without(without)
	out.Text = insert(out.Text, end, `, name AS "locked account" `)
	return out
}

func insert(text string, at int, more string) string { return text[:at] + more + text[at:] }
