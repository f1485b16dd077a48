package contracts

import (
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"juno/db/hopper"
	"juno/db/hopper/script"
)

// TestUpgrade starts the example of each contract on the text that release 0.2.0 deployed, and
// upgrades it before each form in turn. The example has to pass, and to end with the same
// balances.
func TestUpgrade(t *testing.T) {
	page, err := os.ReadFile(filepath.Join("..", "docs", "develop", "CONTRACTS.md"))
	if err != nil {
		t.Fatal(err)
	}
	for _, name := range Names() {
		_, example, _ := strings.Cut(string(page), "\n### "+name+"\n")
		_, example, _ = strings.Cut(example, "```hopper\n")
		example, _, _ = strings.Cut(example, "```")
		forms, err := hopper.ReadScript(name, example)
		if err != nil || len(forms) == 0 {
			t.Fatalf("%s: no example: %v", name, err)
		}
		want := balancesAfter(t, name, example, "")
		for _, f := range forms {
			got := balancesAfter(t, name, example[:f.From], example[f.From:])
			if !maps.Equal(got, want) {
				t.Errorf("%s upgraded at %s: balances %v, want %v", name, f.Pos, got, want)
			}
		}
	}
}

// balancesAfter runs one text on the released contract, upgrades it, and runs another.
func balancesAfter(t *testing.T, name, before, after string) map[string]string {
	t.Helper()
	balances := make(map[string]string)
	r := script.Runner{Prelude: script.Prelude}
	r.Load = func(file string) (string, error) {
		if file == "current" {
			return Text(name)
		}
		text, err := os.ReadFile(filepath.Join("testdata", "0.2.0", name+extension))
		return string(text), err
	}
	r.Ran = func(c *script.Command) {
		for _, change := range c.Diff {
			if change.Item.Kind == hopper.ItemBalance {
				balances[change.Item.String()] = hopper.Format(change.After)
			}
		}
	}
	s, err := r.Begin()
	if err != nil {
		t.Fatal(err)
	}
	try := func(text string) {
		if failures, err := s.Try(name, text); err != nil || len(failures) > 0 {
			t.Fatalf("%s: %v %v", name, failures, err)
		}
	}
	try(`(load "ddd072e")` + before)
	try(fmt.Sprintf(`(as $ops) (load "current") (as $%s)`, strings.Join(s.Signers(), " $")) + after)
	return balances
}

// TestSharedFunctions: a contract is deployed by itself, so each has its own copy of the functions
// for reserved ids and unclaimed money. The copies are identical.
func TestSharedFunctions(t *testing.T) {
	shared := strings.Fields("check-id unclaimed-key add-unclaimed! payee! claimable claim!")
	first := make(map[string]string)
	for _, name := range Names() {
		text, _ := Text(name)
		forms, err := hopper.Read(name, text)
		if err != nil {
			t.Fatal(err)
		}
		for _, d := range forms[0].List {
			if len(d.List) < 2 || !slices.Contains(shared, d.List[1].Name) {
				continue
			}
			function, code := d.List[1].Name, text[d.From:d.To]
			if first[function] == "" {
				first[function] = code
			} else if code != first[function] {
				t.Errorf("%s.%s differs from its other copies", name, function)
			}
		}
	}
	if len(first) != len(shared) {
		t.Errorf("found %d of the functions %v", len(first), shared)
	}
}
