package state

import (
	"juno"
	"juno/internal/command/journal"
)

// newKey is an idempotency key that the running command is the first to use.
type newKey struct {
	name    string // with journal.KeyPrefix; empty for none
	content journal.Digest
}

// repeatsKey returns the first use of the group's key, if that was for the same content. A use for
// other content is refused.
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

// recordKey keeps the result of the command under its new key, if it has one. That includes a
// refusal: another attempt with the key may still be on its way, and must not apply once the caller
// was told "refused".
func (r *run) recordKey(result *juno.Result) {
	if r.key.name == "" {
		return
	}
	first := juno.Outcome{Index: r.entry.Index, Time: r.entry.Time, Result: *result}
	if earlier, ok := journal.Replayed(result); ok {
		first = earlier
	}
	ref := journal.Reference{
		Index: first.Index, Time: first.Time, Content: r.key.content, Code: result.Code,
	}
	if len(first.Result.Value) <= journal.ValueBytesMax { // else only its entry has it
		ref.Value = first.Result.Value
	}
	if result.Status == juno.StatusOK {
		ref.Notice = result.Message
	}
	r.fx.write(journal.AppendReferenceKey(r.m.key[:0], r.key.name, r.client), nil,
		journal.AppendReference(r.m.value[:0], &ref))
}
