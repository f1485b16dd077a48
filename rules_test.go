package juno

import (
	"bytes"
	"errors"
	"testing"
)

func TestCommandLanguage(t *testing.T) {
	for text, want := range map[string]Language{
		`Post debit "a" 1 USD`:                        LanguageJournal,
		` Group{ Open "a" }`:                          LanguageJournal,
		`Post memo "##CODEtransfer(a->b, 1 USD)"`:     LanguageJournal,
		"Post run (f ; ##CODEtransfer(a->b, 1 USD\n)": LanguageJournal,
		`Post office##CODEtransfer(a->b, 1 USD)`:      LanguageHoplite,
		`Post "x##CODEtransfer("a b"->c, 1 USD)`:      LanguageHoplite,
		`Post "x##CODEtransfer("a\"b"->c, 1 USD)`:     LanguageHoplite,
		`Open; closed##CODEtransfer(a->b, 1 USD)`:     LanguageHoplite,
		`(March) rent##CODEtransfer(a->b, 1 USD)`:     LanguageHoplite,
		`(f) ; ##CODEtransfer(a->b, 1 USD)`:           LanguageHopper,
		`(f "##CODE")`:                                LanguageHopper,
		`Posted`:                                      LanguageHopper,
		`CreateAccount Post`:                          LanguageAdmin,
	} {
		if got := CommandLanguage(text); got != want {
			t.Errorf("%s: language %d, want %d", text, got, want)
		}
	}
}

func upgradeGenesis(admins int) (g *Genesis, node, admin PrivateKey) {
	node, admin = NewPrivateKey([SeedBytes]byte{1}), NewPrivateKey([SeedBytes]byte{2})
	return &Genesis{Nonce: Hash{31: 7}, Contracts: RulesJournal, Config: EpochConfig{
		Voters: []Member{{ID: 1, Public: node.Public()}}, FirstLeader: 1, CheckpointEvery: 1,
		Admins: []Admin{{Name: "a", Public: admin.Public()}}, AdminThreshold: admins,
	}}, node, admin
}

// The rules version is in the nonce, so the encoding is one that clients of ddd072e accept.
func TestGenesisWithRules(t *testing.T) {
	g, _, _ := upgradeGenesis(1)
	for _, g.Contracts = range []uint8{RulesJournal, RulesJournal + 1} {
		b := AppendGenesis(nil, g)
		if b[0] != 2 || b[len(b)-1] != 2 || !bytes.Contains(b,
			append([]byte("juno1/rules"), g.Contracts)) {
			t.Errorf("bytes %x", b)
		}
		back, err := ParseGenesis(b)
		if err != nil || back.Contracts != g.Contracts || back.ID() != g.ID() {
			t.Fatalf("read back: %+v, %v", back, err)
		}
		if back.Contracts = ContractsVersion; back.Check() == nil {
			t.Error("a genesis that would be read back with other rules passes")
		}
		b[len(b)-1] = g.Contracts
		if _, err := ParseGenesis(b); err == nil {
			t.Error("a second encoding of the rules version passes")
		}
	}
}

func TestUpgradeApprovals(t *testing.T) {
	for _, row := range []struct {
		name          string
		admins        int
		rules         uint8
		node, admin   bool
		approved, bad bool
	}{
		{name: "administrator", admins: 1, rules: RulesJournal, admin: true, approved: true},
		{name: "node in place of an administrator", admins: 1, rules: RulesJournal, node: true},
		{name: "node without administrators", rules: RulesJournal, node: true, approved: true},
		{name: "nobody", rules: RulesJournal},
		{name: "a stranger", rules: RulesJournal, admin: true},
		{name: "a stranger too", rules: RulesJournal, node: true, admin: true},
		{name: "a resume by the node", node: true},
		{name: "unknown rules", admins: 1, rules: RulesVersion() + 1, admin: true, bad: true},
	} {
		g, node, admin := upgradeGenesis(row.admins)
		m := &ModeChange{Rules: row.rules, Nonce: 1}
		if row.node {
			m.Approve(node, g.ID())
		}
		if row.admin {
			m.Approve(admin, g.ID())
		}
		m, err := ParseModeChange(m.Payload())
		if err != nil || m.Rules != row.rules {
			t.Fatalf("%s: read back %+v, %v", row.name, m, err)
		}
		err = m.Verify(&g.Config, g.ID(), 0)
		if (err == nil) != row.approved || !row.approved &&
			errors.Is(err, ErrNotApproved) == row.bad {
			t.Errorf("%s: %v", row.name, err)
		}
		if m.Reason = "changed"; m.Verify(&g.Config, g.ID(), 0) == nil {
			t.Errorf("%s: passes with another body", row.name)
		}
	}
}
