package shell

import (
	"cmp"
	"context"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"juno"
	"juno/internal/sys/home"
)

// Limits of completion.
const (
	// completeTimeMax is how long Tab may wait for names from the ledger.
	completeTimeMax = 300 * time.Millisecond
	// choicesMax is the most choices that are shown.
	choicesMax = 200
)

// completion holds the ways in which the word before the cursor can be completed.
type completion struct {
	start   int      // where the word begins, in bytes
	choices []string // whole words, spelled as they should be, sorted
	common  string   // the longest common prefix of the choices
}

// choose returns the completion with the candidates that begin with word, ignoring case. A
// candidate may end in a blank or a bracket, which is then inserted with it.
func choose(start int, word string, candidates []string) completion {
	c := completion{start: start}
	for _, candidate := range candidates {
		if hasPrefixFold(candidate, word) {
			c.choices = append(c.choices, candidate)
		}
	}
	slices.Sort(c.choices)
	c.choices = slices.Compact(c.choices)
	if len(c.choices) == 0 {
		return c
	}
	c.common = c.choices[0]
	for _, choice := range c.choices[1:] {
		c.common = commonFold(c.common, choice)
	}
	return c
}

func hasPrefixFold(s, prefix string) bool {
	return len(s) >= len(prefix) && strings.EqualFold(s[:len(prefix)], prefix)
}

// commonFold returns the longest common prefix of a and b, ignoring case, as a spells it.
func commonFold(a, b string) string {
	for i, r := range a {
		if i >= len(b) {
			return a[:i]
		}
		other, _ := utf8.DecodeRuneInString(b[i:])
		if unicode.ToLower(r) != unicode.ToLower(other) {
			return a[:i]
		}
	}
	return a
}

// list prints the choices in columns that fit the width.
func (c completion) list(width int) string {
	shown := c.choices[:min(len(c.choices), choicesMax)]
	widest := 0
	for _, s := range shown {
		widest = max(widest, textWidth(clean(s)))
	}
	perLine := max(1, (width-1)/(widest+2))
	lines := (len(shown) + perLine - 1) / perLine
	var b strings.Builder
	for row := range lines {
		for i := row; i < len(shown); i += lines {
			text := cut(clean(strings.TrimSuffix(shown[i], " ")), width-1)
			if i+lines < len(shown) {
				text = pad(text, textWidth(text), widest+2)
			}
			b.WriteString(text)
		}
		b.WriteByte('\n')
	}
	if more := len(c.choices) - len(shown); more > 0 {
		b.WriteString("… and " + count(more, "more", "more") + "\n")
	}
	return b.String()
}

// verb describes a ledger command: how it begins, an example, and a line of help.
type verb struct{ begins, example, help string }

// verbs lists the commands that Tab completes, and that the hint for an unknown command considers.
var verbs = slices.Concat(taughtVerbs, prototypeVerbs)

const postExample = `Post ref "inv-17" debit "a" 12.50 USD, credit "b" 12.50 USD`

// taughtVerbs lists the commands that \? shows.
var taughtVerbs = []verb{
	{"CreateCurrency ", "CreateCurrency USD 2", "create a currency with 2 decimal places"},
	{"Open ", `Open "cash" kind asset floor none`, "an account; also owner, min, max, tag"},
	{"Post ", postExample, "pay; sent again with that ref, it is applied once"},
	{"AdjustAccount ", "AdjustAccount alice 100 USD", "issue money; -100 USD redeems it"},
	{"Reverse ", `Reverse "inv-17"`, "undo an entry; with amount, a part of it"},
	{"Capture ", `Capture "r" amount 5 USD`, "post all or part of a Post … pending"},
	{"Adjust ", `Adjust "r" for 7 days`, "change its amount or deadline"},
	{"Void ", `Void "r"`, "release it"},
	{"Tag ", `Tag "inv-17" "key" "value"`, "set a tag of an earlier entry"},
	{"Price ", "Price 2026-01-31 USD 0.92 EUR", "set an exchange rate for reports"},
	{"Assert ", `Assert "a" 5 USD on 2026-01-31`, "record a balance; refused if it is another"},
	{"SetAccount ", `SetAccount "a" status frozen`, "also kind, min, max, currencies, tag"},
	{"CloseBooks ", "CloseBooks 2026-01-31", "refuse entries dated on or before that day"},
	{"SetQuota ", `SetQuota "eve" 500 MiB`, "limit the storage that a client uses"},
	{"SetScope ", `SetScope "bob" "bob" "shared"`, "limit a client to some accounts"},
	{"Group ", `Group { Open "a"; Post … }`, "several journal commands, atomically"},
	{"(", `(transfer! "bob" "eve" "USD" 5)`, "a Hopper program, on one or more lines"},
}

