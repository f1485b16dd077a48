package parse

import "strings"

func wordSet(words string) map[string]bool {
	set := map[string]bool{}
	for _, w := range strings.Fields(words) {
		set[w] = true
	}
	return set
}

// reserved words cannot be names of columns without quotes, except after a dot or as the label of a
// result.
var reserved = wordSet(`all analyse analyze and any array as asc asymmetric both case cast
	collate column constraint create current_catalog current_date current_role current_time
	current_timestamp current_user default deferrable desc distinct do else end except false fetch
	for foreign from grant group having in initially intersect into lateral leading limit localtime
	localtimestamp not null offset on only or order placing primary references returning select
	session_user some symmetric table then to trailing true union unique user using variadic when
	where window with`)

// joining words can be names of functions, and of no table or alias without AS.
var joining = wordSet(`authorization binary collation concurrently cross current_schema freeze
	full ilike inner is isnull join left like natural notnull outer overlaps right similar
	tablesample verbose`)

// notLabels are words that cannot be the label of a column without AS.
var notLabels = wordSet(`array as char character create day except fetch filter for from grant group
	having hour intersect into isnull limit minute month notnull offset on order over overlaps
	precision returning second to union varying where window with within without year`)

// sqliteReserved is the list of reserved words with SQLiteTokens. SQLite also reserves CHECK, but
// Juno's table functions for verification have a column of that name, and the word has no meaning
// in a SELECT.
var sqliteReserved = wordSet(`add all alter and as autoincrement between case collate commit
	constraint create default deferrable delete distinct drop else escape except exists foreign
	from group having in index insert intersect into is isnull join limit not notnull nothing null
	on or order primary references returning select set table then to transaction union unique
	update using values when where`)

// continues lists the words that continue a clause at a place where, with SQLiteTokens, an alias
// could stand.
var continues = wordSet(`cross full inner left natural outer right like ilike glob regexp match
	window indexed offset`)

// afterFor are the words after FOR with which it begins a clause.
var afterFor = wordSet("update share no key read system_time")

// IsName reports whether the token n places ahead can be the name of a column.
func (p *Parser) IsName(n int) bool {
	t, words := p.PeekAt(n), reserved
	if p.sqlite {
		words = sqliteReserved
	}
	return t.Kind == TokenQuoted || t.Kind == TokenWord && !words[t.Text]
}

// ident takes a name.
func (p *Parser) ident() Ident {
	t := p.Take()
	name := Ident{Text: t.Text, Start: t.Start, End: t.End, Quoted: t.Kind != TokenWord}
	if p.sqlite && !name.Quoted {
		name.Text = p.Source(t)
	}
	return name
}

// WantName takes a name, or fails.
func (p *Parser) WantName(what string) Ident {
	if !p.IsName(0) {
		p.FailHere(what)
	}
	return p.ident()
}

// Label reads a name after AS or a dot, where every word will do.
func (p *Parser) Label() *Ident {
	if t := p.Peek(); t.Kind != TokenWord && t.Kind != TokenQuoted {
		p.FailHere("a name")
	}
	name := p.ident()
	return &name
}

// NameList reads names and the closing parenthesis. The caller has taken the opening one.
func (p *Parser) NameList() []Ident {
	names := []Ident{p.WantName("a column name")}
	for p.Symbol(",") {
		names = append(names, p.WantName("a column name"))
	}
	p.WantSymbol(")")
	return names
}

// ColumnAlias reads [AS] alias after a result, or returns nil.
func (p *Parser) ColumnAlias() *Ident { return p.alias(!notLabels[p.Peek().Text]) }

// tableAlias reads [AS] alias after an item of FROM, or returns nil.
func (p *Parser) tableAlias() *Ident { return p.alias(p.IsName(0) && !joining[p.Peek().Text]) }

// alias reads [AS] alias, or returns nil. bare says whether PostgreSQL accepts the next word as an
// alias without AS. With SQLiteTokens, SQLite's rules decide that instead, and a string in single
// quotes is an alias too.
func (p *Parser) alias(bare bool) *Ident {
	as := p.Word("as")
	t := p.Peek()
	if p.sqlite {
		next := p.PeekAt(1)
		clause := next.Kind == TokenWord && (t.Text == "for" && afterFor[next.Text] ||
			t.Text == "fetch" && (next.Text == "first" || next.Text == "next"))
		bare = p.IsName(0) && !continues[t.Text] && !clause
		if t.Kind == TokenString {
			name := p.ident()
			return &name
		}
		// In SELECT x AS FROM t the alias was forgotten, so fail. In AS from FROM t it is "from".
		if as && t.Text == "from" && !p.IsWord(1, "from") && !p.IsSymbol(1, ",") {
			p.WantName("a name")
		}
	}
	if as || t.Kind == TokenQuoted || t.Kind == TokenWord && bare {
		return p.Label()
	}
	return nil
}
