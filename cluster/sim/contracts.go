package sim

import (
	"fmt"
	"strings"

	"juno/contracts"
	"juno/db/hopper"
)

// These are the operations on contracts, in runs that have them. A contract is a module of code in
// the ledger, which commands can call. The clients share one, the module hold of package contracts.
// A hold reserves an amount for a payee, who can capture it or void it. The simulator adds a
// function that returns a number, the edition, by which the versions of the module differ.
const (
	Deploy  Verb = "deploy"  // deploy or upgrade the module, with the edition Amount
	Edition Verb = "edition" // read the edition of the module
	Place   Verb = "place"   // place a hold of Amount, from Account to To
	Capture Verb = "capture" // as Account, capture Amount of a hold; the rest goes back
	Void    Verb = "void"    // as Account, void a hold
	Fail    Verb = "fail"    // move Amount from Account to To, and then fail
	Exhaust Verb = "exhaust" // move Amount likewise, and then run out of gas
)

// Holds is how many names of holds there are in a run. Each can name only one hold.
const Holds = 16

// exhaustGas is the gas limit of an Exhaust. Gas measures the work of a program. The limit pays for
// the transfer, but not for the loop after it.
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
	// The very first request of client 0 deploys the module.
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
		// Take the next unused name. Once all are used, take a random one again.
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
		// Choose one of the three newest holds.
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

// countContract counts the outcome of an operation on contracts, for the statistics.
func (w *World) countContract(o *Operation) {
	switch {
	case o.Verb == Fail && o.Code == hopper.CodeFail:
		w.count(Failed)
	case o.Verb == Exhaust && o.Code == hopper.CodeGas:
		w.count(Exhausted)
	// Any other error is not counted.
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
