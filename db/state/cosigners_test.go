package state

import (
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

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

// Commands and deals have none, one or several cosigners, whose keys may end before they are sent.
func TestEveryCosignerMustBeValid(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		l := books(t, juno.RulesParties)
		l.send("ops", `Group { Open "a" floor none; Open "b" }`)
		l.protectionStep("enrol", "carol")
		names := rapid.Permutation([]string{"alice", "bob", "carol"}).Draw(t, "clients")
		cosigners := names[:rapid.IntRange(0, len(names)).Draw(t, "cosigners")]
		signers := strings.Join(append([]string{"ops"}, cosigners...), "+")
		if len(cosigners) > 0 && rapid.Bool().Draw(t, "deal") {
			signers += "@900"
		}
		var want juno.Code
		for i, name := range names {
			fate := rapid.SampledFrom([]string{"kept", "kept", "revoked", "rotated"}).Draw(t, name)
			if fate == "kept" {
				continue
			}
			key, fresh := signersByName[name], juno.NewPrivateKey(seed(byte(70+i)))
			o := revocation(name, key)
			if fate == "revoked" {
				o.Request = l.command(keyOperator, "").Request
				o.Sign(keyOperator, nil, l.genesis.ID())
			} else {
				o.Action, o.Request = juno.KeyRotate, l.command(key, "").Request
				o.Sign(key, &fresh, l.genesis.ID())
			}
			if got := l.apply(juno.EntryKeyOp, o.Payload()); got.Status != juno.StatusOK {
				t.Fatalf("the key of %s is not %s: %+v", name, fate, got)
			}
			if i < len(cosigners) {
				want = juno.CodeKey
			}
		}
		got := l.send(signers, `Post ref "d" debit "a" 7 USD, credit "b" 7 USD`)
		if got.Code != want {
			t.Fatalf("signed by %s: %+v, want code %q", signers, got, want)
		}
	})
}
