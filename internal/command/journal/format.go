package journal

import (
	"strconv"
	"strings"

	"juno"
	"juno/internal/command/syntax"
)

// String returns the canonical text of the command. Texts are quoted, so no value is read as
// syntax; currencies and programs are written as they are. Parse reports values that are invalid.
func (c *Command) String() string {
	text := string(c.appendText(nil, true))
	if c.Authority != (Authority{}) {
		return InsertClauses(text, c.Clauses())
	}
	return text
}

// String returns the canonical text of the statement, which is a command unless it is a Do.
func (st *Statement) String() string { return string(st.appendText(nil, true)) }

// Append appends the text that String returns.
func (st *Statement) Append(b []byte) []byte { return st.appendText(b, true) }

// AppendContent appends the content of a group, which its reference identifies: its text without
// its Authority, key, digest, ids, nonces and "expect moves". Some statements have their postings
// sorted in it.
func (c *Command) AppendContent(b []byte) []byte { return c.appendText(b, false) }

// AppendContent appends the content of a statement, which its reference identifies: its text
// without id and nonce. The postings may be sorted (see keepsOrder).
func (st *Statement) AppendContent(b []byte) []byte { return st.appendText(b, false) }

// appendText appends the canonical text of the command without its Authority. If nonces is false,
// it appends only the content, which omits the key, the digest, the ids, the nonces and "expect
// moves".
func (c *Command) appendText(b []byte, nonces bool) []byte {
	if !c.Group {
		return c.Statements[0].appendText(b, nonces)
	}
	b = appendClause(append(b, groupWord...), " ref ", c.Reference)
	if nonces {
		b = appendClause(appendClause(b, " key ", c.Key), " digest ", c.Digest)
		b = appendClause(appendClause(b, " nonce ", c.Nonce), " expect moves ", c.Moves)
	}
	for _, e := range c.Expect {
		if e.Account == "" {
			b = strconv.AppendUint(append(b, " expect unchanged since "...), uint64(e.Since), 10)
			continue
		}
		if e.Bound != "" {
			b = append(appendClause(b, " expect ", e.Account), " "+e.Bound...)
			b = appendAmount(b, e.Amount, e.Currency)
			continue
		}
		if e.State != "" {
			b = appendClause(appendClause(b, " expect ", e.Account), " state ", e.State)
			continue
		}
		b = append(appendClause(b, " expect ", e.Account), " "+e.Currency+" version "...)
		b = strconv.AppendUint(b, e.Version, 10)
	}
	b = append(b, " {"...)
	separator := " "
	for i := range c.Statements {
		b = c.Statements[i].appendText(append(b, separator...), nonces)
		separator = "; "
	}
	return append(b, " }"...)
}

// appendText appends the canonical text of the statement, or only its content if nonces is false.
func (st *Statement) appendText(b []byte, nonces bool) []byte {
	b = append(b, st.Verb.String()...)
	switch st.Verb {
	case Open, SetAccount:
		return st.Account.appendText(b)
	case Do:
		if nonces {
			b = appendClause(b, " id ", st.Entry.ID)
		}
		return syntax.AppendQuoted(append(b, ' '), st.Text)
	case CloseBooks:
		return append(append(b, ' '), st.Period()...)
	case SetQuota:
		b = append(appendClause(b, " ", st.Client), ' ')
		if st.Batch {
			b = append(b, "batch "...)
		}
		return append(b, FormatLimit(st.Limit)...)
	case SetScope:
		return append(append(appendClause(b, " ", st.Client), ' '), formatScope(st.Scope)...)
	case SetPrice:
		b = st.Price.appendText(b)
	case Assert:
		b = st.Assertion.appendText(b)
	}
	return st.appendClauses(b, nonces)
}

