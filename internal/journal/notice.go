package journal

import (
	"strings"

	"juno"
)

// Unclaimed begins the notice of a program that paid into a vault in place of an account. A colon
// and the shares follow, unless the result has no room for them.
const Unclaimed = "unclaimed"

// Notices returns the notices in the value and the message of an applied command.
func Notices(r *juno.Result) (all []string) {
	if r.Status != juno.StatusOK || !strings.Contains(r.Value+r.Message, Unclaimed) {
		return nil
	}
	values := append(Values(r.Value), StatementValue{Value: r.Value + "\n" + r.Message})
	for _, v := range values {
		for line := range strings.SplitSeq(v.Value, "\n") {
			// An observation may begin with any name, and has tabs.
			if word, _, _ := strings.Cut(line, ": "); word == Unclaimed &&
				!strings.Contains(line, "\t") {
				all = append(all, line)
			}
		}
	}
	return all
}
