package cometbft

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"testing"

	"juno"
	"juno/contracts"
	"juno/internal/node"
)

var (
	seed    = flag.Uint64("seed", 1, "of what is said, and when")
	streams = flag.Int("streams", 1000, "streams of commands that both engines execute")
)

// speaker submits commands of all kinds at random; many of them are refused.
type speaker struct {
	t       testing.TB
	random  *rand.Rand
	clients []*node.Client
	said    int
	refused int
}

func newSpeaker(t testing.TB, l *node.Ledger, random *rand.Rand) *speaker {
	t.Helper()
	s := &speaker{t: t, random: random}
	for _, name := range []string{"bank", "alice", "bob"} {
		c, err := l.Client(name)
		if err != nil {
			t.Fatal(err)
		}
		s.clients = append(s.clients, c)
	}
	begin := []string{"CreateCurrency EUR 2"}
	for _, name := range accounts[:3] {
		begin = append(begin, "CreateAccount "+name, "AdjustAccount "+name+" 5000%1")
	}
	for _, name := range []string{"hold", "escrow"} {
		text, err := contracts.Text(name)
		if err != nil {
			t.Fatal(err)
		}
		begin = append(begin, text)
	}
	s.submit(s.clients[0], begin, juno.Single)
	if s.refused > 0 {
		t.Fatal("the contracts are not deployed")
	}
	return s
}

// accounts are few, so that they get into each other's way.
var accounts = []string{"a", "b", "c", "alice", "bob", "nobody"}

func (s *speaker) account() string { return accounts[s.random.IntN(len(accounts))] }

// say submits a command, a batch of them, or a change of keys.
func (s *speaker) say() {
	client := s.clients[s.random.IntN(len(s.clients))]
	if s.random.IntN(300) == 0 {
		if _, err := client.Rotate(s.t.Context()); err != nil {
			s.t.Fatal(err)
		}
		return
	}
	if s.random.IntN(4) > 0 {
		client = s.clients[0] // most accounts are the bank's
	}
	texts, mode := []string{s.text()}, juno.Single
	if s.random.IntN(5) == 0 {
		mode = juno.Batch
		for range s.random.IntN(6) {
			texts = append(texts, s.text())
		}
	}
	s.submit(client, texts, mode)
}

func (s *speaker) submit(client *node.Client, texts []string, mode juno.Mode) {
	s.t.Helper()
	outcomes, err := client.SubmitEach(s.t.Context(), texts, mode, nil)
	if err != nil {
		s.t.Fatal(err)
	}
	for i := range outcomes {
		if outcomes[i].Err != nil {
			s.t.Fatalf("%q: %v", texts[i], outcomes[i].Err)
		}
		s.said++
		if outcomes[i].Result.Status == juno.StatusRefused {
			s.refused++
		}
	}
}

func (s *speaker) text() string {
	amount, id := 1+s.random.IntN(60), s.random.IntN(40)
	switch s.random.IntN(16) {
	case 0:
		return "CreateAccount " + s.account()
	case 1, 2:
		return fmt.Sprintf("AdjustAccount %s %d%%1", s.account(), 10*amount)
	case 3:
		return fmt.Sprintf("AdjustAccount %s %d.50 EUR", s.account(), amount)
	case 4:
		return "ObserveAccount " + s.account()
	case 5:
		return fmt.Sprintf("transfer(%s->%s->%s, %d%%3)", s.account(), s.account(), s.account(),
			amount)
	case 6:
		return fmt.Sprintf(`(do (transfer! %q %q "XXX" %d) (transfer! %q %q "XXX" 1/7))`,
			s.account(), s.account(), amount, s.account(), s.account())
	case 7, 8:
		return fmt.Sprintf(`(hold.place! "h%d" %q %q @2099-01-01 (withdraw! %q "XXX" %d))`, id,
			s.account(), s.account(), s.account(), amount)
	case 9:
		return fmt.Sprintf(`(hold.capture! "h%d" %d (as-owner %q))`, id, amount, s.account())
	case 11, 12:
		return fmt.Sprintf(`Post ref "r%d" date 2026-01-31 debit %q 5 XXX, credit %q 5 XXX`, id,
			s.account(), s.account())
	case 13:
		return fmt.Sprintf(`Reverse "r%d"`, id)
	case 14:
		return fmt.Sprintf(`Group { Open "a:%d" floor none; `+
			`Post run (transfer! "a:%[1]d" %q "XXX" 1) }`, id, s.account())
	case 10:
		return fmt.Sprintf("DATA##CODEtransfer(%s->%s, %d%%1)", s.account(), s.account(), amount)
	}
	return fmt.Sprintf("transfer(%s->%s, %d%%1)", s.account(), s.account(), amount)
}