// prototypeVerbs lists the commands of the 2016 prototype. The help only names their page in the
// manual. The hints for CreateAccount and transfer show the commands that replace them.
var prototypeVerbs = []verb{
	{begins: "CreateAccount ", example: `Open "alice"`},
	{begins: "transfer(", example: postExample},
	{begins: "ObserveAccount ", example: "ObserveAccount alice"},
	{begins: "ObserveAccounts", example: "ObserveAccounts"},
	{begins: "batch test:", example: "batch test:8000 COMMAND"},
	{begins: "many test:", example: "many test:8000 COMMAND"},
}

// openers are the keywords that Tab offers at the start of a SQL statement, and keywords the ones
// that it offers inside one.
var (
	openers  = strings.Fields("CALL EXPLAIN INSERT SELECT TABLE VALUES WITH")
	keywords = strings.Fields(`
		ALL AND AS ASC BETWEEN BY CASE CAST COLLATE CROSS DESC DISTINCT ELSE END ESCAPE EXCEPT
		EXISTS FILTER FOLLOWING FROM GLOB GROUP HAVING IN INNER INTERSECT IS JOIN LEFT LIKE LIMIT
		MATERIALIZED NATURAL NOT NULL NULLS OF OFFSET ON OR ORDER OUTER OVER PARTITION PRECEDING
		RANGE RECURSIVE REGEXP RETURNING ROWS SELECT THEN TIMESTAMP UNBOUNDED UNION USING VALUES
		WHEN WHERE WINDOW WITH`)
)

// completer computes completions for Tab.
type completer struct {
	ledger Ledger
	ctx    context.Context
	schema juno.Schema
	after  string // the text after the cursor
}

