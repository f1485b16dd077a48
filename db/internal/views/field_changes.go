package views

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"juno"
	"juno/db/hopper"
	"juno/db/internal/books"
	"juno/db/internal/store"
	"juno/db/sql"
	"juno/db/state"
	"juno/internal/command/journal"
)

// FieldChanges returns the changes of the settings of one account, or of all if name is empty.
//
// The store has an account only as it was between commands. A group can lift a floor, pay and put
// the floor back, so the states within a command are computed from its statements.
func (v *View) FieldChanges(r sql.Range, name string) (sql.Cursor[books.FieldChange], error) {
	return v.fieldChanges(r, name, nil)
}

// fieldChanges implements FieldChanges for the accounts that scope accepts, or for all if it is
// nil.
func (v *View) fieldChanges(
	r sql.Range, name string, scope func(string) bool,
) (sql.Cursor[books.FieldChange], error) {
	c := &fieldChanges{v: v, only: name, scope: scope, created: map[string]juno.Index{}}
	if name == "" {
		return rowsOfRare(v, r, depthOps, v.changingEntries, c.ofEntry), nil
	}
	a, found, err := v.accountOf(name)
	if r.From = max(r.From, a.Created); err != nil || !found || r.From >= r.To {
		return rowsOf[books.FieldChange](v, nil, err)
	}
	// Read the retained entries that may have altered the account, and the one that created it.
	held := span{v.firstEntry(r.From), r.To}
	entries, err := v.alteringEntries(name, held)
	if err != nil {
		return nil, err
	}
	entries = append(entries, span{a.Created, a.Created + 1}).normalize().intersect(spans{held})
	return rowsOfEntries(v, &spanScan{v: v, r: r, rest: entries}, r.Descending, c.ofEntry), nil
}

// FieldChanges returns the changes of the accounts in the scope. Step numbers count only these
// accounts, because gaps would reveal the changes of other accounts.
func (l *limitedView) FieldChanges(
	r sql.Range, name string,
) (sql.Cursor[books.FieldChange], error) {
	if l.outside(name) {
		return noRows[books.FieldChange](l)
	}
	all, err := l.v.fieldChanges(r, name, l.scope.Covers)
	return filtered(l, all, err,
		func(r *books.FieldChange) (books.FieldChange, bool) {
			return books.FieldChange{
				Account: r.Account, Field: r.Field, Old: r.Old, New: r.New,
				Actor: l.client(r.Actor), LogIndex: r.LogIndex, Step: r.Step,
				CommittedAt: r.CommittedAt,
			}, true
		})
}

// fieldChanges makes the rows of account_changes.
type fieldChanges struct {
	v       *View
	only    string                    // the one account that is wanted, or empty
	scope   func(account string) bool // nil: all
	created map[string]juno.Index     // a cache of createdAt
}

// accountStep is a statement or an operation that may change an account. It is unrelated to the
// steps of a transaction. With neither settings nor a guard, it creates the account.
type accountStep struct {
	name     string
	settings *journal.Settings
	guard    *hopper.Guard
}

// accountSettings is what the rows compare of an account.
type accountSettings struct {
	owner string
	guard *hopper.Guard
	// floor is set if the account has the default floor of 0.
	floor bool
	terms *journal.Terms
}

// accountTrail follows one account through the steps of a command.
type accountTrail struct {
	now, after *accountSettings  // the settings after the steps so far, and after the whole command
	fields     map[string]string // as the last step left them; nil before the account exists
}

// ofEntry appends a row for each field of an account that a step of the log entry changed.
func (c *fieldChanges) ofEntry(
	rows []books.FieldChange, e *decoded,
) ([]books.FieldChange, error) {
	steps, err := c.steps(e)
	if err != nil || len(steps) == 0 {
		return rows, err
	}
	last, trails := map[string]int{}, map[string]*accountTrail{}
	for i, s := range steps {
		last[s.name] = i
	}
	for i, s := range steps {
		if c.only != "" && s.name != c.only {
			continue
		}
		if trails[s.name] == nil {
			if trails[s.name], err = c.trail(e.Index, s.name, steps); err != nil {
				return nil, err
			}
		}
		t := trails[s.name]
		// After the last step for an account, use the stored settings rather than the computed
		// ones.
		if t.now = t.now.with(s); i == last[s.name] {
			t.now = t.after
		}
		fields := t.now.fields()
		for _, field := range changedFields(t.fields, fields) {
			rows = append(rows, books.FieldChange{
				Account: s.name, Field: field, Old: t.fields[field], New: fields[field],
				Actor: e.actor, LogIndex: e.Index, Step: uint32(i), CommittedAt: e.Time,
			})
		}
		t.fields = fields
	}
	return rows, nil
}

