package state

import (
	"juno"
	"juno/internal/command/journal"
)

// referenceBytesMax bounds the value of a reference's element when the reference is first used. A
// program, for example, can make enough postings to reach it.
const referenceBytesMax = 128 << 10

// reference returns the sender's earlier use of a reference, or nil, and the value of its element.
func (j *journalRun) reference(name string) (*journal.Reference, []byte, error) {
	return j.referenceOf(name, j.client)
}

// referenceOf is like reference, for any client.
func (r *run) referenceOf(name, client string) (*journal.Reference, []byte, error) {
	value, err := r.view.Get(journal.AppendReferenceKey(r.m.key[:0], name, client))
	if value == nil || err != nil {
		return nil, nil, err
	}
	ref, err := journal.ParseReference(value)
	return &ref, value, err
}

// digest returns the digest of the bytes that appendContent appends.
func (j *journalRun) digest(appendContent func([]byte) []byte) journal.Digest {
	j.m.hashed = appendContent(j.m.hashed[:0])
	return journal.DigestOf(j.m.hashed)
}

// putReference records the first use of a reference.
func (j *journalRun) putReference(name string, ref *journal.Reference) error {
	ref.Index, ref.Time, ref.Group = j.entry.Index, j.entry.Time, j.group
	return j.writeReference(name, ref)
}

// keepValue stores the value of the command under its first reference, so that a replay can return
// it.
func (j *journalRun) keepValue() error {
	if j.lead == "" || len(j.value) == 0 || j.isLoneSweep() {
		return nil
	}
	ref, _, err := j.reference(j.lead)
	if err != nil {
		return err
	}
	ref.Value, ref.Notice = string(j.value), j.notice
	return j.writeReference(j.lead, ref)
}

// isLoneSweep reports whether the command is a sweep outside a group. Every sweep has a value, so
// book stores it at once, which saves keepValue a second write of the reference.
func (j *journalRun) isLoneSweep() bool {
	return !j.parsed.Group && j.parsed.Statements[0].Entry.Sweeps()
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

// rewriteReference changes a stored reference, whose element had the value before.
func (r *run) rewriteReference(name, client string, before []byte, ref *journal.Reference) {
	r.m.staged.put(journal.AppendReferenceKey(r.m.key[:0], name, client), before,
		journal.AppendReference(r.m.value[:0], ref))
}
