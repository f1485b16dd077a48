package journal

import (
	"cmp"
	"slices"

	"juno"
)

// Parse reads the text of a command under the newest rules. It checks the form only: not the
// balance of an entry, nor whether accounts and currencies exist.
func Parse(text string) (*Command, *Error) {
	c := new(Command)
	if err := c.Parse(text); err != nil {
		return nil, err
	}
	return c, nil
}

// Parse is the function Parse, reusing the memory of c. After an error c is undefined.
func (c *Command) Parse(text string) *Error { return c.ParseUnder(juno.RulesVersion(), text) }

// ParseUnder is Parse for a ledger with a rules version. What earlier rules accept, later ones read
// in the same way.
func (c *Command) ParseUnder(rules uint8, text string) *Error {
	var postings []Posting
	if len(c.Statements) > 0 {
		postings = c.Statements[0].Entry.Postings[:0]
	}
	*c = Command{Statements: c.Statements[:0]}
	s := scanner{text: text, rules: rules}
	s.command(c, postings)
	return s.err
}

// command takes the whole text. The first statement appends to postings.
func (s *scanner) command(c *Command, postings []Posting) {
	if c.Group = s.takeWord(groupWord); c.Group {
		s.authority(&c.Authority)
		s.group(c)
	} else {
		c.Statements = append(c.Statements, Statement{Entry: Entry{Postings: postings}})
		s.statement(c, &c.Statements[0])
	}
	s.take(';')
	if s.peek(); s.at < len(s.text) {
		s.want("the end of the command")
	}
}

// group takes what follows the word Group: its clauses, and its statements in braces.
func (s *scanner) group(c *Command) {
	for s.err == nil && !s.take('{') {
		if s.omits() {
			continue
		}
		switch word := s.word(); word {
		case "ref":
			s.once(word, c.Reference != "")
			c.Reference = s.name("a reference")
		case "key":
			s.once(word, c.Key != "")
			c.Key = s.name("an idempotency key")
		case "digest":
			if s.once(word, c.Digest != ""); c.Key == "" {
				s.want("key before digest")
			}
			c.Digest = s.name("a digest")
		case "nonce":
			s.once(word, c.Nonce != "")
			c.Nonce = s.name("a nonce")
		case "expect":
			s.precondition(c)
		default:
			s.want("ref, expect, or { and the statements of the group")
		}
	}
	// A group may be empty if it only checks a precondition, or only uses up a reference.
	if s.atomic() && c.Conditional() && s.take('}') {
		return
	}
	if c.Reference != "" && s.take('}') {
		s.needs(juno.RulesParties, "a group without statements")
		return
	}
	for s.err == nil {
		c.Statements = append(c.Statements, Statement{})
		s.statement(c, &c.Statements[len(c.Statements)-1])
		more := s.take(';')
		if s.take('}') {
			return
		}
		if !more {
			s.want("; or }")
		}
	}
}

// precondition takes what follows the word expect.
func (s *scanner) precondition(c *Command) {
	if s.atomic() && s.takeWord("moves") {
		s.once("expect moves", c.Moves != "")
		c.Moves = s.name("a digest")
		return
	}
	c.Expect = append(c.Expect, s.expectation())
}

// expectation takes one of the three forms of an Expectation.
func (s *scanner) expectation() (e Expectation) {
	if s.takeWord("unchanged") {
		if !s.takeWord("since") {
			s.want("since")
		}
		e.Since = juno.Index(s.count("a log index"))
		return e
	}
	e.Account = s.name("an account")
	if s.atomic() && s.takeWord("state") {
		e.State = s.name("a digest")
		return e
	}
	if s.expectedBound(&e) {
		return e
	}
	e.Currency = s.currency()
	if !s.takeWord("version") {
		s.want("version")
	}
	e.Version = s.count("a version number")
	return e
}

// statement takes one statement of a command.
func (s *scanner) statement(c *Command, st *Statement) {
	const alone = "Open, Post, Reverse, Capture, Adjust, Void, Tag, Price, Assert, " +
		"SetAccount, CloseBooks, SetQuota or SetScope"
	// verbNames ends with Do and Expire. Do is allowed only in a group, and Expire in no command.
	verbs, what := verbNames[:Do], alone
	if c.Group {
		verbs, what = verbNames[:Expire], "Do, "+alone
	}
	// A placeholder must not stand for the verb, although oneOf would accept one.
	if s.atValue() {
		s.want(what)
	}
	st.Verb = Verb(s.oneOf(verbs, what))
	if !c.Group {
		s.authority(&c.Authority)
	}
	switch st.Verb {
	case Do:
		if s.atomic() && s.takeWord("id") {
			st.Entry.ID = s.id()
		}
		s.anyByte = true
		st.Text = s.quoted("a command")
		s.anyByte = false
	case Open, SetAccount:
		s.settings(st.Verb, &st.Account)
	case Post:
		s.post(&st.Entry)
	case Reverse:
		s.reversed(&st.Entry)
		s.clauses(st, "of, index, ref, date, memo, tag, amount, debit, credit or force")
	case Capture, Adjust, Void, Annotate:
		s.target(st)
	case SetPrice:
		s.price(st)
	case Assert:
		s.assertion(st)
	case CloseBooks:
		s.period(st)
	case SetQuota:
		st.Client = s.name("a client")
		st.Batch = s.atomic() && s.takeWord("batch")
		st.Limit = s.limitOfQuota(st.Batch)
	case SetScope:
		st.Client, st.Scope = s.name("a client"), s.scope()
	}
}

