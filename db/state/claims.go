package state

import (
	"crypto/sha256"
	"strings"

	"juno"
	"juno/db/hopper"
	"juno/internal/command/lookalike"
)

// The classes of claims, the second byte of their keys. A claim records who has a right to a name
// under juno.RulesJournal. Its value is a name.
const (
	claimAccount = 'a' // by skeleton: the first account whose name has it
	claimClient  = 'c' // by name: that name, or nameSettled; see claimUnenrolledClients
	claimGuard   = 'g' // by name: that name; guards referred to it, undefined, before the upgrade
	claimModule  = 'j' // by name: the client that deployed it last, or deployedByOperator
	claimLabels  = 'l' // without a name: see keyLabels
	claimRefunds = 'r' // by refundsName: the payee; see journal_contracted.go
	// The class 'u' is taken by journal.UpgradeKey.
)

// appendClaimKey appends the key of a claim. A skeleton may be longer than a name; then its hash
// stands for it.
func appendClaimKey(b []byte, class byte, name string) []byte {
	b = append(b, byte(kindClaim), class)
	if len(name) <= juno.NameBytesMax {
		return append(b, name...)
	}
	sum := sha256.Sum256([]byte(name))
	return append(append(b, separator), sum[:]...)
}

// claim returns the value of a claim, "" if there is none.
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

// namespace returns the nearest account that reserves a name, and who may use the name; nil if no
// account does. An account also reserves the names under those that look like its own. owner is
// the client that the new account will belong to; "" if a guard decides that.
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
		if a != nil && !reserves && !reserved(name) { // a protected client's account always does
			if reserves, err = r.protected(); err != nil {
				return nil, "", err
			}
		}
		if reserves {
			if !r.scope.Covers(parent) {
				parent = name[:i] // and not the name that looks like it
			}
			g, err := r.namespaceGuard(a, owner)
			return g, parent, err
		}
	}
	return nil, "", nil
}

// claimName refuses the name of a new account if a reader could take it for another, and records
// it. One owner may have ASCII names that look alike, such as A1 and AI.
func (r *run) claimName(name, owner string) error {
	if err := lookalike.CheckVisible(name); err != nil {
		return refuse(juno.CodeName, "%v", err)
	}
	if reserved(name) {
		return nil // a vault or the account of a key: its prefix says whose it is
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
	a, err := r.account(other) // none yet if this transfer creates both
	if err != nil ||
		lookalike.ASCII(name) && lookalike.ASCII(other) && (a == nil || a.Owner == owner) {
		return err
	}
	if !r.scope.Covers(other) {
		return refuse(juno.CodeName, "name %+q looks like that of another account", name)
	}
	return refuse(juno.CodeName, "name %+q looks like that of the account %+q", name, other)
}
