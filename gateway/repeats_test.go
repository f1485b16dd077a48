package gateway

import (
	"strings"
	"testing"

	"juno"
	"juno/datadir"
)

// newSiteBeforeJournal returns a site whose ledger has rules version 2.
func newSiteBeforeJournal(t *testing.T) *site {
	s := newSite(t, Options{})
	d, err := datadir.Create(t.TempDir(), datadir.Options{
		Clients: []string{"alice"}, Rules: juno.RulesJournal - 1,
	})
	if err != nil {
		t.Fatal(err)
	}
	s.open(d.Path)
	for _, text := range []string{
		"CreateCurrency USD 2", "CreateAccount alice", "CreateAccount bob",
		"AdjustAccount alice 100 USD",
	} {
		s.keyed(text, text)
	}
	return s
}

// upgrade raises the rules of the ledger to version 3.
func (s *site) upgrade() {
	t := s.t
	change := juno.ModeChange{Rules: juno.RulesJournal, Nonce: 1}
	key, err := s.ledger.Directory().NodeKey()
	if err != nil {
		t.Fatal(err)
	}
	change.Approve(key, s.ledger.Genesis().ID())
	if _, err := s.ledger.Propose(t.Context(), juno.EntryMode, change.Payload()); err != nil {
		t.Fatal(err)
	}
}

func TestKeysAcrossUpgrade(t *testing.T) {
	s := newSiteBeforeJournal(t)
	s.withTokens()
	before := s.keyed("old", payOne, bearer+"1")
	if before.Status != statusApplied || !strings.Contains(before.Warning, "juno upgrade") {
		t.Errorf("before the upgrade: %+v", before)
	}
	s.wantReplay(before, "old", payOne, bearer+"1")
	s.keyed("old", payOne, bearer+"3")
	s.wantCell("2", bobBalance)

	s.upgrade()

	after := s.keyed("new", payOne, bearer+"1")
	if after.Status != statusApplied || after.Warning != "" {
		t.Errorf("after the upgrade: %+v", after)
	}
	s.wantReplay(before, "old", payOne, bearer+"1")
	if a := s.keyed("old", "CreateAccount c", bearer+"1"); a.Status != "422" {
		t.Errorf("another text: %+v", a)
	}
	s.reopen()
	s.withTokens()
	s.wantReplay(after, "new", payOne, bearer+"1")
	s.wantCell("3", bobBalance)
}
