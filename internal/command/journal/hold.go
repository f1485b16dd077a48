package journal

import (
	"cmp"
	"strings"

	"juno"
)

// Hold is what makes a Post pending: it reserves the money of its postings, and moves none.
type Hold struct {
	Holder    string // the client that captures or voids it; empty for the sender
	Deadline  Deadline
	Scheduled bool // "then capture": at the deadline it is captured instead of released
}

// Target is the earlier entry that a statement refers to, with the statement's clauses about it
// other than an amount, postings or an index. For Annotate, the tag to set is the only tag of the
// statement's Entry.
type Target struct {
	Reference string
	Client    string   // whose reference it is; empty for the sender
	Keep      bool     // Capture: the rest stays pending
	Deadline  Deadline // Adjust
}

// Name returns the name of the entry in a statement that a client has sent.
func (t *Target) Name(sender string) Name {
	return Name{Reference: t.Reference, Client: cmp.Or(t.Client, sender)}
}

// hold takes the word force, or the clauses of a pending Post. Header clauses may stand between
// them.
func (s *scanner) hold(e *Entry) {
	if c := s.peek(); c == 'd' || c == 'c' { // debit or credit follows; do not read that word twice
		return
	}
	for s.takeWord("force") {
		s.force(e)
		s.header(e)
	}
	if !s.takeWord("pending") {
		return
	}
	s.later("pending")
	pending := s.token
	e.Hold = new(Hold)
	for s.header(e); s.holdClause(e.Hold); {
		s.header(e)
	}
	s.checkHold(e, pending)
}

// checkHold refuses clauses that contradict the word pending. The argument pending is that word's
// offset, for the error.
func (s *scanner) checkHold(e *Entry, pending int) {
	switch s.token = pending; {
	case e.Reference == "":
		s.fail(juno.CodeSyntax, "a pending entry needs a ref, by which it is captured or voided")
	case e.Force || s.atWord("force"):
		s.fail(juno.CodeSyntax, "a pending entry cannot be forced: force its Capture")
	case e.Date != 0 || e.ID != "":
		s.fail(juno.CodeSyntax, "a pending entry moves no money, so it has no date and no id: "+
			"give them to its Capture")
	case e.Hold.Scheduled && e.Hold.Deadline == Deadline{}:
		s.fail(juno.CodeSyntax, "then capture needs a deadline: until or for")
	}
}

// force records the word force, which the caller has taken.
func (s *scanner) force(e *Entry) {
	s.uses(forcedPayment)
	s.once("force", e.Force)
	e.Force = true
}

// atWord reports whether a word comes next.
func (s scanner) atWord(w string) bool { return s.word() == w }

// holdClause takes one clause of a hold, and reports whether there was one.
func (s *scanner) holdClause(h *Hold) bool {
	switch word := s.word(); word {
	case "until", "for":
		s.deadline(word, &h.Deadline)
	case "holder":
		s.once(word, h.Holder != "")
		h.Holder = s.name("a client")
	case "then":
		s.once("then capture", h.Scheduled)
		h.Scheduled = s.takeWord("capture")
		if !h.Scheduled {
			s.want("capture")
		}
	default:
		s.at = s.token
		return false
	}
	return s.err == nil
}

// targetClauses lists the clauses of each verb, for error messages.
var targetClauses = map[Verb]string{
	Capture:  "of, ref, date, memo, tag, amount, debit, credit, keep or force",
	Adjust:   "of, ref, memo, amount, debit, credit, until or for",
	Void:     "of, index, ref or memo",
	Annotate: "of, ref or memo",
}

