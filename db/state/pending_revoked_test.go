package state

import (
	"testing"

	"juno"
	"juno/internal/command/journal"
)

// TestRevocationStopsScheduledPayments lets carol schedule a payment of 5 USD, changes her key, and
// checks what the deadline does.
func TestRevocationStopsScheduledPayments(t *testing.T) {
	const (
		postings = ` debit "wallet" 5 USD, credit "shop" 5 USD`
		schedule = `> Post ref "rent" pending for 100 seconds then capture` + postings
		stopped  = ` => E-KEY "rent" was scheduled with a key that has been revoked`
	)
	for name, c := range map[string]struct { // order: independent checks
		rules uint8
		steps []string
		paid  bool
	}{
		"revoked":              {7, []string{"carol" + schedule, "revoke"}, false},
		"replaced":             {7, []string{"carol" + schedule, "approve carol"}, false},
		"rotated":              {7, []string{"carol" + schedule, "rotate"}, true},
		"rotated and revoked":  {7, []string{"carol" + schedule, "rotate", "revoke2"}, false},
		"with the replacement": {7, []string{"approve carol", "carol2" + schedule}, true},
		"cosigned":             {7, []string{"bob+carol" + schedule, "revoke"}, false},
		"cosigned afterwards":  {7, []string{"approve carol", "bob+carol2" + schedule}, true},
		"another client's": {7, []string{
			`ops> Post ref "rent" pending for 100 seconds then capture debit "bank" 5 USD, ` +
				`credit "shop" 5 USD`, "revoke",
		}, true},
		"adjusted": {7, []string{
			"ops+carol" + schedule, "approve carol",
			`ops+carol2> Adjust "rent" amount 6 USD` + stopped,
		}, false},
		"captured early": {7, []string{
			"bob+carol" + schedule, "revoke", `bob> Capture "rent"` + stopped,
		}, false},
		"under version 6":        {6, []string{"carol" + schedule, "revoke"}, true},
		"revoked after upgrade":  {6, []string{"carol" + schedule, "upgrade 7", "revoke"}, false},
		"revoked before upgrade": {6, []string{"carol" + schedule, "revoke", "upgrade 7"}, false},
		"rotated before upgrade": {6, []string{"carol" + schedule, "rotate", "upgrade 7"}, true},
	} {
		t.Run(name, func(t *testing.T) {
			l := carolsBooks(t, c.rules)
			for _, step := range c.steps {
				l.keyStep(step)
			}
			l.script("wait 200")
			l.step()
			want, code := "none", juno.CodeKey
			if c.paid {
				want, code = "5", ""
			}
			if got := l.balance("shop", "USD"); got != want {
				t.Errorf("the shop has %s, want %s", got, want)
			}
			for _, client := range []string{"carol", "bob", "ops"} {
				key := journal.AppendPairKey(nil, journal.PendingPrefix, "rent", client)
				p, err := journal.ParsePending(l.view[string(key)])
				if err == nil && p.Code != code {
					t.Errorf("the pending entry has the code %q, want %q", p.Code, code)
				}
			}
		})
	}
}

// A hold is a promise to its holder, which a revocation of the payer's key does not take back.
func TestRevocationKeepsHolds(t *testing.T) {
	l := carolsBooks(t, juno.RulesShares)
	l.keyStep(`bob+carol> Post ref "h" pending debit "wallet" 5 USD, credit "shop" 5 USD`)
	l.keyStep("revoke")
	l.script(`bob> Capture "h"`, "holds shop USD 5")
}

func carolsBooks(t *testing.T, rules uint8) *ledger {
	l := books(t, rules)
	l.script("enrol carol",
		`ops> Group { Open "bank" floor none; Open "wallet" owner "carol"; Open "shop" }`,
		`ops> Post debit "bank" 9 USD, credit "wallet" 9 USD`)
	return l
}

// keyStep runs a line of a script, or rotates or revokes a key of carol.
func (l *ledger) keyStep(step string) {
	l.t.Helper()
	o := juno.KeyOp{
		Action: juno.KeyRevoke, Subject: "carol", Role: juno.RoleClient,
		Ends: keyCarol.Public().ID(),
	}
	sender, fresh := keyOperator, (*juno.PrivateKey)(nil)
	switch step {
	case "rotate":
		o.Action, o.Public = juno.KeyRotate, keyCarol2.Public()
		sender, fresh = keyCarol, &keyCarol2
	case "revoke2":
		o.Ends = keyCarol2.Public().ID()
	case "revoke":
	default:
		l.script(step)
		return
	}
	o.Request = l.command(sender, "").Request
	o.Sign(sender, fresh, l.genesis.ID())
	if r := l.apply(juno.EntryKeyOp, o.Payload()); r.Status != juno.StatusOK {
		l.t.Fatalf("%s: %+v", step, r)
	}
}
