package sim

import (
	"fmt"
	"strings"

	"juno/contracts"
	"juno/db/hopper"
)

// The operations on contracts, in runs that have them. Clients share one module, the library's
// hold, with a number added by which its versions differ.
const (
	Deploy  Verb = "deploy"  // the module, or its next version, of edition Amount
	Edition Verb = "edition" // of the module
	Place   Verb = "place"   // a hold of Amount, from Account to To
	Capture Verb = "capture" // Amount of a hold, by Account; the rest goes back
	Void    Verb = "void"    // a hold, by Account
	Fail    Verb = "fail"    // after Amount went from Account to To
	Exhaust Verb = "exhaust" // the gas, after the same
)

// Holds is how many names of holds there are in a run. A name is used once.
const Holds = 16

// exhaustGas pays for a transfer, and not for what comes after it.
const exhaustGas = 2000

// holdModule is the text of the module; %d is its edition.
var holdModule = func() string {
	const first = "(defrecord Hold "
	text, err := contracts.Text("hold")
	if err != nil || strings.Count(text, first) != 1 {
		panic(fmt.Sprintf("the contract hold is not what the simulator expects: %v", err))
	}
	_, text, _ = strings.Cut(text, "\n(module ") // its comment costs time on every node
	return "(module " + strings.Replace(text, first, "(defpub edition () Int %d) "+first, 1)
}()

// drawContract decides what to do next with contracts.
func (c *client) drawContract(op *Operation) {
	w := c.w
	rng := w.rng
	op.Amount = int64(1 + rng.IntN(9))
	op.To = (op.Account + 1 + rng.IntN(Accounts-1)) % Accounts
	switch draw := rng.IntN(16); {
	case draw == 0 || c.next == 1 && c.number == 0:
		op.Verb = Deploy
	case draw < 3:
		op.Verb = Edition
	case draw < 4:
		op.Verb = Fail
	case draw < 5:
		op.Verb = Exhaust
	case draw < 10 || w.holds == 0:
		op.Verb = Place
		if op.Hold = w.holds; w.holds < Holds {
			w.holds++
		} else {
			op.Hold = rng.IntN(Holds)
		}
	default:
		op.Verb, op.Amount = Capture, (op.Amount+2)/3 // mostly less than is held
		if rng.IntN(3) == 0 {
			op.Verb = Void
		}
		op.Hold = max(0, w.holds-1-rng.IntN(3))
		if rng.IntN(4) > 0 { // otherwise the account is often one that is not allowed to do it
			op.Account = w.payees[op.Hold]
		}
	}
	if op.Verb == Place {
		w.payees[op.Hold] = op.To
	}
}

// program returns the command of an operation on contracts.
func (o *Operation) program() string {
	from, to := AccountName(o.Account), AccountName(o.To)
	switch o.Verb {
	case Deploy:
		return fmt.Sprintf(holdModule, o.Amount)
	case Edition:
		return "(hold.edition)"
	case Place:
		return fmt.Sprintf(`(hold.place! "h%d" %q %q @2099-01-01 (withdraw! %q "XXX" %d))`, o.Hold,
			from, to, from, o.Amount)
	case Capture:
		return fmt.Sprintf(`(hold.capture! "h%d" %d (as-owner %q))`, o.Hold, o.Amount, from)
	case Void:
		return fmt.Sprintf(`(hold.void! "h%d" (as-owner %q))`, o.Hold, from)
	case Fail:
		return fmt.Sprintf(`(transfer! %q %q "XXX" %d) (fail "no")`, from, to, o.Amount)
	case Exhaust:
		return fmt.Sprintf(`(transfer! %q %q "XXX" %d) (fold + 0 (range 0 10000))`, from, to,
			o.Amount)
	}
	return ""
}

// countContract counts what became of an operation on contracts.
func (w *World) countContract(o *Operation) {
	switch {
	case o.Verb == Fail && o.Code == hopper.CodeFail:
		w.count(Failed)
	case o.Verb == Exhaust && o.Code == hopper.CodeGas:
		w.count(Exhausted)
	case o.Code != "":
	case o.Verb == Deploy && w.Stats.Counts[Deployed] > 0:
		w.count(Upgraded)
	case o.Verb == Deploy:
		w.count(Deployed)
	case o.Verb == Edition:
		w.count(Called)
	case o.Verb == Place:
		w.count(Placed)
	case o.Verb == Capture:
		w.count(Captured)
	case o.Verb == Void:
		w.count(Voided)
	}
}
