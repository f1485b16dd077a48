package state

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"juno"
	"juno/db/hopper"
	"juno/internal/command/cost"
	"juno/internal/test/testenv"
)

const keeper = `(module k always (defrecord R (v Text)) (deftable t R)
  (defun long ((n Nat)) Text (fold (lambda (s i) (concat s s)) "0123456" (range 0 n)))
  (defpub set! ((key Text) (v Text)) Unit (put! t key (new R (v v))))
  (defpub fill! ((rows Nat) (n Nat)) Unit
    (let ((v (long n))) (fold (lambda (u i) (set! (to-text i) v)) unit (range 0 rows))))
  (defpub again! ((times Nat) (n Nat)) Unit
    (let ((v (long n))) (fold (lambda (u i) (set! "again" v)) unit (range 0 times))))
  (defpub drop! ((rows Nat)) Unit
    (fold (lambda (u i) (delete! t (to-text i))) unit (range 0 rows)))
  (defpub tell! ((times Nat) (n Nat)) Unit
    (let ((v (long n))) (fold (lambda (u i) (emit! "told" v)) unit (range 0 times))))
  (defpub value () Text (long 13)))`

// keeperLedger has the module k, with four rows of 56 KiB.
func keeperLedger(t *testing.T, rules uint8) *ledger {
	l := books(t, rules)
	for _, text := range []string{keeper, "(k.fill! 4 13)", `Open "a"`, `Open "b"`} {
		if r, _ := l.keep(text, hopper.GasMax); r.Status != juno.StatusOK {
			t.Fatalf("%.40s: %+v", text, r)
		}
	}
	return l
}

// keep executes a text of alice, and returns its result and the bytes that a store would keep.
func (l *ledger) keep(text string, gas uint64) (juno.Result, int) {
	c := l.command(keyAlice, text)
	c.Language, c.Gas = juno.CommandLanguage(text), gas
	c.Sign(keyAlice, l.genesis.ID())
	r := l.apply(juno.EntryCommand, c.Payload())
	return r, l.stored(&r)
}

// stored returns the bytes that a store would keep of the newest entry.
func (l *ledger) stored(r *juno.Result) int {
	bytes := len(r.Value) + len(r.Program)
	for _, w := range l.fx.Writes {
		if !KindOf(w.Key).Session() {
			bytes += len(w.Key) + len(w.After)
		}
	}
	return bytes
}

func TestGasCoversWhatProgramsKeep(t *testing.T) {
	for _, text := range []string{
		"(k.fill! 4 13)", "(k.fill! 4 0)", "(k.drop! 4)", "(k.again! 8 13)", "(k.tell! 8 13)",
		`Group { Do "(k.fill! 4 13)" }`, `Group { Do "(k.again! 1 0)"; Do "(k.again! 4 13)" }`,
		`Group { Do "(k.fill! 1 13)"; Do "(k.fill! 1 13)" }`,
	} {
		before, _ := keeperLedger(t, juno.RulesJournal).keep(text, 0)
		if before.Status != juno.StatusOK {
			t.Errorf("%s under the rules before: %s", text, before.Message)
		}
		l := keeperLedger(t, juno.RulesAtomic)
		if r, bytes := l.keep(text, 0); r.Code != hopper.CodeGas || bytes != 0 {
			t.Errorf("%s with the default gas: code %q, %d bytes kept", text, r.Code, bytes)
		}
		r, bytes := l.keep(text, hopper.GasMax)
		if r.Status != juno.StatusOK || bytes > 2*int(r.Gas)+4*len(text) {
			t.Errorf("%s: code %q, %d bytes kept for %d gas", text, r.Code, bytes, r.Gas)
		}
	}
}

func TestGasOfKeptBytesIsExact(t *testing.T) {
	for _, text := range []string{"(k.fill! 2 13)", "(k.value)"} {
		l := keeperLedger(t, juno.RulesAtomic)
		r, bytes := l.keep(text, hopper.GasMax)
		need := uint64(bytes-4*len(text)+1) / 2
		if r.Gas != need {
			t.Errorf("%s: %d gas for %d bytes, want %d", text, r.Gas, bytes, need)
		}
		if r, _ := l.keep(text, need); r.Status != juno.StatusOK {
			t.Errorf("%s with %d gas: %s", text, need, r.Message)
		}
		r, _ = l.keep(text, need-1)
		if r.Code != hopper.CodeGas || !strings.Contains(r.Message, fmt.Sprint("needs ", need)) {
			t.Errorf("%s with %d gas: %q", text, need-1, r.Message)
		}
	}
}

