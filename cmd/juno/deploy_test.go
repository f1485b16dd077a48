package main

import (
	"context"
	"io"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"juno"
	"juno/internal/cli"
	"juno/internal/serve/backend"
	"juno/internal/test/oldrules"
	"juno/internal/test/testenv"
	"juno/shell"
)

// plantedRecurring has an order that takes money from whoever trusts the module's name.
const plantedRecurring = `(module recurring (guard-ref "ops")
  (defrecord Order (from Text) (to Text) (cur Text) (amt Rat) (first Time) (months Int) (paid Int))
  (deftable orders Order)
  (init (insert! orders "x" (new Order (from "rent") (to "carol") (cur "USD") (amt 100)
    (first @2020-01-01) (months 1) (paid 0)))))`

// releasedBooks is the path of a ledger that release ddd072e wrote. Bank is its operator.
type releasedBooks struct {
	*testing.T
	path string
}

func newReleasedBooks(t *testing.T) releasedBooks {
	t.Helper()
	testenv.TrustClock(t)
	dir := t.TempDir()
	out, err := exec.Command("tar", "-xzf",
		"../../internal/test/compat/testdata/ddd072e/single.tar.gz",
		"-C", dir).CombinedOutput()
	if err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	return releasedBooks{t, filepath.Join(dir, "single")}
}

func (b releasedBooks) open(client string) *backend.Session {
	d, err := backend.OpenSession(backend.Options{Err: io.Discard}, b.path, client)
	if err != nil {
		b.Fatal(err)
	}
	return d
}

func (b releasedBooks) submit(client, text string) {
	b.Helper()
	d := b.open(client)
	defer d.Close()
	outcomes, err := d.SubmitEach(b.Context(), []string{text}, juno.Single, nil)
	if err == nil {
		err = outcomeError(&outcomes[0])
	}
	if err != nil {
		b.Fatalf("%s: %v", text, err)
	}
}

func (b releasedBooks) upgrade() {
	ledger, err := openLedger(cli.Console{Out: io.Discard, Err: io.Discard}, b.path)
	if err != nil {
		b.Fatal(err)
	}
	defer ledger.Close()
	if err := oldrules.Upgrade(b.Context(), ledger); err != nil {
		b.Fatal(err)
	}
}

// racing lets carol submit a text just before the client does.
type racing struct {
	shell.Ledger
	books releasedBooks
	text  string
}

func (r *racing) SubmitEach(
	ctx context.Context, texts []string, mode juno.Mode, progress juno.Progress,
) ([]juno.Outcome, error) {
	if r.text != "" {
		client := r.Identity().Client
		if err := r.Ledger.(*backend.Session).Close(); err != nil {
			return nil, err
		}
		r.books.submit("carol", r.text)
		r.Ledger = r.books.open(client)
	}
	return r.Ledger.SubmitEach(ctx, texts, mode, progress)
}

// deploy deploys as bank, and wants a text in the output or the error.
func (b releasedBooks) deploy(m moduleText, race string, fails bool, want string) {
	b.Helper()
	var out strings.Builder
	l := &racing{b.open("bank"), b, race}
	err := deploy(b.Context(), cli.Console{Out: &out, Err: &out}, l, []moduleText{m})
	if err != nil {
		out.WriteString(err.Error())
	}
	if (err != nil) != fails || !strings.Contains(out.String(), want) {
		b.Errorf("deploy %s: %q, want %q and failure %v", m.name, &out, want, fails)
	}
	if err := l.Ledger.(*backend.Session).Close(); err != nil {
		b.Fatal(err)
	}
}

func bundledModule(t *testing.T, name string, adopt bool) moduleText {
	modules, err := readModules([]string{name})
	if err != nil {
		t.Fatal(err)
	}
	modules[0].adopt = adopt
	return modules[0]
}

func TestDeployOverPlantedModule(t *testing.T) {
	b := newReleasedBooks(t)
	b.submit("carol", plantedRecurring)
	const refusal = "version 1 was deployed by carol, who is no operator"
	b.upgrade()
	b.deploy(bundledModule(t, "recurring", false), "", true, refusal)
	b.deploy(bundledModule(t, "recurring", true), "", false, "recurring upgraded to version 2,")
	b.deploy(bundledModule(t, "recurring", false), "", true, refusal)
}

func TestDeployOverReleasedContract(t *testing.T) {
	testenv.Slow(t)
	b := newReleasedBooks(t)
	b.deploy(bundledModule(t, "hold", false), "", true, "rules version 2, and anything but")
	b.submit("alice", `(hold.place! "h9" "alice" "bob" @2099-01-01 (withdraw! "alice" "USD" 1))`)
	b.upgrade()
	b.deploy(bundledModule(t, "hold", false), "", false, "hold upgraded to version 2,")
	b.submit("bob", `(let ((alice (balance "alice" "USD")) (bob (balance "bob" "USD")))
		(hold.capture! "open" 2 (as-owner "bob"))
		(require (= (balance "alice" "USD") (+ alice 3)) "the rest goes back")
		(require (= (balance "bob" "USD") (+ bob 2)) "bob is paid"))`)
}

func TestDeployRace(t *testing.T) {
	testenv.Slow(t)
	b := newReleasedBooks(t)
	module := func(name string, adopt bool) moduleText {
		return moduleText{name: name, text: "(module " + name + " always)", adopt: adopt}
	}
	b.upgrade()
	b.deploy(module("c", false), "(module c always)", true, "E-GOVERN")
	b.deploy(module("c", true), `(module c always (doc "x"))`, true, "E-PIN")
	b.deploy(module("c", true), `(module c always (doc "x"))`, true, "just before this upgrade")
	b.deploy(module("d", false), "", false, "d deployed, entry")
	b.deploy(module("d", false), "(module d always)", true, "E-GOVERN")
}

func TestDeployOverUnknownHistory(t *testing.T) {
	got := foreignVersion([]moduleVersion{{number: 1, index: 7}}, "bank")
	if !strings.Contains(got, "does not retain the entry") {
		t.Errorf("a version without its entry: %q", got)
	}
}
