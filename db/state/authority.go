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

// restrict applies the limits of a command to the run.
func (r *run) restrict(a *journal.Authority) {
	r.plain = r.plain || a.Plain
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

// checkConfinedNames refuses a confined command that writes the record of an import. Such a record
// makes claims about any account in the name of the client.
func (j *journalRun) checkConfinedNames() error {
	isRecord := func(st journal.Statement) bool {
		return strings.HasPrefix(st.Entry.Reference, journal.ImportPrefix)
	}
	if j.confined() && (strings.HasPrefix(j.parsed.Reference, journal.ImportPrefix) ||
		slices.ContainsFunc(j.parsed.Statements, isRecord)) {
		return refuse(juno.CodeAuth, "a command that is limited to fewer accounts than its "+
			"client cannot use a reference that begins with %s", journal.ImportPrefix)
	}
	return nil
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
func (j *journalRun) explainPlain(result *juno.Result, inProgram bool) error {
	if !j.plain || result.Code != juno.CodeAuth && result.Code != hopper.CodeGovern {
		return nil
	}
	open, err := j.open()
	if j.lacksOperator || inProgram && operates(j.signer, open) {
		result.Message = refuse(result.Code, "%s; the command is plain, as those of a submit "+
			"token are: an operator's rights need a token with the role admin",
			result.Message).Message
	}
	return err
}
