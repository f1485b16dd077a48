package state

import (
	"errors"

	"juno"
	"juno/db/hopper"
	"juno/internal/command/journal"
	"juno/internal/command/payment"
)

// slot is the working copy of one account's balance in one currency, while a statement moves money.
// writeSlots turns the slots into writes.
type slot struct {
	name, currency string

	// exists is true if the account exists. The fields from owner to daily describe the account.
	exists  bool
	created bool // the account is new, and writeSlots must write it
	owner   string
	floor   bool
	public  bool
	guard   *hopper.Guard  // if not nil, it decides who may debit, instead of owner and public
	terms   *journal.Terms // may be nil, and may lack the tags
	holds   bool           // the account has had a pending entry
	daily   bool           // the account has daily sums
	tree    *tree          // the smallest tree that it belongs to; may be nil

	before  []byte        // the value of the balance's element before the statement
	initial juno.Amount   // the amount before the statement
	balance Balance       // the current value
	held    *journal.Held // the pending sums; nil if nothing was ever pending

	// start is the amount before the current call of pay. debited and credited tell on which sides
	// that call has postings of this balance.
	start             juno.Amount
	debited, credited bool
	// pays is true if any call of pay has debited the balance.
	pays bool
	// dip is the lowest point below zero to which the payments have taken the available balance.
	dip dip
}

// change describes a change of the slot's balance, for checking its limits.
func (s *slot) change(before, after juno.Amount) *balanceChange {
	return &balanceChange{
		s.name, s.currency, before, after, s.floor, s.pays, s.terms, s.held, s.tree,
	}
}

// perform executes a built-in command and returns its value. After an error the caller must discard
// the effects.
func (r *run) perform(st *Statement) (value string, err error) {
	r.m.slots = r.m.slots[:0]
	switch st.Verb {
	case VerbTransfer, VerbPrimitive:
		err = r.transfer(st)
	case VerbAdjust:
		err = r.adjust(st)
	case VerbCreateAccount:
		err = r.createAccount(st.Accounts[0])
	case VerbCreateCurrency:
		err = r.createCurrency(st)
	case VerbObserve:
		value, err = r.observe(st.Accounts[0])
	case VerbObserveAll:
		value, err = r.observeAll()
	case VerbContracts:
		err = r.enableContracts()
	}
	// Since juno.RulesAtomic, a transfer has already checked its limits in checkPayments.
	if err == nil && (st.Verb == VerbAdjust || !r.unified()) {
		err = r.checkSlots()
	}
	if err == nil {
		err = r.writeSlots()
	}
	if err != nil {
		return "", err
	}
	if err := r.settleTrees(); err != nil || st.Label == "" {
		return value, err
	}
	return value, r.noteLabel()
}

// refused handles the error of a command. For a *Refusal it discards the effects, and returns the
// refusal as the result. Any other error is returned as it is.
func (r *run) refused(err error) (juno.Result, error) {
	refusal, ok := errors.AsType[*Refusal](err)
	if !ok {
		return juno.Result{}, err
	}
	r.fx.Reset()
	return refusal.Result(), nil
}

// writeSlots writes the balances in the slots, with their daily sums and any new accounts.
func (r *run) writeSlots() error {
	for i := range r.m.slots {
		s := &r.m.slots[i]
		if s.created {
			account := Account{
				Owner: r.client, Floor: s.floor, Public: s.public,
				Created: r.entry.Index, Opened: r.entry.Time,
			}
			r.fx.write(AppendAccountKey(r.m.key[:0], s.name), nil,
				AppendAccount(r.m.value[:0], &account))
		}
		if s.daily || r.dated != 0 {
			if err := r.sumDaily(s.name, s.currency, s.before, s.balance.Amount); err != nil {
				return err
			}
		}
		if s.tree != nil {
			change := journal.Total{Balance: beyond(s.balance.Amount, s.initial.Neg())}
			r.count(s.tree, s.name, &change)
		}
		key := AppendBalanceKey(r.m.key[:0], s.name, s.currency)
		// A balance that an earlier statement of the command has written counts as changed only
		// once.
		if !r.isStaged() || r.m.staged.find(key) == nil {
			s.balance.Changes++
			r.fx.write(key, s.before, AppendBalance(r.m.value[:0], s.balance))
		} else if err := r.putBalance(key, s.before, s.balance.Amount); err != nil {
			return err
		}
	}
	return nil
}

