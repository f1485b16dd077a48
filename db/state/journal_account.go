package state

import (
	"bytes"
	"cmp"
	"slices"
	"strings"

	"juno"
	"juno/db/effects"
	"juno/db/hopper"
	"juno/internal/command/cost"
	"juno/internal/command/journal"
)

// existing returns an account. It refuses an account that is outside the scope or does not exist.
func (j *journalRun) existing(name string) (*Account, error) {
	if err := within(j.scope, "read or change account", name); err != nil {
		return nil, err
	}
	a, err := j.account(name)
	if a == nil && err == nil {
		return nil, j.refuseMissing(name)
	}
	return a, err
}

var refuseMarkedName = refuse(juno.CodeName, "%s is not allowed in the name of an account",
	juno.CodeMark)

// openAccount executes an Open, the i-th statement. Unlike CreateAccount, it gives the account
// terms, which reserve the names under the account's own (see namespace).
func (j *journalRun) openAccount(i int, st *effects.Applied) error {
	s := &st.Account
	if reserved(s.Name) {
		return refuseReserved(s.Name)
	}
	if strings.Contains(s.Name, juno.CodeMark) {
		return refuseMarkedName
	}
	if a, err := j.account(s.Name); err != nil {
		return err
	} else if a != nil {
		return j.openExisting(i, st, a)
	}
	open, err := j.open()
	if err != nil {
		return err
	}
	a := Account{
		Owner: cmp.Or(s.Owner, j.client), Floor: !open, Public: open && s.Owner == "",
		Created: j.entry.Index, Opened: j.entry.Time,
		terms: &journal.Terms{Status: journal.StatusOpen, Namespace: true},
	}
	if err := j.checkClient(a.Owner); err != nil {
		return err
	}
	if err := j.admitAccount(s.Name, a.Owner); err != nil {
		return err
	}
	return j.configure(&a, s)
}

// openExisting executes the i-th statement, an Open of an account that exists. That is refused,
// unless the statement has "if not exists". Even then the account must have the owner that the Open
// would give it. Otherwise the sender would go on to pay whoever took the name first.
func (j *journalRun) openExisting(i int, st *effects.Applied, a *Account) error {
	s := &st.Account
	if !s.IfNotExists {
		return j.refuseExisting(s.Name, s.Owner, a)
	}
	if err := within(j.scope, "open account", s.Name); err != nil {
		return err
	}
	if !j.wouldOwn(s.Owner, a) {
		return refuse(juno.CodeExists, "account %s exists already, and has another owner", s.Name)
	}
	st.Existed, j.restated = true, a
	return j.record(i, nil)
}

// wouldOwn reports whether an account has the owner that the sender would give it. The argument
// owner is the owner that the command names, or "". A public account matches exactly if the command
// names no owner.
func (r *run) wouldOwn(owner string, a *Account) bool {
	if a.Public {
		return owner == ""
	}
	return a.Owner == cmp.Or(owner, r.client)
}

// refuseExisting returns the refusal to create an account again. If the command may be a retry of
// the one that created the account, it sets r.restated.
func (r *run) refuseExisting(name, owner string, a *Account) *Refusal {
	if r.scope.Covers(name) && r.wouldOwn(owner, a) {
		r.restated = a
	}
	return refuse(juno.CodeExists, "account %s exists already", name)
}

// checkClient refuses a client name under which no key was ever registered.
func (r *run) checkClient(name string) error {
	if name == r.client {
		return nil
	}
	// The map only saves the scan. Its answer is checked against the view.
	if id, ok := r.m.clients[name]; ok {
		if k, err := r.m.signer(r.view, id); err != nil || k != nil && k.Subject == name {
			return err
		}
	}
	found, failed, keys := false, error(nil), 0
	err := r.view.Scan([]byte{byte(KindKey)}, nil, func(_, value []byte) bool {
		var k juno.KeyRecord
		if k, failed = ParseKeyRecord(value); failed == nil {
			r.m.clients[k.Subject], found = k.ID, found || k.Subject == name
		}
		keys++
		return failed == nil
	})
	if err = cmp.Or(err, failed); err != nil || found {
		return err
	}
	// Only a scan that fails is charged. A machine may skip a successful scan because of its map,
	// and a cost must not depend on that.
	r.cost += int64(cost.Scan + scannedCost*keys)
	return refuse(juno.CodeKey, "no client %q; an operator registers it with juno key new", name)
}

// setAccount executes a SetAccount.
func (j *journalRun) setAccount(s *journal.Settings) error {
	// The accounts of the system and the vaults have no settings. The other reserved names, which
	// are the accounts of keys, may have them.
	if strings.HasPrefix(s.Name, "sys:") || strings.HasPrefix(s.Name, "v:") {
		return refuseReserved(s.Name)
	}
	a, err := j.existing(s.Name)
	if err != nil {
		return err
	}
	if a.terms == nil {
		a.terms = &journal.Terms{Status: journal.StatusOpen}
	}
	if err := j.checkMaySet(a, s); err != nil {
		return err
	}
	if err := j.checkFloorChange(a, s); err != nil {
		return err
	}
	// When an account becomes or ceases to be an asset, record since when it has daily sums.
	// Otherwise they would end, or seem older than they are.
	if was := a.kind(); j.unified() && s.Kind != 0 && s.Kind != was &&
		(was == journal.Asset || s.Kind == journal.Asset) {
		if err := j.markDaily(s.Name, a); err != nil {
			return err
		}
	}
	if s.Status == journal.StatusClosed {
		if err := j.checkEmpty(s.Name); err != nil {
			return err
		}
		if err := j.checkNothingHeld(a, s.Name); err != nil {
			return err
		}
	}
	return j.configure(a, s)
}

