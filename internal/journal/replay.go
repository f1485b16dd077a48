package journal

import (
	"strconv"
	"strings"
	"time"

	"juno"
)

const (
	replayPrefix = "replay of entry "
	replayTime   = " at "
	// ValueBytesMax bounds the value of a program in a journal command, so that a replay can
	// repeat it.
	ValueBytesMax = juno.ResultTextBytesMax - 128
)

// Replay returns the result of a command that repeats the one that used the reference. Its value is
// "replay of entry 17 at TIME", followed by a line with the first value if there was one.
func (r *Reference) Replay() juno.Result {
	value := replayPrefix + strconv.FormatUint(uint64(r.Index), 10) + replayTime + r.Time.String()
	if r.Value != "" {
		value += "\n" + r.Value
	}
	return juno.Result{Status: juno.StatusOK, Value: value}
}

// Replayed returns the first outcome that a result of Replay stands for. No other result reads as
// one: the value of a program comes with gas, and each line of an observation has tabs.
func Replayed(r *juno.Result) (first juno.Outcome, ok bool) {
	rest, ok := strings.CutPrefix(r.Value, replayPrefix)
	if !ok || r.Gas != 0 {
		return first, false
	}
	line, value, _ := strings.Cut(rest, "\n")
	number, instant, _ := strings.Cut(line, replayTime)
	index, err1 := strconv.ParseUint(number, 10, 64)
	t, err2 := time.Parse(time.RFC3339, instant)
	return juno.Outcome{
		Index: juno.Index(index), Time: juno.Millis(t.UnixMilli()), Replayed: true,
		Result: juno.Result{Status: juno.StatusOK, Value: value},
	}, err1 == nil && err2 == nil
}

// Resolve replaces the outcome of a command that repeated a reference with the first outcome,
// marked Replayed. It leaves other outcomes as they are.
func Resolve(o *juno.Outcome) {
	if first, ok := Replayed(&o.Result); ok && o.Err == nil {
		first.Request = o.Request
		*o = first
	}
}