// reserved reports whether an account name belongs to the system.
func reserved(name string) bool { return payment.IsReserved(name) }

func refuseReserved(name string) *Refusal { return refusalOf(payment.Reserved(name)) }

// findSlot returns the position of a balance in r.m.slots, or -1.
func (r *run) findSlot(name, currency string) int {
	for i := range r.m.slots {
		if s := &r.m.slots[i]; s.name == name && s.currency == currency {
			return i
		}
	}
	return -1
}

// slot returns the position of a balance in r.m.slots. At the first call for a balance, it reads
// the balance and its account into a new slot, which invalidates pointers to the others.
func (r *run) slot(name, currency string) (int, error) {
	if i := r.findSlot(name, currency); i >= 0 {
		return i, nil
	}
	r.m.slots = append(r.m.slots, slot{})
	// A slot is large, so it is filled in place.
	s := &r.m.slots[len(r.m.slots)-1]
	s.name, s.currency = name, currency
	account, before, err := r.readSlot(name, currency)
	if err != nil {
		return 0, err
	}
	if account != nil {
		s.exists, s.owner, s.floor, s.public = true, account.Owner, account.Floor, account.Public
		s.guard, s.terms, s.before = account.Guard, account.terms, before
		s.daily, s.holds = account.sumsDaily() && r.unified(), account.holds
		if s.held, err = r.heldOf(account, name, currency); err != nil {
			return 0, err
		}
	}
	if s.before != nil {
		if s.balance, err = ParseBalance(s.before); err != nil {
			return 0, err
		}
	}
	s.initial, s.start = s.balance.Amount, s.balance.Amount
	s.tree, err = r.treeOf(name, currency, s.terms)
	return len(r.m.slots) - 1, err
}

// open reports whether the ledger is open, which means that it has the permissive rules of the
// prototype.
func (r *run) open() (bool, error) {
	value, err := r.view.Get(keyLedger)
	if err != nil {
		return false, err
	}
	l, err := ParseLedger(value)
	return l.Open, err
}

// currency checks an amount against its currency. It refuses an unknown currency, and an amount
// with more decimal places than the currency has. If issues is true, it also refuses signers who do
// not satisfy the currency's guard.
func (r *run) currency(code string, amount juno.Amount, issues bool) error {
	c, err := r.readCurrency(code)
	if err != nil {
		return err
	}
	if issues && c.Guard != nil {
		if ok, err := r.satisfied(c.Guard); err != nil {
			return err
		} else if !ok {
			return refuse(juno.CodeAuth, "the signers may not issue %s%s", code,
				r.guardText(c.Guard))
		}
	}
	if c.Scale != ScaleAny && !amount.HasScale(uint8(c.Scale)) {
		return refusalOf(payment.TooFine(amount, code, int(c.Scale)))
	}
	return r.movable(code, amount)
}

// readCurrency returns a currency, or a refusal if it does not exist.
func (r *run) readCurrency(code string) (Currency, error) {
	value, err := r.view.Get(AppendCurrencyKey(r.m.key[:0], code))
	if err != nil {
		return Currency{}, err
	}
	if value == nil {
		return Currency{}, refusalOf(payment.NoCurrency(code))
	}
	return r.m.currency.parse(value)
}

