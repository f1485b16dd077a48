package state

import (
	"strings"
	"testing"

	"juno"
)

func TestRoleAdminIsNamedOnlyWhereItHelps(t *testing.T) {
	l := books(t, juno.RulesControls)
	l.send("ops", `Group { Open "shop"; Open "bob" owner "bob" }`)
	for signer, text := range map[string]string{
		"ops":   `Post plain debit "bob" 1 USD, credit "shop" 1 USD`,
		"alice": `CloseBooks plain 2023-01-01`,
		"bob":   `Group plain { Do "AdjustAccount bob 1 USD" }`,
	} {
		r := l.send(signer, text)
		if r.Code != juno.CodeAuth || strings.Contains(r.Message, "admin") {
			t.Errorf("%s> %s: %+v", signer, text, r)
		}
	}
}

func TestClientGetsItsLimitsWithItsKey(t *testing.T) {
	enrol := func(l *ledger, limits juno.ClientLimits) {
		t.Helper()
		o := byRequest("carol", juno.RoleClient, keyCarol)
		if err := o.Limit(limits); err != nil {
			t.Fatal(err)
		}
		if r := l.apply(juno.EntryKeyOp, l.sent(o, keyOperator)); r != accepted {
			t.Fatal(r)
		}
	}
	l := books(t, juno.RulesControls)
	enrol(l, juno.ClientLimits{Scope: []string{"carol"}})
	if r := l.send("carol", `Open "other"`); r.Code != juno.CodeAuth {
		t.Errorf("outside the scope: %+v", r)
	}
	if r := l.send("carol", `Open "carol:x"`); r != accepted {
		t.Errorf("inside the scope: %+v", r)
	}
	l = books(t, juno.RulesControls)
	enrol(l, juno.ClientLimits{Quota: new(uint64(0))})
	if r := l.send("carol", `Open "carol:x"`); r.Code != juno.CodeQuota {
		t.Errorf("with a quota of zero: %+v", r)
	}
}

func TestLimitsThatCannotHoldStayOutOfTheLog(t *testing.T) {
	for _, test := range []struct {
		rules        uint8
		open         bool
		prefix, want string
	}{
		{juno.RulesControls, false, "carol", ""},
		{juno.RulesShares, false, "carol", "juno upgrade"},
		{juno.RulesControls, true, "carol", "open ledger"},
		{juno.RulesControls, false, "carol:", "a prefix is a name"},
	} {
		g := testGenesis(test.open)
		g.Contracts = test.rules
		l := newLedgerOf(t, g)
		o := byRequest("carol", juno.RoleClient, keyCarol)
		if err := o.Limit(juno.ClientLimits{Scope: []string{test.prefix}}); err != nil {
			t.Fatal(err)
		}
		fresh, _ := NewPrefix(g)
		loaded, _ := LoadPrefix(l.view)
		for _, p := range []*Prefix{fresh, loaded} {
			e := juno.Entry{Index: 1, Type: juno.EntryKeyOp, Payload: l.sent(o, keyOperator)}
			err := p.keyOp(&e, &undo{})
			if (err == nil) != (test.want == "") ||
				err != nil && !strings.Contains(err.Error(), test.want) {
				t.Errorf("%+v: %v", test, err)
			}
		}
	}
}
