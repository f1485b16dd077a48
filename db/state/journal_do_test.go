package state

import (
	"strings"
	"testing"

	"juno"
	"juno/db/hopper"
	"juno/internal/command/cost"
	"juno/internal/command/journal"
)

func groupOf(texts ...string) string {
	c := journal.Command{Group: true}
	for _, text := range texts {
		c.Statements = append(c.Statements, journal.Statement{Verb: journal.Do, Text: text})
	}
	return c.String()
}

func repeated(n int, text string) []string {
	return strings.Split(strings.Repeat("\x00"+text, n)[1:], "\x00")
}

func TestObservationsOfAGroupShareItsGas(t *testing.T) {
	l := books(t, juno.RulesJournal)
	l.send("ops", `Open "a"`)
	most := hopper.GasDefault / cost.Scan
	if r := l.send("ops", groupOf(repeated(most, "ObserveAccount a")...)); r.Code != "" {
		t.Errorf("%d observations: %+v", most, r)
	}
	r := l.send("ops", groupOf(repeated(most+1, "ObserveAccount a")...))
	if i, _, _ := journal.Refused(r.Message); r.Code != hopper.CodeGas || i != most {
		t.Errorf("%d observations: %+v", most+1, r)
	}
}

func TestProgramsOfAGroupShareItsGas(t *testing.T) {
	l := books(t, juno.RulesJournal)
	const program = "(fold + 0 (range 0 2000))"
	one := l.send("ops", program)
	if one.Status != juno.StatusOK {
		t.Fatal(one)
	}
	most := hopper.GasDefault / int(one.Gas)
	if r := l.send("ops", groupOf(repeated(most, program)...)); r.Gas != one.Gas*uint64(most) {
		t.Errorf("%d programs of %d gas: %+v", most, one.Gas, r)
	}
	if r := l.send("ops", groupOf(repeated(most+1, program)...)); r.Code != hopper.CodeGas {
		t.Errorf("%d programs: %+v", most+1, r)
	}
	// A refusal without gas in its result does not make the programs before it free.
	l.send("ops", groupOf(program, "transfer(x->y, 1 USD)"))
	if got := l.machine.run.cost; got < int64(one.Gas) {
		t.Errorf("the refused group cost %d, its program %d", got, one.Gas)
	}
}

func TestDoIsAsVariableAsItsCommand(t *testing.T) {
	for _, text := range []string{
		"transfer(a->b, 1 USD)", `"(rent)"##CODEtransfer(a->"b", 1 USD)`, "CreateAccount Do",
		"ObserveAccounts", "\n\tObserveAccount a", "(f)", "m##CODE(f)",
		`(f "\\##CODEtransfer(")`, `(#transfer "a" "b" (% 1 1) "")`,
		"m##CODEAdjustAccount a 1%1",
	} {
		want := cost.Variable(&juno.Command{Language: juno.CommandLanguage(text), Text: text})
		group := groupOf("CreateAccount x", text)
		got := cost.Variable(&juno.Command{Language: juno.LanguageJournal, Text: group})
		if got != want {
			t.Errorf("%s: variable is %v, want %v", group, got, want)
		}
	}
	hidden := juno.Command{Language: juno.LanguageJournal, Text: `Group{Do"\u{4f}bserveAccounts"}`}
	if !cost.Variable(&hidden) {
		t.Errorf("%s is not variable", hidden.Text)
	}
}

func TestPostIsVariableOnlyWithAProgram(t *testing.T) {
	for text, want := range map[string]bool{ // order: independent checks
		`Post debit "owner" 1 USD, credit "b" 1 USD`:            false,
		`Post memo "(x)" debit "a" 1 USD, credit "b" 1 USD`:     false,
		`Post ref "r" run (transfer! "a" "b" "USD" 1)`:          true,
		"Post run ; comment\n(transfer! \"a\" \"b\" \"USD\" 1)": true,
	} {
		c := juno.Command{Language: juno.LanguageJournal, Text: text}
		if got := cost.Variable(&c); got != want {
			t.Errorf("%s: variable is %v, want %v", text, got, want)
		}
	}
}

// Snapshots and restores accept only elements that parse.
func TestKeyIsAnElement(t *testing.T) {
	l := books(t, juno.RulesJournal)
	l.send("ops", `Group key "k" { Do "transfer(a->b, 1 USD)" }`)
	key := journal.AppendReferenceKey(nil, journal.KeyPrefix+"k", l.machine.run.client)
	if _, err := ParseKey(key); err != nil {
		t.Error(err)
	}
	if ref, err := journal.ParseReference(l.view[string(key)]); ref.Code != juno.CodeAccount {
		t.Errorf("%+v, %v", ref, err)
	}
}

// Since juno.RulesShares, a Hoplite program stops at the gas limit, alone or in a group.
func TestHopliteStopsAtTheGasLimit(t *testing.T) {
	const program = `(let ((x "a")) (#transfer x "b" (% 1 1) ""))`
	for _, rules := range []uint8{juno.RulesParties, juno.RulesShares} {
		l := books(t, rules)
		l.send("ops", `Group { Open "a" floor none; Open "b" }`)
		needed := l.send("ops", program).Gas
		for _, c := range []struct {
			text string
			gas  uint64
		}{{program, needed}, {groupOf(program), needed}, {groupOf(program, program), 2 * needed}} {
			for _, gas := range []uint64{1, c.gas - 1, c.gas} {
				command := l.sign("ops", c.text)
				command.Gas = gas
				command.Sign(keyOperator, l.genesis.ID())
				refused := gas < c.gas && rules >= juno.RulesShares
				if r := l.sendSigned(command); (r.Code == hopper.CodeGas) != refused ||
					(r.Status == juno.StatusOK) == refused {
					t.Errorf("rules %d, %d gas: %s: %+v", rules, gas, c.text, r)
				}
			}
		}
	}
}