// steps returns the steps of an entry in order, followed by a step for each further account that
// the entry created, by naming it or with the verb CreateAccount.
func (c *fieldChanges) steps(e *decoded) (steps []accountStep, _ error) {
	named := map[string]bool{}
	add := func(s accountStep) {
		if named[s.name] = true; c.scope == nil || c.scope(s.name) {
			steps = append(steps, s)
		}
	}
	for i := range e.statements {
		st := &e.statements[i]
		if st.Verb == journal.Open && !st.Existed || st.Verb == journal.SetAccount {
			add(accountStep{name: st.Account.Name, settings: &st.Account})
		}
		for j := range st.Ops {
			if o := &st.Ops[j]; o.Kind == hopper.OpAccount || o.Kind == hopper.OpRotate {
				guard, _ := o.Value.(*hopper.Guard)
				add(accountStep{name: o.Account, guard: guard})
			}
		}
	}
	for _, of := range e.touched() {
		made, err := c.createdAt(of.account)
		if err != nil {
			return nil, err
		}
		if made == e.Index && !named[of.account] {
			add(accountStep{name: of.account})
		}
	}
	return steps, nil
}

// createdAt returns the entry that made an account, 0 if none did.
func (c *fieldChanges) createdAt(name string) (juno.Index, error) {
	if made, known := c.created[name]; known {
		return made, nil
	}
	if len(c.created) >= carriedMax {
		clear(c.created)
	}
	a, _, err := c.v.accountOf(name)
	c.created[strings.Clone(name)] = a.Created
	return a.Created, err
}

// trail returns an account as it was before the steps of an entry. If the entry created the
// account, it returns the default settings, to which the steps then apply.
func (c *fieldChanges) trail(
	index juno.Index, name string, steps []accountStep,
) (*accountTrail, error) {
	before, errBefore := c.v.settingsAt(name, index-1)
	after, err := c.v.settingsAt(name, index)
	if err = cmp.Or(errBefore, err); err != nil || before != nil || after == nil {
		return &accountTrail{now: before, after: after, fields: before.fields()}, err
	}
	made := &accountSettings{owner: after.owner, floor: after.floor, terms: noTerms}
	// If a step sets the floor to zero, the final floor need not be the one that the account was
	// created with. In an open ledger, the statement Open creates an account without a floor by
	// default.
	if slices.ContainsFunc(steps, func(s accountStep) bool {
		return s.settings != nil && s.settings.FloorZero && s.name == name
	}) {
		var ledger state.Ledger
		ledger, _, err = store.Parsed(c.v.l.store, state.LedgerKey(), index,
			state.ParseLedger)
		made.floor = !ledger.Open
	}
	return &accountTrail{now: made, after: after}, err
}

// settingsAt returns an account as it was right after an entry, nil if it did not exist.
func (v *View) settingsAt(name string, at juno.Index) (*accountSettings, error) {
	a, found, err := store.Parsed(v.l.store, state.AppendAccountKey(nil, name), at,
		state.ParseAccount)
	if err != nil || !found {
		return nil, err
	}
	if strings.HasPrefix(name, "v:") { // a vault belongs to its module, whoever had it created
		a.Owner = ""
	}
	terms, err := v.termsOf(&a)
	return &accountSettings{owner: a.Owner, guard: a.Guard, floor: a.Floor, terms: terms}, err
}

// with returns the settings after a step, without modifying a. It returns nil if a is nil.
func (a *accountSettings) with(s accountStep) *accountSettings {
	if a == nil {
		return nil
	}
	next := *a
	next.guard = cmp.Or(s.guard, a.guard)
	if s.settings != nil {
		next.terms = a.terms.With(s.settings, journal.Signer{})
		next.floor = a.floor || s.settings.FloorZero
	}
	return &next
}

// fields returns the settings as the table shows them, by field name, or nil if a is nil.
func (a *accountSettings) fields() map[string]string {
	if a == nil {
		return nil
	}
	t := a.terms
	fields := map[string]string{
		"status": t.Status.String(), "kind": t.Kind.String(), "owner": a.owner, "floor": "0",
		"currencies": strings.Join(t.Currencies, " "),
	}
	if a.guard != nil {
		fields["guard"] = a.guard.String()
	}
	if !a.floor || t.Unlimited != nil {
		fields["floor"] = "none"
	}
	for _, l := range t.Floors {
		fields["floor/"+l.Currency] = l.Amount.String()
	}
	for _, l := range t.Ceilings {
		fields["ceiling/"+l.Currency] = l.Amount.String()
	}
	for _, tag := range t.Tags {
		fields["tag/"+tag.Key] = tag.Value
	}
	return fields
}

// changedFields returns the names of the fields that differ, in order.
func changedFields(before, after map[string]string) []string {
	names := slices.AppendSeq(slices.Collect(maps.Keys(before)), maps.Keys(after))
	names = slices.DeleteFunc(names, func(name string) bool { return before[name] == after[name] })
	slices.Sort(names)
	return slices.Compact(names)
}
