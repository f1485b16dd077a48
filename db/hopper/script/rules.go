package script

import (
	"fmt"
	"math/big"
	"slices"

	"juno"
	"juno/db/hopper"
	"juno/internal/command/iso4217"
	"juno/internal/command/payment"
)

// journalRules is what a state supplies from rules version 3 on.
type journalRules interface {
	hopper.AccountTerms
	hopper.Policy
}

// policyOverlay is an overlay whose base supplies the account terms and the policy of rules version
// 3.
type policyOverlay struct {
	overlay
	journalRules
}

// paymentOverlay is a policyOverlay whose base also supplies the payment rules.
type paymentOverlay struct {
	policyOverlay
	hopper.PaymentRules
	signers []hopper.Signer
}

// RefuseDebit returns the refusal for signers who do not satisfy the guard of an account. The base
// cannot word it, because it does not know the sender, who is the first signer.
func (o paymentOverlay) RefuseDebit(account string, g *hopper.Guard) *juno.RefusalError {
	if len(o.signers) == 0 {
		return payment.Guarded(account, g, false)
	}
	return g.RefuseDebit(account, o.signers[0].Client, false)
}

// testLedger is the state of a script that has no Runner.Base. It has the built-in functions and
// the account terms (status and ceiling) of rules version 3. It does not implement hopper.Policy,
// so it reserves no names, and scripts that were written for earlier rules still pass.
type testLedger struct{ Memory }

// statusItem and ceilingItem are the items under which a testLedger keeps the terms that setTerms
// gives an account.
func statusItem(account string) hopper.Item {
	return hopper.Item{Kind: hopper.ItemParam, Name: "status", Part: account}
}

func ceilingItem(account, currency string) hopper.Item {
	return hopper.Item{Kind: hopper.ItemParam, Name: "ceiling", Part: account, Key: currency}
}

// IsOpen reports whether an account is neither frozen nor closed.
func (l testLedger) IsOpen(account string) (bool, error) {
	status := l.Memory[statusItem(account)]
	return status == nil || status == hopper.Text("open"), nil
}

// CheckBalance returns why the status or the ceiling of an account forbids a change, or nil.
func (l testLedger) CheckBalance(c *hopper.Change) (*hopper.Error, error) {
	name, currency := c.Item.Name, c.Item.Part
	if open, _ := l.IsOpen(name); !open {
		message := fmt.Sprintf("account %s is %s", name, l.Memory[statusItem(name)])
		return &hopper.Error{Code: juno.CodeStatus, Message: message}, nil
	}
	ceiling, after := l.Memory[ceilingItem(name, currency)], number(c.After)
	// A ceiling forbids only a change that raises the balance and leaves it above the ceiling.
	if ceiling == nil || after.Cmp(number(c.Before)) <= 0 || after.Cmp(number(ceiling)) <= 0 {
		return nil, nil
	}
	message := fmt.Sprintf("%s would hold %s %s, above its ceiling of %s", name,
		hopper.Format(c.After), currency, hopper.Format(ceiling))
	return &hopper.Error{Code: juno.CodeCeiling, Message: message}, nil
}

// number returns the value of an Int or a Rat, and 0 for nil.
func number(v hopper.Value) *big.Rat {
	n := new(big.Rat)
	switch v := v.(type) {
	case hopper.Rat:
		return v.Big()
	case hopper.Int:
		n.SetString(v.String())
	}
	return n
}

// strictLedger is a testLedger that also refuses undefined guards and reserved currencies.
type strictLedger struct{ testLedger }

// Reserved returns who may create an item and why, or nil if anybody may.
func (strictLedger) Reserved(i hopper.Item) (g *hopper.Guard, why string, err error) {
	if _, ok := iso4217.Places(i.Name); ok && i.Kind == hopper.ItemCurrency {
		return hopper.OperatorGuard(), "the ISO 4217 currency " + i.Name, nil
	}
	return nil, "", nil
}

// MayOverdraw always reports false, because a script cannot allow an account a negative balance.
func (strictLedger) MayOverdraw(string, string, juno.Amount) (bool, error) { return false, nil }