// oneOf takes one of names[1:], and returns its index, or 0 after a failure. what describes the
// choice for the error.
func (s *scanner) oneOf(names []string, what string) int {
	word := s.wordOrValue(AsWord, names[1])
	i := slices.IndexFunc(names, func(name string) bool { return s.spells(word, name) })
	if i <= 0 {
		s.want(what)
	}
	return max(i, 0)
}

// ended reports whether a statement ends here.
func (s *scanner) ended() bool {
	c := s.peek()
	return c == ';' || c == '}' || s.at == len(s.text)
}

// atomic reports whether the words of juno.RulesAtomic are allowed.
func (s *scanner) atomic() bool { return s.rules >= juno.RulesAtomic }

// later fails if the scanner's rules are older than juno.RulesAtomic, which adds the word.
func (s *scanner) later(word string) { s.needs(juno.RulesAtomic, word) }

// needs fails if the scanner's rules are older than the version that adds the word.
func (s *scanner) needs(rules uint8, word string) {
	if s.rules < rules {
		s.fail(juno.CodeSyntax, "%s needs rules version %d: an administrator raises the ledger to "+
			"it with juno upgrade", word, rules)
	}
}

// once refuses a clause that was given before.
func (s *scanner) once(clause string, given bool) {
	if given {
		s.fail(juno.CodeSyntax, "%s is given twice", clause)
	}
}

// header takes any number of the clauses id, ref, date, memo, nonce and tag.
func (s *scanner) header(e *Entry) {
	for s.err == nil {
		if s.omits() {
			continue
		}
		switch word := s.word(); {
		case word == "id" && s.atomic():
			s.once(word, e.ID != "")
			e.ID = s.id()
		case word == "ref":
			s.once(word, e.Reference != "")
			e.Reference = s.name("a reference")
		case word == "date":
			s.once(word, e.Date != 0)
			e.Date = s.date()
		case word == "memo":
			s.once(word, e.Memo != "")
			e.Memo = s.quoted("a memo")
		case word == "nonce":
			s.once(word, e.Nonce != "")
			e.Nonce = s.name("a nonce")
		case word == "tag":
			e.Tags = s.tag(e.Tags)
		default:
			s.at = s.token
			return
		}
	}
}

// post takes what follows the verb Post.
func (s *scanner) post(e *Entry) {
	if s.relaxed() {
		s.postInAnyOrder(e)
		return
	}
	s.header(e)
	s.hold(e)
	s.body(e)
	if len(e.Postings) > 0 && !s.ended() {
		s.want("a comma and the next posting; all other clauses precede the postings")
	}
}

// body takes the postings of a Post, or its program. A pending entry cannot have a program.
func (s *scanner) body(e *Entry) {
	if e.Hold == nil && s.takeWord("run") {
		if e.Force {
			s.fail(juno.CodeSyntax, "a program cannot be forced: list the postings")
		}
		e.Program = s.program()
		return
	}
	s.postings(e)
}

const signedPosting = "a posting has no sign: swap debit and credit instead"

// postings takes one or more postings, with commas between them.
func (s *scanner) postings(e *Entry) {
	// computed is the offset of the last posting that has a Word, and 0 if there is none.
	computed := 0
	for more := true; more && s.err == nil; more = s.take(',') {
		side := s.word()
		at := s.token
		switch {
		case side == "debit" || side == "credit":
		case len(e.Postings) == 0 && e.Hold != nil:
			s.want("until, for, holder, then capture, debit or credit")
		case len(e.Postings) == 0:
			s.want("ref, date, memo, tag, force, pending, debit, credit or run")
		default:
			s.want("debit or credit")
		}
		p := Posting{Debit: side == "debit", Account: s.name("an account")}
		if s.takeComputed(&p) {
			computed = at
		} else {
			p.Amount, p.Currency = s.unsigned(signedPosting)
		}
		e.Postings = append(e.Postings, p)
	}
	if computed != 0 {
		s.checkSweep(e.Postings, computed)
	}
}

// unsigned takes an amount, and refuses a negative one with a message.
func (s *scanner) unsigned(message string) (juno.Amount, string) {
	s.peek()
	number := s.token
	amount, currency := s.amount()
	if amount.Sign() < 0 {
		s.token = number
		s.fail(juno.CodeAmount, "%s", message)
	}
	return amount, currency
}

