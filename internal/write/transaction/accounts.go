package transaction

import (
	"slices"

	"juno"
	"juno/db/state"
	"juno/internal/command/journal"
)

// AccountsOf returns the accounts that a command names, except the ones that its Open statements
// open. The account of a CreateAccount is included. It does not look into programs, or into the
// preconditions and the Do statements of a group.
func AccountsOf(text string) (names []string) {
	c, err := journal.Parse(text)
	if err != nil {
		// The text is in another language, such as a transfer. A program gives no names.
		st, _ := state.Parse(juno.CommandLanguage(text), text)
		return st.Accounts
	}
	var opened []string
	for _, st := range c.Statements {
		switch st.Verb {
		case journal.Open:
			opened = append(opened, st.Account.Name)
		case journal.SetAccount:
			names = append(names, st.Account.Name)
		case journal.Assert:
			names = append(names, st.Assertion.Account)
		}
		for _, p := range st.Entry.Postings {
			names = append(names, p.Account)
		}
	}
	return slices.DeleteFunc(names, func(name string) bool { return slices.Contains(opened, name) })
}
