package state

import (
	"cmp"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"juno"
	"juno/db/effects"
	"juno/db/hopper"
	"juno/internal/command/deal"
	"juno/internal/command/journal"
	"juno/internal/test/testenv"
)

// books returns a ledger of a rules version, with USD and EUR. Its day is 2023-11-14.
func books(t tester, rules uint8) *ledger {
	g := testGenesis(false)
	g.Contracts = rules
	l := newLedgerOf(t, g)
	l.must(keyOperator, "CreateCurrency USD 2")
	l.must(keyOperator, "CreateCurrency EUR 2")
	return l
}

var signersByName = map[string]juno.PrivateKey{
	"alice": keyAlice, "bob": keyBob, "ops": keyOperator,
	"carol": keyCarol, "carol2": keyCarol2, "aIice": juno.NewPrivateKey(seed(63)),
}

// send executes a text as a current client signs it, and checks what holds for every command.
// signers are names with + between them; the first is the sender.
// After them, @N makes it a deal whose deadline is N seconds after the genesis.
func (l *ledger) send(signers, text string) juno.Result {
	l.t.Helper()
	return l.sendSigned(l.sign(signers, text))
}

func (l *ledger) sign(signers, text string) juno.Command {
	l.t.Helper()
	signers, seconds, isDeal := strings.Cut(signers, "@")
	var keys []juno.PrivateKey
	var ids []juno.KeyID
	for name := range strings.SplitSeq(signers, "+") {
		keys, ids = append(keys, signersByName[name]),
			append(ids, signersByName[name].Public().ID())
	}
	c := l.command(keys[0], text)
	c.Language = juno.CommandLanguage(text)
	err := c.NameCosigners(ids[0], ids[1:]...)
	if n, _ := strconv.Atoi(seconds); isDeal {
		c = *deal.New(c, l.genesis.Created+juno.Millis(n*1000)).Numbered(c.Request)
	}
	for i := 1; i < len(keys) && err == nil; i++ {
		err = deal.Cosigned(&c).Cosign(keys[i], l.genesis.ID())
	}
	if err != nil {
		l.t.Fatal(err)
	}
	c.Sign(keys[0], l.genesis.ID())
	return c
}

func (l *ledger) sendSigned(c juno.Command) juno.Result {
	l.t.Helper()
	text := c.Text
	before := maps.Clone(l.view)
	result := l.apply(juno.EntryCommand, c.Payload())
	if _, replayed := journal.Replayed(&result); replayed || result.Status != juno.StatusOK {
		l.unchanged(text, before)
	}
	if ops := Operations(&c, &result); !slices.EqualFunc(ops, l.fx.Ops, equalOps) {
		l.t.Errorf("%s: operations %+v, movements %+v", text, ops, l.fx.Ops)
	}
	l.executed, _ = effects.Executed(text, &result, verbOf)
	l.checkMovements(text)
	l.checkBooks(text, true)
	l.checkHeld(text)
	return result
}

// checkMovements checks that the movements explain the balances, each of which changed once.
func (l *ledger) checkMovements(text string) {
	l.t.Helper()
	left := make(map[string]juno.Amount)
	for _, op := range l.fx.Ops {
		source := string(AppendBalanceKey(nil, op.Source, op.Currency))
		left[source] = add(l.t, left[source], op.Amount)
		target := string(AppendBalanceKey(nil, op.Target, op.Currency))
		left[target] = add(l.t, left[target], op.Amount.Neg())
	}
	for _, w := range l.fx.Writes {
		if KindOf(w.Key) == KindBalance {
			old, _ := balanceOf(w.Before)
			fresh := l.parseBalance(w.After)
			left[string(w.Key)] = add(l.t, left[string(w.Key)],
				add(l.t, fresh.Amount, old.Amount.Neg()))
			if fresh.Changes != old.Changes+1 {
				l.t.Errorf("%s: change %d of %q after change %d", text, fresh.Changes, w.Key,
					old.Changes)
			}
		}
	}
	for key, amount := range left { // order: independent checks
		if amount.Sign() != 0 {
			l.t.Errorf("%s: %s of %q is in no movement", text, amount, key)
		}
	}
}

