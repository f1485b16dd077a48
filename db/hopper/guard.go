package hopper

import (
	"bytes"
	"fmt"
	"slices"
	"strings"
)

// GuardKind says what satisfies a guard. The numbers are part of the encoding.
type GuardKind uint8

// The kinds of guards.
const (
	GuardAlways GuardKind = iota
	GuardNever
	GuardKeys   // N of Keys signed
	GuardRef    // the guard that has the name Name
	GuardModule // the code of module Name runs
	GuardAfter  // Time has come
	GuardBefore // Time has not come
	GuardAll    // all of Parts
	GuardAny    // one of Parts
	GuardClient // a key of the client Name signed, whichever it has at the time
	GuardOps    // an operator of the ledger signed
)

// Limits of a guard, which bound what a test costs.
const (
	guardNodesMax = 64
	guardKeysMax  = 64
	guardRefsMax  = 16 // names that lead to names; a cycle ends here
)

// Guard is a condition under which an account is debited, a currency issued, a module upgraded.
type Guard struct {
	Kind  GuardKind
	N     int
	Keys  []Key // sorted, each once
	Name  string
	Time  Time
	Parts []*Guard
}

var (
	guardAlways = &Guard{Kind: GuardAlways}
	guardNever  = &Guard{Kind: GuardNever}
	guardOps    = &Guard{Kind: GuardOps}
)

// AlwaysGuard returns the guard that everybody satisfies.
func AlwaysGuard() *Guard { return guardAlways }

// NeverGuard returns the guard that nobody satisfies.
func NeverGuard() *Guard { return guardNever }

// OperatorGuard returns the guard that the operators of a ledger satisfy.
func OperatorGuard() *Guard { return guardOps }

// ClientGuard returns the guard that any key of a client satisfies while it is valid.
func ClientGuard(name string) *Guard { return &Guard{Kind: GuardClient, Name: name} }

// Signer is who signed a command: a key, and the client whose key it is.
type Signer struct {
	Key      Key
	Client   string
	Operator bool
}

// KeysGuard returns the guard that n of the keys satisfy. The error says what is wrong with them.
func KeysGuard(n int, keys ...Key) (*Guard, error) {
	sorted := slices.SortedFunc(slices.Values(keys), func(a, b Key) int {
		return bytes.Compare(a[:], b[:])
	})
	switch {
	case len(slices.Compact(slices.Clone(sorted))) != len(keys):
		return nil, fmt.Errorf("a key stands there twice")
	case len(keys) > guardKeysMax:
		return nil, fmt.Errorf("%d keys, at most %d", len(keys), guardKeysMax)
	case n < 1 || n > len(keys):
		return nil, fmt.Errorf("%d of %d keys; nobody, or anybody, could do that", n, len(keys))
	}
	return &Guard{Kind: GuardKeys, N: n, Keys: sorted}, nil
}

// RefGuard returns the guard that is satisfied when the one of that name is.
func RefGuard(name string) *Guard { return &Guard{Kind: GuardRef, Name: name} }

// nodes returns how many conditions a guard has, itself included.
func (g *Guard) nodes() int {
	n := 1
	for _, p := range g.Parts {
		n += p.nodes()
	}
	return n
}

// bytes returns about how many bytes a guard needs, 0 for none.
func (g *Guard) bytes() int64 {
	if g == nil {
		return 0
	}
	n := 8 + int64(len(g.Name)+len(Key{})*len(g.Keys))
	for _, p := range g.Parts {
		n += p.bytes()
	}
	return n
}

// String returns the guard as a program writes it.
func (g *Guard) String() string {
	switch g.Kind {
	case GuardAlways:
		return "always"
	case GuardNever:
		return "never"
	case GuardOps:
		return "operators"
	case GuardRef:
		return fmt.Sprintf("(guard-ref %q)", g.Name)
	case GuardClient:
		return fmt.Sprintf("(client-guard %q)", g.Name)
	case GuardModule:
		return fmt.Sprintf("(module-guard %q)", g.Name)
	case GuardAfter:
		return "(after @" + g.Time.String() + ")"
	case GuardBefore:
		return "(before @" + g.Time.String() + ")"
	}
	var b strings.Builder
	switch g.Kind {
	case GuardAll:
		b.WriteString("(all-of")
	case GuardAny:
		b.WriteString("(any-of")
	default:
		fmt.Fprintf(&b, "(keys-n %d (list", g.N)
		for _, k := range g.Keys {
			b.WriteString(" " + k.String())
		}
		return b.String() + "))"
	}
	for _, p := range g.Parts {
		b.WriteString(" " + p.String())
	}
	return b.String() + ")"
}

// context is what the code in question may show to a guard. Code in a signed command shows who
// signed; code of a module shows the module and no signer, so that nobody's money can be taken by a
// module that he called.
type context struct {
	module string // "" for the command
}

// satisfied reports whether a guard lets the code of that context through. It charges for each
// condition that it looks at.
func (m *machine) satisfied(pos Pos, g *Guard, in context, refs int) bool {
	m.charge(pos, 10+5*int64(len(g.Keys)))
	signers := m.env.Signers
	if in.module != "" { // rule: authority-context
		signers = nil
	}
	switch g.Kind {
	case GuardAlways:
		return true
	case GuardKeys:
		signed := 0
		for _, k := range g.Keys {
			if slices.ContainsFunc(signers, func(s Signer) bool { return s.Key == k }) {
				signed++
			}
		}
		return signed >= g.N
	case GuardClient:
		return slices.ContainsFunc(signers, func(s Signer) bool { return s.Client == g.Name })
	case GuardOps:
		return slices.ContainsFunc(signers, func(s Signer) bool { return s.Operator })
	case GuardRef:
		if refs == guardRefsMax {
			m.fail(pos, CodeGuard, "guard %q refers to itself, or to a chain of more than %d names",
				g.Name, guardRefsMax)
		}
		named, ok := m.read(pos, Item{Kind: ItemGuard, Name: g.Name}).(*Guard)
		return ok && m.satisfied(pos, named, in, refs+1)
	case GuardModule:
		return in.module == g.Name
	case GuardAfter:
		return m.env.Time >= g.Time
	case GuardBefore:
		return m.env.Time < g.Time
	case GuardAll:
		for _, p := range g.Parts {
			if !m.satisfied(pos, p, in, refs) {
				return false
			}
		}
		return true
	case GuardAny:
		for _, p := range g.Parts {
			if m.satisfied(pos, p, in, refs) {
				return true
			}
		}
	}
	return false
}

// demand fails with code unless the guard is satisfied.
func (m *machine) demand(pos Pos, g *Guard, in context, what string) {
	if !m.satisfied(pos, g, in, 0) { // rule: authority-guard
		by := "the signers"
		if in.module != "" {
			by = "module " + in.module
		}
		if m.limits != nil { // a guard may name other clients
			m.fail(pos, CodeAuth, "%s may not %s", by, what)
		}
		m.fail(pos, CodeAuth, "%s may not %s; its guard is %s", by, what, g)
	}
}
