package state

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"juno"
	"juno/db/hopper"
	"juno/internal/command/iso4217"
)

// bundledModules are the contracts that ship with Juno. Users trust these names, so only operators
// may deploy them. The list is part of juno.RulesJournal.
var bundledModules = strings.Fields(`approval auction delivery escrow factoring fees hold limits
	netting recurring reversal savings vesting`)

// policyView is the view of programs since juno.RulesJournal. The interpreter detects its
// additional methods by their names.
type policyView struct{ programView }

// programState returns the state as a program sees it.
func (r *run) programState() hopper.State {
	if r.unified() {
		return &paymentView{policyView{programView{run: r}}}
	}
	if r.progress.Journal() {
		return &policyView{programView{run: r}}
	}
	return &programView{run: r}
}

// baseEnv returns the environment that every program and guard gets, without the signers. It names
// the rules version and whether there is a scope, because the interpreter refuses a state that does
// not enforce them.
func (r *run) baseEnv() hopper.Env {
	// Programs count time in microseconds. Since juno.RulesParties, r.heldAt replaces the entry's
	// time while deadlines are held (see readHeldAt).
	env := hopper.Env{
		Time: hopper.Time(cmp.Or(r.heldAt, r.entry.Time)) * 1000, Index: r.entry.Index,
		Rules: r.progress.knownRules(), Limited: r.scope.Limited(),
	}
	if !r.progress.Journal() {
		// Earlier versions differ from this one only in Env.AnyAmount.
		env.Rules = juno.ContractsMovable
	}
	return env
}

// Reserved returns the guard of those who may create an item, and the reason for it. The guard is
// nil if anybody may.
func (v *policyView) Reserved(i hopper.Item) (g *hopper.Guard, why string, err error) {
	switch i.Kind {
	case hopper.ItemAccount:
		g, parent, err := v.run.namespace(i.Name, "")
		return g, "an account under " + parent + ":", err
	case hopper.ItemCurrency:
		if _, ok := iso4217.Places(i.Name); ok {
			return hopper.OperatorGuard(), "the ISO 4217 currency " + i.Name, nil
		}
	case hopper.ItemModule:
		if slices.Contains(bundledModules, i.Name) {
			return hopper.OperatorGuard(), "a module named like the bundled contract " + i.Name, nil
		}
	case hopper.ItemGuard:
		if claimed, err := v.run.claim(claimGuard, i.Name); claimed != "" || err != nil {
			g, why, failed := v.run.claimedGuard(i.Name)
			return g, why, cmp.Or(err, failed)
		}
	}
	return nil, "", nil
}

// MayOverdraw reports whether the floor of an account allows the negative balance left.
func (v *policyView) MayOverdraw(account, currency string, left juno.Amount) (bool, error) {
	a, err := v.run.account(account)
	if a == nil || err != nil {
		return false, err
	}
	err = v.run.checkFloor(&balanceChange{
		account: account, currency: currency, after: left, floor: a.Floor, terms: a.terms,
	})
	if _, refused := errors.AsType[*Refusal](err); refused {
		return false, nil
	}
	return err == nil, err
}

// IsOpen reports whether an account is neither frozen nor closed, nor below such an account.
func (v *policyView) IsOpen(account string) (bool, error) {
	a, err := v.run.account(account)
	open := a == nil || a.terms == nil || a.terms.Status.Allows(false)
	failed := v.run.eachAbove(account, func(_ string, a *Account) error {
		open = open && a.terms.Status.Allows(false)
		return nil
	})
	return open, cmp.Or(err, failed)
}

// CheckBalance returns an error of the program if the terms of an account forbid a change of its
// balance, and otherwise nil.
func (v *policyView) CheckBalance(c *hopper.Change) (*hopper.Error, error) {
	return programError(v.run.checkProgramBalance(c))
}

// checkItem refuses a change by a program that breaks a rule of the ledger that the interpreter
// does not know. It also makes the claims for a new account or a module. The argument text is the
// program. Under the rules before juno.RulesJournal, checkItem does nothing.
func (r *run) checkItem(c *hopper.Change, text string) error {
	if !r.progress.Journal() {
		return nil
	}
	if err := r.checkDelegatedChange(c); err != nil {
		return err
	}
	if err := r.checkGuardedClients(c.After); err != nil {
		return err
	}
	switch {
	case c.Item.Kind == hopper.ItemAccount && c.Before == nil:
		return r.claimName(c.Item.Name, r.client)
	case c.Item.Kind == hopper.ItemModule:
		return r.claimModule(c.Item.Name, text, c.Before != nil)
	case c.Item.Kind == hopper.ItemBalance:
		return r.checkProgramBalance(c)
	}
	return nil
}

// checkProgramBalance refuses a program's change of a balance that the account's terms forbid.
func (r *run) checkProgramBalance(c *hopper.Change) error {
	a, err := r.account(c.Item.Name)
	if err != nil || a == nil {
		return err
	}
	change := balanceChange{
		account: c.Item.Name, currency: c.Item.Part, floor: a.Floor, terms: a.terms,
	}
	change.tree, err = r.treeOf(change.account, change.currency, a.terms)
	if err != nil || a.terms == nil && change.tree == nil {
		return err
	}
	if change.before, change.after, err = amountsOf(c); err != nil {
		return err
	}
	if change.held, err = r.heldOf(a, change.account, change.currency); err != nil {
		return err
	}
	return r.checkChange(&change)
}

// deployedByOperator is the value of a module's claim if an operator has deployed it. No client can
// have this name.
const deployedByOperator = "\x00"

// claimModule records who deploys a module. An upgrade inherits the rows and vaults of the previous
// version. If the record says that another client deployed that version, and not as an operator,
// the program must therefore name it by its hash, unless that client signs too.
func (r *run) claimModule(name, text string, upgrades bool) error {
	env, err := r.env()
	if err != nil {
		return err
	}
	key := appendClaimKey(nil, claimModule, name)
	before, err := r.view.Get(key)
	if err != nil {
		return err
	}
	last := string(before)
	signed := slices.ContainsFunc(env.Signers, func(s hopper.Signer) bool {
		return s.Client == last
	})
	if upgrades {
		if err := r.checkUpgrade(name, last, signed); err != nil {
			return err
		}
	}
	if last != "" && last != deployedByOperator && !signed && !pins(text, name) {
		return refuse(hopper.CodeGovern, "module %s was deployed by %s, and an upgrade adopts "+
			"its rows and vaults: review them, then put (use %s :hash HASH) before the module",
			name, last, name)
	}
	deployer := r.client
	if env.Signers[0].Operator {
		deployer = deployedByOperator
	}
	r.m.staged.put(key, before, []byte(deployer))
	return nil
}

// pins reports whether a program has the form (use NAME :hash …) before it deploys the module NAME.
// The program has run, so it parses.
func pins(text, module string) bool {
	forms, _ := hopper.Read(hopper.CommandSource, text)
	for _, f := range forms {
		if len(f.List) < 2 || f.List[1].Name != module {
			continue
		}
		if head := f.List[0].Name; head == "module" || head == "use" && len(f.List) == 4 {
			return head == "use"
		}
	}
	return false
}