// complete completes the end of text, the input before the cursor. earlier has the previous lines
// of an unfinished statement.
func (c *completer) complete(earlier, text string) completion {
	// command is the input without a leading \gas or CALL, which a journal command may follow.
	command := strings.TrimPrefix(strings.TrimLeft(earlier+"\n"+text, juno.Blanks), `\gas `)
	command = command[len(callPrefix().FindString(command)):]
	switch {
	case strings.HasPrefix(text, `\`) && (earlier != "" || !isJournal(command)):
		return c.backslash(text)
	case isJournal(command):
		// Blanks replace the prefix, so that offsets stay the same.
		all := earlier + "\n" + text
		return c.journal(strings.Repeat(" ", len(all)-len(command))+command, len(earlier)+1)
	case strings.HasPrefix(earlier+text, "("):
		return c.program(text)
	// The cursor is in the first word, which may begin SQL or a command.
	case earlier == "" && !strings.ContainsAny(text, " \n(;:"):
		candidates := inCaseOf(text, openers)
		for _, v := range verbs {
			candidates = append(candidates, v.begins)
		}
		return choose(0, text, candidates)
	case earlier == "" && isVerb(text):
		return c.command(text)
	}
	return c.sql(earlier+"\n"+text, len(earlier)+1)
}

// inCaseOf returns the keywords, each followed by a blank. They are in lower case if word is.
func inCaseOf(word string, keywords []string) []string {
	lower := word != "" && strings.ToLower(word) == word
	out := make([]string, 0, len(keywords))
	for _, k := range keywords {
		if lower {
			k = strings.ToLower(k)
		}
		out = append(out, k+" ")
	}
	return out
}

// isVerb reports whether a text begins like one of verbs, or has the mark.
func isVerb(text string) bool {
	for _, v := range verbs {
		if hasPrefixFold(text, strings.TrimRight(v.begins, " ")) {
			return true
		}
	}
	// A memo followed by a program is a command too.
	return strings.Contains(text, "##CODE")
}

// command completes the accounts in a command.
func (c *completer) command(text string) completion {
	start := strings.LastIndexAny(text, " (\"") + 1
	if i := strings.LastIndex(text, "->"); i >= 0 {
		start = max(start, i+2)
	}
	// After a comma comes the amount of a transfer, after a colon the count of a load test, and
	// after CreateAccount a new name. None of them can be completed.
	if strings.ContainsAny(text, ",:") || hasPrefixFold(text, "CreateAccount") {
		return completion{}
	}
	return c.accounts(start, text[start:], "")
}

// program completes a function of the language or of a module, or in quotes an account.
func (c *completer) program(text string) completion {
	start := strings.LastIndexAny(text, " (\"") + 1
	if strings.Count(text, `"`)%2 == 1 {
		start = strings.LastIndexByte(text, '"') + 1
		return c.accounts(start, text[start:], `"`)
	}
	if start == 0 || text[start-1] != '(' {
		return completion{}
	}
	return choose(start, text[start:], c.names(functionsText))
}

// functionsText asks for the functions of the language and of modules.
const functionsText = "SELECT name || ' ' FROM functions"

// names returns the first column of a query's result, as far as it arrives within completeTimeMax.
func (c *completer) names(query string) []string {
	ctx, cancel := context.WithTimeout(c.ctx, completeTimeMax)
	defer cancel()
	rows, err := c.ledger.Query(ctx, juno.Query{Text: query})
	if err != nil {
		return nil
	}
	defer rows.Close()
	var names []string
	for {
		values, more := rows.Next()
		if !more {
			return names
		}
		names = append(names, values[0].Text)
	}
}

// accounts completes the name of an account, and appends after to each choice.
func (c *completer) accounts(start int, word, after string) completion {
	ctx, cancel := context.WithTimeout(c.ctx, completeTimeMax)
	defer cancel()
	names, err := c.ledger.Accounts(ctx, word, choicesMax+1)
	if err != nil {
		return completion{}
	}
	for i := range names {
		names[i] += after
	}
	return choose(start, word, names)
}

// sql completes inside a SQL statement. The first skip bytes of text are earlier lines, which are
// not in the editor.
func (c *completer) sql(text string, skip int) completion {
	if start, open := openQuote(text); open {
		if start < skip {
			return completion{}
		}
		if strings.HasSuffix(strings.ToLower(text[:start]), "read_csv('") {
			return choose(start-skip, text[start:], fileNames(text[start:]))
		}
		return c.accounts(start-skip, text[start:], "'")
	}
	start := len(text)
	for start > skip && isNameByte(text[start-1]) {
		start--
	}
	table := start // the start of a qualified name, such as module.table
	for table > skip && (isNameByte(text[table-1]) || text[table-1] == '.') {
		table--
	}
	word := text[start:]
	before := strings.Fields(strings.ToUpper(text[:table]))
	last := ""
	if len(before) > 0 {
		last = before[len(before)-1]
	}
	schema := c.schema
	switch last {
	case "FROM", "JOIN", "TABLE":
		return choose(table-skip, text[table:],
			slices.Concat(tableNames(schema), c.names(contractTablesText), []string{"read_csv('"}))
	case "INTO":
		return choose(table-skip, text[table:], insertions())
	case "CALL":
		names := c.names(functionsText)
		for i := range names {
			names[i] = strings.TrimSuffix(names[i], " ") + "("
		}
		return choose(table-skip, text[table:], names)
	case "AS":
		return choose(start-skip, word, inCaseOf(word, []string{"OF"}))
	}
	// The word follows a dot, so the name before that dot is a table or an alias.
	if table < start {
		return choose(start-skip, word, qualifiedColumns(schema, text+c.after, text[table:start-1]))
	}
	candidates := append(inCaseOf(word, keywords), columnNames(schema, text+c.after)...)
	if word != "" {
		candidates = append(candidates, tableNames(schema)...)
	}
	for _, f := range schema.Functions {
		candidates = append(candidates, f.Name+"(")
	}
	return choose(start-skip, word, candidates)
}

// insertions returns the completions after INSERT INTO: each table with its required columns and
// any memo column, up to the first value.
func insertions() []string {
	var all []string
	for table, columns := range juno.WrittenTables { // order: choose sorts
		var names []string
		for _, c := range columns {
			if !c.Optional || c.Name == "memo" {
				names = append(names, c.Name)
			}
		}
		all = append(all, table+" ("+strings.Join(names, ", ")+") VALUES (")
	}
	return all
}

func isNameByte(b byte) bool {
	return b == '_' || b >= 0x80 || (b >= '0' && b <= '9') || (b|0x20 >= 'a' && b|0x20 <= 'z')
}

// openQuote reports whether the text ends inside '…', and where that begins.
func openQuote(text string) (start int, open bool) {
	for i := range len(text) {
		if text[i] == '\'' {
			open = !open
			start = i + 1
		}
	}
	return start, open
}

func tableNames(schema juno.Schema) []string {
	var names []string
	for _, t := range schema.Tables {
		if t.Function {
			names = append(names, t.Name+"(")
			continue
		}
		names = append(names, t.Name)
	}
	return names
}

// columnNames returns the columns of the tables that the text names, or of all tables.
func columnNames(schema juno.Schema, text string) []string {
	words := strings.FieldsFunc(text, func(r rune) bool { return r > 0x7f || !isNameByte(byte(r)) })
	var all, named []string
	for _, t := range schema.Tables {
		in := func(word string) bool { return strings.EqualFold(word, t.Name) }
		inText := slices.ContainsFunc(words, in)
		for _, column := range t.Columns {
			all = append(all, column.Name)
			if inText {
				named = append(named, column.Name)
			}
		}
	}
	if len(named) > 0 {
		return named
	}
	return all
}

// backslash completes a backslash command or its argument.
func (c *completer) backslash(text string) completion {
	name, _, hasArgument := strings.Cut(text[1:], " ")
	if !hasArgument {
		var names []string
		for _, b := range backslashes {
			if b.where.offers(c.ledger) {
				names = append(names, `\`+b.name+" ")
			}
		}
		return choose(0, text, names)
	}
	start := strings.LastIndexByte(text, ' ') + 1
	word := text[start:]
	b := findBackslash(name)
	if b == nil {
		return completion{}
	}
	switch b.argument {
	case argumentTable:
		return choose(start, word, tableNames(c.schema))
	case argumentAccount:
		return c.accounts(start, word, "")
	case argumentModule:
		return choose(start, word, c.names("SELECT name FROM modules WHERE current"))
	case argumentFile:
		return choose(start, word, fileNames(word))
	case argumentWord:
		return choose(start, word, b.words)
	}
	return completion{}
}

// fileNames returns the files that begin with a word; a directory ends in a slash.
func fileNames(word string) []string {
	dir, prefix := filepath.Split(word)
	entries, err := os.ReadDir(cmp.Or(home.Expand(dir), "."))
	if err != nil {
		return nil
	}
	var names []string
	for _, e := range entries {
		name := e.Name()
		if strings.HasPrefix(name, ".") && !strings.HasPrefix(prefix, ".") {
			continue
		}
		if e.IsDir() {
			name += "/"
		}
		names = append(names, dir+name)
	}
	return names
}