// checkMaySet refuses signers who may not apply some settings to an account. Operators always pass
// this check. The owner of an open account may close it, change its tags, and change its limits
// unless an operator has set them.
func (j *journalRun) checkMaySet(a *Account, s *journal.Settings) error {
	if operator, err := j.authorized(hopper.OperatorGuard()); operator || err != nil {
		return err
	}
	owner, err := j.authorized(a.DebitGuard())
	switch status := a.terms.Status; {
	case err != nil:
		return err
	case !owner:
		return refuse(juno.CodeAuth, "only its owner or an operator may change account %s", s.Name)
	case status != journal.StatusOpen:
		return refuse(juno.CodeAuth, "account %s is %s: only an operator may change it", s.Name,
			status)
	case s.Status == journal.StatusFrozen:
		return refuse(juno.CodeAuth, "only an operator may freeze an account")
	case s.Status == journal.StatusBlocked:
		return refuse(juno.CodeAuth, "only an operator may block an account")
	case s.ChangesLimits() && a.terms.Managed:
		return refuse(juno.CodeAuth, "an operator set the limits of account %s: only an operator "+
			"may change them", s.Name)
	case s.Kind != 0 && s.Kind != a.terms.Kind:
		return refuse(juno.CodeAuth, "only an operator may change the kind of account %s: it "+
			"changes the reports of all periods", s.Name)
	}
	return nil
}

// checkEmpty refuses to close an account that has a balance.
func (j *journalRun) checkEmpty(name string) error {
	j.cost += cost.Scan
	prefix := AppendBalancePrefix(nil, name)
	var failed error
	var b Balance
	currency := ""
	err := j.view.Scan(prefix, nil, func(key, value []byte) bool {
		if b, failed = ParseBalance(value); b.Amount.Sign() != 0 {
			currency = string(key[len(prefix):])
		}
		return failed == nil && currency == ""
	})
	if err = cmp.Or(err, failed); err != nil || currency == "" {
		return err
	}
	return j.refuseIn(currency, juno.CodeStatus, "account %s holds %s %s, and cannot be closed",
		name, b.Amount, currency)
}

// configure applies settings to an account, and writes it.
func (j *journalRun) configure(a *Account, s *journal.Settings) error {
	if err := j.checkLimits(s); err != nil {
		return err
	}
	env, err := j.env()
	if err != nil {
		return err
	}
	operator := slices.ContainsFunc(env.Signers, func(s hopper.Signer) bool { return s.Operator })
	t := a.terms.With(s, journal.Signer{Client: j.client, Key: j.signer.Public, Operator: operator})
	// Once an operator has set the limits, the owner cannot change them any more (see checkMaySet).
	t.Managed = t.Managed || operator && s.ChangesLimits()
	if len(t.Tags) > journal.TagsMax ||
		max(len(t.Floors), len(t.Ceilings), len(t.Mins), len(t.Maxes)) > journal.LimitsMax {
		return refuse(juno.CodeSize, "an account has at most %d tags, and limits in %d currencies",
			journal.TagsMax, journal.LimitsMax)
	}
	for _, floor := range t.Floors {
		if ceiling, ok := t.Ceiling(floor.Currency); ok && floor.Amount.Cmp(ceiling) > 0 {
			return j.refuseIn(floor.Currency, juno.CodeRange,
				"the floor of %s %s is above the ceiling of %s", floor.Amount, floor.Currency,
				ceiling)
		}
	}
	if j.progress.follows(juno.RulesControls) {
		if err := j.admitSettings(a, t, s, operator); err != nil {
			// Those checks go by the value of operator, and test no guard that could note this.
			j.lacksOperator = j.lacksOperator || j.plain && j.signer.Role == juno.RoleOperator
			return err
		}
	}
	a.terms, a.Floor = t, a.Floor || s.FloorZero
	key := AppendAccountKey(j.m.key[:0], s.Name)
	before, err := j.view.Get(key)
	if err != nil {
		return err
	}
	after := AppendAccount(j.m.value[:0], a)
	// Settings that change nothing restate the account, as a retry of an atomic batch does.
	if bytes.Equal(before, after) {
		j.restated = a
	}
	j.m.staged.put(key, before, after)
	return nil
}

// checkLimits refuses limits that do not fit their currency. It also refuses a negative floor
// unless the signers may issue the currency, because such a floor creates money that can be spent.
func (j *journalRun) checkLimits(s *journal.Settings) error {
	for _, l := range slices.Concat(s.Floors, s.Ceilings, s.Mins, s.Maxes) {
		if err := j.currency(l.Currency, l.Amount.Abs(), false); err != nil {
			return err
		}
	}
	for _, code := range s.Currencies {
		if _, err := j.readCurrency(code); err != nil {
			return err
		}
	}
	for _, l := range s.Floors {
		if l.Amount.Sign() >= 0 {
			continue
		}
		c, err := j.readCurrency(l.Currency)
		if err != nil {
			return err
		}
		if ok, err := j.authorized(c.IssueGuard()); err != nil {
			return err
		} else if !ok {
			return refuse(juno.CodeAuth, "a negative floor needs the authority to issue %s%s",
				l.Currency, j.guardText(c.IssueGuard()))
		}
	}
	return nil
}
