package state

import (
	"fmt"
	"maps"
	"strings"
	"testing"

	"juno"
)

// largeBooks returns a ledger whose accounts take three steps to read. The last of them refers to
// the undefined guard "board" under earlier rules.
func largeBooks(t *testing.T, rules uint8) *ledger {
	l := books(t, rules)
	for i := range 2*stepElements + 10 {
		l.must(keyAlice, fmt.Sprintf("CreateAccount n%05d", i))
	}
	if rules < juno.RulesJournal {
		l.send("alice",
			`(create-account! "zoe" (any-of (client-guard "alice") (guard-ref "board")))`)
	}
	return l
}

func (l *ledger) upgradeTo(rules uint8) {
	l.t.Helper()
	change := juno.ModeChange{Rules: rules, Nonce: uint64(l.last)}
	if r := l.apply(juno.EntryMode, change.Payload()); r != accepted {
		l.t.Fatalf("upgrade: %+v", r)
	}
}

func (l *ledger) claiming() bool {
	p, err := ParseProgress(l.view[string(keyProgress)])
	if err != nil {
		l.t.Fatal(err)
	}
	return p.claiming
}

func (l *ledger) claims() memory {
	all := maps.Clone(l.view)
	maps.DeleteFunc(all, func(key string, _ []byte) bool {
		return Kind(key[0]) != kindClaim || key == string(keyUpgrade)
	})
	return all
}

// The steps make the claims that the upgrade to version 3 makes at once.
func TestUpgradeInSteps(t *testing.T) {
	l, atOnce := largeBooks(t, juno.ContractsVersion), largeBooks(t, juno.ContractsVersion)
	atOnce.upgradeTo(juno.RulesJournal)
	l.upgradeTo(juno.RulesAtomic)
	steps := 1
	for i := 0; l.claiming() && i < 5*stepMillis; i++ {
		if len(l.fx.Writes) > stepElements+10 {
			t.Fatalf("entry %d has %d writes", l.last, len(l.fx.Writes))
		}
		l.must(keyOperator, "AdjustAccount n00000 1 USD")
		if len(l.fx.Writes) > 10 {
			steps++
		}
	}
	got, want := l.claims(), atOnce.claims()
	if steps != 3 || l.claiming() || fmt.Sprint(got) != fmt.Sprint(want) {
		t.Fatalf("%d steps made %d claims; want 3 and %d", steps, len(got), len(want))
	}
	for text, want := range map[string]juno.Code{ // order: independent checks
		`Open "z\u{43e}e"`: juno.CodeName, `(define-guard! "board" always)`: juno.CodeAuth,
	} {
		if r := l.send("bob", text); r.Code != want {
			t.Errorf("%s: %+v, want %s", text, r, want)
		}
	}
}

// A command may claim a name in the entry whose step reads its double.
func TestStepBesideANewAccount(t *testing.T) {
	l := largeBooks(t, juno.ContractsVersion)
	l.upgradeTo(juno.RulesAtomic)
	for (l.genesis.Created+juno.Millis(l.last+1))%stepMillis != 0 {
		l.apply(juno.EntryNoop, nil)
	}
	l.must(keyAlice, "CreateAccount nO1500") // memory.put fails on a key that is written twice
	if len(l.fx.Writes) < stepElements {
		t.Errorf("%d writes: the entry took no step", len(l.fx.Writes))
	}
}

// No step falls into a batch, or beside a refusal.
func TestEntriesWithoutAStep(t *testing.T) {
	const due = stepMillis
	for name, c := range map[string]struct {
		before, after Progress
		kind          juno.EntryType
		writes        int
		want          bool
	}{ // order: independent checks
		"command":     {kind: juno.EntryCommand, writes: 1, want: true},
		"too soon":    {before: Progress{Time: due}, kind: juno.EntryCommand, writes: 1},
		"refusal":     {kind: juno.EntryCommand},
		"head":        {kind: juno.EntryBatchHead, want: true},
		"atomic head": {after: Progress{atomic: true}, kind: juno.EntryBatchHead},
		"member":      {before: Progress{BatchLeft: 1}, kind: juno.EntryCommand, writes: 1},
		"mode":        {before: Progress{Time: due}, kind: juno.EntryMode, want: true},
	} {
		c.after.claiming = true
		r := run{
			entry: &juno.Entry{Type: c.kind, Time: due}, progress: c.after,
			fx: &Effects{Writes: make([]Write, c.writes)},
		}
		if got := r.stepDue(&c.before); got != c.want {
			t.Errorf("%s: %t, want %t", name, got, c.want)
		}
	}
}

func TestUpgradeFromJournalRulesReadsNothing(t *testing.T) {
	l := largeBooks(t, juno.RulesJournal)
	const post = `Post id "p" debit "n00000" 0 USD, credit "n00001" 0 USD`
	if r := l.send("alice", post); r.Code != juno.CodeSyntax {
		t.Errorf("before: %+v", r)
	}
	l.upgradeTo(juno.RulesAtomic)
	for _, w := range l.fx.Writes {
		if !strings.Contains("mpx", string(w.Key[:1])) && string(w.Key) != string(keyRaised) {
			t.Errorf("the upgrade wrote %q", w.Key)
		}
	}
	l.upgradeTo(juno.RulesJournal) // which does not lower them
	if r := l.send("alice", post); r.Status != juno.StatusOK || l.claiming() {
		t.Errorf("after: %+v, claiming: %t", r, l.claiming())
	}
}
