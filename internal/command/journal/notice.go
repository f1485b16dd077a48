package journal

import (
	"strings"

	"juno"
)

// Unclaimed begins a notice, which is a line for the user in the result of an applied command. It
// says that a program could not pay some accounts, and has put their money into the contract's own
// account, its vault, instead. A colon and the amounts follow, unless the result has no space for
// them, or the sender's scope hides the vaults.
const Unclaimed = "unclaimed"

// Warning and a colon begin a notice about something that was applied, but is likely a mistake.
const Warning = "warning"

// Suspense is the name of the account for postings whose real account is not known yet. CloseBooks
// warns if it, or an account below it, has a balance.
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
			// Skip lines with tabs. They are either the numbered lines of a group, which Values has
			// split already, or the output of a command that lists accounts, which may begin with
			// any name.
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
