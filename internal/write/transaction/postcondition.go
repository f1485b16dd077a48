package transaction

import (
	"slices"
	"strings"

	"juno/internal/command/journal"
)

// Under rules version 3, releases up to 0.9.0 added a statement to some commits, which checked the
// balances after a program. That statement is called a postcondition. A transaction that is sent
// again under its request number must still be recognized as such a logged commit.

// postconditionEnd is how the text of a postcondition ends.
const postconditionEnd = `) "the transaction saw other payments")`

// withoutPostcondition returns a copy of statements without a postcondition.
func withoutPostcondition(all []journal.Statement) []journal.Statement {
	return slices.DeleteFunc(slices.Clone(all), func(st journal.Statement) bool {
		return st.Verb == journal.Do && strings.HasSuffix(st.Text, postconditionEnd)
	})
}

// ownValue returns the value of a single program. A postcondition turns the program into a group,
// whose value has statement numbers; ownValue removes those.
func (it *item) ownValue(value string) string {
	values := journal.Values(value)
	if len(values) != 1 || values[0].Statement != 0 || !it.runsProgram() ||
		len(it.Fields().Statements) != 1 {
		return value
	}
	return strings.TrimSuffix(values[0].Value, "\n")
}
