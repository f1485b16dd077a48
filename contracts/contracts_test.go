package contracts

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"juno/db/hopper"
	"juno/db/hopper/script"
)

// run runs the tests of a contract, with that text as its file.
func run(t *testing.T, name, text string) []script.Failure {
	t.Helper()
	test, err := Test(name)
	if err != nil {
		t.Fatal(err)
	}
	r := script.Runner{Prelude: script.Prelude, Load: func(file string) (string, error) {
		if file != name+extension {
			t.Errorf("%s%s loads %s", name, testExtension, file)
		}
		return text, nil
	}}
	failures, err := r.Run(name+testExtension, test)
	if err != nil {
		t.Fatal(err)
	}
	return failures
}

// TestContracts runs the tests of all contracts. Then it takes away one condition after the other:
// each time a test has to fail, or nobody knows what the condition is good for.
func TestContracts(t *testing.T) {
	for _, name := range Names() {
		t.Run(name, func(t *testing.T) {
			text, err := Text(name)
			if err != nil {
				t.Fatal(err)
			}
			for _, f := range run(t, name, text) {
				t.Error(f)
			}
			forms, err := hopper.Read(name, text)
			if err != nil || len(forms) != 1 {
				t.Fatalf("%d forms, want one module: %v", len(forms), err)
			}
			for _, c := range conditions(forms[0]) {
				without := text[:c.From] + "true" + text[c.To:]
				if len(run(t, name, without)) == 0 {
					t.Errorf("%s: no test fails without the condition %s", c.Pos, c)
				}
			}
		})
	}
}

// conditions returns what the module requires, part by part.
func conditions(f *hopper.Form) (all []*hopper.Form) {
	if len(f.List) == 3 && f.List[0].Name == "require" {
		if c := f.List[1]; len(c.List) > 0 && c.List[0].Name == "and" {
			return c.List[1:]
		}
		return f.List[1:2]
	}
	for _, part := range f.List {
		all = append(all, conditions(part)...)
	}
	return all
}

// TestTexts: each contract begins with its name and when to use it, is in the layout of the
// language, and stands in the README with what it says of itself.
func TestTexts(t *testing.T) {
	page, err := os.ReadFile("README.md")
	if err != nil {
		t.Fatal(err)
	}
	for _, name := range Names() {
		text, err := Text(name)
		if err != nil {
			t.Fatal(err)
		}
		about, _, _ := strings.Cut(text, "(module "+name+" ")
		if lines := strings.Count(about, "\n"); !strings.HasPrefix(text, "; "+name+": ") ||
			lines < 8 || lines > 16 || strings.Count(about, "\n;") != lines-1 {
			t.Errorf("%s.hop: want some ten lines of comment that begin with ; %s: and end with "+
				"(module %s", name, name, name)
		}
		for _, file := range []string{name + extension, name + testExtension} {
			text, err := files.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			after, err := hopper.Layout(file, string(text))
			if err != nil || after != string(text) {
				t.Errorf("%s: run juno hopper fmt: %v", file, err)
			}
		}
		first, _, _ := strings.Cut(strings.TrimPrefix(text, "; "+name+": "), "\n")
		if want := "| [" + name + "](" + name + ".hop) | " + first; !strings.Contains(string(page),
			want) {
			t.Errorf("README.md has no line %s", want)
		}
	}
	if _, err := Text("hold_test"); !errors.Is(err, ErrUnknown) {
		t.Errorf("a test is offered as a contract: %v", err)
	}
}

// TestPage runs the examples of docs/develop/CONTRACTS.md. Each contract has a section with its
// name, which begins on a ledger of its own that has all contracts.
func TestPage(t *testing.T) {
	page, err := os.ReadFile(filepath.Join("..", "docs", "develop", "CONTRACTS.md"))
	if err != nil {
		t.Fatal(err)
	}
	r := script.Runner{Prelude: script.Prelude, Load: func(file string) (string, error) {
		return Text(strings.TrimSuffix(file, extension))
	}}
	for _, name := range Names() {
		r.Prelude += fmt.Sprintf("\n(load %q)", name+extension)
	}
	shown := make(map[string]bool)
	for _, section := range strings.Split(string(page), "\n### ")[1:] {
		name, text, _ := strings.Cut(section, "\n")
		_, example, _ := strings.Cut(text, "```hopper\n")
		example, _, found := strings.Cut(example, "```")
		if !found {
			t.Errorf("%s has no example", name)
			continue
		}
		shown[name] = true
		failures, err := r.Run(name, example)
		if err != nil {
			t.Errorf("%s: %v", name, err)
		}
		for _, f := range failures {
			t.Error(f)
		}
	}
	for _, name := range Names() {
		if !shown[name] {
			t.Errorf("docs/develop/CONTRACTS.md has no section %s", name)
		}
	}
}

// TestHeads runs the examples that stand at the head of each contract. There are no accounts for
// them, and some signatures are missing; but they have to be commands of the contract as it is.
func TestHeads(t *testing.T) {
	example := regexp.MustCompile(`(?m)^;   (\(.*(?:\n;     .*)*)`)
	absent := regexp.MustCompile(`E-(AUTH|NOACCT|NOROW|REQUIRE|CURRENCY)`)
	for _, name := range Names() {
		text, err := Text(name)
		if err != nil {
			t.Fatal(err)
		}
		found := example.FindAllStringSubmatch(text, -1)
		if len(found) < 2 {
			t.Errorf("%s: %d examples at its head, want some", name, len(found))
		}
		for _, e := range found {
			command := strings.ReplaceAll(e[1], "\n;", "\n")
			forms, err := hopper.ReadScript(name, command+"\n")
			if err != nil {
				t.Errorf("%s: %s: %v", name, command, err)
				continue
			}
			r := script.Runner{Prelude: script.Prelude + text}
			failures, err := r.Run(name, command[forms[0].From:forms[0].To])
			if err != nil {
				t.Fatal(err)
			}
			for _, f := range failures {
				if !absent.MatchString(f.Message) {
					t.Error(f)
				}
			}
		}
	}
}
