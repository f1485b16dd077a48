package main

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"juno/datadir"
	"juno/internal/cli"
	"juno/internal/test/testenv"
)

func TestDealsSession(t *testing.T) {
	testenv.Slow(t)
	typeSession(t, filepath.Join("..", "..", "docs", "develop", "DEALS.md"))
}

// bank is a program of testdata/clients, which has only the key of one limited client.
type bank struct {
	t       *testing.T
	name    string
	program []string
}

// step runs the program, and returns the groups of a pattern that its output must match.
func (b bank) step(pattern string, args ...string) []string {
	b.t.Helper()
	c := exec.CommandContext(b.t.Context(), b.program[0], slices.Concat(b.program[1:], args)...)
	c.Env = append(os.Environ(), "PYTHONPATH=../../clients/python/src")
	out, err := c.CombinedOutput()
	found := regexp.MustCompile(pattern).FindStringSubmatch(string(out))
	if err != nil || found == nil {
		b.t.Fatalf("%s %q: %v, want %s\n%s", b.name, args, err, pattern, out)
	}
	return found
}

// warns returns the pattern of a step that only warns. Go only returns these warnings.
func (b bank) warns(pattern string) string {
	if b.name == "north" {
		return "^$"
	}
	return pattern
}

// newBanks enrols a bank in each language, with its own directory and gateway.
func newBanks(t *testing.T) (*village, []bank) {
	v, root := newVillageOf(t, 4, "bank", "north", "south", "west"), t.TempDir()
	operate := func(text string) {
		wantOld(t, cli.ExitOK, "ok", "shell", "--connect", v.Paths[0], "--as", "bank", "-c", text)
	}
	operate("CreateCurrency USD 2")
	dir, err := datadir.Open(v.Paths[0])
	if err != nil {
		t.Fatal(err)
	}
	inGo := filepath.Join(root, "bank")
	bank{t, "go", []string{"go", "build"}}.step("", "-o", inGo, "./testdata/clients/bank")
	banks := []bank{
		{t, "north", []string{inGo, filepath.Join(root, "north")}},
		{t, "south", []string{"python3", "-B", "testdata/clients/bank.py"}},
		{t, "west", []string{"node", "testdata/clients/bank.mjs"}},
	}
	for i, b := range banks {
		operate(fmt.Sprintf(`Group { Open %q owner %[1]q; Do "AdjustAccount %[1]s 100 USD"; `+
			`SetScope %[1]q %[1]q }`, b.name))
		home, key := filepath.Join(root, b.name), filepath.Join("keys", b.name+".key")
		wantOld(t, cli.ExitOK, "", "join", home, dir.Path, "--ledger", dir.Genesis.ID().String(),
			"--key", filepath.Join(dir.Path, key))
		if i > 0 {
			v.serve("--connect", home)
			banks[i].program = append(b.program, v.url, filepath.Join(home, key))
		}
	}
	return v, banks
}

func TestClientsDeal(t *testing.T) {
	if !*clientsFlag {
		t.Skip("only with -clients: make test-clients")
	}
	const settle = `Post memo "ref \"no\"" ref "cycle" debit "north" 7 USD, debit "south" 3 USD, ` +
		`debit "west" 1 USD, credit "west" 11 USD`
	v, banks := newBanks(t)
	root := t.TempDir()
	for i, sender := range banks {
		a, b, file := banks[(i+1)%3], banks[(i+2)%3], filepath.Join(root, sender.name)
		sender.step(sender.warns("has no id"), "propose", file, settle, a.name, b.name)
		a.step("another text", "cosign", file, strings.Replace(settle, "7", "6", 1))
		a.step("cosigned cycle of "+sender.name+" 2999", "cosign", file, settle)
		sender.step("not signed yet", "submit", file)
		checkBadDeals(t, sender, a)
		checkAgreements(t, sender, a)
	}
	banks[0].step("^ok", "pay", filepath.Join(root, "none"), "transfer(north->north, 1 USD)")
	v.StopAll()
	v.StartAll()
	for i, sender := range banks {
		file, receipt := filepath.Join(root, sender.name), filepath.Join(root, fmt.Sprint(i))
		banks[(i+2)%3].step("cosigned", "cosign", file, settle)
		applied := sender.step(`applied (\d+)\n`, "submit", file)
		sender.step(applied[0], "submit", file)
		sender.step("E-REFERENCE", "withdraw", file)
		wantOld(t, cli.ExitOK, "", "receipt", "--connect", v.Paths[0], "--as", sender.name,
			applied[1], "-o", receipt)
		const everySigner = `(?s)signed request.*(\nproven: key \w+ signed it too.*){2}`
		inGo := bank{t, "juno", []string{testenv.Juno(t)}}
		inGo.step(everySigner, "verify", receipt, "--unpinned")
		for _, verifier := range banks[1:3] {
			verifier.step(everySigner, "verify", receipt)
		}
	}
	wantOld(t, cli.ExitOK, "north,79\nsouth,91\nwest,130\n", "shell", "--connect", v.Paths[0],
		"--format", "csv", "-c", "SELECT name, balance FROM accounts WHERE balance > 0 ORDER BY 1")
}

