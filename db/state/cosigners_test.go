package state

import (
	"slices"
	"strings"
	"testing"

	"juno"
	"juno/internal/command/deal"
)

func TestACosignatureServesOnlyItsDeal(t *testing.T) {
	l := books(t, juno.RulesParties)
	l.send("ops", `Group { Open "a" owner "alice"; Open "b" owner "bob" floor none }`)
	const text = `Post ref "d" debit "b" 7 USD, credit "a" 7 USD`
	plain, ofThree := l.sign("alice+bob", text), l.sign("alice+bob+ops@900", text)
	for name, alter := range map[string]func(*juno.Command){
		"text":        func(c *juno.Command) { c.Text = strings.ReplaceAll(text, "7", "8") },
		"reference":   func(c *juno.Command) { c.Text = strings.Replace(text, `"d"`, `"e"`, 1) },
		"deadline":    func(c *juno.Command) { c.Expires++ },
		"no deadline": func(c *juno.Command) { c.Expires = 0 },
		"gas":         func(c *juno.Command) { c.Gas++ },
		"sender":      func(c *juno.Command) { c.Key, c.Request = keyOperator.Public().ID(), 99 },
		"signers":     func(c *juno.Command) { c.Cosigners = onlyBob(ofThree) },
		"ledger":      func(c *juno.Command) { _ = deal.Of(c).Cosign(keyBob, juno.ClusterID{1}) },
		"numbered":    func(c *juno.Command) { plain.Expires = c.Expires; *c = plain },
	} {
		c := l.sign("alice+bob@900", text)
		alter(&c)
		if got := l.sendSigned(c); got.Code != CodeSignature {
			t.Errorf("%s: %+v", name, got)
		}
	}
	c := l.sign("alice+bob@900", text)
	if got := l.sendSigned(deal.Of(&c).Command); got.Code != juno.CodeExpired {
		t.Errorf("the proposal as a command: %+v", got)
	}
	c.Request = juno.RequestID(c.Expires) + 1
	if got := l.sendSigned(c); got != accepted {
		t.Errorf("the deal under another number: %+v", got)
	}
}

func onlyBob(c juno.Command) []juno.Cosignature {
	return slices.DeleteFunc(c.Cosigners, func(s juno.Cosignature) bool {
		return s.Key != keyBob.Public().ID()
	})
}
