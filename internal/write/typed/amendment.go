package typed

import (
	"time"

	"juno"
	"juno/internal/command/journal"
)

// PostPending returns the command that reserves the money of an entry.
func PostPending(e juno.JournalEntry, h juno.Hold) Write {
	var b builder
	st := b.post(&e)
	st.Entry.Hold = &journal.Hold{
		Holder: b.optionalName("holder", h.Holder), Deadline: b.deadline(h.Until, h.For),
		Scheduled: h.Scheduled,
	}
	return b.write(st)
}

// Capture returns the command that posts the pending entry with a reference, or a part of it.
func Capture(reference string, a juno.Amendment) Write {
	return amend(journal.Capture, reference, &a)
}

// Adjust returns the command that changes the pending entry with a reference.
func Adjust(reference string, a juno.Amendment) Write {
	return amend(journal.Adjust, reference, &a)
}

// Void returns the command that releases the pending entry with a reference.
func Void(reference string, a juno.Amendment) Write { return amend(journal.Void, reference, &a) }

func amend(verb journal.Verb, reference string, a *juno.Amendment) Write {
	var b builder
	return b.write(b.amendment(verb, reference, a))
}

// Refund returns the command that reverses a part of the entry with a reference, or with
// Amendment.ByID an id.
func Refund(entry string, a juno.Amendment) Write {
	var b builder
	st := b.reversal(entry, &a)
	if !st.Entry.HasPart() { // most likely an unset variable, and the command would take back all
		b.fail(juno.CodeSyntax, "amount", "a refund has an amount or postings")
	}
	return b.write(st)
}

// RefundAll is Refund for all that is left of the entry.
func RefundAll(entry string, a juno.Amendment) Write {
	var b builder
	st := b.reversal(entry, &a)
	if st.Entry.HasPart() {
		b.fail(juno.CodeSyntax, "amount", "a reversal takes all that is left of the entry")
	}
	return b.write(st)
}

// reversal builds a Reverse. It converts the fields as for any amendment, and then moves the target
// into the Entry, where a Reverse has it.
func (b *builder) reversal(entry string, a *juno.Amendment) journal.Statement {
	st := b.amendment(journal.Reverse, entry, a)
	if *st.Target != (journal.Target{Reference: entry, Client: a.Of}) {
		b.fail(juno.CodeSyntax, "refund", "it has no keep and no deadline")
	}
	st.Entry.Reverses, st.Entry.ReversesOf, st.Target = entry, a.Of, nil
	if a.ByID {
		st.Entry.Reverses, st.Entry.ReversesID = "", entry
	}
	return st
}

// Tag returns the command that sets one tag of the entry with a reference.
func Tag(reference, key, value string, a juno.Amendment) Write {
	var b builder
	st := b.amendment(journal.Annotate, reference, &a)
	if len(a.Tags) > 0 {
		b.fail(juno.CodeSyntax, "tags", "Tag sets one key, and has no tags of its own")
	}
	st.Entry.Tags = []journal.Tag{{Key: b.name("key", key), Value: b.text("value", value)}}
	return b.write(st)
}

// amendment builds a statement that acts on an earlier entry. It converts every field, and the
// parser then refuses the ones that the verb does not take.
func (b *builder) amendment(
	verb journal.Verb, reference string, a *juno.Amendment,
) journal.Statement {
	e := b.header(&juno.JournalEntry{
		ID: a.ID, Reference: a.Reference, Date: a.Date, Memo: a.Memo, Tags: a.Tags, Force: a.Force,
	})
	e.OfIndex, e.Prorata = a.Index, a.Prorata
	if a.ByID && verb != journal.Reverse {
		b.fail(juno.CodeSyntax, "entry", "%s names it by its reference, and not by an id", verb)
	}
	if a.Postings != nil { // an empty list does not stand for the whole entry
		e.Postings = b.postings(a.Postings)
	}
	if a.Currency != "" || a.Amount.Sign() != 0 {
		e.Amount = &journal.Limit{Amount: a.Amount, Currency: b.currency("currency", a.Currency)}
	}
	return journal.Statement{Verb: verb, Entry: e, Target: &journal.Target{
		Reference: b.name("entry", reference), Client: b.optionalName("of", a.Of), Keep: a.Keep,
		Deadline: b.deadline(a.Until, a.For),
	}}
}

func (b *builder) optionalName(field, name string) string {
	if name == "" {
		return ""
	}
	return b.name(field, name)
}

// deadline converts a time or a duration, of which at most one may be set.
func (b *builder) deadline(until time.Time, after time.Duration) (d journal.Deadline) {
	switch {
	case after < 0 || after%time.Second != 0:
		b.fail(juno.CodeSyntax, "for", "%s: want whole seconds, at least one", after)
	case until.IsZero():
		d.For = juno.Millis(after.Milliseconds())
	case after != 0:
		b.fail(juno.CodeSyntax, "until", "want until or for, not both")
	default:
		var err error
		d.Until, err = journal.ParseTime(until.UTC().Format(time.RFC3339Nano))
		b.check("until", err)
	}
	return d
}

// ParseDeadline reads a time and a duration as commands have them. An empty one is zero.
func ParseDeadline(until, after string) (t time.Time, d time.Duration, _ error) {
	var b builder
	if until != "" {
		at, err := journal.ParseTime(until)
		b.check("until", err)
		t = time.UnixMilli(int64(at))
	}
	if after != "" {
		millis, err := journal.ParseDuration(after)
		b.check("for", err)
		d = time.Duration(millis) * time.Millisecond
	}
	return t, d, b.err
}
