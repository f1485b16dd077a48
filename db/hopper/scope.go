package hopper

// limits is the interface that a State implements if a command may have a scope, which confines it
// to some accounts and modules.
type limits interface {
	// Limited reports whether the current command has a scope.
	Limited() bool
	// Hides reports whether an account or a module is outside the scope.
	Hides(Item) bool
}

// outsideScope is part of the messages of the errors that the scope causes. advise looks for it,
// because the usual advice for the code of such an error would not help.
const outsideScope = "is outside the sender's scope"

// limitsOf returns the limits of a command, nil if it has none.
func limitsOf(s State) limits {
	if l, ok := s.(limits); ok && l.Limited() {
		return l
	}
	return nil
}

// hides reports whether an account is outside the scope, so that the command may credit it, but not
// debit it or read its balance.
func (m *machine) hides(account string) bool {
	return m.limits != nil && m.limits.Hides(Item{Kind: ItemAccount, Name: account})
}

// checkScope fails if an account is outside the scope. It looks at no state.
func (m *machine) checkScope(pos Pos, account string) {
	if m.hides(account) {
		m.fail(pos, CodeAuth, "account %s %s: it can only be paid", account, outsideScope)
	}
}

// checkModuleScope fails if i is a module outside the scope. A limited client must not call such a
// module, because the module's code can read the rows of all its users.
func (m *machine) checkModuleScope(pos Pos, i Item) {
	if m.limits != nil && i.Kind == ItemModule && m.limits.Hides(i) {
		m.fail(pos, CodeAuth, "module %s %s", i.Name, outsideScope)
	}
}
