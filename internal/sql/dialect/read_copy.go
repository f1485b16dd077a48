package dialect

import (
	"slices"
	"strings"

	"juno/internal/sql/parse"
)

// copyOptions reads [WITH] ( name value, … ), and the older form without parentheses. An option
// of another format or direction is an error, as it mostly is in PostgreSQL.
func (p *parser) copyOptions(c *CopyOptions) {
	given := map[string]int{} // the position of each option
	if c.Format == "binary" {
		given["format"] = p.Peek().Start
	}
	p.Word("with")
	brackets := p.Symbol("(")
	for p.Peek().Kind == parse.TokenWord || p.Peek().Kind == parse.TokenQuoted {
		at := p.Peek().Start
		name := p.copyOption(c)
		if _, twice := given[name]; twice {
			parse.Fail(StateSyntax, at, "", "conflicting or redundant options")
		}
		given[name] = at
		if brackets && !p.Symbol(",") {
			break
		}
	}
	if brackets {
		p.WantSymbol(")")
	}
	c.checkApplicable(given)
	c.setDefaults(given)
	c.checkCharacters()
}

// copyOption reads one option and returns its canonical name.
func (p *parser) copyOption(c *CopyOptions) string {
	t := p.Take()
	name := t.Text
	if name == "force" {
		if p.Word("not") {
			name += "_not"
		}
		name += "_" + p.Take().Text
	}
	p.Word("as")
	switch name {
	case "format":
		c.Format = parse.Lower(p.Take().Text)
		if c.Format != "text" && c.Format != "csv" && c.Format != "binary" {
			p.failTaken("text, csv or binary")
		}
	case "csv", "binary":
		c.Format, name = name, "format"
	case "delimiter", "delimiters":
		c.Delimiter, name = p.optionByte(), "delimiter"
	case "quote":
		c.Quote = p.optionByte()
	case "escape":
		c.Escape = p.optionByte()
	case "null":
		c.Null = p.optionText()
	case "header":
		if c.Match = parse.Lower(p.Peek().Text) == "match"; c.Match {
			p.Take()
		}
		c.Header = c.Match || p.optionBool()
	case "encoding":
		c.Encoding = p.optionText()
	case "force_quote":
		c.ForceQuote = p.optionColumns()
	case "force_null":
		c.ForceNull = p.optionColumns()
	case "force_not_null":
		c.ForceNotNull = p.optionColumns()
	case "freeze":
		if p.optionBool() {
			parse.Refuse(t.Start, "leave it out", "COPY FREEZE is not supported")
		}
	default:
		parse.Refuse(t.Start, "", "option %.40q of COPY is not supported", name)
	}
	return name
}

// checkApplicable refuses options that the format or the direction does not use.
func (c *CopyOptions) checkApplicable(given map[string]int) {
	csv, binary := c.Format == "csv", c.Format == "binary"
	for _, rule := range []struct {
		options string
		broken  bool
		needs   string
	}{
		{"delimiter null", binary, "the text or CSV format"},
		{"header", binary && c.Header, "the text or CSV format"},
		{"quote escape force_quote force_null force_not_null", !csv, "the CSV format"},
		{"force_quote", c.From, "COPY TO"},
		{"force_null force_not_null", !c.From, "COPY FROM"},
	} {
		for _, name := range strings.Fields(rule.options) {
			if at, found := given[name]; found && rule.broken {
				parse.Refuse(at, "", "COPY option %s needs %s", strings.ToUpper(name), rule.needs)
			}
		}
	}
	if c.Match && !c.From {
		parse.Refuse(given["header"], "", "COPY option HEADER MATCH needs COPY FROM")
	}
	if at, found := given["encoding"]; found && c.Encoding == "" {
		parse.Fail(stateOption, at, "", "COPY option ENCODING needs the name of an encoding")
	}
}

func (c *CopyOptions) setDefaults(given map[string]int) {
	delimiter, null := byte('\t'), `\N`
	if c.Format == "csv" {
		delimiter, null = ',', ""
		if c.Quote == 0 {
			c.Quote = '"'
		}
		if c.Escape == 0 {
			c.Escape = c.Quote
		}
	}
	if c.Delimiter == 0 {
		c.Delimiter = delimiter
	}
	if _, found := given["null"]; !found {
		c.Null = null
	}
}

// stateOption is invalid_parameter_value.
const stateOption = "22023"

// checkCharacters refuses special characters with which rows could not be read back.
func (c *CopyOptions) checkCharacters() {
	csv, special := c.Format == "csv", []byte{c.Delimiter, c.Quote}
	switch {
	case slices.Contains(special, '\n') || slices.Contains(special, '\r') ||
		strings.ContainsAny(c.Null, "\r\n"):
		parse.Fail(stateOption, -1, "", "COPY delimiter, quote and null cannot contain a line end")
	// In the text format some of these characters have a meaning after a backslash, so an escaped
	// delimiter could be misread. PostgreSQL refuses all of them too.
	case !csv && strings.IndexByte(`\.abcdefghijklmnopqrstuvwxyz0123456789`, c.Delimiter) >= 0:
		parse.Fail(stateOption, -1, "", "COPY delimiter cannot be %q", string(rune(c.Delimiter)))
	case csv && c.Delimiter == c.Quote:
		parse.Fail(stateOption, -1, "", "COPY delimiter and quote must be different")
	case strings.IndexByte(c.Null, c.Delimiter) >= 0:
		parse.Refuse(-1, "", "COPY delimiter must not appear in the NULL specification")
	case csv && strings.IndexByte(c.Null, c.Quote) >= 0:
		parse.Refuse(-1, "", "CSV quote character must not appear in the NULL specification")
	}
}

func (p *parser) optionText() string {
	t := p.Take()
	if t.Kind != parse.TokenString && t.Kind != parse.TokenWord && t.Kind != parse.TokenQuoted {
		p.failTaken("a text")
	}
	return t.Text
}

func (p *parser) optionByte() byte {
	s := p.optionText()
	if len(s) != 1 {
		p.failTaken("a text of one byte")
	}
	return s[0]
}

// optionBool reads true, false, on, off, 1 or 0. An option without a value is true.
func (p *parser) optionBool() bool {
	switch parse.Lower(p.Peek().Text) {
	case "true", "on", "1":
		p.Take()
	case "false", "off", "0":
		p.Take()
		return false
	}
	return true
}

func (p *parser) optionColumns() []string {
	if p.IsOperator(0, "*") {
		p.Take()
		return []string{"*"}
	}
	brackets := p.Symbol("(")
	var columns []string
	for {
		columns = append(columns, p.WantName("a column").Text)
		if !p.Symbol(",") {
			break
		}
	}
	if brackets {
		p.WantSymbol(")")
	}
	return columns
}
