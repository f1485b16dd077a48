package soundness

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"juno"
	"juno/db/hopper"
	"juno/db/hopper/script"
	"juno/internal/test/testenv"
)

// running are the codes that a program ends with while it runs, limits aside. What the checker
// finds the naive interpreter knows nothing of.
var running = []juno.Code{
	"", juno.CodeAuth, hopper.CodeGovern, hopper.CodeGuard, juno.CodeAccount, juno.CodeExists,
	juno.CodeCurrency, juno.CodeFunds, juno.CodeAmount, juno.CodeScale, hopper.CodeNoRow,
	hopper.CodeRowExists, hopper.CodeIndexRun, hopper.CodeInvariant, hopper.CodeConserve,
	hopper.CodeDivide, hopper.CodeNegative, juno.CodeRange, juno.CodeNumSize, hopper.CodeTextSize,
	hopper.CodeRequire, hopper.CodeFail, hopper.CodeInternal,
}

// contradiction runs a command with the naive interpreter, and says what it finds different: the
// code, or what was written. Compared is whether there was something to compare.
func contradiction(
	state hopper.State, env *hopper.Env, text string, out *hopper.Outcome,
) (difference string, compared bool) {
	var got juno.Code
	if out.Err != nil {
		got = out.Err.Code
	}
	if !slices.Contains(running, got) {
		return "", false
	}
	defer func() {
		switch p := recover(); p.(type) {
		case nil:
		case tooSlow:
			difference, compared = "", false
		default:
			difference = fmt.Sprint("the naive interpreter says: ", p)
		}
	}()
	w, want := run(state, env, text)
	if got != want {
		return fmt.Sprintf("ends with %q, and naively with %q", got, want), true
	}
	if got != "" {
		return "", true
	}
	for _, c := range out.Diff {
		v, written := w.items[c.Item]
		var after any
		if c.After != nil {
			after = valueOf(c.After)
		}
		if !written || !same(after, v) {
			return fmt.Sprintf("%s becomes %v, and naively %v", c.Item, after, v), true
		}
		delete(w.items, c.Item)
	}
	for i := range w.items {
		return fmt.Sprintf("%s is written naively only", i), true
	}
	return "", true
}

// TestScriptsNaively compares the interpreters on every command of all contracts there are.
func TestScriptsNaively(t *testing.T) {
	testenv.Long(t)
	root := filepath.Join("..", "..", "..")
	files, err := filepath.Glob(filepath.Join(root, "db/hopper/script/testdata/*.hop"))
	if err != nil || len(files) == 0 {
		t.Fatalf("no contracts: %v", err)
	}
	contracts, _ := filepath.Glob(filepath.Join(root, "contracts/*.hop"))
	count := 0
	for _, file := range append(files, contracts...) {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		r := script.Runner{Prelude: script.Prelude, Load: func(name string) (string, error) {
			b, err := os.ReadFile(filepath.Join(filepath.Dir(file), name))
			return string(b), err
		}}
		r.Watch = func(m script.Memory, env *hopper.Env, text string, out *hopper.Outcome) {
			for item, v := range m {
				if item.Kind == hopper.ItemParam && v != nil && v != hopper.Text("open") {
					return // the naive interpreter knows no status and no ceiling
				}
			}
			why, compared := contradiction(m, env, text, out)
			if why != "" {
				t.Errorf("%s: %.300s\n%s", filepath.Base(file), text, why)
			}
			if compared {
				count++
			}
		}
		if _, err := r.Run(filepath.Base(file), string(text)); err != nil {
			t.Fatal(err)
		}
	}
	if t.Logf("%d commands", count); count < 150 {
		t.Errorf("only %d commands were compared", count)
	}
}
