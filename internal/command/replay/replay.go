package replay

import (
	"strconv"
	"strings"
	"time"

	"juno"
)

const (
	prefix = "replay of entry "
	atTime = " at "
)

// Result returns the result of a command that repeats the entry at index. Its value is "replay of
// entry 17 at TIME", followed by a line with the first value if there was one.
func Result(index juno.Index, at juno.Millis, firstValue string) juno.Result {
	value := prefix + strconv.FormatUint(uint64(index), 10) + atTime + at.String()
	if firstValue != "" {
		value += "\n" + firstValue
	}
	return juno.Result{Status: juno.StatusOK, Value: value}
}

// Refusal returns the result of a command that repeats the entry at index, which was refused. Its
// value and its message are both "replay of entry 17 at TIME".
func Refusal(index juno.Index, at juno.Millis, code juno.Code) juno.Result {
	text := Result(index, at, "").Value
	return juno.Result{Status: juno.StatusRefused, Code: code, Value: text, Message: text}
}

// First decodes a result that Result or Refusal made, and returns the outcome of the first use. No
// other result can be mistaken for one: the value of a program comes with gas, and the output of a
// command that lists accounts has tabs in each line.
func First(r *juno.Result) (first juno.Outcome, ok bool) {
	rest, ok := strings.CutPrefix(r.Value, prefix)
	if !ok || r.Gas != 0 {
		return first, false
	}
	line, value, _ := strings.Cut(rest, "\n")
	number, instant, _ := strings.Cut(line, atTime)
	index, err1 := strconv.ParseUint(number, 10, 64)
	t, err2 := time.Parse(time.RFC3339, instant)
	first = juno.Outcome{
		Index: juno.Index(index), Time: juno.Millis(t.UnixMilli()), Replayed: true,
		Result: juno.Result{Status: juno.StatusOK, Value: value, Message: r.Message},
	}
	if r.Code != "" {
		first.Result = juno.Result{
			Status: juno.StatusRefused, Code: r.Code,
			Message: "entry " + number + " was refused; its message is in the table commands of " +
				"a ledger that holds that entry",
		}
	}
	return first, err1 == nil && err2 == nil
}

// Resolve replaces the outcome of a command that repeated a reference with the first outcome,
// marked Replayed. It keeps the request number, and leaves other outcomes as they are.
func Resolve(o *juno.Outcome) {
	if first, ok := First(&o.Result); ok && o.Err == nil {
		first.Request = o.Request
		*o = first
	}
}
