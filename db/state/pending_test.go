package state

import (
	"fmt"
	"maps"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"

	"juno"
	"juno/db/effects"
	"juno/internal/command/journal"
)

// pendingLine executes the lines of a script that are about pending entries.
func (l *ledger) pendingLine(word, rest string) (got, want string) {
	switch args := strings.Fields(rest); word {
	case "wait":
		seconds, _ := strconv.Atoi(rest)
		l.waited += juno.Millis(1000 * seconds)
		return "", ""
	case "held":
		key := journal.AppendPairKey(nil, journal.HeldPrefix, args[0], args[1])
		h, err := journal.ParseHeld(l.view[string(key)])
		return fmt.Sprint(h.Debits, h.Credits, err), args[2] + " " + args[3] + " <nil>"
	}
	var all []string
	for _, st := range l.step() {
		all = append(all, st.Verb.String()+" "+st.Target.Reference)
	}
	return "[" + strings.Join(all, ", ") + "]", "[" + rest + "]"
}

// step applies a noop entry, and returns what its result says that it did.
func (l *ledger) step() []effects.Applied {
	l.t.Helper()
	result := l.apply(juno.EntryNoop, nil)
	if ops := Operations(nil, &result); !slices.EqualFunc(ops, l.fx.Ops, equalOps) {
		l.t.Errorf("step: operations %+v, movements %+v", ops, l.fx.Ops)
	}
	l.checkMovements("step")
	l.checkHeld("step")
	did, err := effects.Due(&result)
	if err != nil {
		l.t.Fatal(err)
	}
	return did
}

// checkHeld checks that the pending sums are those of the open entries, and that no deadline of one
// is before Progress.Due.
func (l *ledger) checkHeld(text string) {
	l.t.Helper()
	due, some := l.progress().Due()
	left := make(map[journal.Side]juno.Amount)
	for _, key := range slices.Sorted(maps.Keys(l.view)) {
		if name, is := strings.CutPrefix(key, journal.HeldPrefix); is {
			account, currency, _ := strings.Cut(name, "\x00")
			h, _ := journal.ParseHeld(l.view[key])
			for _, debit := range []bool{true, false} {
				side := journal.Side{Account: account, Currency: currency, Debit: debit}
				left[side] = add(l.t, left[side], h.Of(debit).Neg())
			}
		}
		p, err := journal.ParsePending(l.view[key])
		if !strings.HasPrefix(key, journal.PendingPrefix) || p.State != journal.StatePending {
			continue
		}
		if err != nil || p.Expires != 0 && (!some && !l.progress().held || p.Expires < due) {
			l.t.Errorf("%s: %q expires at %d, next due is %d, %v", text, key, p.Expires, due, err)
		}
		for _, line := range p.Postings {
			left[line.Side()] = add(l.t, left[line.Side()], line.Amount)
		}
	}
	for side, amount := range left { // order: independent checks
		if amount.Sign() != 0 {
			l.t.Errorf("%s: the open entries of %v exceed its sum by %s", text, side, amount)
		}
	}
}

func (l *ledger) progress() *Progress {
	p, err := ParseProgress(l.view[string(keyProgress)])
	if err != nil {
		l.t.Fatal(err)
	}
	return &p
}

func TestStepsAreBounded(t *testing.T) {
	l := books(t, juno.RulesAtomic)
	l.send("ops", `Group { Open "a" floor none; Open "b" }`)
	var places, voids []string
	for i := range 600 {
		places = append(places,
			fmt.Sprintf(`Post ref "%d" pending for 1 minute debit "a" 1 USD, credit "b" 1 USD`, i))
		if i < 300 {
			voids = append(voids, fmt.Sprintf(`Void "%d"`, i))
		}
	}
	for _, statements := range [][]string{places, voids} {
		if r := l.send("ops", "Group { "+strings.Join(statements, "; ")+" }"); r != accepted {
			t.Fatal(r)
		}
	}
	l.waited = 60_000
	var expired []int
	for _, due := l.progress().Due(); due; _, due = l.progress().Due() {
		expired = append(expired, len(l.step()))
	}
	if want := []int{0, 212, 88}; !slices.Equal(expired, want) {
		t.Errorf("steps expired %v entries, want %v", expired, want)
	}
}

func TestNothingEndsWhileHalted(t *testing.T) {
	l := books(t, juno.RulesAtomic)
	l.send("ops", `Group { Open "a" floor none; Open "b" }`)
	l.send("ops",
		`Post ref "r" pending for 1 second then capture debit "a" 1 USD, credit "b" 1 USD`)
	l.waited = 1000
	for nonce, halted := range []bool{true, false} {
		change := juno.ModeChange{Halted: halted, Nonce: uint64(nonce + 1)}
		l.apply(juno.EntryMode, change.Payload())
		if did := l.step(); len(did) == 0 != halted {
			t.Errorf("halted %t: the step did %v", halted, did)
		}
	}
}

// Under rules version 3 these words begin a memo, as they did in its releases.
func TestLaterVerbsKeepTheirEarlierReading(t *testing.T) {
	const text = `Tag "x##CODE(transfer! "a" "b" "USD" 1) ;"`
	l := books(t, juno.RulesJournal)
	l.send("ops", `Group { Open "a" floor none; Open "b" }`)
	l.must(keyOperator, text)
	l.send("ops", "Group { Do "+journal.Quote(text)+" }")
	if got := l.balance("b", "USD"); got != "2" {
		t.Errorf("paid %s, want 2", got)
	}
}

