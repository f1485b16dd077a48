package verify

import (
	"regexp"
	"slices"
	"strings"
)

// sqlToken matches a comment, a string, a quoted name, a word, or any other character. Verifiers
// have no parser of SQL: they point out what is easily overlooked, and the reader judges the rest.
var sqlToken = regexp.MustCompile(`(?s)--[^\n]*|/\*.*?\*/|'[^']*'|"[^"]*"|\w+|[^ \t\r\n]`)

// noTables may follow FROM, and are no tables of the ledger.
var noTables = []string{
	"select", "values", "with", "lateral", "generate_series", "unnest", "json_each", "json_tree",
}

// ReadsLedger tells the report whether its statement reads the ledger, for a caller that has
// resolved it, as juno verify does. Otherwise the report judges by the statement's words.
func (r *QueryReport) ReadsLedger(reads bool) { r.reads = &reads }

// limits returns sentences about what a reader could take for proven, and is not.
func (r *QueryReport) limits() (said []string) {
	if scope := r.Settings["scope"]; scope != "" {
		said = append(said, "not proven: anything about accounts outside the scope "+
			quoted(scope)+"; the statement was answered as if they did not exist")
	}
	words := sqlWords(r.SQL)
	own := ownTables(words)
	if r.reads != nil && !*r.reads || r.reads == nil && !namesTable(words, own) {
		said = append(said, "not proven: that the rows say anything about the ledger; "+
			"the statement reads none of its tables")
	}
	if len(own) > 0 {
		said = append(said, "not proven: that these are tables of the ledger, since the statement "+
			"defines them itself: "+quoted(strings.Join(own, ", ")))
	}
	if zone := r.Settings["timezone"]; zone != "" && zone != "UTC" && !strings.Contains(zone, "@") {
		said = append(said, "not proven: which version of the time zone data the nodes used")
	}
	return said
}

// sqlWords returns the tokens but comments, in lower case and without double quotes.
func sqlWords(sql string) (words []string) {
	for _, token := range sqlToken.FindAllString(sql, -1) {
		if !strings.HasPrefix(token, "--") && !strings.HasPrefix(token, "/*") {
			words = append(words, strings.ToLower(strings.Trim(token, `"`+"`[]")))
		}
	}
	return slices.DeleteFunc(words, func(w string) bool { return w == "" })
}

// ownTables returns the names that WITH defines: NAME [(COLUMNS)] AS [[NOT] MATERIALIZED] (.
func ownTables(words []string) (names []string) {
	opened := 0 // the last opening parenthesis
	for i, word := range words {
		if word == "(" {
			opened = i
		}
		if word != "as" || i+1 == len(words) ||
			!slices.Contains([]string{"(", "not", "materialized"}, words[i+1]) {
			continue
		}
		name := i - 1
		if name > 0 && words[name] == ")" {
			name = opened - 1
		}
		if name > 0 && slices.Contains([]string{"with", "recursive", ","}, words[name-1]) {
			names = append(names, strings.Trim(words[name], "'"))
		}
	}
	return names
}

// namesTable reports whether a table follows FROM, JOIN or TABLE, and is read.
func namesTable(words, own []string) bool {
	others := map[string]bool{}
	for _, name := range slices.Concat(own, noTables) {
		others[name] = true
	}
	wanted := false
	for i, word := range words {
		switch {
		case i == 0 && word == "explain":
			return false
		case word == "(":
		case wanted && !others[strings.Trim(word, "'")]:
			return true
		default:
			wanted = word == "from" || word == "join" || word == "table"
		}
	}
	return false
}