// movable refuses an amount that could make a balance too large for the payments of others. This
// rule applies since the rules version juno.ContractsMovable.
func (r *run) movable(currency string, amount juno.Amount) error {
	e := payment.CheckMovable(amount, currency)
	if e == nil {
		return nil
	}
	if version, err := r.contracts(); err != nil || version < juno.ContractsMovable {
		return err
	}
	return refusalOf(e)
}

// transfer moves the amount along the route, hop by hop. All but its first branch is for the rules
// before juno.RulesAtomic.
func (r *run) transfer(st *Statement) error {
	if r.unified() {
		return r.payRoute(st)
	}
	for i, name := range st.Accounts {
		if reserved(name) {
			return refuseReserved(name)
		}
		if i < len(st.Accounts)-1 {
			if err := within(r.scope, "debit account", name); err != nil {
				return err
			}
		}
	}
	if err := r.currency(st.Currency, st.Amount, false); err != nil {
		return err
	}
	r.fx.Ops = st.AppendOps(r.fx.Ops)
	for i := range r.fx.Ops {
		op := &r.fx.Ops[i]
		source, err := r.endpoint(op.Source, st)
		if err != nil {
			return err
		}
		target, err := r.endpoint(op.Target, st)
		if err != nil {
			return err
		}
		if err := r.mayDebit(&r.m.slots[source]); err != nil {
			return err
		}
		if err := r.move(source, target, op); err != nil {
			return err
		}
	}
	return nil
}

// mayDebit refuses signers who may not debit an account. Unlike checkDebit, it accepts an owner
// only as the sender, and not as a cosigner.
func (r *run) mayDebit(s *slot) error {
	if s.guard != nil {
		if ok, err := r.satisfied(s.guard); ok || err != nil {
			return err
		}
	} else if s.public || s.owner == r.client {
		return nil
	}
	return r.refuseDebit(s)
}

func (r *run) refuseDebit(s *slot) *Refusal {
	if s.guard != nil {
		return refusalOf(payment.Guarded(s.name, s.guard, false))
	}
	return refusalOf(payment.NotOwner(s.name, s.owner, r.client))
}

// endpoint returns the position of the slot for one end of a hop. In an open ledger, transfer(…)
// creates a missing account, but #transfer does not.
func (r *run) endpoint(name string, st *Statement) (int, error) {
	i, err := r.slot(name, st.Currency)
	if err != nil || r.m.slots[i].exists {
		return i, err
	}
	open := false
	if st.Verb == VerbTransfer {
		if open, err = r.open(); err != nil {
			return 0, err
		}
	}
	if !open {
		return 0, r.missing(name, "make it with CreateAccount")
	}
	r.create(i, true)
	return i, r.admitAccount(name, r.client)
}

// create marks the account of a slot as new and owned by the sender. writeSlots writes it. If open
// is true, the account is as in an open ledger: anybody may debit it, without a floor.
func (r *run) create(i int, open bool) {
	s := &r.m.slots[i]
	s.exists, s.created, s.owner = true, true, r.client
	s.public, s.floor = open, !open
}

// move debits one slot and credits another, which may be the same slot.
func (r *run) move(source, target int, op *Op) error {
	from := &r.m.slots[source]
	left, err := from.balance.Amount.Sub(op.Amount)
	if err != nil {
		return refuseRange(op.Source, op)
	}
	if from.floor && available(left, from.held).Sign() < 0 {
		if err := r.checkFloor(from.change(from.balance.Amount, left)); err != nil {
			return err
		}
	}
	from.balance.Amount = left
	to := &r.m.slots[target]
	sum, err := to.balance.Amount.Add(op.Amount)
	if err != nil {
		return refuseRange(op.Target, op)
	}
	to.balance.Amount = sum
	return nil
}

func refuseRange(account string, op *Op) *Refusal {
	return refuse(juno.CodeNumSize, "the balance of %s in %s would need more than %d bits",
		account, op.Currency, juno.AmountBitsMax)
}