func TestPendingLimits(t *testing.T) {
	l := books(t, juno.RulesAtomic)
	l.send("ops", `Open "a" floor none`)
	try := func(text string, want juno.Code) {
		t.Helper()
		if r := l.send("ops", text); r.Code != want {
			t.Errorf("%.60s: %s %s, want %q", text, r.Code, r.Message, want)
		}
	}
	var opens, credits []string
	for i := range journal.PendingPostingsMax {
		opens = append(opens, fmt.Sprintf(`Open "b%d"`, i))
		credits = append(credits, fmt.Sprintf(`credit "b%d" 1 USD`, i))
	}
	try("Group { "+strings.Join(opens, "; ")+" }", "")
	try(`Post ref "r" pending debit "a" 256 USD, `+strings.Join(credits, ", "), juno.CodeSize)
	try(`Post ref "r" pending debit "a" 255 USD, `+strings.Join(credits[1:], ", "), "")
	try(`Adjust "r" for 36501 days`, juno.CodeRange)
	try(`Adjust "r" for 36500 days`, "")
	for i := range journal.TagsMax {
		try(fmt.Sprintf(`Tag "r" "k%d" "v"`, i), "")
	}
	try(`Tag "r" "more" "v"`, juno.CodeSize)
	try(`Tag "r" "k0" "other"`, "")
}

func TestCaptureInheritsTheTagsOfNow(t *testing.T) {
	l := books(t, juno.RulesAtomic)
	l.send("ops", `Group { Open "a" floor none; Open "b";
		Post ref "r" tag "a" "1" tag "b" "1" tag "c" "1" pending debit "a" 1 USD, credit "b" 1 USD;
		Tag "r" "a" "2"; Tag "r" "b" "" }`)
	const capture = `Capture "r" tag "d" "3"`
	result := l.send("ops", capture)
	did, err := effects.Executed(capture, &result, verbOf)
	if err != nil || fmt.Sprint(did[0].Entry.Tags) != "[{a 2} {c 1} {d 3}]" {
		t.Errorf("%+v, %v", did, err)
	}
}

func TestAGroupRewritesALargeEntryOnlySoOften(t *testing.T) {
	l := books(t, juno.RulesAtomic)
	l.send("ops", `Group { Open "a" floor none; Open "b" }`)
	l.send("ops", `Post ref "r" memo "`+strings.Repeat("m", 60_000)+
		`" pending debit "a" 9 USD, credit "b" 9 USD`)
	r := l.send("ops", "Group { "+strings.Repeat(`Adjust "r" amount 1 USD; `, 2000)+"}")
	if r.Code != "E-GAS" {
		t.Errorf("%s %s", r.Code, r.Message)
	}
}

func TestOnlyTheContractRefundsItsPayments(t *testing.T) {
	l := books(t, juno.RulesAtomic)
	module, err := os.ReadFile("../../contracts/reversal.hop")
	if err != nil {
		t.Fatal(err)
	}
	const pay = `(reversal.pay! "%s" "a" "b" "lamp" (withdraw! "a" "USD" 10))`
	for _, c := range [][2]string{
		{string(module), ""},
		{`Group { Open "a" floor none; Open "b" floor none }`, ""},
		{`Post ref "p" run ` + fmt.Sprintf(pay, "p"), ""},
		{`Group ref "g" { Do ` + journal.Quote(fmt.Sprintf(pay, "g")) + ` }`, ""},
		{`Reverse "p"`, "E-RESERVED"},
		{`Reverse "p" amount 1 USD`, "E-RESERVED"},
		{`Reverse "g"`, "E-RESERVED"},
		{`(reversal.reverse! "p" "broken" (as-owner "b") (withdraw! "b" "USD" 10))`, ""},
	} {
		if r := l.send("ops", c[0]); string(r.Code) != c[1] {
			t.Errorf("%.60s: %s %s, want %q", c[0], r.Code, r.Message, c[1])
		}
	}
}

func TestOnlyTheContractRefundsItsPaymentsFromBeforeTheUpgrade(t *testing.T) {
	l := books(t, juno.RulesJournal)
	module, err := os.ReadFile("../../contracts/reversal.hop")
	if err != nil {
		t.Fatal(err)
	}
	for _, text := range []string{
		string(module),
		`Group { Open "a" floor none; Open "b" floor none; Open "c" }`,
		`Group { Post ref "beside" debit "a" 1 USD, credit "c" 1 USD; ` +
			`Post ref "p" run (reversal.pay! "p" "a" "b" "lamp" (withdraw! "a" "USD" 10)) }`,
		`Post ref "plain" debit "a" 10 USD, credit "b" 10 USD`,
	} {
		if r := l.send("ops", text); r.Status != juno.StatusOK {
			t.Fatalf("%.60s: %s %s", text, r.Code, r.Message)
		}
	}
	l.upgradeTo(juno.RulesAtomic)
	for _, c := range [][2]string{
		{`Reverse "p"`, "E-RESERVED"},
		{`Reverse "p" amount 1 USD`, "E-RESERVED"},
		{`Reverse "beside"`, ""},
		{`Reverse "plain"`, ""},
		{`(reversal.reverse! "p" "broken" (as-owner "b") (withdraw! "b" "USD" 10))`, ""},
	} {
		if r := l.send("ops", c[0]); string(r.Code) != c[1] {
			t.Errorf("%.60s: %s %s, want %q", c[0], r.Code, r.Message, c[1])
		}
	}
	if l.claiming() {
		t.Error("the upgrade has not ended")
	}
}
