// Package cost defines the unit in which the execution of commands is budgeted, and estimates the
// cost of commands. Read cost.go first.
//
// One unit is one unit of gas, which measures the work of programs, or other work that takes about
// as long. A batch is several commands under one signature. The state machine measures what each
// command of a batch costs, and refuses the rest of a batch that has used up [Budget]. An atomic
// batch has [AtomicBudget] instead, and is refused as a whole. A node cannot measure before it
// executes, so it schedules by [Estimate]: what one client has in the log and not yet executed
// stays close to the same budget. Together they bound how long one client can delay another.
// Clients use the estimates to cut batches that the ledger is unlikely to refuse.
//
// A guard is the condition that the signers of a command must meet to debit an account. A cosigner
// is a signer other than the sender. A journal command consists of statements such as Post, and its
// statement Do wraps a command of another language. A pending entry reserves money until it is
// captured, which pays the money, or is voided or expires.
//
// The package is pure. Budget is part of juno.RulesJournal, so it must not change; the estimates
// are part of no rules version.
package cost

import (
	"strings"

	"juno"
	"juno/internal/command/syntax"
)

const (
	// Budget is what one batch may cost before the rest of it is refused: 20 programs that each
	// use all of their gas.
	Budget = 2_000_000
	// Program and ProgramMax are the default and the highest gas limit of a command.
	Program, ProgramMax = 100_000, 5_000_000
	// Scan is the cost of starting to read a range of the state.
	Scan = 1_000

	// The guards of one command may use GuardsFirst gas outside of programs, plus GuardsPerByte for
	// each byte of its text.
	GuardsFirst, GuardsPerByte = 4_000, 16
	// guardSpeed is how many times faster the gas of guards is spent than the slowest kind of gas.
	guardSpeed = 4
	// densePerByte is the cost of a byte of text in a list of statements, postings or accounts.
	// Estimate counts the first shortBytes bytes of a command at 1 each, because the allowance for
	// its guards covers them. likelyFirst is the fixed cost of a command in Likely.
	densePerByte, shortBytes, likelyFirst = 8, 128, 150
	// signature is the cost of verifying a cosigner.
	signature = 1_000
	// A Capture, an Adjust, a Void or a Tag rewrites an entry that its text only names. amendLikely
	// is the cost if that entry has a few postings, and amendMax the cost for the largest entry.
	amendLikely, amendMax = 600, 32_000
)

// AtomicBudget returns what an atomic batch of n commands may cost. It grows with n, so that a
// limit on n bounds how long other clients wait. It is part of juno.RulesAtomic.
func AtomicBudget(n int) uint64 { return uint64(min(Budget+2_000*n, 40*Budget)) }

// Variable reports whether the cost of a command depends on the state more than on the length of
// its text: it runs a program, reverses an entry or scans the state. It errs towards true.
func Variable(c *juno.Command) bool {
	text := syntax.SkipBlanks(c.Text)
	switch c.Language {
	case juno.LanguageAdmin:
		return strings.HasPrefix(text, juno.VerbObserve)
	case juno.LanguageHoplite:
		if _, code, found := strings.Cut(text, juno.CodeMark); found {
			text = syntax.SkipBlanks(code)
		}
		return !strings.HasPrefix(text, juno.VerbTransfer) &&
			!strings.HasPrefix(text, juno.VerbAdjust) && !isPrimitive(text)
	case juno.LanguageJournal:
		return variableJournal(text)
	}
	return true
}

// isPrimitive reports whether a text begins with a #transfer and has at most two opening
// parentheses, like one #transfer with a literal amount. Such a text cannot contain a lambda and
// its application.
func isPrimitive(text string) bool {
	return strings.HasPrefix(text, "(#transfer ") && strings.Count(text, "(") <= 2
}

// variableWords begin the parts of journal commands that run a program or scan the state.
var variableWords = []string{
	"(", "Reverse", "SetQuota", "SetScope", "owner", "closed", "state", "Assert", "CloseBooks",
	"min", "max",
}

// variableJournal reports whether a journal command has one of variableWords outside of strings, or
// a Do whose command is variable.
func variableJournal(text string) bool {
	// Most commands are a single Post, in which only a program can be variable. The search below
	// would be a noticeable part of their cost.
	if strings.HasPrefix(text, "Post ") && !strings.Contains(text, "(") {
		return false
	}
	for i := nextCandidate(text, 0); i < len(text); i = nextCandidate(text, i+1) {
		switch c := text[i]; {
		case c == '"':
			i += 1 + stringEnd(text[i+1:])
		case c == 'D':
			if rest, ok := strings.CutPrefix(text[i:], "Do"); ok && variableDo(rest) {
				return true
			}
		default:
			for _, word := range variableWords {
				if word[0] == c && strings.HasPrefix(text[i:], word) {
					return true
				}
			}
		}
	}
	return false
}

// nextCandidate returns the first position from i on at which a string, a Do or one of
// variableWords may begin. It looks only at two bytes.
func nextCandidate(text string, i int) int {
	for i+1 < len(text) && firstBytes[text[i]]&secondBytes[text[i+1]] == 0 {
		i++
	}
	return i
}

// firstBytes and secondBytes map a byte to the words that have it as their first and as their
// second byte.
var firstBytes, secondBytes = wordsAt(0), wordsAt(1)

