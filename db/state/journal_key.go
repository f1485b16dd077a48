package state

import (
	"juno"
	"juno/internal/command/journal"
)

// newKey is an idempotency key that the current command is the first to use, with the digest of the
// command's content, or of its "digest" clause if it has one.
type newKey struct {
	name    string // begins with journal.KeyPrefix; empty if there is no such key
	content journal.Digest
}

// repeatsKey returns the first use of the group's idempotency key, if that was for the same
// content. It refuses a key that was used for other content. For a new key it sets j.key and
// returns nil.
func (j *journalRun) repeatsKey() (*journal.Reference, error) {
	if j.parsed.Key == "" {
		return nil, nil
	}
	key := newKey{journal.KeyPrefix + j.parsed.Key, j.keyContent()}
	first, _, err := j.reference(key.name)
	switch {
	case err != nil:
	case first == nil:
		j.key = key
	case first.Content != key.content:
		return nil, refuse(journal.CodeKeyReused, "the idempotency key was used by entry %d for "+
			"other content", first.Index)
	}
	return first, err
}

// recordKey stores the result of the command under its new idempotency key, if it has one. It also
// stores a refusal. Another attempt with the same key may still be on its way, and must not apply
// after the caller was told that the command was refused.
func (r *run) recordKey(result *juno.Result) {
	if r.key.name == "" {
		return
	}
	first := juno.Outcome{Index: r.entry.Index, Time: r.entry.Time, Result: *result}
	// If the command has repeated an earlier one under the same reference, the key stands for that
	// earlier entry.
	if earlier, ok := journal.Replayed(result); ok {
		first = earlier
	}
	ref := journal.Reference{
		Index: first.Index, Time: first.Time, Content: r.key.content, Code: result.Code,
	}
	// A longer value is not stored here, so a retry gets the first result without its value. The
	// value remains in the result of its entry.
	if len(first.Result.Value) <= journal.ValueBytesMax {
		ref.Value = first.Result.Value
	}
	if result.Status == juno.StatusOK {
		ref.Notice = result.Message
	}
	r.fx.write(journal.AppendReferenceKey(r.m.key[:0], r.key.name, r.client), nil,
		journal.AppendReference(r.m.value[:0], &ref))
}
