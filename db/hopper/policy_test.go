package hopper

import (
	"testing"

	"juno"
)

// enforcing is a state with the methods of rules version 3 and of a scope.
type enforcing struct {
	State
	Policy
	AccountTerms
	limits
}

func (enforcing) Limited() bool { return true }

func TestAStateMustEnforceWhatTheEnvSays(t *testing.T) {
	whole := enforcing{State: noLedger{}}
	wrapped := struct{ State }{whole}
	withoutTerms := struct {
		State
		Policy
	}{whole, whole}
	for name, c := range map[string]struct {
		state State
		env   Env
		runs  bool
	}{
		"all methods":        {whole, Env{Rules: juno.RulesJournal, Limited: true}, true},
		"earlier rules":      {wrapped, Env{Rules: juno.ContractsMovable}, true},
		"no version":         {wrapped, Env{}, true},
		"no version, policy": {whole, Env{}, true},
		"hidden policy":      {wrapped, Env{Rules: juno.RulesJournal}, false},
		"hidden terms":       {withoutTerms, Env{Rules: juno.RulesJournal}, false},
		"hidden scope":       {wrapped, Env{Limited: true}, false},
		"later policy":       {whole, Env{Rules: juno.ContractsMovable}, false},
	} {
		out, err := New().Exec(c.state, &c.env, "(+ 1 2)")
		if runs := err == nil && out.Err == nil; runs != c.runs || !runs && out != nil {
			t.Errorf("%s: %+v, %v", name, out, err)
		}
	}
}