func TestOrdinaryProgramsPayNothingForStorage(t *testing.T) {
	before, now := keeperLedger(t, juno.RulesJournal), keeperLedger(t, juno.RulesAtomic)
	for _, l := range []*ledger{before, now} {
		l.send("ops", `(deposit! "a" (mint! "USD" 1000))`)
	}
	document := fmt.Sprintf(`(k.set! "d" "%s")`, strings.Repeat("x", 60_000))
	for _, text := range []string{
		`(transfer! "a" "b" "USD" 1)`, `(create-account! "c" always)`, `(k.set! "e" "a text")`,
		`(fold (lambda (u i) (transfer! "a" "b" "USD" 1)) unit (range 0 250))`,
		`(k.again! 1 4)`, document, document,
	} {
		want, _ := before.keep(text, 0)
		got, _ := now.keep(text, 0)
		if got.Status != juno.StatusOK || got.Gas > want.Gas+want.Gas/5 {
			t.Errorf("%.40s: %d gas, want about %d; %s", text, got.Gas, want.Gas, got.Message)
		}
	}
}

// TestOverwritingStopsAtTheSizeOfEffects counts by gas how many old rows a program has loaded.
func TestOverwritingStopsAtTheSizeOfEffects(t *testing.T) {
	l := keeperLedger(t, juno.RulesAtomic)
	for i := range 30 {
		l.keep(fmt.Sprintf(`(k.set! "%d" "%s")`, i, strings.Repeat("x", 60_000)), 0)
	}
	some, _ := l.keep("(k.fill! 14 0)", hopper.GasMax)
	all, _ := l.keep("(k.fill! 30 0)", hopper.GasMax)
	if all.Code != hopper.CodeWrites || all.Gas > some.Gas+50 {
		t.Errorf("30 rows: code %q after %d gas, and 14 after %d", all.Code, all.Gas, some.Gas)
	}
	if r, _ := l.keep("(k.fill! 13 0)", hopper.GasMax); r.Status != juno.StatusOK {
		t.Errorf("13 rows: %s", r.Message)
	}
}

// manyPostings is an entry whose reversal keeps much more than the text of that reversal.
func manyPostings(reference int) string {
	return fmt.Sprintf(`Post ref "r%d" `, reference) +
		strings.Repeat(`debit "a" 0 USD, credit "`+strings.Repeat("n", 250)+`" 0 USD, `, 200) +
		`debit "a" 0 USD`
}

func TestBudgetBoundsWhatABatchKeeps(t *testing.T) {
	l := keeperLedger(t, juno.RulesAtomic)
	l.keep(`Open "`+strings.Repeat("n", 250)+`"`, 0)
	var reversals []string
	for i := range 60 {
		if r, _ := l.keep(manyPostings(i), 0); r.Status != juno.StatusOK {
			t.Fatal(r.Message)
		}
		reversals = append(reversals, fmt.Sprintf(`Reverse "r%d"`, i))
	}
	for _, texts := range [][]string{reversals, slices.Repeat([]string{"(k.again! 1 12)"}, 100)} {
		commands := make([]juno.Command, len(texts))
		for i, text := range texts {
			commands[i] = l.command(keyAlice, text)
			commands[i].Language = juno.CommandLanguage(text)
		}
		head, payloads := juno.SignBatch(keyAlice, l.genesis.ID(), commands[0].Request, commands)
		l.apply(juno.EntryBatchHead, head.Payload())
		all, last := 0, 0
		for _, p := range payloads {
			if r := l.apply(juno.EntryCommand, p); r.Status == juno.StatusOK {
				last = l.stored(&r)
				all += last
			}
		}
		if all == 0 || all-last > 2*cost.Budget {
			t.Errorf("a batch of %s keeps %d bytes", texts[0], all)
		}
	}
}

func TestGroupKeepsAtMostFourMegabytes(t *testing.T) {
	testenv.Slow(t)
	l := keeperLedger(t, juno.RulesAtomic)
	const entries = 130
	var tags strings.Builder
	for key := range 31 {
		fmt.Fprintf(&tags, `Tag "r%%[1]d" "k%d" "%s"; `, key, strings.Repeat("v", 1024))
	}
	var short []string
	for i := range entries {
		l.keep(fmt.Sprintf(`Post ref "r%d" debit "a" 0 USD, credit "b" 0 USD`, i), 0)
		if r, _ := l.keep("Group { "+fmt.Sprintf(tags.String(), i)+"}", 0); r.Code != "" {
			t.Fatal(r.Message)
		}
		short = append(short, fmt.Sprintf(`Tag "r%d" "last" "x";`, i))
	}
	group := func(n int) string { return "Group {" + strings.Join(short[:n], " ") + "}" }
	if r, bytes := l.keep(group(entries), 0); r.Code != hopper.CodeGas || bytes != 0 {
		t.Errorf("%d tags: code %q, %d bytes kept", entries, r.Code, bytes)
	}
	if r, bytes := l.keep(group(entries-10), 0); r.Code != "" || bytes < 3_800_000 {
		t.Errorf("%d tags: code %q, %d bytes kept", entries-10, r.Code, bytes)
	}
}
