package journal

import (
	"strings"

	"juno"
	"juno/internal/command/replay"
)

// ValueBytesMax bounds the value of a program in a journal command, except in a group of one Do
// without a reference. It leaves space in a result for the line "replay of entry …", which precedes
// the value when a retry repeats it.
const ValueBytesMax = juno.ResultTextBytesMax - 128

// Replay returns the result of a command that repeats the one that used the reference.
func (r *Reference) Replay() juno.Result {
	if r.Code != "" {
		return replay.Refusal(r.Index, r.Time, r.Code)
	}
	result := replay.Result(r.Index, r.Time, r.Value)
	result.Message = r.Notice
	return result
}

// StatementValue returns the value of the statement with the reference, without the values of the
// other statements of its group.
func (r *Reference) StatementValue() string {
	all := Values(r.Value)
	if r.Group == nil || all == nil {
		return r.Value
	}
	for _, v := range all {
		if v.Statement == r.Statement {
			return strings.TrimSuffix(v.Value, "\n")
		}
	}
	return ""
}

// Replayed returns the first outcome that a result of Replay stands for.
func Replayed(r *juno.Result) (first juno.Outcome, ok bool) { return replay.First(r) }
