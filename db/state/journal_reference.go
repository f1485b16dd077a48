package state

import (
	"cmp"
	"slices"

	"juno"
	"juno/internal/command/journal"
)

// referenceBytesMax bounds the element of a reference. Only a program can reach it.
const referenceBytesMax = 128 << 10

// reference returns what the sender used a reference for, nil if for nothing, and its element.
func (j *journalRun) reference(name string) (*journal.Reference, []byte, error) {
	return j.referenceOf(name, j.client)
}

// referenceOf is reference for any client.
func (r *run) referenceOf(name, client string) (*journal.Reference, []byte, error) {
	value, err := r.view.Get(journal.AppendReferenceKey(r.m.key[:0], name, client))
	if value == nil || err != nil {
		return nil, nil, err
	}
	ref, err := journal.ParseReference(value)
	return &ref, value, err
}

// repeats returns the first use of the command's first reference, if that was for the same content.
// A use for other content is refused.
func (j *journalRun) repeats() (*journal.Reference, error) {
	c := j.parsed
	name := c.Reference
	for i := range c.Statements {
		name = cmp.Or(name, c.Statements[i].Entry.Reference)
	}
	if j.lead = name; name == "" {
		return nil, nil
	}
	if c.Group {
		j.group = new(j.groupContent())
	}
	first, _, err := j.reference(name)
	switch {
	case first == nil || err != nil:
		return nil, err
	case c.Group && first.Group != nil && *first.Group == *j.group,
		c.Sole() != nil && first.Content == j.content(0):
		return first, nil
	case !j.unified():
		return nil, refuseUsed(name, first)
	}
	if difference := j.difference(first); difference != "" {
		return nil, refuse(juno.CodeReference, "%s: %s", refuseUsed(name, first).Message,
			difference)
	}
	return first, nil
}

// difference says how the command differs from the first use of its reference, whose digest is
// another. It returns "" if only the order of the postings does. It shows nothing of the first use,
// which may be outside the sender's scope.
func (j *journalRun) difference(first *journal.Reference) string {
	st := j.parsed.Sole()
	switch {
	case st == nil:
		return "a group is compared whole, with its conditions and in its order"
	case first.Group != nil && *first.Group == first.Content:
		return "it is the reference of a group"
	case st.Entry.Program != "":
		return "a program is compared as written, so 80 is not 80.00, and so are the date, the " +
			"memo and the tags"
	case st.Verb == journal.Reverse:
		return "it reverses another entry or none, or has another amount, date, memo or tags"
	case st.Target != nil || st.Entry.Hold != nil:
		return "it is of another command, or has another entry, amount, keep, deadline, holder, " +
			"memo or tags"
	case !slices.EqualFunc(journal.Sorted(st.Entry.Postings), journal.Sorted(first.Postings),
		func(a, b journal.Posting) bool { return journal.Compare(a, b) == 0 }):
		return "it has other postings"
	}
	reordered := *st
	reordered.Entry.Postings = first.Postings
	if j.digest(reordered.AppendContent) == first.Content {
		return ""
	}
	return "it has the same postings, but another date, memo or tags, or they came from a " +
		"program or a reversal"
}

func (j *journalRun) digest(appendContent func([]byte) []byte) journal.Digest {
	j.m.hashed = appendContent(j.m.hashed[:0])
	return journal.DigestOf(j.m.hashed)
}

func refuseUsed(name string, first *journal.Reference) *Refusal {
	return refuse(juno.CodeReference, "reference %q was used by entry %d for other content", name,
		first.Index)
}

// checkUnused refuses a reference of a group that was used. repeats has looked at that of any
// other command.
func (j *journalRun) checkUnused(name string) error {
	if name == "" || !j.parsed.Group {
		return nil
	}
	first, _, err := j.reference(name)
	if first == nil || err != nil {
		return err
	}
	if first.Index == j.entry.Index {
		return refuse(juno.CodeReference, "reference %q is used twice in the group", name)
	}
	return refuseUsed(name, first)
}

// putReference records the first use of a reference.
func (j *journalRun) putReference(name string, ref *journal.Reference) error {
	ref.Index, ref.Time, ref.Group = j.entry.Index, j.entry.Time, j.group
	return j.writeReference(name, ref)
}

// keepValue stores the value of the command under its first reference, for a replay.
func (j *journalRun) keepValue() error {
	if j.lead == "" || len(j.value) == 0 {
		return nil
	}
	ref, _, err := j.reference(j.lead)
	if err != nil {
		return err
	}
	ref.Value, ref.Notice = string(j.value), j.notice
	return j.writeReference(j.lead, ref)
}

// writeReference writes a reference that this command is the first to use.
func (j *journalRun) writeReference(name string, ref *journal.Reference) error {
	value := journal.AppendReference(j.m.value[:0], ref)
	if len(value) > referenceBytesMax {
		return refuse(juno.CodeSize, "the postings of an entry with a reference take %d bytes, "+
			"at most %d", len(value), referenceBytesMax)
	}
	j.m.staged.put(journal.AppendReferenceKey(j.m.key[:0], name, j.client), nil, value)
	return nil
}

// rewriteReference changes a reference whose element was before.
func (r *run) rewriteReference(name, client string, before []byte, ref *journal.Reference) {
	r.m.staged.put(journal.AppendReferenceKey(r.m.key[:0], name, client), before,
		journal.AppendReference(r.m.value[:0], ref))
}
