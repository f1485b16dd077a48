package state

import (
	"bytes"
	"cmp"
	"fmt"
	"slices"
	"strings"

	"juno"
	"juno/db/effects"
	"juno/db/hopper"
	"juno/internal/access/scope"
	"juno/internal/command/journal"
	"juno/internal/command/payment"
)

// A command of a limited sender may credit any account, and may capture or release the money of a
// pending entry whatever its accounts, if it has the authority for that entry. Since
// juno.RulesParties it may also debit the accounts of its cosigners (see scopeAllows). It may not
// otherwise read or change an account or a module outside its scope. Its result may show whether
// such an account exists and takes a payment, but must not reveal its balance or its terms
// (docs/operate/PRIVACY.md).

func appendScopeKey(b []byte, client string) []byte {
	return append(append(b, journal.ScopePrefix...), client...)
}

// loadScope narrows the scope of the run to the scope of its sender.
func (r *run) loadScope() error {
	s, err := r.scopeOf(r.client)
	r.clientScope = s
	if s.Limited() {
		r.scope = r.scope.Intersect(s)
	}
	return err
}

// scopeOf returns the scope of a client. The zero scope is unlimited.
func (r *run) scopeOf(client string) (scope.Scope, error) {
	value, err := r.view.Get(appendScopeKey(r.m.key[:0], client))
	if value == nil || err != nil {
		return scope.Scope{}, err
	}
	if known := &r.m.scope; known.value != string(value) {
		s, err := journal.ParseScope(value)
		if err != nil {
			return scope.Scope{}, err
		}
		*known = knownScope{string(value), s}
	}
	return r.m.scope.scope, nil
}

// knownScope is the scope that was decoded last, and the bytes it was decoded from.
type knownScope struct {
	value string
	scope scope.Scope
}

// setScope executes SetScope, the i-th statement.
func (j *journalRun) setScope(i int, client string, s scope.Scope) error {
	if ok, err := j.authorized(hopper.OperatorGuard()); err != nil {
		return err
	} else if !ok {
		return refuse(juno.CodeAuth, "only an operator may set a scope")
	}
	if err := j.admitRestriction(i, client, "scope", s.Limited()); err != nil {
		return err
	}
	key := appendScopeKey(j.m.key[:0], client)
	before, err := j.view.Get(key)
	if err != nil {
		return err
	}
	j.m.staged.put(key, before, journal.AppendScope(j.m.value[:0], s))
	j.progress.scopes = true
	return nil
}

// admitRestriction checks the client for which the i-th statement sets a scope or a quota of zero.
// The argument what names that setting, and limits is false if it is lifted. Before
// juno.RulesControls the client need not have a key yet, so a mistyped name limits nobody.
func (j *journalRun) admitRestriction(i int, client, what string, limits bool) error {
	known, operator, err := j.roleOf(client)
	if err != nil {
		return err
	}
	open, err := j.open()
	switch {
	case err != nil:
		return err
	case limits && open:
		return refuse(juno.CodeAuth, "in an open ledger every client has the rights of an "+
			"operator, and could lift its own limit")
	case limits && operator:
		return refuse(juno.CodeAuth, "%s is an operator, and could lift its own limit: limit a "+
			"client instead", client)
	case !known && j.progress.follows(juno.RulesControls):
		return refuse(juno.CodeKey, "no client %q; a new client gets its %s with its key: juno "+
			"key new --%[2]s", client, what)
	case !known:
		return j.answer(i, fmt.Sprintf("no client %s yet: the %s applies from its first key on",
			journal.Quote(client), what))
	}
	return nil
}

// roleOf reports whether a client has ever had a key, and whether it has a valid key with the role
// operator.
func (j *journalRun) roleOf(client string) (known, operator bool, err error) {
	var failed error
	err = j.view.Scan([]byte{byte(KindKey)}, nil, func(_, value []byte) bool {
		var k juno.KeyRecord
		if k, failed = ParseKeyRecord(value); failed == nil && k.Subject == client {
			known, operator = true, operator || k.Role == juno.RoleOperator && k.Until == 0
		}
		j.cost += scannedCost
		return failed == nil
	})
	return known, operator, cmp.Or(err, failed)
}

// within refuses an action on an account outside a scope. The text deed names the action in the
// refusal.
func within(s scope.Scope, deed, account string) error {
	if s.Covers(account) {
		return nil
	}
	return refusalOf(payment.OutsideScope(deed, account))
}

// concealed returns the refusal of a payment to an account outside the scope, without the account's
// name, status, balance and limits.
func concealed(code juno.Code) *Refusal {
	return refuse(code, "an account outside the sender's scope cannot take the payment")
}

// missing returns the refusal of an account that does not exist. The argument advice is used only
// under the rules before juno.RulesAtomic, where each command has its own wording.
func (r *run) missing(account, advice string) *Refusal {
	if hidden := !r.scope.Covers(account); hidden || r.unified() {
		return refusalOf(payment.NoAccount(account, hidden))
	}
	return refuse(juno.CodeAccount, "no account %s; %s", account, advice)
}

