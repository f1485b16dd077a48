package spelling

import (
	"fmt"
	"math/big"
	"regexp"
	"strings"

	"juno"
	"juno/internal/command/journal"
)

// A spelling removes from a payment the memo that it has no place for.

// textSpelling is a command. typed says that a front end reads it as a line that someone typed.
type textSpelling struct {
	name string
	text func(p *payment, typed bool) string
}

var textSpellings = []textSpelling{
	{"transfer", transferText},
	{"Hoplite form", func(p *payment, _ bool) string {
		return hoplite(p, `(#transfer %s %s %s "")`)
	}},
	{"Hoplite program", func(p *payment, _ bool) string {
		return hoplite(p, `(let ((x %[3]s)) (#transfer %[1]s %[2]s x ""))`)
	}},
	{"transfer!", func(p *payment, _ bool) string { return afterMemo(p, program(p)) }},
	{"withdraw!", func(p *payment, _ bool) string {
		return afterMemo(p, fmt.Sprintf("(deposit! %s (withdraw! %s %q %s))",
			journal.Quote(p.target), journal.Quote(p.source), p.currency, p.amount))
	}},
	{"Post", func(p *payment, _ bool) string { return "Post" + memoClause(p) + postings(p) }},
	{"Post ref", func(p *payment, _ bool) string { return "Post" + header(p) + postings(p) }},
	{"Post run", func(p *payment, _ bool) string {
		return "Post" + header(p) + " run " + program(p)
	}},
	{"Group Post", func(p *payment, _ bool) string {
		return "Group { Post id " + journal.Quote(p.reference) + memoClause(p) + postings(p) + " }"
	}},
	{"Group Do", func(p *payment, _ bool) string {
		return "Group { Do " + journal.Quote(transferText(p, false)) + " }"
	}},
}

// prose matches the memos that can precede a command on a typed line. They are not quoted there, so
// an apostrophe would open a string of SQL.
var prose = regexp.MustCompile(`^(rent|Miete) .*$`)

func transferText(p *payment, typed bool) string {
	text, err := juno.TransferText(p.source, p.target, p.exact(), p.currency, p.memo)
	if p.memo != "" && (err != nil || typed && !prose.MatchString(p.memo)) {
		p.memo = ""
		return transferText(p, typed)
	}
	return text
}

func afterMemo(p *payment, program string) string {
	if !prose.MatchString(p.memo) {
		p.memo = ""
		return program
	}
	return p.memo + juno.CodeMark + program
}

// hoplite formats the names and the amount. The language has only the default currency.
func hoplite(p *payment, format string) string {
	if p.currency != "XXX" {
		return transferText(p, true)
	}
	r, _ := new(big.Rat).SetString(p.amount)
	return afterMemo(p, fmt.Sprintf(format, journal.Quote(p.source), journal.Quote(p.target),
		fmt.Sprintf("(%% %s %s)", r.Num(), r.Denom())))
}

func program(p *payment) string {
	return fmt.Sprintf("(transfer! %s %s %q %s)", journal.Quote(p.source), journal.Quote(p.target),
		p.currency, p.amount)
}

func memoClause(p *payment) string {
	if p.memo == "" {
		return ""
	}
	return " memo " + journal.Quote(p.memo)
}

func header(p *payment) string { return " ref " + journal.Quote(p.reference) + memoClause(p) }

func postings(p *payment) string {
	return fmt.Sprintf(" debit %s %s %s, credit %s %[2]s %[3]s", journal.Quote(p.source), p.amount,
		p.currency, journal.Quote(p.target))
}

// sqlSpelling is a statement whose parameters are the first of a payment's values.
type sqlSpelling struct {
	name, text string
	parameters int
}

const intoTransfers = "INSERT INTO transfers (source, target, amount, currency, memo"

var sqlSpellings = []sqlSpelling{
	{"INSERT", intoTransfers + ") VALUES ($1, $2, $3, $4, $5)", 5},
	{"INSERT with reference", intoTransfers + ", reference) VALUES ($1, $2, $3, $4, $5, $6)", 6},
	{"INSERT SELECT", intoTransfers + ") SELECT $1, $2, CAST($3 AS numeric), $4, $5", 5},
	{
		"INSERT postings", "INSERT INTO postings (account, side, amount, currency, memo, " +
			"reference) VALUES ($1, 'D', $3, $4, $5, $6), ($2, 'C', $3, $4, NULL, $6)", 6,
	},
	{"CALL transfer!", "CALL transfer!($1, $2, $4, CAST($3 AS numeric))", 4},
	{"CALL Post", "CALL Post ref $6 memo $5 debit $1 $3 $4, credit $2 $3 $4", 6},
	{"CALL Post run", "CALL Post memo $5 run transfer!($1, $2, $4, CAST($3 AS numeric))", 5},
}

func (p *payment) values() []string {
	return []string{p.source, p.target, p.amount, p.currency, p.memo, p.reference}
}

func (s *sqlSpelling) args(p *payment) []string {
	if s.parameters < 5 {
		p.memo = ""
	}
	return p.values()[:s.parameters]
}

// withLiterals returns the statement with the values in place of its parameters.
func (s *sqlSpelling) withLiterals(p *payment) string {
	var pairs []string
	for i, value := range s.args(p) {
		if i != 2 { // the amount is a number
			value = "'" + strings.ReplaceAll(value, "'", "''") + "'"
		}
		pairs = append(pairs, fmt.Sprint("$", i+1), value)
	}
	return strings.NewReplacer(pairs...).Replace(s.text)
}

func entry(p *payment) juno.JournalEntry {
	return juno.JournalEntry{Reference: p.reference, Memo: p.memo, Postings: []juno.Posting{
		{Account: p.source, Side: juno.Debit, Amount: p.exact(), Currency: p.currency},
		{Account: p.target, Side: juno.Credit, Amount: p.exact(), Currency: p.currency},
	}}
}
