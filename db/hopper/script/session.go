package script

import "juno/db/hopper"

// Session runs script texts one after the other on the same ledger, so that each sees the changes
// of the earlier ones.
type Session struct {
	session *session
}

// Begin starts a session on the ledger that the prelude prepares. Runner.Base is not modified.
func (r *Runner) Begin() (*Session, error) {
	s, err := r.begin()
	return &Session{session: s}, err
}

// Try runs the forms of a text, as [Runner.Run] runs a file. name is the name of the text in
// positions.
func (t *Session) Try(name, text string) ([]Failure, error) {
	t.session.failures = nil
	err := t.session.file(name, text, 0)
	return t.session.failures, err
}

// Signers returns the names of the clients that will sign the next command.
func (t *Session) Signers() []string {
	var all []string
	for _, s := range t.session.env.Signers {
		all = append(all, s.Client)
	}
	return all
}

// Source returns the text of a module as the session has it, "" if there is none.
func (t *Session) Source(module string) (string, error) {
	v, err := t.session.ledger().Get(hopper.Item{Kind: hopper.ItemModule, Name: module})
	m, _ := v.(*hopper.Module)
	if m == nil {
		return "", err
	}
	return m.Source, err
}
