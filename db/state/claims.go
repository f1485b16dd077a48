package state

import (
	"crypto/sha256"
	"strings"

	"juno"
	"juno/db/hopper"
	"juno/internal/command/lookalike"
)

// These are the classes of claims, which are the second byte of their keys. A claim is an element
// that records who has the right to a name. Claims exist since juno.RulesJournal. The value of a
// claim is usually a name.
const (
	// claimAccount maps a skeleton to the first account whose name has that skeleton. Names that
	// look alike have the same skeleton (package lookalike).
	claimAccount = 'a'
	// claimClient maps the name of a client to itself, or to nameSettled (see
	// claimUnenrolledClients).
	claimClient = 'c'
	// claimGuard maps the name of a guard to itself, if stored guards referred to it before the
	// upgrade although it was not defined.
	claimGuard = 'g'
	// claimModule maps the name of a module to the client that deployed it last, or to
	// deployedByOperator.
	claimModule = 'j'
	// claimLabels has a single element, without a name (see keyLabels).
	claimLabels = 'l'
	// claimRefunds maps the name of a contractedPayment to its payee (journal_contracted.go).
	claimRefunds = 'r'
	// claimRevoked maps the name of a client to the index of the newest entry that revoked or
	// replaced its key (pending_revoked.go).
	claimRevoked = 'v'
	// The class 'u' is taken by journal.UpgradeKey.
)

// appendClaimKey appends the key of a claim. A skeleton may be longer than a name can be. The key
// then has its hash instead.
func appendClaimKey(b []byte, class byte, name string) []byte {
	b = append(b, byte(kindClaim), class)
	if len(name) <= juno.NameBytesMax {
		return append(b, name...)
	}
	sum := sha256.Sum256([]byte(name))
	return append(append(b, separator), sum[:]...)
}

// claim returns the value of a claim, or "" if there is none.
func (r *run) claim(class byte, name string) (string, error) {
	value, err := r.view.Get(appendClaimKey(r.m.key[:0], class, name))
	return string(value), err
}

// account returns an account, or nil.
func (r *run) account(name string) (*Account, error) {
	value, err := r.view.Get(AppendAccountKey(r.m.key[:0], name))
	if value == nil || err != nil {
		return nil, err
	}
	a, owner, err := decodeAccount(value, r.m.terms)
	a.Owner = string(owner)
	return &a, err
}

// admitAccount refuses a new account that the signers may not create, and claims its name.
func (r *run) admitAccount(name, owner string) error {
	if err := within(r.scope, "create account", name); err != nil || !r.progress.Journal() {
		return err
	}
	g, parent, err := r.namespace(name, owner)
	if err != nil {
		return err
	}
	if g != nil {
		if ok, err := r.authorized(g); err != nil {
			return err
		} else if !ok {
			// The refusal mentions operators only if the guard admits them, which it may not under
			// client protection (see namespaceGuard).
			whom := " and operators"
			if g.Kind != hopper.GuardAny || g.Parts[0].Kind != hopper.GuardOps {
				whom = ""
			}
			return refuse(juno.CodeAuth, "account %s: names that begin with %s: are reserved for "+
				"the owner of %s%s", name, parent, parent, whom)
		}
	}
	return r.claimName(name, owner)
}

// namespace returns the nearest account that reserves a name, and the guard of those who may use
// the name. For example, the account "shop" may reserve "shop:eu:cash". The guard is nil if no
// account reserves the name. An account also reserves the names under names that look like its own.
//
// The argument owner is the client that the new account will belong to, or "" if a guard will
// decide that.
func (r *run) namespace(name, owner string) (g *hopper.Guard, parent string, err error) {
	for i := strings.LastIndexByte(name, ':'); i > 0; i = strings.LastIndexByte(name[:i], ':') {
		parent = name[:i]
		a, err := r.account(parent)
		if a == nil && err == nil {
			if parent, err = r.claim(claimAccount, lookalike.Skeleton(parent)); parent != "" {
				a, err = r.account(parent)
			}
		}
		if err != nil {
			return nil, "", err
		}
		reserves := a != nil && a.terms != nil && a.terms.Namespace
		// Under client protection, every account reserves the names under its own, except for names
		// of the system.
		if a != nil && !reserves && !reserved(name) {
			if reserves, err = r.protected(); err != nil {
				return nil, "", err
			}
		}
		if reserves {
			if !r.scope.Covers(parent) {
				// Do not reveal the name of a look-alike account outside the scope.
				parent = name[:i]
			}
			g, err := r.namespaceGuard(a, owner)
			return g, parent, err
		}
	}
	return nil, "", nil
}

// claimName refuses the name of a new account if a reader could mistake it for another name, or if
// admitMember does. Otherwise it claims the name's skeleton. One owner may have ASCII names that
// look alike, such as A1 and AI.
func (r *run) claimName(name, owner string) error {
	if err := lookalike.CheckVisible(name); err != nil {
		return refuse(juno.CodeName, "%v", err)
	}
	if reserved(name) {
		// This is a vault or the account of a key, and its prefix shows whose it is.
		return nil
	}
	if err := r.admitMember(name, owner); err != nil {
		return err
	}
	skeleton := lookalike.Skeleton(name)
	if reserved(skeleton) {
		return refuse(juno.CodeName, "name %+q looks like a name of the system", name)
	}
	r.stage()
	other, err := r.claim(claimAccount, skeleton)
	if err != nil {
		return err
	}
	if other == "" {
		r.m.staged.put(appendClaimKey(r.m.key[:0], claimAccount, skeleton), nil, []byte(name))
		return nil
	}
	// The other account does not exist yet if the same transfer creates both.
	a, err := r.account(other)
	sameOwner := a == nil || a.Owner == owner
	if err != nil || (sameOwner && lookalike.ASCII(name) && lookalike.ASCII(other)) {
		return err
	}
	if !r.scope.Covers(other) {
		return refuse(juno.CodeName, "name %+q looks like that of another account", name)
	}
	return refuse(juno.CodeName, "name %+q looks like that of the account %+q", name, other)
}