// guardText returns the end of a refusal that shows the guard of a currency. It is empty for a
// limited sender, because the guard may name other clients.
func (r *run) guardText(g *hopper.Guard) string {
	if r.scope.Limited() {
		return ""
	}
	return "; its guard is " + g.String()
}

// hidesBalance reports whether an element is a balance, a pending sum or a sum of future postings
// of an account outside the scope.
func (r *run) hidesBalance(key []byte) bool {
	if !r.scope.Limited() {
		return false
	}
	if bytes.HasPrefix(key, []byte(journal.FuturePrefix)) {
		sums, _ := journal.ParseFutureKey(key) // the run wrote this key, so it parses
		return !r.scope.Covers(sums.Account)
	}
	rest, is := strings.CutPrefix(string(key), journal.HeldPrefix)
	if !is {
		rest, is = strings.CutPrefix(string(key), string(KindBalance))
	}
	account, _, _ := strings.Cut(rest, string(rune(separator)))
	return is && !r.scope.Covers(account)
}

// hidesSums reports whether an element belongs to the daily sums of an account outside the scope,
// or to the sums below one.
func (r *run) hidesSums(key []byte) bool {
	if !r.scope.Limited() {
		return false
	}
	for _, prefix := range [...]string{
		journal.DailyPrefix, journal.DailySincePrefix, journal.BelowPrefix,
	} {
		if rest, is := strings.CutPrefix(string(key), prefix); is {
			account, _, _ := strings.Cut(rest, string(rune(separator)))
			return !r.scope.Covers(account)
		}
	}
	return false
}

// hiddenBalanceBytes is the fixed size that a balance outside the scope counts for in quotas and
// budgets. Its real length would reveal how many digits it has.
const hiddenBalanceBytes = 16

// concealDiff removes the values of balances outside the scope from the changes of a program. The
// hash of the changes is in the result, where it would let the sender confirm a guess.
func (r *run) concealDiff(all []hopper.Change) {
	for i := 0; i < len(all) && r.scope.Limited(); i++ {
		if c := &all[i]; c.Item.Kind == hopper.ItemBalance && !r.scope.Covers(c.Item.Name) {
			c.Before, c.After = nil, nil
		}
	}
}

// hashesOnlyVisible reports whether the hashes that the sender gets must leave out the hidden
// postings of earlier entries. With a hash of those, it could test guesses of them offline.
func (r *run) hashesOnlyVisible() bool {
	return r.scope.Limited() && r.progress.follows(juno.RulesShares)
}

// copiesPostings reports whether a statement books postings that come from an earlier entry.
func copiesPostings(st *effects.Applied) bool {
	return st.Verb == journal.Reverse || st.Verb == journal.Capture
}

func (r *run) hidesPosting(p journal.Posting) bool { return !r.scope.Covers(p.Account) }

// visibleMoves returns what a limited sender can pin of a journal command. A Reverse or a Capture
// gives its visible postings and no payments, because the way in which postings pair up depends on
// the hidden amounts. Other payments follow from what the sender has written or can read, so they
// stay whole, with their payees.
func (r *run) visibleMoves() ([]Op, []journal.Posting) {
	var others []effects.Applied
	postings := slices.Clone(r.fx.reserved)
	for i := range r.fx.statements {
		if st := &r.fx.statements[i]; copiesPostings(st) {
			postings = append(postings, st.Entry.Postings...)
		} else {
			others = append(others, *st)
		}
	}
	return appendJournalOps(nil, &r.fx.movements, others),
		slices.DeleteFunc(postings, r.hidesPosting)
}

// concealPostings limits what a trial shows to a limited sender. It removes the postings outside
// the scope from each Reverse and Capture, and the client that a Void has found. Both come from the
// state, and would tell a payee who has paid.
func (j *journalRun) concealPostings() {
	for i := 0; j.trying && j.scope.Limited() && i < len(j.fx.statements); i++ {
		st := &j.fx.statements[i]
		st.Found = ""
		if copiesPostings(st) {
			st.Entry.Postings = slices.DeleteFunc(slices.Clone(st.Entry.Postings), j.hidesPosting)
		}
	}
}

// Concealed reports whether a change in the effects of a result lacks its values, because the
// balance was outside the sender's scope. The stored elements still have those values.
func Concealed(c hopper.Change) bool { return c.Item.Kind == hopper.ItemBalance && c.After == nil }

// Hides tells the interpreter whether an account or a module is outside the scope.
func (v *programView) Hides(i hopper.Item) bool {
	if i.Kind == hopper.ItemModule {
		return !v.run.scope.CoversModule(i.Name)
	}
	return !v.run.scope.Covers(i.Name)
}

// Limited reports whether Hides can be true for any item.
func (v *programView) Limited() bool { return v.run.scope.Limited() }
