package importer

import (
	"context"
	"slices"
	"strings"
	"testing"

	"juno"
	"juno/internal/test/testenv"
)

// newJointAccount returns a ledger in which two clients can pay from a.
func newJointAccount(t *testing.T, rules uint8) *bench {
	b := newBenchWithRules(t, rules)
	b.do("CreateCurrency USD 2", "CreateAccount b")
	b.do(`(create-account! "a" (keys-any (list `+b.keyOf("ann")+" "+b.keyOf("bank")+")))",
		"AdjustAccount a 100 USD")
	return b
}

// interrupt calls f once, when an import has sent so many commands.
func (b *bench) interrupt(after int, f func()) {
	b.send = func(texts []string, submit func([]string) []juno.Outcome) (all []juno.Outcome) {
		if after >= len(texts) {
			after -= len(texts)
			return submit(texts)
		}
		if after > 0 {
			all = submit(texts[:after])
		}
		b.send = nil
		f()
		return append(all, submit(texts[after:])...)
	}
}

func TestOverlappingImportsWithoutAtomicBatches(t *testing.T) {
	testenv.Slow(t)
	for name, overtake := range map[string]func(*bench){
		"another client": func(b *bench) { b.want(list("memo", "2, 3,"), "as ann", "added") },
		"other columns":  func(b *bench) { b.want(list("id", "2,k 3,l"), "", "added") },
		"the same file":  func(b *bench) { b.want(list("memo", "1, 2, 3,"), "", "added") },
		"an upgrade": func(b *bench) {
			b.upgrade()
			b.want(list("memo", "2, 3,"), "as ann", "added")
		},
	} {
		for _, sent := range []int{0, 2} {
			t.Run(name, func(t *testing.T) {
				t.Parallel()
				b := newJointAccount(t, juno.RulesJournal)
				b.interrupt(sent, func() { overtake(b) })
				b.want(list("memo", "1, 2, 3,"), "", "added")
				b.wantCells(received, "6")
				b.wantCells("SELECT count(DISTINCT log_index) FROM transfers WHERE target = 'b'",
					"3")
			})
		}
	}
}

func TestLeaseOfAKilledImportIsRevoked(t *testing.T) {
	b := newJointAccount(t, juno.RulesJournal)
	var delayed []string
	b.send = func(texts []string, submit func([]string) []juno.Outcome) []juno.Outcome {
		if !strings.Contains(texts[0], "Post") {
			return submit(texts)
		}
		b.send, delayed = nil, texts
		return slices.Repeat([]juno.Outcome{{Err: context.Canceled}}, len(texts))
	}
	b.want(list("memo", "1, 2,"), "", "stopped after 0 of 2")
	b.want(list("memo", "1, 2,"), "as ann", "2 added, 0 known")
	b.submit("bank", delayed, juno.Batch)
	b.wantCells(received, "3")
}

func TestLeasedEntryIsReplayedAndReversedAlone(t *testing.T) {
	b := newJointAccount(t, juno.RulesJournal)
	b.do(`SetScope "ann" "a"`)
	const file = "date,source,target,amount,reference\n2025-03-02,a,b,4,r\n"
	b.want(file, "as ann; payments wallets", "1 added")
	b.want(strings.Replace(file, "4,r", "5,s", 1), "", "1 added")
	group := b.cells("SELECT body FROM commands JOIN journal j USING (log_index) " +
		"WHERE j.reference = 's'")
	post, _, _ := strings.Cut(strings.TrimPrefix(group, "Group { "), ";")
	o := b.submit("bank", []string{post}, juno.Single)[0]
	if !o.Replayed || o.Result.Value != "" {
		t.Errorf("the retry gives %+v", o)
	}
	b.do(`Reverse "s"`)
	b.wantCells("SELECT balance FROM accounts WHERE name = 'b'", "4")
}

func (b *bench) upgrade() {
	key, err := b.Directory().NodeKey()
	if err != nil {
		b.t.Fatal(err)
	}
	change := juno.ModeChange{Rules: juno.RulesAtomic, Nonce: uint64(b.Head().Time)}
	change.Approve(key, b.Directory().Genesis.ID())
	if _, err := b.Propose(b.t.Context(), juno.EntryMode, change.Payload()); err != nil {
		b.t.Fatal(err)
	}
	b.wantCells("SELECT value FROM settings WHERE name = 'rules_version'", "4")
}