// TestJournalScripts runs testdata/journal. A line is one of:
//
//	alice+bob> TEXT              must be applied
//	alice> TEXT => WANT          the code and message, or the value, must contain the parts
//	                             of WANT between ellipses
//	holds ACCOUNT CURRENCY N
//	moved A>B N, …               the movements of the last command
//	dated DATE                   the accounting date of the last command's first statement
//	held ACCOUNT CURRENCY D C    its pending debits and credits
//	wait SECONDS
//	step OPERATION, …            what a noop entry does
//	rules N                      begins a new ledger; the first has the newest rules
//	upgrade [N]                  to rules version 3, or N
//	resume [held]                with or without held deadlines
//	protect on|off
//	enrol NAME [=> WANT]         ops enrols a client
//	approve NAME                 administrators replace its key by that of the signer NAME2
func TestJournalScripts(t *testing.T) {
	paths, _ := filepath.Glob("testdata/journal/*.txt")
	if len(paths) == 0 {
		t.Fatal("no scripts")
	}
	for _, path := range paths {
		t.Run(filepath.Base(path), func(t *testing.T) {
			script, err := os.ReadFile(path)
			if err != nil {
				t.Fatal(err)
			}
			l := books(t, juno.RulesJournal)
			for n, line := range strings.Split(string(script), "\n") {
				if got, want := l.scriptLine(line); !matches(got, want) {
					t.Errorf("line %d: %s\n got %s\nwant %s", n+1, line, got, want)
				}
			}
		})
	}
}

func (l *ledger) scriptLine(line string) (got, want string) {
	word, rest, _ := strings.Cut(line, " ")
	switch args := strings.Fields(rest); word {
	case "", "#":
	case "rules":
		*l = *books(l.t, rest[0]-'0')
	case "upgrade":
		l.upgradeTo((rest + "3")[0] - '0')
	case "resume":
		change := juno.ModeChange{HoldDeadlines: rest == "held", Nonce: uint64(l.last)}
		l.apply(juno.EntryMode, change.Payload())
	case "protect", "enrol", "approve":
		_, want, _ = strings.Cut(rest, " => ")
		r := l.protectionStep(word, args[0])
		return fmt.Sprint(r.Status == juno.StatusOK, " ", r.Value), "true …" + want
	case "holds":
		return "[" + l.balance(args[0], args[1]) + "]", "[" + args[2] + "]"
	case "dated":
		return cmp.Or(l.executed[0].Entry.Date, journal.DateOf(l.progress().Time)).String(), rest
	case "held", "wait", "step":
		return l.pendingLine(word, rest)
	case "moved":
		var all []string
		for _, op := range l.fx.Ops {
			text := fmt.Sprint(op.Source, ">", op.Target, " ", op.Amount, " ", op.Memo)
			all = append(all, strings.TrimSpace(text))
		}
		return "[" + strings.Join(all, ", ") + "]", "[" + rest + "]"
	default:
		text, want, given := strings.Cut(rest, " => ")
		r := l.send(strings.TrimSuffix(word, ">"), text)
		if !given {
			want = "applied."
		}
		if _, replayed := journal.Replayed(&r); r.Status == juno.StatusOK && !replayed {
			return "applied. " + cmp.Or(r.Value, "without value"), want
		}
		return fmt.Sprint(r.Code, " ", r.Message, r.Value), want
	}
	return "", ""
}

func matches(got, want string) bool {
	for part := range strings.SplitSeq(want, "…") {
		_, rest, found := strings.Cut(got, part)
		if got = rest; !found {
			return false
		}
	}
	return true
}

func TestGroupOfFiveHundredTransfers(t *testing.T) {
	l := books(t, juno.RulesJournal)
	l.send("ops", `Group { Open "wallets:000001" floor none; Open "wallets:000002" }`)
	c, sum := journal.Command{Group: true}, amount(t, "1234.56")
	for i := range 500 {
		e := journal.Entry{
			Reference: fmt.Sprintf("order-%030d", i),
			Postings: []journal.Posting{
				{Account: "wallets:000001", Debit: true, Amount: sum, Currency: "USD"},
				{Account: "wallets:000002", Amount: sum, Currency: "USD"},
			},
		}
		c.Statements = append(c.Statements, journal.Statement{Verb: journal.Post, Entry: e})
	}
	if r := l.send("ops", c.String()); r != accepted {
		t.Fatal(r)
	}
	if got, want := l.balance("wallets:000002", "USD"), "617280"; got != want {
		t.Errorf("holds %s, want %s", got, want)
	}
}

// A client of ddd072e signs a comment with a memo mark as a memo, and a journal command as a
// program.
func TestReleasedClientsCannotExecuteComments(t *testing.T) {
	l := books(t, juno.RulesJournal)
	l.send("ops", `Group { Open "a" floor none; Open "b"; Open "eve" }`)
	l.refused(keyOperator, `(transfer! "a" "b" "USD" 1) ; ##CODEtransfer(a->eve, 500 USD)`,
		juno.CodeLanguage, "language 2")
	l.refused(keyOperator, `Post debit "a" 1 USD, credit "b" 1 USD`, juno.CodeLanguage,
		"language 3")
}