// adjust issues money to an account or redeems it, against the issuance account.
func (r *run) adjust(st *Statement) error {
	name := st.Accounts[0]
	if reserved(name) {
		return refuseReserved(name)
	}
	if err := r.checkAdjuster(st.Currency); err != nil {
		return err
	}
	for _, account := range []string{name, IssuanceAccount} {
		if err := within(r.scope, "adjust account", account); err != nil {
			return err
		}
	}
	if err := r.currency(st.Currency, st.Amount, true); err != nil {
		return err
	}
	account, err := r.slot(name, st.Currency)
	if err != nil {
		return err
	}
	if !r.m.slots[account].exists {
		return r.missing(name, "make it with CreateAccount")
	}
	issuance, err := r.slot(IssuanceAccount, st.Currency)
	if err != nil {
		return err
	}
	r.fx.Ops = st.AppendOps(r.fx.Ops)
	op := &r.fx.Ops[0]
	if op.Kind == OpIssue {
		return r.move(issuance, account, op)
	}
	if err := r.checkRedemption(&r.m.slots[account]); err != nil {
		return err
	}
	return r.move(account, issuance, op)
}

// checkAdjuster refuses an AdjustAccount whose sender is no operator. Since juno.RulesControls, a
// currency's own guard replaces that rule, and run.currency tests it.
func (r *run) checkAdjuster(currency string) error {
	if r.progress.follows(juno.RulesControls) {
		// An unknown currency is refused later.
		if c, err := r.readCurrency(currency); err == nil && c.Guard != nil {
			return nil
		} else if _, unknown := errors.AsType[*Refusal](err); err != nil && !unknown {
			return err
		}
	}
	return r.operator("adjust a balance")
}

// operator refuses a sender who is not an operator, unless the ledger is open. The text deed names
// the action in the refusal.
func (r *run) operator(deed string) error {
	if r.signer.Role == juno.RoleOperator && !r.plain {
		return nil
	}
	open, err := r.open()
	if err != nil || open && !r.plain {
		return err
	}
	if r.lacksOperator = operates(r.signer, open); r.lacksOperator {
		return refuse(juno.CodeAuth, "only an operator may %s", deed)
	}
	return refuse(juno.CodeAuth, "%s is a %s; only an operator may %s",
		r.client, r.signer.Role, deed)
}

func (r *run) createAccount(name string) error {
	if reserved(name) {
		return refuseReserved(name)
	}
	existing, err := r.account(name)
	if err != nil {
		return err
	}
	if existing != nil {
		return r.refuseExisting(name, "", existing)
	}
	open, err := r.open()
	if err != nil {
		return err
	}
	if err := r.admitAccount(name, r.client); err != nil {
		return err
	}
	account := Account{
		Owner: r.client, Floor: !open, Public: open,
		Created: r.entry.Index, Opened: r.entry.Time,
	}
	r.fx.write(AppendAccountKey(r.m.key[:0], name), nil, AppendAccount(r.m.value[:0], &account))
	return nil
}

func (r *run) createCurrency(st *Statement) error {
	if err := r.operator("make a currency"); err != nil {
		return err
	}
	key := AppendCurrencyKey(r.m.key[:0], st.Currency)
	value, err := r.view.Get(key)
	if err != nil {
		return err
	}
	if value != nil {
		return refuse(juno.CodeExists, "currency %s exists already", st.Currency)
	}
	if st.Unscaled && r.progress.follows(juno.RulesShares) {
		return refuse(juno.CodeSyntax, "a currency needs its number of decimal places, which "+
			"cannot be changed later: write CreateCurrency %[1]s 2 for cents, or CreateCurrency "+
			"%[1]s any for all fractions", st.Currency)
	}
	c := Currency{Scale: st.Scale, Issuer: r.client, Created: r.entry.Index}
	r.fx.write(key, nil, AppendCurrency(r.m.value[:0], &c))
	return nil
}
