package plaintext

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"juno/internal/text/lazy"
)

// parser is the state that all files of a journal share.
type parser struct {
	*Journal
	options Options

	marks  map[string]string // the declared decimal mark of each commodity
	commas map[string]bool   // the commodities that were written with a decimal comma
	// disputed has the aliases that Ledger applies and hledger does not: the subdirectives of
	// accounts, and the aliases of included files that have ended.
	disputed []alias
	skipped  map[string]int // counts what is not imported, by its description

	files, postings, aliases int // counts, for the limits
}

// scope holds the effects of the directives that last until the end of their file. An included file
// begins with a copy.
type scope struct {
	path          []string // the files that are being read, the outermost first
	year          string   // from the directive Y
	mark          string   // from the directive decimal-mark
	commodity     string   // from the directive D, for amounts without a commodity
	aliases       []alias
	parents, tags []string          // from the open "apply account" and "apply tag" directives
	applied       []string          // the kinds of the open "apply" directives
	names         map[string]string // caches parser.account until the next directive
}

// block is a line with the indented ones below it.
type block struct {
	Place
	head  string
	lines []string
}

// at returns the place of b.lines[i]. For -1 it returns the place of the head.
func (b *block) at(i int) Place { return Place{b.File, b.Line + 1 + i} }

// readFile splits a file into blocks, and reads each when the next unindented line ends it. The
// empty lines that are appended to the text end the last block.
func (p *parser) readFile(text string, s scope) error {
	var b block
	if len(s.path) > 1 {
		b.File = s.path[len(s.path)-1]
	}
	// inherited counts the aliases that come from the including file. commented says that the line
	// is within a block from "comment" or "test" to its "end".
	inherited, n, commented := len(s.aliases), 0, false
	for line := range strings.Lines(text + "\n\n") {
		n++
		line = strings.TrimRight(line, " \t\n")
		if commented {
			commented = line != "end comment" && line != "end test"
			continue
		}
		if line != "" && isIndented(line) {
			switch line = strings.TrimLeft(line, " \t"); {
			case len(b.lines) == linesMax:
				return b.fault("a transaction has at most %d lines", linesMax)
			case b.head != "":
				b.lines = append(b.lines, line)
			// Outside a block, only a comment may be indented. An indented * is taken for the
			// status of a posting.
			case !isComment(line) || line[0] == '*':
				return Place{b.File, n}.fault("%.60q is indented, and follows no transaction", line)
			}
			continue
		}
		if err := p.readBlock(&b, &s); err != nil {
			return err
		}
		commented = line == "comment" || line == "test" || strings.HasPrefix(line, "test ")
		b.Line, b.head, b.lines = n, line, b.lines[:0]
		if line == "" || commented || isComment(line) {
			b.head = ""
		}
	}
	// hledger ends an alias with its file, and Ledger keeps it.
	p.disputed = append(p.disputed, s.aliases[min(inherited, len(s.aliases)):]...)
	return nil
}

func (p *parser) readBlock(b *block, s *scope) error {
	switch {
	case b.head == "":
		return nil
	case beancountLine().MatchString(b.head):
		return b.fault("the file is in Beancount's format, which is not read: import the output " +
			`of bean-query -f csv FILE "SELECT id, date, payee, narration, account, number AS ` +
			`amount, currency"`)
	case b.head[0] >= '0' && b.head[0] <= '9':
		return p.readTransaction(b, s)
	}
	// A directive may change how accounts are renamed, so the cache is dropped.
	s.names = nil
	return p.readDirective(b, s)
}

// transactionHead matches the date, a second date, a status, a code, the description and a comment.
var transactionHead = lazy.Regexp(`^(?:(\d{4})[-/.])?(\d\d?)[-/.](\d\d?)(?:=([-/.\d]+))?` +
	`(?:[ \t]+(?:[*!][ \t]*)?(?:\(([^)]*)\))?([^;]*))?(;.*)?$`)

func (p *parser) readTransaction(b *block, s *scope) error {
	m := transactionHead().FindStringSubmatch(b.head)
	if m == nil {
		return b.fault("%.60q does not begin with a date such as 2026-03-14", b.head)
	}
	year, err := strconv.Atoi(cmp.Or(m[1], s.year))
	if err != nil {
		return b.fault("the date has no year: add it, or a directive such as Y 2026")
	}
	month, _ := strconv.Atoi(m[2])
	day, _ := strconv.Atoi(m[3])
	date := time.Date(year, time.Month(month), day, 0, 0, 0, 0, time.UTC)
	if date.Day() != day || int(date.Month()) != month {
		return b.fault("there is no such day as %04d-%02d-%02d", year, month, day)
	}
	t := Transaction{
		Place: b.Place, Date: date.Format(time.DateOnly), Code: m[5],
		Description: strings.TrimSpace(m[6]),
	}
	if m[7] != "" {
		t.Comments = append(t.Comments, strings.TrimSpace(m[7][1:]))
	}
	if err := p.readPostings(&t, b, s); err != nil {
		return err
	}
	if t.Comments = append(t.Comments, s.tags...); m[4] != "" {
		t.Comments = append(t.Comments, "date2: "+m[4])
	}
	t.Postings = slices.DeleteFunc(t.Postings, func(p Posting) bool { return p.skipped })
	if len(t.Postings) == 0 {
		p.skipped[skippedEmpty]++
	} else {
		p.Transactions = append(p.Transactions, t)
	}
	return nil
}

