package views

import (
	"cmp"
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
	c := &fieldChanges{v: v, only: name, scope: scope, accounts: v.newAccountReader(r)}
	if name == "" {
		return c.closing(rowsOfRare(v, r, depthOps, v.changingEntries, c.ofEntry)), nil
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
	scan := &spanScan{v: v, depth: depthOps, r: r, rest: entries}
	return c.closing(rowsOfEntries(v, scan, r.Descending, c.ofEntry)), nil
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
	v        *View
	only     string                    // the one account that is wanted, or empty
	scope    func(account string) bool // nil: all
	accounts accountReader
	moved    movedBalances
}

// closing wraps a cursor over the rows so that it also closes c.accounts.
func (c *fieldChanges) closing(rows sql.Cursor[books.FieldChange]) sql.Cursor[books.FieldChange] {
	return &cursor[books.FieldChange]{ctx: c.v.ctx, next: rows.Next, end: func() {
		rows.Close()
		c.accounts.close()
	}}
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
	created juno.Index
	owner   string
	guard   *hopper.Guard
	// floor is set if the account has the default floor of 0.
	floor bool
	terms *journal.Terms
}

// accountTrail follows one account through the steps of a command.
type accountTrail struct {
	now, after *accountSettings // the settings after the steps so far, and after the whole command
	fields     []accountField   // as the last step left them; nil before the account exists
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
		row := books.FieldChange{
			Account: s.name, Actor: e.actor, LogIndex: e.Index, Step: uint32(i),
			CommittedAt: e.Time,
		}
		rows = appendChangedFields(rows, row, t.fields, fields)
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
	for _, of := range c.moved.touched(e) {
		if named[of.account] {
			continue
		}
		a, err := c.accounts.at(of.account, c.v.at)
		if err != nil {
			return nil, err
		}
		if a.Created == e.Index {
			add(accountStep{name: of.account})
		}
	}
	return steps, nil
}

// trail returns an account as it was before the steps of an entry. If the entry created the
// account, it returns the default settings, to which the steps then apply.
func (c *fieldChanges) trail(
	index juno.Index, name string, steps []accountStep,
) (*accountTrail, error) {
	after, err := c.settingsAt(name, index)
	if after == nil || err != nil {
		return &accountTrail{}, err
	}
	if after.created != index {
		before, err := c.settingsAt(name, index-1)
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
func (c *fieldChanges) settingsAt(name string, at juno.Index) (*accountSettings, error) {
	a, err := c.accounts.at(name, at)
	if err != nil || a.bytes == 0 {
		return nil, err
	}
	if strings.HasPrefix(name, "v:") { // a vault belongs to its module, whoever had it created
		a.Owner = ""
	}
	return &accountSettings{
		created: a.Created, owner: a.Owner, guard: a.Guard, floor: a.Floor,
		terms: termsOf(&a.Account),
	}, nil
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

// accountField is a setting as the table shows it, such as "floor/USD" with the value "-50".
type accountField struct{ name, value string }

// fields returns the settings in order of name, or nil if a is nil. An empty value stands for none.
func (a *accountSettings) fields() []accountField {
	if a == nil {
		return nil
	}
	t, floor, guard := a.terms, "0", ""
	if !a.floor || t.Unlimited != nil {
		floor = "none"
	}
	if a.guard != nil {
		guard = a.guard.String()
	}
	// Terms have their limits in order of currency, and their tags in order of key.
	fields := make([]accountField, 0, 6+len(t.Ceilings)+len(t.Floors)+len(t.Tags))
	addLimits := func(word string, limits []journal.Limit) {
		for _, l := range limits {
			fields = append(fields, accountField{word + "/" + l.Currency, l.Amount.String()})
		}
	}
	addLimits("ceiling", t.Ceilings)
	fields = append(fields, accountField{"currencies", strings.Join(t.Currencies, " ")},
		accountField{"floor", floor})
	addLimits("floor", t.Floors)
	fields = append(fields, accountField{"guard", guard}, accountField{"kind", t.Kind.String()})
	addLimits(journal.Max, t.Maxes)
	addLimits(journal.Min, t.Mins)
	fields = append(fields, accountField{"owner", a.owner},
		accountField{"status", t.Status.String()})
	for _, tag := range t.Tags {
		fields = append(fields, accountField{"tag/" + tag.Key, tag.Value})
	}
	return fields
}

// appendChangedFields appends a copy of row for each field that differs, in order of name.
func appendChangedFields(
	rows []books.FieldChange, row books.FieldChange, before, after []accountField,
) []books.FieldChange {
	for len(before) > 0 || len(after) > 0 {
		if len(after) == 0 || len(before) > 0 && before[0].name < after[0].name {
			row.Field = before[0].name
		} else {
			row.Field = after[0].name
		}
		row.Old, row.New = "", ""
		if len(before) > 0 && before[0].name == row.Field {
			row.Old, before = before[0].value, before[1:]
		}
		if len(after) > 0 && after[0].name == row.Field {
			row.New, after = after[0].value, after[1:]
		}
		if row.Old != row.New {
			rows = append(rows, row)
		}
	}
	return rows
}
