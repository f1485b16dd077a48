package state

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"juno"
	"juno/contracts"
	"juno/internal/command/journal"
)

// contractBooks returns a ledger that was upgraded after its contracts were deployed. Alice pays
// "shop" of bob, and the plan "cut" gives a tenth to "tax".
func contractBooks(t *testing.T, upgrade bool) *ledger {
	l := books(t, juno.RulesJournal)
	for _, name := range []string{"hold", "fees", "auction"} {
		text, _ := contracts.Text(name)
		l.must(keyOperator, text)
	}
	l.script(`ops> Group { Open "bank" floor none; Open "alice" owner "alice"; Open "tax" }`,
		`ops> Open "shop" owner "bob"`,
		`ops> Post debit "bank" 1000 USD, credit "alice" 1000 USD`,
		`bob> (fees.plan! "cut" "shop" (list (tuple "tax" 0.1)))`)
	change := juno.ModeChange{Rules: juno.RulesAtomic, Nonce: 1}
	if upgrade && l.apply(juno.EntryMode, change.Payload()) != accepted {
		t.Fatal("the upgrade was refused")
	}
	return l
}

// script runs lines as TestJournalScripts does.
func (l *ledger) script(lines ...string) {
	l.t.Helper()
	for _, line := range lines {
		if got, want := l.scriptLine(line); !matches(got, want) {
			l.t.Errorf("%s\n got %s\nwant %s", line, got, want)
		}
	}
}

func (l *ledger) wantOutcome(signer, text, value, message string) {
	l.t.Helper()
	r := l.send(signer, text)
	if first, ok := journal.Replayed(&r); ok {
		r = first.Result
	}
	if r.Status != juno.StatusOK || r.Value != value || r.Message != message {
		l.t.Errorf("%s: %s %q, %q; want %q, %q", text, r.Code, r.Value, r.Message, value, message)
	}
}

const (
	payShop    = `(fees.pay! "cut" (withdraw! "alice" "USD" 10))`
	shopNotice = `unclaimed: 9 USD for "shop" in "v:fees/~unclaimed"`
)

func TestUnclaimedByTheTermsOfAnAccount(t *testing.T) {
	const pending = `Post ref "p" pending debit "bank" 5 USD, credit "shop" 5 USD`
	for terms, want := range map[string]string{
		"status frozen": shopNotice, "status closed": shopNotice, "status blocked": "",
		"currencies EUR": shopNotice, "currencies USD": "", "ceiling 8 USD": shopNotice,
		"ceiling 13 USD; " + pending: shopNotice, "ceiling 14 USD; " + pending: "",
	} {
		l := contractBooks(t, true)
		l.script(`ops> Group { SetAccount "shop" ` + terms + " }")
		l.wantOutcome("alice", payShop, want, "")
		if want == "" {
			l.script("holds shop USD 9")
		} else {
			l.script("holds v:fees/~unclaimed USD 9")
		}
	}
}

func TestUnclaimedInEverySpelling(t *testing.T) {
	l := contractBooks(t, true)
	l.script(`ops> SetAccount "shop" status frozen`)
	do := "Do " + journal.Quote(payShop)
	valued := "(do " + payShop + " 7)"
	for _, c := range []struct{ text, value, message string }{
		{payShop, shopNotice, ""},
		{`Post ref "a" run ` + payShop, shopNotice, ""},
		{`Group key "b" { ` + do + " }", shopNotice, ""},
		{`Group ref "c" { Post debit "alice" 0 USD; ` + do + " }", "2\t" + shopNotice + "\n", ""},
		{valued, "7", shopNotice},
		{`Post ref "d" run ` + valued, "7", shopNotice},
		{`Group key "e" { Do ` + journal.Quote(valued) + " }", "7", shopNotice},
	} {
		for range 2 { // with a reference or a key, the second is a replay
			l.wantOutcome("alice", c.text, c.value, c.message)
		}
		r := juno.Result{Status: juno.StatusOK, Value: c.value, Message: c.message}
		if got := journal.Notices(&r); !slices.Equal(got, []string{shopNotice}) {
			t.Errorf("%s: notices %q", c.text, got)
		}
	}
	l.script(`ops> SetAccount "shop" status open`, "holds v:fees/~unclaimed USD 81")
	l.wantOutcome("bob", `(fees.claim! "shop" "USD" 81)`, "", "")
}

func TestUnclaimedShares(t *testing.T) {
	const capture = `(hold.capture! "h" 3 (as-owner "shop"))`
	for _, c := range []struct {
		upgrade     bool
		scope, want string
	}{
		{false, "none", ""},
		{true, "none", `unclaimed: 5 USD for "alice" in "v:hold/~unclaimed"; ` +
			`3 USD for "shop" in "v:hold/~unclaimed"`},
		{true, `"shop" "v:hold"`, `unclaimed: 3 USD for "shop" in "v:hold/~unclaimed"; ` +
			`5 USD in "v:hold/~unclaimed"`},
	} {
		l := contractBooks(t, c.upgrade)
		l.script(`alice> (hold.place! "h" "alice" "shop" @2099-01-01 (withdraw! "alice" "USD" 8))`,
			`ops> Group { SetAccount "alice" status frozen; SetAccount "shop" status frozen }`,
			`ops> SetScope "bob" `+c.scope)
		l.wantOutcome("bob", capture, c.want, "")
	}
}

func TestUnclaimedNoticesAreBounded(t *testing.T) {
	l := contractBooks(t, true)
	var shares, freeze []string
	for i := range unclaimedListedMax + 2 {
		name := fmt.Sprint(strings.Repeat("x", 200), i)
		l.script(fmt.Sprintf("ops> Open %q", name))
		shares = append(shares, fmt.Sprintf("(tuple %q 0.01)", name))
		freeze = append(freeze, fmt.Sprintf("ops> SetAccount %q status frozen", name))
	}
	l.script(`bob> (fees.plan! "many" "shop" (list ` + strings.Join(shares, " ") + "))")
	l.script(freeze...)
	do := "Do " + journal.Quote(`(fees.pay! "many" (withdraw! "alice" "USD" 1))`) + "; "
	r := l.send("alice", "Group { "+strings.Repeat(do, 8)+"}")
	all := journal.Notices(&r)
	if len(all) != 8 || !strings.HasSuffix(all[0], "; and 2 more") || all[7] != journal.Unclaimed {
		t.Errorf("%s %s: notices %q", r.Code, r.Message, all)
	}
}

// The sums of an account outside the scope count the same in a quota, whatever others posted.
func TestFutureSumsTellNothingOutsideTheScope(t *testing.T) {
	used := func(others string) uint64 {
		l := contractBooks(t, true)
		l.script(`ops> Post date `+others+` debit "bank" 123456789 USD, credit "tax" 123456789 USD`,
			`ops> Group { SetScope "alice" "alice"; SetQuota "alice" 1 MiB }`,
			`alice> Post date 2030-01-01 debit "alice" 1 USD, credit "tax" 1 USD`)
		q, _, err := readQuota(l.view, appendQuotaKey(nil, "alice"))
		if err != nil {
			t.Fatal(err)
		}
		return q.Used
	}
	if a, b := used("2030-01-01"), used("2030-01-02"); a != b {
		t.Errorf("the same command used %d and %d bytes", a, b)
	}
}
