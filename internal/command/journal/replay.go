package journal

import (
	"juno"
	"juno/internal/command/replay"
)

// ValueBytesMax bounds the value of a program in a journal command, so that a replay can repeat it.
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

// Replayed returns the first outcome that a result of Replay stands for.
func Replayed(r *juno.Result) (first juno.Outcome, ok bool) { return replay.First(r) }
