package state

import (
	"slices"
	"strings"

	"juno"
	"juno/db/hopper"
	"juno/internal/command/journal"
)

// This file executes the clauses "plain" and "within" (journal.Authority), with which a gateway
// signs the limits of a token into its commands.
//
// All tokens of a gateway share one client. A command whose scope is narrower than its client's is
// called confined. The client's earlier entries may come from other tokens, so such a command has
// no right to an entry, and no knowledge of it, merely because the same client has signed it.
//
// A command with either clause is called delegated. The client owns the accounts of all its tokens,
// so ownership must not give such a command a say in the books. The ledger refuses whatever would
// have that effect. So a report, an import or an auditor who trusts a client's entries need not
// know which token has sent them.

// restrict applies the limits of a command to the run.
func (r *run) restrict(a *journal.Authority) {
	r.plain, r.delegated = r.plain || a.Plain, r.delegated || a.Delegated()
	if a.Within.Limited() {
		r.scope = r.scope.Intersect(a.Within)
	}
}

// confined reports whether the run's scope is narrower than the scope of its client.
func (r *run) confined() bool {
	return r.scope.Limited() && r.progress.follows(juno.RulesControls) &&
		r.scope.For("") != r.clientScope
}

// owns reports whether the sender may treat the entries of a client as its own.
func (r *run) owns(client string) bool { return client == r.client && !r.confined() }

// debitsOutside reports whether some postings debit an account outside the scope. A credit of all
// or fill counts too, because its amount reveals the balance.
func (r *run) debitsOutside(postings []journal.Posting) bool {
	return slices.ContainsFunc(postings, func(p journal.Posting) bool {
		reads := p.Computed == journal.All || p.Computed == journal.Fill
		return (p.Debit || reads) && !r.scope.Covers(p.Account)
	})
}

// checkConfinedReplay refuses a confined command whose first reference is in use, if the command or
// that use debits an account outside the scope. A replay would confirm a guess of a hidden entry,
// and return its value. The refusal does not depend on whether the contents are equal.
func (j *journalRun) checkConfinedReplay(first *journal.Reference) error {
	// Cosigners can permit such a debit (see scopeAllows).
	if !j.confined() || len(j.cosigners) > 0 {
		return nil
	}
	outside := j.debitsOutside(first.Postings)
	for i := range j.parsed.Statements {
		outside = outside || j.debitsOutside(j.parsed.Statements[i].Entry.Postings)
	}
	if !outside {
		return nil
	}
	return refuse(juno.CodeReference, "reference %q was used by entry %d, and that entry or this "+
		"command debits an account outside the sender's scope", j.lead, first.Index)
}

// checkDelegated refuses an action, such as "assert a balance", if the command is delegated.
func (r *run) checkDelegated(deed string) error {
	if !r.delegated {
		return nil
	}
	r.lacksOperator = true // so that explainPlain names the role
	return refuse(juno.CodeAuth, "a command with plain or within cannot %s", deed)
}

// checkDelegatedName refuses a delegated command that uses the reference of an import. The records
// of an import make claims about accounts, and the next import skips a row whose reference is used.
func (r *run) checkDelegatedName(reference string) error {
	if !r.delegated || !strings.HasPrefix(reference, journal.ImportNamespace) {
		return nil
	}
	return r.checkDelegated("use a reference that begins with " + journal.ImportNamespace)
}

// checkDelegatedStatement refuses a statement that a delegated command must not have.
func (r *run) checkDelegatedStatement(st *journal.Statement) error {
	switch s := &st.Account; {
	case !r.delegated:
		return nil
	// It would replace an earlier assertion of that day, which may have become false.
	case st.Verb == journal.Assert:
		return r.checkDelegated("assert a balance")
	case st.Verb == journal.SetAccount && (s.Status != 0 || s.Kind != 0 || s.ChangesLimits()):
		return r.checkDelegated("change the status, the kind or the limits of an account")
	// The other client would keep the account, and the names below it, after the token is revoked.
	case st.Verb == journal.Open && s.Owner != "" && s.Owner != r.client:
		return r.checkDelegated("open an account for another owner")
	case journal.HasClosingTag(st.Entry.Tags):
		return r.checkDelegated("set or remove the tag " + journal.ClosingTag)
	}
	return r.checkDelegatedName(st.Entry.Reference)
}

// checkDelegatedChange refuses a change by a program that a delegated command must not make. Each
// of them would give rights that last after the token is revoked.
func (r *run) checkDelegatedChange(c *hopper.Change) error {
	switch kind := c.Item.Kind; {
	case kind == hopper.ItemModule:
		return r.checkDelegated("deploy a module")
	case kind == hopper.ItemCurrency:
		return r.checkDelegated("define a currency")
	case kind == hopper.ItemGuard, kind == hopper.ItemAccount && c.Before != nil:
		return r.checkDelegated("define or change a guard")
	case kind == hopper.ItemAccount && r.givesAway(c.After.(*hopper.Account)):
		return r.checkDelegated("create an account with a guard other than its own client")
	}
	return nil
}

// givesAway reports whether a program has chosen somebody else than the sender as the guard of a
// new account. It has no choice for a vault, or for the account without a floor that a payment
// creates in an open ledger.
func (r *run) givesAway(a *hopper.Account) bool {
	own := a.Guard.Kind == hopper.GuardClient && a.Guard.Name == r.client
	return !own && a.Vault == "" && a.Floor
}

// checkConfinedTag refuses a confined command that tags an entry which it could not have made.
func (j *journalRun) checkConfinedTag(name journal.Name) error {
	if !j.confined() {
		return nil
	}
	ref, _, err := j.referenceOf(name.Reference, name.Client)
	if err != nil {
		return err
	}
	p, err := j.pendingEntry(name)
	if err == nil && (j.debitsOutside(ref.Postings) || p != nil && j.debitsOutside(p.Postings)) {
		return refuse(juno.CodeAuth, "%q debits an account outside the sender's scope",
			name.Reference)
	}
	return err
}

// operates reports whether a key has the rights of an operator, unless the command is plain. In an
// open ledger every client has them.
func operates(key *juno.KeyRecord, open bool) bool { return open || key.Role == juno.RoleOperator }

// notePlainFailure sets r.lacksOperator if the signers of a plain command have failed a guard that
// they would satisfy without that clause. The test is free, because it only improves a message.
func (r *run) notePlainFailure(g *hopper.Guard) error {
	other := *r
	other.plain = false
	ok, err := other.authorized(g)
	r.lacksOperator = r.lacksOperator || ok
	if _, outOfGas := err.(*Refusal); outOfGas {
		return nil
	}
	return err
}

// explainPlain adds the remedy to the refusal of a plain command that lacked an operator's rights.
// The interpreter does not tell which guard a program has failed, so any such failure counts if the
// sender is an operator.
func (r *run) explainPlain(result *juno.Result, inProgram bool) error {
	if !r.plain || result.Code != juno.CodeAuth && result.Code != hopper.CodeGovern {
		return nil
	}
	open, err := r.open()
	if r.lacksOperator || inProgram && operates(r.signer, open) {
		result.Message = refuse(result.Code, "%s; the command is plain, as those of a submit "+
			"token are: further rights need a token with the role admin",
			result.Message).Message
	}
	return err
}
