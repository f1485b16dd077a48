package shell

import (
	"cmp"
	"path/filepath"
	"slices"
	"strings"

	"juno"
	"juno/internal/query"
	"juno/internal/query/csvrow"
	"juno/internal/sql/parse"
	"juno/internal/sql/types"
)

const (
	copyExample = `\copy (SELECT * FROM accounts) TO 'accounts.csv'`
	importHint  = "SELECT * FROM read_csv('FILE') reads a file, and juno import posts its rows"
)

// copyStatement is COPY … TO.
type copyStatement struct {
	query  string
	path   string // empty for STDOUT
	format Format
	layout csvLayout
	raw    bool // texts are written exactly, also to a file
}

// readCopy parses COPY {table [(columns)] | (query)} TO {file | STDOUT} [[WITH] options].
func readCopy(text, dialect string, variables *bindings) (_ *copyStatement, err error) {
	defer parse.Catch(&err)
	c := new(copyStatement)
	settings := query.Settings{Dialect: dialect}
	l := parse.NewLexer(text, 0, types.ProfileOf(dialect))
	to := copyDirection(l)
	// The dialect postgres has no :name, so the parser gets a parameter of the same length.
	source := text[:to.Start]
	if dialect == juno.DialectPostgres {
		source = variables.replace(source, true,
			func(name string) string { return "$1" + blanks(len(name)-1) })
	}
	c.readSource(parse.NewWith(source, 0, settings, nil), text)
	target := l.Next()
	if target.Kind != parse.TokenString && target.Kind != parse.TokenQuoted {
		// As in psql, a name without quotes ends at a blank.
		target.Text = text[target.Start:]
		if end := strings.IndexAny(target.Text, " \t\n"); end >= 0 {
			target.Text = target.Text[:end]
		}
		target.End = target.Start + len(target.Text)
	}
	if target.Text == "" {
		parse.Fail(parse.SyntaxError, target.Start, copyExample, "COPY needs the name of a file")
	}
	if target.Kind != parse.TokenWord || !strings.EqualFold(target.Text, "stdout") {
		c.path = target.Text
	}
	c.readOptions(parse.NewWith(text, target.End, settings, nil))
	c.followExtension(target.Start)
	return c, nil
}

// copyDirection reads tokens up to the word TO outside parentheses, and returns that token.
func copyDirection(l *parse.Lexer) parse.Token {
	for depth := 0; ; {
		switch t := l.Next(); {
		case t.Kind == parse.TokenEnd:
			parse.Fail(parse.SyntaxError, t.Start, copyExample, "COPY needs TO and a file")
		case t.Is(parse.TokenSymbol, "("):
			depth++
		case t.Is(parse.TokenSymbol, ")"):
			depth--
		case depth == 0 && t.Is(parse.TokenWord, "from"):
			parse.Refuse(t.Start, importHint, "COPY … FROM is not supported in the shell")
		case depth == 0 && t.Is(parse.TokenWord, "to"):
			return t
		}
	}
}

// readSource reads the part of the statement before TO, and sets c.query from the statement's
// text. A table becomes a SELECT of its columns.
func (c *copyStatement) readSource(p *parse.Parser, text string) {
	p.WantWord("copy")
	if p.Symbol("(") {
		q := p.ReadQuery()
		p.WantSymbol(")")
		p.End()
		c.query = text[q.Start:q.End]
		return
	}
	start := p.Peek().Start
	p.TableName()
	name, columns := p.Text[start:p.PrevEnd()], "*"
	if p.Symbol("(") {
		list := p.NameList()
		columns = p.Text[list[0].Start:list[len(list)-1].End]
	}
	p.End()
	c.query = "SELECT " + columns + " FROM " + name
}

// readOptions reads both of PostgreSQL's forms: (FORMAT csv, HEADER), and CSV HEADER.
func (c *copyStatement) readOptions(p *parse.Parser) {
	p.Word("with")
	listed := p.Symbol("(")
	for p.Peek().Kind != parse.TokenEnd && !p.IsSymbol(0, ")") {
		switch at := p.Peek().Start; {
		case p.Word("format"), p.IsWord(0, "csv"):
			c.format = Format(strings.ToLower(p.Take().Text))
			if !slices.Contains(Formats, c.format) || c.format.forPeople() {
				parse.Refuse(at, "", "the formats of COPY are csv, json and markdown")
			}
		case p.Word("header", "false"), p.Word("header", "off"):
			c.layout.headless = true
		case p.Word("header", "true"), p.Word("header", "on"), p.Word("header"):
		case p.Word("delimiter", "as"), p.Word("delimiter"):
			text := strings.ReplaceAll(p.Take().Text, `\t`, "\t")
			if len(text) != 1 || strings.ContainsAny(text, "\"\r\n") {
				parse.Fail(parse.SyntaxError, at, "", "DELIMITER wants one character, such as ';'")
			}
			c.layout.delimiter = csvrow.Delimiter(text[0])
		case p.Word("raw"):
			c.raw = true
		default:
			p.FailHere("FORMAT, HEADER, DELIMITER or RAW")
		}
		p.Symbol(",")
	}
	if listed {
		p.WantSymbol(")")
	}
	p.End()
}

// followExtension derives the format and the delimiter from the extension of the file, unless the
// options have set them. at is the offset for an error.
func (c *copyStatement) followExtension(at int) {
	switch extension := strings.ToLower(filepath.Ext(c.path)); extension {
	case ".json":
		c.format = cmp.Or(c.format, FormatJSON)
	case ".md":
		c.format = cmp.Or(c.format, FormatMarkdown)
	case ".tsv":
		c.layout.delimiter = cmp.Or(c.layout.delimiter, '\t')
	case ".xlsx", ".parquet":
		parse.Refuse(at, "name the file .csv, or use juno export DIR FILE --query SQL --format "+
			extension[1:],
			"COPY writes no %s files", extension)
	}
	c.format = cmp.Or(c.format, FormatCSV)
}