// tag takes a key and a value, and inserts them in order.
func (s *scanner) tag(tags []Tag) []Tag {
	t := Tag{Key: s.name("the key of a tag")}
	at, given := slices.BinarySearchFunc(tags, t, compareTags)
	if given {
		s.once("tag "+Quote(t.Key), given)
	}
	if t.Value = s.quoted("the value of a tag"); len(t.Value) > TagValueBytesMax {
		s.fail(juno.CodeSize, "the value of a tag has %d bytes, at most %d", len(t.Value),
			TagValueBytesMax)
	}
	if len(tags) == TagsMax {
		s.fail(juno.CodeSize, "more than %d tags", TagsMax)
	}
	return slices.Insert(tags, at, t)
}

func compareTags(a, b Tag) int { return cmp.Compare(a.Key, b.Key) }

func compareLimits(a, b Limit) int { return cmp.Compare(a.Currency, b.Currency) }

// settings takes what follows the verb Open or SetAccount.
func (s *scanner) settings(verb Verb, a *Settings) {
	a.Name = s.name("an account")
	limits := "floor, ceiling"
	if s.takesBounds() {
		limits = "min, max, floor, ceiling"
	}
	clauses := "kind, owner, " + limits + ", currencies, tag or if not exists"
	if verb == SetAccount {
		clauses = "status, kind, " + limits + ", currencies or tag"
		if s.ended() {
			s.want(clauses)
		}
	}
	for !s.ended() {
		if s.omits() {
			continue
		}
		switch word := s.word(); {
		case word == "kind":
			s.once(word, a.Kind != 0)
			a.Kind = Kind(s.oneOf(kindNames, "asset, liability, equity, income or expense"))
		case word == "owner" && verb == Open:
			s.once(word, a.Owner != "")
			a.Owner = s.name("a client")
		case word == "if" && verb == Open:
			s.ifNotExists(a)
		case word == "status" && verb == SetAccount:
			s.once(word, a.Status != 0)
			a.Status = Status(s.oneOf(statusNames, "open, blocked, frozen or closed"))
			if a.Status == StatusBlocked {
				s.later("blocked")
			}
		case word == "currencies":
			s.later(word)
			s.currencies(a)
		case word == "floor":
			s.floor(a)
		case word == "ceiling" && s.takeLimit("none", AsWord):
			a.CeilingNone = true
		case word == "ceiling":
			a.Ceilings = s.limit(word, a.Ceilings)
		case (word == Min || word == Max) && s.takesBounds():
			s.bound(word, a)
		case word == "tag":
			a.Tags = s.tag(a.Tags)
		default:
			s.want(clauses)
		}
	}
}

func (s *scanner) ifNotExists(a *Settings) {
	s.uses(ifNotExists)
	s.once(ifNotExists.name, a.IfNotExists)
	a.IfNotExists = s.takeWord("not") && s.takeWord("exists")
	if !a.IfNotExists {
		s.want(ifNotExists.name)
	}
}

// currencies takes what follows the word currencies, and keeps the codes sorted.
func (s *scanner) currencies(a *Settings) {
	s.once("currencies", a.AnyCurrency || a.Currencies != nil)
	ahead := *s
	a.AnyCurrency = ahead.exactWord() != "ANY" && s.takeWord("any") // ANY may be a currency
	for more := !a.AnyCurrency; more && s.err == nil; more = s.take(',') {
		code := s.currency()
		at, given := slices.BinarySearch(a.Currencies, code)
		s.once("currency "+code, given)
		if len(a.Currencies) == LimitsMax {
			s.fail(juno.CodeSize, "more than %d currencies", LimitsMax)
		}
		a.Currencies = slices.Insert(a.Currencies, at, code)
	}
}

// floor takes what follows the word floor. none, or a 0 without a currency, applies to all
// currencies.
func (s *scanner) floor(a *Settings) {
	ahead := *s
	none := ahead.takeLimit("none", AsWord)
	if !none && (!ahead.takeLimit("0", AsWord) || ahead.atCurrency()) {
		a.Floors = s.limit("floor", a.Floors)
		return
	}
	*s = ahead
	s.once("the floor of all currencies", a.FloorNone || a.FloorZero)
	a.FloorNone, a.FloorZero = none, !none
}

// limit takes an amount, and inserts it in order.
func (s *scanner) limit(clause string, limits []Limit) []Limit {
	var l Limit
	l.Amount, l.Currency = s.amount()
	at, given := slices.BinarySearchFunc(limits, l, compareLimits)
	s.once("the "+clause+" in "+l.Currency, given)
	if len(limits) == LimitsMax {
		s.fail(juno.CodeSize, "a %s in more than %d currencies", clause, LimitsMax)
	}
	return slices.Insert(limits, at, l)
}