// target takes what follows the verb of a statement with a Target.
func (s *scanner) target(st *Statement) {
	s.later(st.Verb.String())
	verb, e := s.token, &st.Entry
	t := &Target{Reference: s.name("the reference of an entry")}
	st.Target = t
	// The tag of the verb Tag is kept apart at first, so that the check below can refuse a clause
	// "tag" in the header.
	var annotation []Tag
	if st.Verb == Annotate {
		annotation = s.tag(nil)
	}
	s.clauses(st, targetClauses[st.Verb])
	switch s.token = verb; {
	case st.Verb != Capture && (e.ID != "" || e.Date != 0 || e.Tags != nil):
		s.fail(juno.CodeSyntax, "%s moves no money, so it has no id, date or tag", st.Verb)
	case t.Keep && !e.HasPart():
		s.fail(juno.CodeSyntax, "keep needs an amount or postings: without them nothing is left")
	case st.Verb == Adjust && !e.HasPart() && t.Deadline == Deadline{}:
		s.fail(juno.CodeSyntax, "Adjust needs an amount, postings or a deadline")
	case st.Verb == Annotate:
		e.Tags = annotation
	}
}

// HasPart reports whether a Reverse, a Capture or an Adjust gives an amount or postings.
func (e *Entry) HasPart() bool { return e.Amount != nil || len(e.Postings) > 0 }

// clauses takes the rest of a Reverse or of a statement with a Target. wanted lists the allowed
// clauses, for the error.
func (s *scanner) clauses(st *Statement, wanted string) {
	e, parts := &st.Entry, st.Verb != Void && st.Verb != Annotate
	for s.header(e); !s.ended(); s.header(e) {
		switch word := s.word(); {
		case word == "of" && st.Target != nil:
			s.once(word, st.Target.Client != "")
			st.Target.Client = s.name("a client")
		case word == "of":
			s.uses(othersReversal)
			s.once(word, e.ReversesOf != "")
			e.ReversesOf = s.name("a client")
		case word == "index" && (st.Verb == Reverse || st.Verb == Void):
			s.ofIndex(e)
		case word == "force" && st.Verb == Reverse:
			s.uses(forcedReversal)
			s.force(e)
		case word == "force" && st.Verb == Capture:
			s.force(e)
		case parts && (word == "amount" || word == "debit" || word == "credit"):
			s.part(word, e)
		case parts && word == Prorata && s.computes():
			s.once(word, e.Prorata)
			e.Prorata = true
		case word == "keep" && st.Verb == Capture:
			s.once(word, st.Target.Keep)
			st.Target.Keep = true
		case (word == "until" || word == "for") && st.Verb == Adjust:
			s.deadline(word, &st.Target.Deadline)
		case s.computes():
			s.want(strings.Replace(wanted, "amount,", "amount, prorata,", 1))
		default:
			s.want(wanted)
		}
	}
	s.checkComputedPart(e)
}

// ofIndex takes the number after the word index.
func (s *scanner) ofIndex(e *Entry) {
	s.uses(entryByIndex)
	s.once("index", e.OfIndex != 0)
	if e.ReversesID != "" {
		s.fail(juno.CodeSyntax, "an id names its entry without an index")
	}
	e.OfIndex = juno.Index(s.count("a log index"))
	if e.OfIndex == 0 {
		s.want("a log index, from 1")
	}
}

// part takes an amount or postings. word is their first word, which the caller has taken.
func (s *scanner) part(word string, e *Entry) {
	s.later(word)
	if e.HasPart() {
		s.fail(juno.CodeSyntax, "want one amount, or postings with commas between them")
	}
	switch {
	case s.err != nil:
	case word == "amount":
		e.Amount = new(Limit)
		e.Amount.Amount, e.Amount.Currency = s.unsigned("the amount has no sign")
	// Go back, because postings takes the word debit or credit itself.
	default:
		s.at = s.token
		s.postings(e)
	}
}

func (h *Hold) appendText(b []byte) []byte {
	b = appendClause(h.Deadline.appendText(append(b, " pending"...)), " holder ", h.Holder)
	if h.Scheduled {
		b = append(b, " then capture"...)
	}
	return b
}

// appendText appends the clauses that follow the amount.
func (t *Target) appendText(b []byte) []byte {
	if t.Keep {
		b = append(b, " keep"...)
	}
	return t.Deadline.appendText(b)
}
