package state

import (
	"cmp"

	"juno"
	"juno/internal/journal"
	"juno/internal/scope"
)

// CheckScope is for a program that signs commands for a limited caller with a key that is not
// limited in the same way, as a gateway does for a token. It returns an error that wraps
// scope.ErrForbidden unless the text alone shows that the command stays within the scope.
//
// It allows transfers and entries with postings that debit accounts in the scope; Open, SetAccount,
// CreateAccount, ObserveAccount and expectations of such accounts; and groups of these. It refuses
// programs, Reverse, ObserveAccounts and the commands of operators. A text with a syntax error is a
// *juno.RefusalError.
func CheckScope(s scope.Scope, text string) error {
	if !s.Limited() {
		return nil
	}
	if juno.CommandLanguage(text) != juno.LanguageJournal {
		return checkVerb(s, text)
	}
	c, failed := journal.Parse(text)
	if failed != nil {
		return &juno.RefusalError{Code: failed.Code, Message: failed.Error()}
	}
	var err error
	for _, e := range c.Expect {
		if e.Account != "" {
			err = cmp.Or(err, checkAccounts(s, e.Account))
		}
	}
	for i := range c.Statements {
		err = cmp.Or(err, checkStatement(s, &c.Statements[i]))
	}
	return err
}

func checkStatement(s scope.Scope, st *journal.Statement) (err error) {
	switch {
	case st.Verb == journal.Do:
		return checkVerb(s, st.Text)
	case st.Verb == journal.Open || st.Verb == journal.SetAccount:
		return checkAccounts(s, st.Account.Name)
	case st.Verb != journal.Post:
		return scope.Forbid(st.Verb.String())
	case st.Entry.Program != "":
		return scope.Forbid("a program")
	}
	for _, p := range st.Entry.Postings {
		if p.Debit {
			err = cmp.Or(err, checkAccounts(s, p.Account))
		}
	}
	return err
}

func checkVerb(s scope.Scope, text string) error {
	language := juno.CommandLanguage(text)
	st, refusal := Parse(language, text)
	switch {
	case refusal != nil && refusal.Code == juno.CodeLanguage,
		language == juno.LanguageHopper && isProgram(text):
		return scope.Forbid("a program")
	case refusal != nil:
		return &juno.RefusalError{Code: refusal.Code, Message: refusal.Message}
	case st.Verb == VerbTransfer || st.Verb == VerbPrimitive:
		return checkAccounts(s, st.Accounts[:len(st.Accounts)-1]...)
	case st.Verb == VerbCreateAccount || st.Verb == VerbObserve:
		return checkAccounts(s, st.Accounts...)
	}
	return scope.Forbid(st.Verb.String())
}

func checkAccounts(s scope.Scope, names ...string) error {
	for _, name := range names {
		if !s.Covers(name) {
			return scope.Forbid("account " + journal.Quote(name))
		}
	}
	return nil
}

// Conceal removes from the result of a command that CheckScope allowed what may be about accounts
// outside the scope: the balance, limit or status of a payee, or a name that looks like a new one.
func Conceal(s scope.Scope, r *juno.Result) {
	if !s.Limited() {
		return
	}
	switch r.Code {
	case juno.CodeCeiling:
		r.Message = "an account would be above its ceiling"
	case juno.CodeStatus:
		r.Message = "the status or the balance of an account does not allow it"
	case juno.CodeName:
		r.Message = "a name is not valid, or looks like another one"
	}
}
