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
	GuardKeys   // N of the Keys signed
	GuardRef    // the guard that was defined under Name is satisfied
	GuardModule // the running code belongs to the module Name
	GuardAfter  // the time of the command is Time or later
	GuardBefore // the time of the command is before Time
	GuardAll    // all Parts are satisfied
	GuardAny    // at least one of the Parts is satisfied
	GuardClient // any current key of the client Name signed
	GuardOps    // an operator of the ledger signed
)

// Limits of a guard, which bound the cost of testing it.
const (
	guardNodesMax = 64
	guardKeysMax  = 64
	guardRefsMax  = 16 // the longest chain of references; this also stops a cycle
)

// Guard is the condition under which an account may be debited, a currency issued or a module
// upgraded. Kind says which of the other fields are used.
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

// Signer is a key that signed a command, with the client that owns the key and whether that client
// has the rights of an operator. Client is empty if guards must not recognize the client by its
// name.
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

// context says whose code is running, and so which authority a guard sees. The code of a command
// has the authority of its signers. The code of a module has the authority of that module and of no
// signer, so that a module cannot take the money of those who call it.
type context struct {
	module string // "" for the command
}

// satisfied reports whether code that runs in the context in satisfies the guard. refs is the
// number of references followed so far. It charges for each condition that it tests.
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

// demand fails with CodeAuth unless the guard is satisfied. what names the action for the message.
func (m *machine) demand(pos Pos, g *Guard, in context, what string) {
	if !m.satisfied(pos, g, in, 0) { // rule: authority-guard
		by := "the signers"
		if in.module != "" {
			by = "module " + in.module
		}
		// A command with a scope does not get to see the guard, which may name other clients.
		if m.limits != nil {
			m.fail(pos, CodeAuth, "%s may not %s", by, what)
		}
		m.fail(pos, CodeAuth, "%s may not %s; its guard is %s", by, what, g)
	}
}