// appendClauses appends the Entry and the Target of a statement.
func (st *Statement) appendClauses(b []byte, nonces bool) []byte {
	e := &st.Entry
	b = e.AppendReversed(b)
	tags := e.Tags
	if t := st.Target; t != nil {
		b = appendClause(b, " ", t.Reference)
		// The key and the value of the verb Tag are operands, and not a clause "tag".
		if st.Verb == Annotate {
			b, tags = appendTag(append(b, ' '), tags[0]), nil
		}
		b = appendClause(b, " of ", t.Client)
	}
	if e.OfIndex != 0 {
		b = strconv.AppendUint(append(b, " index "...), uint64(e.OfIndex), 10)
	}
	if nonces {
		b = appendClause(b, " id ", e.ID)
	}
	b = appendClause(b, " ref ", e.Reference)
	if e.Date != 0 {
		b = e.Date.appendText(append(b, " date "...))
	}
	if b = appendTags(appendClause(b, " memo ", e.Memo), tags); nonces {
		b = appendClause(b, " nonce ", e.Nonce)
	}
	// A Post has the word force before its postings, and other statements have it at the end.
	if e.Force && st.Verb == Post {
		b = append(b, " force"...)
	}
	if e.Program != "" {
		return append(append(b, " run "...), e.Program...)
	}
	if e.Hold != nil {
		b = e.Hold.appendText(b)
	}
	if e.Amount != nil {
		b = appendAmount(append(b, " amount"...), e.Amount.Amount, e.Amount.Currency)
	}
	if e.Prorata {
		b = append(b, " "+Prorata...)
	}
	if postings := e.Postings; nonces || st.keepsOrder() {
		b = appendPostingsText(b, postings)
	} else {
		b = appendPostingsText(b, Sorted(postings))
	}
	if st.Target != nil {
		b = st.Target.appendText(b)
	}
	if e.Force && st.Verb != Post {
		b = append(b, " force"...)
	}
	return b
}

// keepsOrder reports whether the content has the postings in the order of the text. Otherwise they
// are sorted, so that a retry may list them in another order.
func (st *Statement) keepsOrder() bool {
	// The order of a sweep decides its amounts and its value, except in a payout.
	if st.Entry.Sweeps() {
		return !isPayout(st.Entry.Postings)
	}
	// The ledger compares the retry of such a Post with its stored postings.
	return st.Verb == Post && st.Entry.Hold == nil
}

// AppendReversed appends a blank and the words by which a Reverse names its entry.
func (e *Entry) AppendReversed(b []byte) []byte {
	b = appendClause(appendClause(b, " ", e.Reverses), " id ", e.ReversesID)
	return appendClause(b, " of ", e.ReversesOf)
}

func appendPostingsText(b []byte, postings []Posting) []byte {
	number := "" // reused, since most entries have the same amount twice
	for i := range postings {
		p := &postings[i]
		if i > 0 {
			b = append(b, ',')
		}
		side := " credit "
		if p.Debit {
			side = " debit "
		}
		if p.Computed != 0 {
			number = p.Computed.String()
		} else if i == 0 || postings[i-1].Computed != 0 || !p.Amount.Equal(postings[i-1].Amount) {
			number = p.Amount.String()
		}
		b = append(syntax.AppendQuoted(append(b, side...), p.Account), ' ')
		b = append(append(append(b, number...), ' '), p.Currency...)
	}
	return b
}

func (s *Settings) appendText(b []byte) []byte {
	b = appendClause(syntax.AppendQuoted(append(b, ' '), s.Name), " owner ", s.Owner)
	if s.Status != 0 {
		b = append(b, " status "+s.Status.String()...)
	}
	if s.Kind != 0 {
		b = append(b, " kind "+s.Kind.String()...)
	}
	if s.FloorNone {
		b = append(b, " floor none"...)
	}
	if s.FloorZero {
		b = append(b, " floor 0"...)
	}
	for _, l := range s.Floors {
		b = appendAmount(append(b, " floor"...), l.Amount, l.Currency)
	}
	if s.CeilingNone {
		b = append(b, " ceiling none"...)
	}
	for _, l := range s.Ceilings {
		b = appendAmount(append(b, " ceiling"...), l.Amount, l.Currency)
	}
	b = appendBound(appendBound(b, Min, s.MinNone, s.Mins), Max, s.MaxNone, s.Maxes)
	if s.AnyCurrency {
		b = append(b, " currencies any"...)
	} else if len(s.Currencies) > 0 {
		b = append(b, " currencies "+strings.Join(s.Currencies, ", ")...)
	}
	b = appendTags(b, s.Tags)
	if s.IfNotExists {
		b = append(b, " if not exists"...)
	}
	return b
}

// appendClause appends a keyword and its text, unless the text is empty.
func appendClause(b []byte, keyword, text string) []byte {
	if text == "" {
		return b
	}
	return syntax.AppendQuoted(append(b, keyword...), text)
}

func appendTags(b []byte, tags []Tag) []byte {
	for _, t := range tags {
		b = appendTag(append(b, " tag "...), t)
	}
	return b
}

func appendTag(b []byte, t Tag) []byte {
	return syntax.AppendQuoted(append(syntax.AppendQuoted(b, t.Key), ' '), t.Value)
}

func appendAmount(b []byte, a juno.Amount, currency string) []byte {
	return append(append(append(append(b, ' '), a.String()...), ' '), currency...)
}

// Quote returns a text as commands take it: on one line, and without juno.CodeMark.
func Quote(text string) string { return syntax.Quote(text) }
