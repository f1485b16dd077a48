package dialect

import (
	"strings"

	"juno/internal/sql/parse"
)

// set reads SET [SESSION|LOCAL] name TO value, and the special forms such as SET TIME ZONE and SET
// TRANSACTION.
func (p *parser) set(s *Statement) {
	p.Take()
	s.Verb = Set
	if p.IsWord(0, "local") || p.IsWord(0, "session") && !p.IsWord(1, "authorization") {
		s.Local = p.Take().Text == "local"
	}
	switch {
	case p.Word("characteristics", "as", "transaction"):
		s.Name = "session characteristics"
		p.transactionModes(s)
	case p.Word("transaction", "snapshot"):
		s.Verb = Snapshot
		p.settingValue(s)
	case !p.IsWord(1, "to") && !p.IsOperator(1, "=") && !p.IsSymbol(1, ".") &&
		p.Word("constraints"):
		p.setConstraints(s)
	case p.Word("transaction"):
		s.Verb, s.Name = Begin, "transaction"
		p.transactionModes(s)
	case p.Word("time", "zone"):
		s.Name = "timezone"
		p.timeZoneValue(s)
	case p.Word("names"):
		s.Name = "client_encoding"
		p.settingValue(s)
	case p.Word("schema"):
		s.Name = "search_path"
		p.settingValue(s)
	case !p.IsWord(1, "to") && !p.IsOperator(1, "=") && p.Word("role"):
		s.Name = "role"
		p.settingValue(s)
	case p.Word("session", "authorization"):
		s.Name = "session_authorization"
		p.settingValue(s)
	default:
		s.Name = p.settingName()
		if !p.Word("to") {
			if !p.IsOperator(0, "=") {
				p.FailHere("TO")
			}
			p.Take()
		}
		p.settingValue(s)
	}
}

// setConstraints reads the rest of SET CONSTRAINTS.
func (p *parser) setConstraints(s *Statement) {
	s.Verb, s.Tag = Constraints, "SET CONSTRAINTS"
	if !p.Word("all") {
		parse.Refuse(p.Peek().Start, "SET CONSTRAINTS ALL is accepted, and changes nothing",
			"no constraint of the ledger is deferrable")
	}
	if !p.Word("deferred") && !p.Word("immediate") {
		p.FailHere("DEFERRED or IMMEDIATE")
	}
}

// settingName reads name or prefix.name.
func (p *parser) settingName() string {
	name := p.WantName("a setting").Text
	for p.Symbol(".") {
		name += "." + p.Label().Text
	}
	return parse.Lower(name)
}

// settingValue reads what a setting is set to: words, numbers and texts, with commas between them.
func (p *parser) settingValue(s *Statement) {
	if s.Default = p.Word("default"); s.Default {
		return
	}
	var values []string
	for {
		sign := ""
		if p.IsOperator(0, "-") || p.IsOperator(0, "+") {
			sign = strings.TrimPrefix(p.Take().Text, "+")
		}
		t := p.Take()
		switch t.Kind {
		case parse.TokenWord, parse.TokenQuoted, parse.TokenString,
			parse.TokenInteger, parse.TokenDecimal:
			values = append(values, sign+t.Text)
		default:
			p.failTaken("a value")
		}
		if !p.Symbol(",") {
			s.Value = strings.Join(values, ", ")
			return
		}
	}
}

func (p *parser) timeZoneValue(s *Statement) {
	if p.IsWord(0, "interval") {
		e := p.ReadOperand()
		if e.Op != parse.OpCast || e.Args[0].Op != parse.OpString {
			parse.Fail(StateSyntax, e.Start, "", "syntax error: expected INTERVAL '…'")
		}
		text := e.Args[0].Text
		// INTERVAL '2' HOUR has its unit outside the string, and becomes INTERVAL '2 hour'.
		if unit := e.Type.Modifier.Fields; !strings.Contains(text, ":") && unit != "" {
			text += " " + unit[strings.LastIndexByte(unit, ' ')+1:]
		}
		s.Value = "INTERVAL '" + text + "'"
		return
	}
	if p.Word("local") {
		s.Default = true
		return
	}
	p.settingValue(s)
}

