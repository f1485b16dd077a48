package dialect

import (
	"slices"
	"strings"
)

// copyOptions reads [WITH] ( name value, … ), and the older form without parentheses. An option
// that would have no effect is an error, as in PostgreSQL.
func (p *parser) copyOptions(c *CopyOptions) {
	given := map[string]int{} // the position of each option
	if c.Format == "binary" {
		given["format"] = p.peek().start
	}
	p.word("with")
	brackets := p.symbol("(")
	for p.peek().kind == tokenWord || p.peek().kind == tokenQuoted {
		at := p.peek().start
		name := p.copyOption(c)
		if _, twice := given[name]; twice {
			fail(StateSyntax, at, "", "conflicting or redundant options")
		}
		given[name] = at
		if brackets && !p.symbol(",") {
			break
		}
	}
	if brackets {
		p.wantSymbol(")")
	}
	c.checkApplicable(given)
	c.setDefaults(given)
	c.checkCharacters()
}

// copyOption reads one option and returns its canonical name.
func (p *parser) copyOption(c *CopyOptions) string {
	t := p.take()
	name := t.text
	if name == "force" {
		if p.word("not") {
			name += "_not"
		}
		name += "_" + p.take().text
	}
	p.word("as")
	switch name {
	case "format":
		c.Format = lower(p.take().text)
		if c.Format != "text" && c.Format != "csv" && c.Format != "binary" {
			p.pos--
			p.failHere("text, csv or binary")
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
		if c.Match = lower(p.peek().text) == "match"; c.Match {
			p.take()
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
			refuse(t.start, "leave it out", "COPY FREEZE is not supported")
		}
	default:
		refuse(t.start, "", "option %.40q of COPY is not supported", name)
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
				refuse(at, "", "COPY option %s needs %s", strings.ToUpper(name), rule.needs)
			}
		}
	}
	if c.Match && !c.From {
		refuse(given["header"], "", "COPY option HEADER MATCH needs COPY FROM")
	}
	if at, found := given["encoding"]; found && c.Encoding == "" {
		fail(stateOption, at, "", "COPY option ENCODING needs the name of an encoding")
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
		fail(stateOption, -1, "", "COPY delimiter, quote and null cannot contain a line end")
	case !csv && strings.IndexByte(`\.abcdefghijklmnopqrstuvwxyz0123456789`, c.Delimiter) >= 0:
		fail(stateOption, -1, "", "COPY delimiter cannot be %q", string(rune(c.Delimiter)))
	case csv && c.Delimiter == c.Quote:
		fail(stateOption, -1, "", "COPY delimiter and quote must be different")
	case strings.IndexByte(c.Null, c.Delimiter) >= 0:
		refuse(-1, "", "COPY delimiter must not appear in the NULL specification")
	case csv && strings.IndexByte(c.Null, c.Quote) >= 0:
		refuse(-1, "", "CSV quote character must not appear in the NULL specification")
	}
}

func (p *parser) optionText() string {
	t := p.take()
	if t.kind != tokenString && t.kind != tokenWord && t.kind != tokenQuoted {
		p.pos--
		p.failHere("a text")
	}
	return t.text
}

func (p *parser) optionByte() byte {
	s := p.optionText()
	if len(s) != 1 {
		p.pos--
		p.failHere("a text of one byte")
	}
	return s[0]
}

// optionBool reads true, false, on, off, 1 or 0; nothing is true.
func (p *parser) optionBool() bool {
	switch lower(p.peek().text) {
	case "true", "on", "1":
		p.take()
	case "false", "off", "0":
		p.take()
		return false
	}
	return true
}

func (p *parser) optionColumns() []string {
	if p.isOperator(0, "*") {
		p.take()
		return []string{"*"}
	}
	brackets := p.symbol("(")
	var columns []string
	for {
		columns = append(columns, p.wantName("a column").text)
		if !p.symbol(",") {
			break
		}
	}
	if brackets {
		p.wantSymbol(")")
	}
	return columns
}
