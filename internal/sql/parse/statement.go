package parse

import "strings"

// Parse reads one query with its settings prefix, which chooses the profile. The meter may be nil.
// The error is a *juno.QueryError, or the meter's error.
func Parse(text string, meter Meter) (s *Statement, err error) {
	defer Catch(&err)
	p := New(text, meter)
	first := p.Peek()
	if first.Kind == TokenEnd {
		Fail(SyntaxError, p.Start, "", "empty statement")
	}
	p.refuseWrite()
	if p.IsWord(0, "pragma") {
		Refuse(first.Start, "SELECT * FROM columns lists every table and column",
			"PRAGMA is refused")
	}
	if !p.ReadExplain() && !p.IsSymbol(0, "(") && !queryWords[first.Text] {
		Fail(SyntaxError, first.Start, "a statement begins with SELECT, WITH, VALUES or EXPLAIN",
			"syntax error near %.60q", p.Source(first))
	}
	s = p.Finish(p.ReadQuery())
	if p.IsWord(0, "returning") {
		Fail(SyntaxError, p.Peek().Start, writeHint, "SQL here only reads")
	}
	p.End()
	return s, nil
}

// Finish returns the statement of a query that the parser has read.
func (p *Parser) Finish(q *Query) *Statement {
	s := p.Statement
	s.Query = q
	return &s
}

// disabled are the values that turn an option of EXPLAIN off.
var disabled = wordSet("false off 0")

// ReadExplain reads EXPLAIN [QUERY PLAN] [ANALYZE] or EXPLAIN [(options)], if it is next, and
// reports whether it was. It refuses a FORMAT other than TEXT, and ignores the options other than
// ANALYZE.
func (p *Parser) ReadExplain() bool {
	if p.Explain = p.Word("explain"); !p.Explain {
		return false
	}
	if p.Word("query") {
		p.WantWord("plan")
	}
	options := p.IsSymbol(0, "(") && !p.StartsQuery() && p.Symbol("(")
	for {
		if p.Word("analyze") || p.Word("analyse") {
			p.Analyze = !disabled[strings.ToLower(p.Peek().Text)]
		}
		if options && p.IsWord(0, "format") && !strings.EqualFold(p.PeekAt(1).Text, "text") {
			Refuse(p.Peek().Start, "EXPLAIN alone", "EXPLAIN has only the format TEXT")
		}
		if !options || p.Symbol(")") {
			p.Word("verbose")
			return true
		}
		if p.Take().Kind == TokenEnd {
			p.FailHere(")")
		}
	}
}

// writes are the first words of statements that would change something.
var writes = wordSet(`insert update delete replace create drop alter attach detach vacuum reindex
	analyze begin commit end rollback savepoint release truncate merge grant revoke copy load call`)

const writeHint = "the ledger changes only through signed commands, such as " +
	"INSERT INTO transfers …"

const createHint = `Open "NAME" creates an account; name a query with WITH; ` +
	"juno shell also has CREATE TEMP VIEW name AS …, and read_csv('FILE') for outside data"

// CurrencyHint is for attempts to create a currency in SQL.
const CurrencyHint = "CALL CreateCurrency USD 2 creates a currency with 2 decimal places"

const signHint = "a write is signed: send it as sql to POST /v1/commands, or use juno shell " +
	"--as NAME; the client libraries write with methods such as post, and not with SQL"

// stays lists the first words of statements that would change or remove existing rows.
var stays = wordSet("update delete replace truncate merge")

// refuseWrite refuses a statement that would change something, if one is next.
func (p *Parser) refuseWrite() {
	t := p.Peek()
	switch word := strings.ToUpper(t.Text); {
	case t.Kind != TokenWord || !writes[t.Text]:
	case stays[t.Text]:
		Refuse(t.Start, "INSERT INTO transfers … moves money; AdjustAccount issues it",
			"%s is refused: the ledger is append-only", word)
	case !p.sqlite && p.pos > 0:
		Refuse(t.Start, "", "%s inside of WITH or EXPLAIN is not supported", word)
	case word == "INSERT" || word == "CALL":
		Refuse(t.Start, signHint, "SQL here only reads: %s is refused", word)
	case word == "CREATE" && p.IsWord(1, "currency"):
		Refuse(t.Start, CurrencyHint, "CREATE CURRENCY is not supported")
	case word == "CREATE":
		Refuse(t.Start, createHint, "CREATE is refused: the ledger's tables are fixed")
	case word == "ALTER" || word == "DROP":
		Refuse(t.Start, writeHint, "%s is refused: the ledger's tables are fixed", word)
	default:
		Refuse(t.Start, writeHint, "SQL here only reads: %s is refused", word)
	}
}
