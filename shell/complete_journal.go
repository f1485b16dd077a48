package shell

import (
	"slices"
	"strings"

	"juno"
	"juno/internal/command/syntax"
	"juno/internal/text/lazy"
)

// journalClauses has the keywords of the clauses that Tab offers for a journal command.
var journalClauses = map[string][]string{
	"Open":       {"kind", "owner", "min", "max", "floor", "ceiling", "currencies", "tag", "if"},
	"SetAccount": {"status", "kind", "min", "max", "floor", "ceiling", "currencies", "tag"},
	"Post":       {"ref", "date", "memo", "tag", "force", "pending", "debit", "credit", "run"},
	"Reverse": {
		"of", "index", "ref", "date", "memo", "tag", "amount", "prorata", "debit", "credit",
		"force",
	},
	"Capture": {
		"of", "ref", "date", "memo", "tag", "amount", "prorata", "debit", "credit", "keep", "force",
	},
	"Adjust": {"of", "ref", "memo", "amount", "prorata", "debit", "credit", "until", "for"},
	"Void":   {"of", "index", "ref", "memo"},
	"Tag":    {"of", "ref", "memo"},
	"Price":  {"ref", "memo"},
	"Assert": {"on", "cleared", "ref", "memo"},
	"Group":  {"ref", "expect", "{"},
}

// pendingClauses are the keywords of a Post after the word pending.
var pendingClauses = []string{"until", "for", "then", "holder", "debit", "credit"}

// journalStatements are the commands that can begin a statement of a group. All but Do can also be
// used alone.
var journalStatements = []string{
	"Open", "Post", "Reverse", "SetAccount", "CloseBooks", "SetQuota", "SetScope", "Do",
	"Capture", "Adjust", "Void", "Tag", "Price", "Assert",
}

// journalValues maps a token to the words that can follow it, if those are not the clauses of the
// command. nil stands for free text.
var journalValues = map[string][]string{
	"kind":   {"asset", "liability", "equity", "income", "expense"},
	"status": {"open", "frozen", "blocked", "closed"},
	"floor":  {"none"}, "ceiling": {"none"}, "expect": {"unchanged"}, "unchanged": {"since"},
	"min": {"none"}, "max": {"none"},
	",": {"debit", "credit"}, "{": journalStatements, ";": journalStatements,
	"ref": nil, "date": nil, "memo": nil, "tag": nil, "owner": nil, "since": nil,
	"Open": nil, "Reverse": nil, "CloseBooks": nil, "SetQuota": nil, "SetScope": nil,
	"Do": nil, "}": nil, "Capture": nil, "Adjust": nil, "Void": nil, "Tag": nil,
	"of": nil, "holder": nil, "until": nil, "for": nil, "amount": nil, "then": {"capture"},
	"Price": nil, "on": nil, "id": nil, "index": nil, "if": {"not"}, "not": {"exists"},
}

// beforeAccount are the tokens that the name of an existing account follows.
var beforeAccount = []string{"debit", "credit", "SetAccount", "Assert", "expect"}

// beforeDate lists the clauses that take a date. Unlike an amount, such a date is not followed by a
// currency.
var beforeDate = []string{"date", "on"}

// journalToken matches a quoted text, whose closing quote is a submatch, a delimiter, or a word.
var journalToken = lazy.Regexp(
	`(?s)"(?:[^"\\]|\\.?)*("?)|'(?:[^']|'')*('?)|[,;{}]|[^\s",;{}]+`)

// isJournal reports whether a text is a journal command whose verb is complete.
func isJournal(text string) bool {
	text = strings.TrimLeft(text, juno.Blanks)
	_, ok := syntax.CutRelaxed(text)
	return ok && len(syntax.RelaxedVerb(text)) < len(text)
}