// settingPhrases are settings that SHOW names by several words.
var settingPhrases = []struct{ words, name string }{
	{"transaction isolation level", "transaction_isolation"},
	{"time zone", "timezone"},
	{"session authorization", "session_authorization"},
	{"all", "all"},
	{"names", "client_encoding"},
}

func (p *parser) show(s *Statement) {
	s.Verb = Show
	p.Take()
	s.Name = p.shownName()
}

func (p *parser) reset(s *Statement) {
	s.Verb = Reset
	p.Take()
	s.Name = p.shownName()
}

func (p *parser) shownName() string {
	for _, phrase := range settingPhrases {
		if p.Word(strings.Fields(phrase.words)...) {
			return phrase.name
		}
	}
	return p.settingName()
}

func (p *parser) discard(s *Statement) {
	s.Verb = Discard
	p.Take()
	t := p.Take()
	switch t.Text {
	case "all", "plans", "sequences", "temp", "temporary":
	default:
		p.failTaken("ALL, PLANS, SEQUENCES or TEMP")
	}
	// TEMPORARY is a synonym of TEMP.
	s.Name = strings.TrimSuffix(t.Text, "orary")
	s.Tag = "DISCARD " + strings.ToUpper(s.Name)
}

func (p *parser) deallocate(s *Statement) {
	s.Verb = Deallocate
	p.Take()
	p.Word("prepare")
	if s.All = p.Word("all"); s.All {
		s.Tag = "DEALLOCATE ALL"
		return
	}
	s.Name = p.WantName("a prepared statement").Text
}

// prepare reads PREPARE name [(types)] AS statement; Text is the statement as it was written.
func (p *parser) prepare(s *Statement) {
	s.Verb = Prepare
	if p.Take(); p.IsWord(0, "transaction") {
		parse.Refuse(p.Peek().Start, "", "two-phase commit is not supported")
	}
	s.Name = p.WantName("a name").Text
	if p.Symbol("(") {
		for {
			s.ParamTypes = append(s.ParamTypes, oidOf(p.ReadType()))
			if !p.Symbol(",") {
				break
			}
		}
		p.WantSymbol(")")
	}
	p.WantWord("as")
	p.verbatim(s)
}

// verbatim takes the rest of the text as it is.
func (p *parser) verbatim(s *Statement) {
	start := p.Peek().Start
	if p.Peek().Kind == parse.TokenEnd {
		p.FailHere("a statement")
	}
	s.setText("", p.Text, start, p.rest())
}

// execute reads EXECUTE name [(values)]. The values are literals, as drivers write them.
func (p *parser) execute(s *Statement) {
	s.Verb = Execute
	p.Take()
	s.Name = p.WantName("a prepared statement").Text
	if !p.Symbol("(") {
		return
	}
	for {
		e := p.ReadExpr()
		for e.Op == parse.OpCast {
			e = e.Args[0]
		}
		value, ok := literal(e)
		if !ok {
			parse.Refuse(e.Start, "give the value itself",
				"EXECUTE with calculated values is not supported")
		}
		s.Args = append(s.Args, value)
		if !p.Symbol(",") {
			break
		}
	}
	p.WantSymbol(")")
}

// literal returns the text of a literal value, nil for NULL.
func literal(e *parse.Expr) (text *string, ok bool) {
	sign := ""
	if e.Op == parse.OpUnary && (e.Text == "-" || e.Text == "+") {
		sign = strings.TrimPrefix(e.Text, "+")
		if e = e.Args[0]; e.Op != parse.OpInteger && e.Op != parse.OpDecimal {
			return nil, false
		}
	}
	switch e.Op {
	case parse.OpNull:
		return nil, true
	case parse.OpInteger, parse.OpDecimal, parse.OpString, parse.OpBool:
		s := sign + e.Text
		return &s, true
	}
	return nil, false
}

// explain reads EXPLAIN [(options)] query. The result is the ledger's plan, so the types of the
// query's own columns are dropped.
func (p *parser) explain(s *Statement) {
	s.Verb = Select
	if p.IsWord(1, "call") { // EXPLAIN CALL command AS client is a statement of the ledger
		p.verbatim(s)
		return
	}
	start := p.Peek().Start
	if p.query(s); s.Catalog {
		parse.Refuse(start, "", "EXPLAIN of the catalog is not supported")
	}
	s.Types = nil
}
