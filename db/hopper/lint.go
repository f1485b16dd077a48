package hopper

import "slices"

// Warning reports something in a module that is valid but probably not intended.
type Warning struct {
	Pos     Pos
	Message string
}

// String returns "escrow.hop:3:1: warning: …".
func (w Warning) String() string { return w.Pos.String() + ": warning: " + w.Message }

// Lint checks the modules of a script, which must be free of errors. It warns of money that nobody
// can get out of a module, and of modules that nobody can upgrade.
func Lint(script []*Form) []Warning {
	var all []Warning
	// A script begins on a ledger that already has a guard named "ops" (see package script).
	guards := []string{"ops"}
	for _, f := range script {
		if f.head() == "define-guard!" && len(f.List) > 1 {
			if name, ok := f.List[1].Value.(Text); ok {
				guards = append(guards, string(name))
			}
		}
		if f.head() != "module" || len(f.List) < 3 {
			continue
		}
		if w := lintGuard(f.List[2], guards); w != "" {
			all = append(all, Warning{f.List[2].Pos, w})
		}
		if w := lintVaults(f.List[3:]); w != "" {
			all = append(all, Warning{f.Pos, w})
		}
	}
	return all
}

// lintGuard returns a warning about the upgrade guard of a module, or "". guards holds the names of
// the guards defined so far. A plain never is accepted: it freezes a module on purpose.
func lintGuard(g *Form, guards []string) string {
	if !g.isName("never") && nobody(g) {
		return "nobody can upgrade the module: no signature satisfies " + g.String() +
			"; if that is meant, write never"
	}
	for _, ref := range g.calls("guard-ref") {
		name, ok := ref.List[len(ref.List)-1].Value.(Text)
		if ok && !slices.Contains(guards, string(name)) {
			return "define the guard " + Format(name) + " before the module is deployed: rules " +
				"version 3 refuses it otherwise, and under earlier ones whoever " +
				"does it first may upgrade the module"
		}
	}
	return ""
}

// nobody reports whether the form g shows that no set of signers can satisfy that guard. A module
// guard counts as such, because the code of a module cannot deploy modules.
func nobody(g *Form) bool {
	switch g.head() {
	case "module-guard":
		return true
	case "all-of":
		return slices.ContainsFunc(g.List[1:], nobody)
	case "any-of":
		return !slices.ContainsFunc(g.List[1:], func(p *Form) bool { return !nobody(p) })
	}
	return g.isName("never")
}

// lintVaults returns a warning if money can get stuck in the vaults of a module, or "".
func lintVaults(declarations []*Form) string {
	functions := make(map[string]*Form)
	holds := false
	for _, d := range declarations {
		holds = holds || d.calls("vault") != nil
		if d.head() == "defun" || d.head() == "defpub" {
			functions[d.List[1].Name] = d
		}
	}
	// holds is true if the module names a vault at all. ways counts the public functions that pay
	// money out, and keys counts how many of them take an (Auth k). If they all do, the money
	// depends on particular keys, which clients may replace.
	ways, keys := 0, 0
	for _, d := range declarations {
		if d.head() == "defpub" && pays(d, functions, map[string]bool{}) {
			ways++
			if d.List[2].calls("Auth") != nil {
				keys++
			}
		}
	}
	switch {
	case !holds || ways > keys:
		return ""
	case ways == 0:
		return "money that it puts into its vaults stays there for ever: no defpub leads to " +
			"transfer! or withdraw!"
	}
	return "its vaults open for keys only, and clients change their keys: let it take (Owner a), " +
		"or add a defpub that gives the money back after a time"
}

// pays reports whether a function takes money out of an account, or calls one that does.
func pays(d *Form, functions map[string]*Form, seen map[string]bool) bool {
	if d.calls("transfer!") != nil || d.calls("withdraw!") != nil {
		return true
	}
	for name, f := range functions { // order: one that does is enough
		if !seen[name] && d.calls(name) != nil {
			seen[name] = true
			if pays(f, functions, seen) {
				return true
			}
		}
	}
	return false
}

// calls returns the forms within f, and f itself, that begin with a name.
func (f *Form) calls(name string) []*Form {
	var all []*Form
	if f.head() == name {
		all = append(all, f)
	}
	for _, part := range f.List {
		all = append(all, part.calls(name)...)
	}
	return all
}