// journal completes inside a journal command. The first skip bytes of text are earlier lines, which
// are not in the editor.
func (c *completer) journal(text string, skip int) completion {
	var tokens []string
	verb, start := "", len(text)
	for _, m := range journalToken().FindAllStringSubmatchIndex(text, -1) {
		token := text[m[0]:m[1]]
		// A quoted text is finished by its closing quote, which is submatch 1 or 2, and a delimiter
		// is always finished. An unfinished token at the end of the text is the word to complete.
		closed := m[3] > m[2] || m[5] > m[4] || strings.Contains(",;{}", token)
		if m[1] == len(text) && !closed {
			start = m[0]
			break
		}
		// Only the first word of a statement names a command. Elsewhere, tag is a clause and open a
		// status.
		begins := len(tokens) == 0 || strings.Contains("{;", tokens[len(tokens)-1])
		i := slices.IndexFunc(journalStatements, func(v string) bool {
			return strings.EqualFold(v, token)
		})
		token = strings.ToLower(token)
		if begins && i >= 0 {
			verb, token = journalStatements[i], journalStatements[i]
		} else if begins && token == "group" {
			verb, token = "Group", "Group"
		}
		tokens = append(tokens, token)
	}
	if start < skip || len(tokens) == 0 {
		return completion{}
	}
	word, last := text[start:], tokens[len(tokens)-1]
	statement := tokens[lastIndex(tokens, verb):]
	candidates, isValue := journalValues[last]
	// The cases below use the last one or two tokens to decide what comes next. If journalValues
	// has the last token, its candidates are used, unless accounts or currencies follow that token.
	switch {
	// After expect comes either the word unchanged or an account. An opening quote selects the
	// account.
	case slices.Contains(beforeAccount, last) &&
		(last != "expect" || strings.IndexAny(word, `"'`) == 0):
		return c.quotedAccounts(start-skip, word)
	case last == "currencies":
		return choose(start-skip, word, append(c.names(placesText), "any"))
	case last == "," && slices.Contains(statement, "currencies"):
		return choose(start-skip, word, c.names(placesText))
	case isValue:
	// A program follows the keyword run.
	case verb == "Post" && slices.Contains(statement, "run"):
		return c.program(text[skip:])
	// A unit of time follows the number in "for 7 days".
	case len(tokens) > 1 && tokens[len(tokens)-2] == "for":
		candidates = []string{"seconds", "minutes", "hours", "days"}
	case last[0] >= '0' && last[0] <= '9' && !slices.Contains(beforeDate, tokens[len(tokens)-2]) ||
		last[0] == '-' || followsAccount(tokens, 1) && slices.Contains(computedAmounts, last):
		// A currency follows an amount.
		return choose(start-skip, word, c.names(placesText))
	case followsAccount(tokens, 0):
		// An amount follows the account of a posting. It is rarely a word, so offer that only once
		// it is begun.
		if verb == "Post" && word != "" {
			candidates = computedAmounts
		}
	case verb == "Post" && slices.Contains(statement, "pending"):
		candidates = pendingClauses
	default:
		candidates = journalClauses[verb]
	}
	spaced := make([]string, len(candidates))
	for i := range candidates {
		spaced[i] = candidates[i] + " "
	}
	return choose(start-skip, word, spaced)
}

// computedAmounts are the words that a sweep has in place of an amount.
var computedAmounts = []string{"all", "fill", "rest"}

// followsAccount reports whether the account of a posting is followed by exactly n of the tokens.
func followsAccount(tokens []string, n int) bool {
	side := len(tokens) - n - 2
	return side >= 0 && (tokens[side] == "debit" || tokens[side] == "credit")
}

// lastIndex returns the position of the last occurrence of a token, or 0 if there is none.
func lastIndex(tokens []string, token string) int {
	i := len(tokens) - 1
	for i > 0 && tokens[i] != token {
		i--
	}
	return i
}

var unescaper = strings.NewReplacer(`\"`, `"`, `\\`, `\`)

// quotedAccounts completes the name of an account, with or without its opening quote.
func (c *completer) quotedAccounts(start int, word string) completion {
	prefix := unescaper.Replace(strings.TrimPrefix(word, `"`))
	if rest, single := strings.CutPrefix(word, "'"); single {
		prefix = strings.ReplaceAll(rest, "''", "'")
	}
	names := c.accounts(start, prefix, "").choices
	for i := range names {
		names[i] = syntax.Quote(names[i]) + " "
	}
	return choose(start, "", names)
}
