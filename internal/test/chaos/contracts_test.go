//go:build linux

package chaos

import (
	"context"
	"fmt"
	"strings"

	"juno"
	"juno/contracts"
	"juno/db/hopper"
)

// money is what a client does with contracts, besides paying: each kind in its turn.
type money int

const (
	deploy  money = iota // the contract hold, or its next version
	hold                 // money, of which a part is captured
	void                 // a hold
	fail                 // after money has moved
	exhaust              // the gas, likewise
	kinds
)

// contract carries out the next kind. Whatever it does ends before it returns, so that the pool has
// paid what the accounts have got.
func (l *load) contract(ctx context.Context, who, a, turn int) {
	name := account(a)
	paid := fmt.Sprintf(`(transfer! "pool" %q "XXX" 1) `, name)
	id := fmt.Sprintf("%d-%d", who, turn)
	place := payment{account: a, program: fmt.Sprintf(
		`(hold.place! %q "pool" %q @2099-01-01 (withdraw! "pool" "XXX" 3))`, id, name)}
	capture := payment{account: a, adds: 1, program: fmt.Sprintf(
		`(hold.capture! %q 1 (as-owner %q))`, id, name)}
	switch money(turn % int(kinds)) {
	case deploy:
		text, err := contracts.Text("hold")
		if err != nil {
			l.fail(err)
			return
		}
		module := text[strings.Index(text, "(module"):]
		l.call(ctx, who, []payment{{account: a, program: module}}, juno.Single)
	case hold:
		if turn/int(kinds)%2 == 0 {
			l.call(ctx, who, []payment{place, capture}, juno.Batch)
			return
		}
		l.call(ctx, who, []payment{place}, juno.Single)
		l.call(ctx, who, []payment{capture}, juno.Single)
	case void:
		l.call(ctx, who, []payment{place}, juno.Single)
		l.call(ctx, who, []payment{{account: a, program: fmt.Sprintf(
			`(hold.void! %q (as-owner %q))`, id, name)}}, juno.Single)
	case fail:
		l.call(ctx, who, []payment{
			{account: a, program: paid + `(fail "no")`, code: hopper.CodeFail},
		}, juno.Single)
	case exhaust:
		l.call(ctx, who, []payment{{
			account: a, code: hopper.CodeGas,
			program: paid + `(fold (lambda (n x) (len (range 0 10000))) 0 (range 0 10000))`,
		}}, juno.Single)
	}
}

// programs returns how many commands were programs.
func (l *load) programs() int {
	n := 0
	for _, op := range l.all {
		if op.program != "" {
			n++
		}
	}
	return n
}
