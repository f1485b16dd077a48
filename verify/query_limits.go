package verify

import (
	"regexp"
	"slices"
	"strings"
)

// A signed result proves little if its statement is misleading, for example if it reads no table of
// the ledger. Verifiers have no SQL parser. They point out what is easily overlooked, and leave the
// rest to the reader. The libraries in Python and TypeScript have the same rules.
var (
	// sqlToken matches a comment, a string, a quoted name, a word, or any other character.
	sqlToken = regexp.MustCompile(`(?s)--[^\n]*|/\*.*?(?:\*/|$)|'[^']*'|"[^"]*"|[eE]'|[uU]&|` +
		`\$\d+\b|[\w\x{80}-\x{10ffff}]+|[^ \t\r\n]`)
	// unclearToken matches the tokens after which the dialects disagree on what is quoted.
	unclearToken = regexp.MustCompile("(?s)^(?:[`[$]$|[eE]'|[uU]&|/\\*.*/\\*|--.*\\r.)")
)

// ledgerTables are the tables and functions that read the ledger. A test of package db/sql
// generates this list and the lists of the libraries.
var ledgerTables = strings.Fields(`
	account_changes account_statement accounts accounts_history assertions balance balance_sheet
	balance_sheet_by balances commands currencies diffs entry_references events guards import_links
	imports income_statement income_statement_by journal journal_tags keys log modules operations
	pending_changes pending_entries pending_postings postings prices proofs settings statement
	transfers trial_balance trial_balance_for open_items closing_postings restatements conversions
	callers`)

// limits returns warnings, as sentences, about what a reader could wrongly take as proven.
func (r *QueryReport) limits() (all []string) {
	if scope := r.Settings["scope"]; scope != "" {
		all = append(all, "not proven: anything about accounts outside the scope "+
			quoted(scope)+"; the statement was answered as if they did not exist")
	}
	words, unclear := sqlWords(r.SQL)
	own, used := outline(words)
	if unclear || !readsLedger(own, used) {
		all = append(all, "not proven: that the rows say anything about the ledger; "+
			"the statement does not plainly read one of its tables")
	}
	if len(own) > 0 {
		all = append(all, "not proven: that these are tables of the ledger, since the statement "+
			"defines them itself: "+quoted(strings.Join(own, ", ")))
	}
	// A zone such as Europe/Berlin@2026c names the version of its data.
	if zone := r.Settings["timezone"]; zone != "" && zone != "UTC" && !strings.Contains(zone, "@") {
		all = append(all, "not proven: which version of the time zone data the nodes used")
	}
	return all
}

// sqlWords returns the tokens of a statement in lower case, without comments, backquotes and square
// brackets. unclear is set if a token matches unclearToken, or the statement is an EXPLAIN.
func sqlWords(sql string) (words []string, unclear bool) {
	for _, token := range sqlToken.FindAllString(sql, -1) {
		unclear = unclear || unclearToken.MatchString(token)
		if !strings.HasPrefix(token, "--") && !strings.HasPrefix(token, "/*") &&
			!strings.Contains("`[]", token) {
			words = append(words, strings.ToLower(token))
		}
	}
	return words, unclear || len(words) > 0 && words[0] == "explain"
}

// outline finds the names in the tokens of a statement. own holds the names that WITH defines. used
// holds the names that the statement reads, directly or through a WITH query that it reads. It
// lacks a table that follows a comma in FROM. The name of a function ends with an opening
// parenthesis.
//
// For example, "WITH a AS (SELECT * FROM log), b AS (SELECT * FROM keys) SELECT * FROM a" defines a
// and b, and uses a and log, but not keys.
func outline(words []string) (own []string, used map[string]bool) {
	at := func(i int) string {
		if i < 0 || i >= len(words) {
			return ""
		}
		return words[i]
	}
	type level struct {
		owner   string // the enclosing WITH query; "" for the main query
		selects bool   // whether FROM begins a clause here, unlike in extract(year FROM x)
	}
	// levels has one element for the main query, and one for each open parenthesis. opened is the
	// position in words of the last ordinary opening parenthesis, and defined is the position of
	// the name before the last AS.
	levels, opened, defined := []level{{}}, 0, 0
	var mentions [][2]string // an owner, and what it reads
	for i, word := range words {
		top, before := &levels[len(levels)-1], at(i-1)
		switch {
		case slices.Contains([]string{".", ":", "@", "#"}, before) && word != "(" && word != ")":
			// A word after one of these signs is a name, such as a column or a parameter, and not a
			// keyword.
		case word == "as" && before == ")":
			// In name(columns) AS (…), the name precedes the parenthesis.
			defined = opened - 1
		case word == "as":
			defined = i - 1
		case word == "(" && (before == "as" || before == "materialized"):
			// This parenthesis begins a body. It is a WITH query if its name follows WITH,
			// RECURSIVE or a comma.
			levels = append(levels, level{owner: at(defined)})
			if slices.Contains([]string{"with", "recursive", ","}, at(defined-1)) {
				own = append(own, strings.Trim(at(defined), `"'`))
			}
		case word == "(":
			levels, opened = append(levels, level{owner: top.owner}), i
		case word == ")":
			levels = levels[:max(1, len(levels)-1)]
		case word == "select":
			top.selects = true
		case word == "balance" && at(i+1) == "(" && (before == "select" || before == ","):
			// The function balance reads the ledger without a FROM clause.
			mentions = append(mentions, [2]string{top.owner, "balance("})
		case word == "from" && top.selects && before != "distinct", word == "join", word == "table":
			// A table or a table function follows. The FROM of IS DISTINCT FROM does not count.
			name := at(i + 1)
			if at(i+2) == "(" {
				name += "("
			}
			mentions = append(mentions, [2]string{top.owner, name})
		}
	}
	// The main query, whose name is "", is always used. A name is used if a used query mentions it.
	used = map[string]bool{"": true}
	for _, m := range slices.Backward(mentions) { // a WITH query precedes its uses
		used[m[1]] = used[m[1]] || used[m[0]]
	}
	return own, used
}

// readsLedger reports whether the statement uses a table of the ledger that no WITH query hides. It
// returns false if WITH defines a name twice, because outline cannot tell the two apart.
func readsLedger(own []string, used map[string]bool) bool {
	return len(slices.Compact(slices.Sorted(slices.Values(own)))) == len(own) &&
		slices.ContainsFunc(ledgerTables, func(name string) bool {
			return (used[name] || used[name+"("] || used[`"`+name+`"`]) &&
				!slices.Contains(own, name)
		})
}