// ledger returns the state that the commands of the session run against.
func (s *session) ledger() hopper.State {
	if s.Base == nil {
		return testLedger{s.state}
	}
	o := overlay{s.state, s.Base}
	p, ok := s.Base.(journalRules)
	if !ok {
		return o
	}
	if rules, ok := s.Base.(hopper.PaymentRules); ok {
		return paymentOverlay{policyOverlay{o, p}, rules, s.env.Signers}
	}
	return policyOverlay{o, p}
}

// exec runs a command as a ledger would, which includes checking the terms of the accounts that it
// changed. If the command succeeds on a testLedger and Runner.Ran is set, exec runs it again on a
// strictLedger. A refusal there, which a new ledger would give too, is stored in s.warning.
func (s *session) exec(text string) (*hopper.Outcome, error) {
	ledger := s.ledger()
	out, err := s.interpreter.Exec(ledger, &s.env, text)
	if err != nil {
		return nil, err
	}
	// The interpreter accepts a longer module than a command can carry.
	if out.Err == nil && len(text) > juno.CommandTextBytesMax {
		return &hopper.Outcome{Gas: out.Gas, Err: &hopper.Error{
			Code: juno.CodeSize, Pos: hopper.Pos{Source: hopper.CommandSource, Line: 1, Column: 1},
			Message: fmt.Sprintf("a command of %d bytes, at most %d", len(text),
				juno.CommandTextBytesMax),
		}}, nil
	}
	terms, ok := ledger.(hopper.AccountTerms)
	for i := range out.Diff {
		if c := &out.Diff[i]; ok && c.Item.Kind == hopper.ItemBalance {
			refusal, err := terms.CheckBalance(c)
			if err != nil {
				return nil, err
			}
			if refusal != nil {
				refusal.Pos = hopper.Pos{Source: hopper.CommandSource, Line: 1, Column: 1}
				return &hopper.Outcome{Err: refusal, Gas: out.Gas}, nil
			}
		}
	}
	s.warning = ""
	if out.Err != nil || s.Base != nil || s.Ran == nil {
		return out, nil
	}
	strict, err := s.interpreter.Exec(strictLedger{testLedger{s.state}}, &s.env, text)
	if err == nil && strict.Err != nil {
		s.warning = fmt.Sprintf("a new ledger refuses this: %s %s", strict.Err.Code,
			strict.Err.Message)
	}
	return out, err
}

// setTerms runs (account-status ACCOUNT STATUS) and (account-ceiling ACCOUNT CURRENCY AMOUNT).
func (s *session) setTerms(head string, f *hopper.Form, args []*hopper.Form) error {
	if s.Base != nil {
		return fmt.Errorf("%s: %s is for tests; in a ledger use SetAccount", f.Pos, head)
	}
	account, _ := args[0].Value.(hopper.Text)
	second, _ := args[1].Value.(hopper.Text)
	if s.state[hopper.Item{Kind: hopper.ItemAccount, Name: string(account)}] == nil {
		return fmt.Errorf("%s: there is no account %s", f.Pos, args[0])
	}
	if head == "account-status" {
		if len(args) != 2 || !slices.Contains([]hopper.Text{"open", "frozen", "closed"}, second) {
			return fmt.Errorf(`%s: want (account-status ACCOUNT "open"), "frozen" or "closed"`,
				f.Pos)
		}
		s.state[statusItem(string(account))] = second
		return nil
	}
	_, whole := args[2].Value.(hopper.Int)
	_, fraction := args[2].Value.(hopper.Rat)
	if len(args) != 3 || !whole && !fraction && args[2].Name != "none" ||
		s.state[hopper.Item{Kind: hopper.ItemCurrency, Name: string(second)}] == nil {
		return fmt.Errorf("%s: want (account-ceiling ACCOUNT CURRENCY AMOUNT), or none", f.Pos)
	}
	// The name none has a nil Value, which removes the ceiling.
	s.state[ceilingItem(string(account), string(second))] = args[2].Value
	return nil
}
