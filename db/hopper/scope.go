package hopper

// limits is what a State implements if a command may be confined to some accounts and modules.
type limits interface {
	// Limited reports whether this command is.
	Limited() bool
	// Hides reports whether an account or a module is outside its scope.
	Hides(Item) bool
}

// outsideScope is in the message of every error that the scope causes. The usual advice for its
// code would not help.
const outsideScope = "is outside the sender's scope"

// limitsOf returns the limits of a command, nil if it has none.
func limitsOf(s State) limits {
	if l, ok := s.(limits); ok && l.Limited() {
		return l
	}
	return nil
}

// hides reports whether the command may only credit an account.
func (m *machine) hides(account string) bool {
	return m.limits != nil && m.limits.Hides(Item{Kind: ItemAccount, Name: account})
}

// checkScope fails if an account is outside the scope. It looks at no state.
func (m *machine) checkScope(pos Pos, account string) {
	if m.hides(account) {
		m.fail(pos, CodeAuth, "account %s %s: it can only be paid", account, outsideScope)
	}
}

// checkModuleScope fails if a module is outside the scope: its code reads everybody's rows.
func (m *machine) checkModuleScope(pos Pos, i Item) {
	if m.limits != nil && i.Kind == ItemModule && m.limits.Hides(i) {
		m.fail(pos, CodeAuth, "module %s %s", i.Name, outsideScope)
	}
}