func checkBadDeals(t *testing.T, sender, cosigner bank) {
	file := filepath.Join(t.TempDir(), "deal")
	sender.step("needs a reference", "propose", file, `Post run (f ref "x")`, cosigner.name)
	text := fmt.Sprintf(`Post ref "a\"b" debit %q 5 USD, credit %q 5 USD`,
		cosigner.name, sender.name)
	sender.step(sender.warns("has no id"), "propose", file, text, cosigner.name)
	cosigner.step("cosigned", "cosign", file, text)
	cosigner.step("the sender of the deal is key", "submit", file)
	cosigner.step("not withdrawn", "withdraw", file)
	sender.step("not cancelled", "cancel", file)
	sender.step("^applied", "withdraw", file)
	sender.step("^withdrawn", "read", file)
	cosigner.step("^unknown", "read", file)
	sender.step("E-WITHDRAWN", "submit", file)
	signed, _ := os.ReadFile(file)
	raise := strings.NewReplacer("5 USD", "9 USD").Replace
	if err := os.WriteFile(file, []byte(raise(string(signed))), 0o600); err != nil {
		t.Fatal(err)
	}
	cosigner.step("altered", "cosign", file, raise(text))
	sender.step("altered", "submit", file)
}

// checkAgreements has a pay b 2 USD, once.
func checkAgreements(t *testing.T, a, b bank) {
	agree := func(sender, cosigner bank, id string) string {
		file := filepath.Join(t.TempDir(), "deal")
		text := fmt.Sprintf(`Post id %q ref %[1]q debit %q 2 USD, credit %q 2 USD`, id+a.name,
			a.name, b.name)
		sender.step("^$", "propose", file, text, cosigner.name)
		cosigner.step("^cosigned", "cosign", file, text)
		return file
	}
	first, second, left := agree(a, b, "both"), agree(b, a, "both"), agree(a, b, "left")
	b.step(`^open\|both\w+\n`, "read", first)
	a.step("^applied", "submit", first)
	b.step("E-ID", "submit", second)
	b.step("E-ID", "withdraw", first)
	b.step("E-ID", "cancel", second)
	b.step("(?s)already paid.*applied", "withdraw", second)
	a.step("^executed", "read", first)
	b.step("state is paid", "submit", first)
	b.step(b.step(`^applied \d+`, "withdraw", left)[0], "withdraw", left)
	a.step("E-ID", "submit", left)
	b.step("^withdrawn", "read", left)
	a.step("^superseded", "read", left)
	a.step("(?s)may have executed.*applied", "withdraw", left)
	a.step("^superseded.*may have executed", "read", left)

	own, other := agree(a, b, "ended"), agree(b, a, "ended")
	a.step("(?s)can still execute.*applied", "withdraw", own)
	a.step("^withdrawn.*can still execute", "read", own)
	a.step("^applied", "cancel", own)
	a.step(`^withdrawn\|ended\w+\n`, "read", own)
	b.step("E-ID", "submit", other)

	const legs = ` debit "x" 1 USD, credit "y" 1 USD`
	a.step(a.warns("will own"), "propose", left, `Group ref "g" { Open "x" tag "owner" "y"; `+
		`Open "y" owner "bank"; Reverse id "old"; Do id "new" "CreateAccount z"; Post ref "p" `+
		`pending`+legs+`; Post ref "q" pending holder "bank"`+legs+` }`, b.name)
	b.step(`^open\|new\|[^|]*account "x"\|[^|]*"CreateAccount z"\|[^|]*holder of "p"[^|]*$`,
		"read", left)
}