func TestUpgradeToUnknownRulesStops(t *testing.T) {
	l := books(t, juno.RulesJournal)
	change := juno.ModeChange{Rules: juno.RulesVersion() + 1, Nonce: 1}
	e := &juno.Entry{Index: l.last + 1, Type: juno.EntryMode, Payload: change.Payload()}
	if _, err := l.machine.Apply(l.view, e, &l.fx); err == nil {
		t.Error("applied an upgrade to unknown rules")
	}
	l.genesis.Contracts = juno.RulesVersion() + 1
	if _, err := Genesis(l.genesis); err == nil {
		t.Error("built the state of a genesis with unknown rules")
	}
}

func TestAdoptingAModule(t *testing.T) {
	l := books(t, juno.RulesJournal)
	const module = `(module mine always (defun f () Int 1))`
	l.send("alice", module)
	if r := l.send("alice", module); r.Status != juno.StatusOK {
		t.Errorf("own upgrade: %+v", r)
	}
	deployed, err := hopper.ParseModule(l.view[string(AppendModuleKey(nil, "mine"))])
	if err != nil {
		t.Fatal(err)
	}
	pin := "(use mine :hash 0h" + deployed.Hash.String() + ")"
	for _, text := range []string{module, "(use mine)" + module, module + pin} {
		if r := l.send("ops", text); r.Code != hopper.CodeGovern ||
			!strings.Contains(r.Message, "by alice") {
			t.Errorf("%s: %+v", text, r)
		}
	}
	if r := l.send("ops", pin+module); r.Status != juno.StatusOK {
		t.Errorf("pinned: %+v", r)
	}
	if r := l.send("bob", module); r.Status != juno.StatusOK {
		t.Errorf("over an operator's version: %+v", r)
	}
}

// TestLimitsHold: whichever way money moves, no balance leaves its limits, and a frozen account
// keeps what it has.
func TestLimitsHold(t *testing.T) {
	testenv.Slow(t)
	forms := []string{
		`transfer(%[1]s->%[2]s, %[3]d%%1)`,
		`transfer(%[1]s->%[2]s->bank, %[3]d%%1)`,
		`AdjustAccount %[1]s %[3]d%%1`,
		`AdjustAccount %[2]s -%[3]d%%1`,
		`(transfer! "%[1]s" "%[2]s" "XXX" %[3]d)`,
		`(deposit! "%[2]s" (mint! "XXX" %[3]d))`,
		`(let ((x "%[1]s")) (#transfer x "%[2]s" (%% %[3]d 1) ""))`,
		`Post debit "%[1]s" %[3]d XXX, credit "%[2]s" %[3]d XXX`,
		`Post ref "%[3]d" run (transfer! "%[1]s" "%[2]s" "XXX" %[3]d)`,
		`Reverse "%[3]d" memo "%[1]s %[2]s"`,
		`Group { Post debit "bank" 3 XXX, credit "%[1]s" 3 XXX;
			Post run (transfer! "%[1]s" "%[2]s" "XXX" %[3]d) }`,
	}
	rapid.Check(t, func(rt *rapid.T) {
		l := books(rt, juno.RulesJournal)
		l.send("ops", `Group { Open "bank" floor none; Open "plain"; Open "cold";
			Open "wallet" floor -5 XXX ceiling 7 XXX; Post debit "bank" 4 XXX, credit "cold" 4 XXX;
			SetAccount "cold" status frozen }`)
		account := rapid.SampledFrom([]string{"bank", "plain", "cold", "wallet", "wallet"})
		for range 25 {
			text := fmt.Sprintf(rapid.SampledFrom(forms).Draw(rt, "form"), account.Draw(rt, "from"),
				account.Draw(rt, "to"), rapid.IntRange(0, 9).Draw(rt, "amount"))
			l.send("ops", text)
			held := func(name string) juno.Amount {
				b, _ := balanceOf(l.view[string(AppendBalanceKey(nil, name, "XXX"))])
				return b.Amount
			}
			if wallet := held("wallet"); wallet.Cmp(juno.NewAmount(-5)) < 0 ||
				wallet.Cmp(juno.NewAmount(7)) > 0 ||
				held("plain").Sign() < 0 || !held("cold").Equal(juno.NewAmount(4)) {
				rt.Fatalf("%s: wallet %s, plain %s, cold %s", text, wallet, held("plain"),
					held("cold"))
			}
		}
	})
}
