package journal

import (
	"strings"

	"juno"
)

// Unclaimed begins the notice of a program that paid into a vault in place of an account. A colon
// and the shares follow, unless the result has no room for them.
const Unclaimed = "unclaimed"

// Warning and a colon begin a notice of what was applied, and is likely a mistake.
const Warning = "warning"

// Suspense is the account of postings that wait for their real account. CloseBooks warns of it.
const Suspense = "suspense"

// Notices returns the notices in the value and the message of an applied command.
func Notices(r *juno.Result) (all []string) {
	if r.Status != juno.StatusOK || !strings.Contains(r.Value+r.Message, Unclaimed) &&
		!strings.Contains(r.Value, Warning) {
		return nil
	}
	values := append(Values(r.Value), StatementValue{Value: r.Value + "\n" + r.Message})
	for _, v := range values {
		for line := range strings.SplitSeq(v.Value, "\n") {
			// An observation may begin with any name, and has tabs.
			switch word, text, found := strings.Cut(line, ": "); {
			case strings.Contains(line, "\t"):
			case word == Unclaimed:
				all = append(all, line)
			case word == Warning && found:
				all = append(all, text)
			}
		}
	}
	return all
}