// wordsAt returns a table that maps each byte value to a set of words, as a bit mask. The words are
// a quote, "Do" and variableWords. A word is in the set if it has that byte at position i, or is
// too short to have any.
func wordsAt(i int) (words [256]uint16) {
	for n, word := range append([]string{`"`, "Do"}, variableWords...) {
		for c := range words {
			if i >= len(word) || word[i] == byte(c) {
				words[c] |= 1 << (n % 16)
			}
		}
	}
	return words
}

// stringEnd returns the position of the first quote that is not escaped, or the length of the text.
func stringEnd(text string) int {
	for end := 0; ; end++ {
		n := strings.IndexByte(text[end:], '"')
		if n < 0 {
			return len(text)
		}
		end += n
		first := end
		for first > 0 && text[first-1] == '\\' {
			first--
		}
		if (end-first)%2 == 0 {
			return end
		}
	}
}

// unquoter undoes the escapes that a canonical text has for printable characters and line ends.
var unquoter = strings.NewReplacer(`\\`, `\`, `\"`, `"`, `\n`, "\n", `\r`, "\r", `\t`, "\t",
	`\u{23}`, "#")

// variableDo is Variable for the quoted command that a text begins with. It is false if no quote
// comes next: then "Do" was part of another word, or the command does not parse.
func variableDo(text string) bool {
	text, quoted := strings.CutPrefix(strings.TrimLeft(text, juno.Blanks), `"`)
	if !quoted {
		return false
	}
	if text = text[:stringEnd(text)]; strings.Contains(text, `\`) {
		text = unquoter.Replace(text)
	}
	c := juno.Command{Language: juno.CommandLanguage(text), Text: text}
	// A nested journal command, or an escape that unquoter does not undo, could hide anything, so
	// it counts as variable.
	return c.Language == juno.LanguageJournal || strings.Contains(text, `\u{`) || Variable(&c)
}

// Amendments counts the statements of a command whose verbs rules version 4 added, such as Capture,
// Adjust, Void and Tag. Except for Assert they are not Variable: nearly all cost as little as a
// Post, and the largest is bounded.
func Amendments(c *juno.Command) (n int) {
	text := syntax.SkipBlanks(c.Text)
	switch {
	case c.Language != juno.LanguageJournal || strings.HasPrefix(text, "Post"):
		return 0
	case syntax.HasLaterVerb(text):
		return 1
	}
	// In a group, a statement begins after a brace or a semicolon that is outside of strings.
	quoted := false
	for i := 0; i < len(text); i++ {
		switch c := text[i]; {
		case quoted && c == '\\':
			i++
		case c == '"':
			quoted = !quoted
		case !quoted && (c == '{' || c == ';') && syntax.HasLaterVerb(text[i+1:]):
			n++
		}
	}
	return n
}

// Likely returns an upper bound for the cost of an ordinary command that is not Variable. A command
// can exceed it if it tests large guards, creates an element of the state with every few bytes of
// its text, or amends a large entry.
func Likely(c *juno.Command) int {
	return likelyFirst + densePerByte*len(c.Text) + amendLikely*Amendments(c)
}

// Estimate adds up a high estimate of what the commands under one signature cost. The zero value
// has no commands. It keeps three sums: the gas of variable commands, the cost that follows from
// the texts, and the gas of guards.
type Estimate struct{ variable, text, guards int64 }

// Add adds a command.
func (e *Estimate) Add(c *juno.Command) {
	e.text += int64(len(c.Text) + signature*len(c.Cosigners) + amendMax*Amendments(c))
	e.guards += int64(GuardsFirst + GuardsPerByte*len(c.Text))
	// A Hoplite command with several arrows lists several payments, and is as dense as a journal
	// command.
	if c.Language == juno.LanguageJournal || strings.Count(c.Text, "->") > 1 {
		e.text += int64((densePerByte - 1) * max(len(c.Text)-shortBytes, 0))
	}
	switch {
	// A command that is not variable adds no gas, and one whose Gas is 0 has the default limit.
	case !Variable(c):
	case c.Gas == 0 || c.Language != juno.LanguageHopper && c.Gas < Program:
		e.variable += Program // outside Hopper, gas does not limit all work
	default:
		e.variable += int64(min(c.Gas, ProgramMax))
	}
}

// Variable reports whether any of the commands is variable, as the function Variable defines it.
func (e Estimate) Variable() bool { return e.variable > 0 }

// Total returns the estimate, at most Budget: whatever costs that much is scheduled alone.
func (e Estimate) Total() int64 {
	return min(e.variable+e.text+min(e.guards, Budget)/guardSpeed, Budget)
}

// WindowRequests is how many of a client's newest request numbers a ledger remembers one by one.
// It is part of the rules (docs/internals/SPECIFICATION.md, C1), and clients must stay within it.
const WindowRequests = 4096

// These constants bound the encoded size of an ordinary and of an atomic batch, with the head that
// precedes its commands. Consensus never splits a batch between two append messages
// (docs/internals/SPECIFICATION.md §3.2). A command of a batch has under 36 bytes besides its text.
const (
	BatchBytesMax  = 4 << 20
	AtomicBytesMax = juno.AtomicTextBytesMax + 36*juno.AtomicCommandsMax
)

// IsStep reports whether log entries of a type are steps, which expire or capture the pending
// entries whose deadline has passed.
func IsStep(t juno.EntryType) bool { return t == juno.EntryNoop || t == juno.EntryTermStart }