// postingDate matches the comments that give a posting a date of its own.
var postingDate = lazy.Regexp(`(?:^|[\s,])date:|\[\d+[-/.]\d[-/.\d]*[]=]`)

// readPostings reads the indented lines of a transaction. A line of comment belongs to the posting
// above it, or to the transaction if there is none.
func (p *parser) readPostings(t *Transaction, b *block, s *scope) error {
	var comments []string // of the last posting
	// finish gives the comments so far to the last posting, or to the transaction.
	finish := func() error {
		if len(t.Postings) == 0 {
			t.Comments, comments = append(t.Comments, comments...), nil
			return nil
		}
		last := &t.Postings[len(t.Postings)-1]
		last.Comment, comments = strings.TrimSpace(strings.Join(comments, "\n")), nil
		if last.Comment != "" && postingDate().MatchString(last.Comment) {
			return Place{b.File, last.Line}.unsupported("a posting with its own date", "")
		}
		return nil
	}
	for i, line := range b.lines {
		if line[0] == ';' {
			comments = append(comments, strings.TrimSpace(line[1:]))
			continue
		}
		if p.postings++; p.postings > postingsMax {
			return b.at(i).fault("a journal has at most %d postings: split it", postingsMax)
		}
		posting, err := p.readPosting(b.at(i), line, s)
		if err = cmp.Or(finish(), err); err != nil {
			return err
		}
		t.Postings, comments = append(t.Postings, posting), []string{posting.Comment}
	}
	t.Postings = slices.Clip(t.Postings)
	return finish()
}

// cutName splits a line where an account's name ends, which is at two blanks or a tab.
func cutName(line string) (name, rest string) {
	end := len(line)
	for _, separator := range [...]string{"  ", "\t"} {
		if at := strings.Index(line[:end], separator); at >= 0 {
			end = at
		}
	}
	return strings.TrimSpace(line[:end]), strings.TrimSpace(line[end:])
}

// readPosting reads "[STATUS] ACCOUNT  AMOUNTS ; COMMENT", where the status is * or !.
func (p *parser) readPosting(at Place, line string, s *scope) (posting Posting, err error) {
	if line[0] == '*' || line[0] == '!' {
		line = strings.TrimSpace(line[1:])
	}
	name, rest := cutName(line)
	word, _, _ := strings.Cut(name, " ")
	switch n := len(name); {
	case n == 0 || name[0] == '#' || strings.Contains(name, ";"):
		return posting, at.fault("%.60q is no account: a comment begins with ; and two blanks "+
			"end a name", name)
	case word == "assert" || word == "check" || word == "expr":
		return posting, at.unsupported("an expression", "")
	case name[0] == '(' && name[n-1] == ')':
		if !p.options.SkipVirtual {
			return posting, at.fault("an unbalanced virtual posting cannot be posted: give " +
				"--skip-virtual to leave out the postings in parentheses")
		}
		p.skipped[skippedVirtual]++
		return Posting{Line: at.Line, skipped: true}, nil
	case name[0] == '<' && name[n-1] == '>':
		return posting, at.unsupported("a deferred posting", "")
	case name[0] == '[' && name[n-1] == ']':
		name, posting.virtual = name[1:n-1], true
	}
	if posting.Account, err = p.account(at, name, s); err != nil {
		return posting, err
	}
	rest, comment, _ := strings.Cut(rest, ";")
	posting.Line, posting.Comment = at.Line, strings.TrimSpace(comment)
	return posting, p.readAmounts(at, rest, &posting, s)
}

// readAmounts reads "AMOUNT @ COST = BALANCE", of which each part can be absent.
func (p *parser) readAmounts(at Place, text string, posting *Posting, s *scope) (err error) {
	if strings.ContainsAny(text, "{[") {
		return at.unsupported("a lot's price or date", "")
	}
	if strings.Contains(text, "(") {
		return at.unsupported("an expression or a lot's note", "")
	}
	text, balance, asserted := strings.Cut(text, "=")
	if asserted {
		a := &assertion{}
		balance, a.total = strings.CutPrefix(balance, "=")
		balance, a.inclusive = strings.CutPrefix(balance, "*")
		// A cost does not take part in an assertion.
		balance, _, priced := strings.Cut(balance, "@")
		if priced && strings.TrimSpace(text) == "" {
			return at.unsupported("a balance assignment with a cost", "")
		}
		if a.Amount, err = p.amount(at, balance, s); err != nil {
			return err
		}
		posting.assertion = a
	}
	posting.elided = strings.TrimSpace(text) == ""
	if posting.elided {
		return nil
	}
	text, price, priced := strings.Cut(text, "@")
	if posting.Amount, err = p.amount(at, text, s); err != nil || !priced {
		return err
	}
	// A price after @ is per unit. After @@ it is the total, and takes the sign of the amount.
	price, total := strings.CutPrefix(price, "@")
	cost, err := p.amount(at, price, s)
	switch {
	case err != nil:
		return err
	case cost.Quantity.Sign() < 0 || cost.Commodity == posting.Commodity:
		return at.unsupported("a cost that is negative or in the amount's own commodity", "")
	case !total:
		cost.Quantity, err = cost.Quantity.Mul(posting.Quantity)
	case posting.Quantity.Sign() < 0:
		cost.Quantity = cost.Quantity.Neg()
	}
	if code, _ := cost.Quantity.Movable(); err != nil || code != "" {
		return at.fault("the cost is too large, or has too many decimal places")
	}
	posting.cost = &cost
	return nil
}
