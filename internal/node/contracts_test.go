package node

import (
	"os"
	"path/filepath"
	"testing"

	"juno"
	"juno/datadir"
	"juno/verify"
	"juno/verify/files"
)

const boxContract = `(module box always
  (defrecord Box (n Rat))
  (deftable boxes Box)
  (defpub fill! ((id Text) {c Text} (money (Asset c))) Unit
    (put! boxes id (new Box (n (amount money))))
    (deposit! (vault id) money)))`

// cosign submits a command that one client sends and others sign. A key that signed something else
// is in spoilt.
func cosign(t *testing.T, l *Ledger, text, sender string, spoilt bool, others ...string,
) juno.Outcome {
	t.Helper()
	client, err := l.Client(sender)
	if err != nil {
		t.Fatal(err)
	}
	next, err := client.Next(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	c := juno.Command{Request: next, Language: juno.DetectLanguage(text), Text: text, Gas: 90_000}
	keys := make([]juno.PrivateKey, len(others))
	ids := make([]juno.KeyID, len(others))
	for i, name := range others {
		if keys[i], err = l.dir.ClientKey(name); err != nil {
			t.Fatal(err)
		}
		ids[i] = keys[i].Public().ID()
	}
	if err := c.NameCosigners(client.KeyID(), ids...); err != nil {
		t.Fatal(err)
	}
	for _, k := range keys {
		if err := c.Cosign(k, l.cluster); err != nil {
			t.Fatal(err)
		}
	}
	if spoilt {
		c.Cosigners[0].Signature[3] ^= 1
	}
	key, err := l.dir.ClientKey(sender)
	if err != nil {
		t.Fatal(err)
	}
	c.Sign(key, l.cluster)
	o, err := client.SubmitSigned(t.Context(), juno.EntryCommand, c.Payload())
	if err != nil {
		t.Fatal(err)
	}
	return o
}

// wantVerified wants a directory to be proven offline, with everything executed.
func wantVerified(t *testing.T, path string) {
	t.Helper()
	if err := os.RemoveAll(filepath.Join(path, stateName)); err != nil {
		t.Fatal(err)
	}
	v, err := files.Directory(t.Context(), path, anyLedger)
	if err != nil {
		t.Fatal(err)
	}
	if !v.Verified() || len(v.Skipped) > 0 || v.Head() != v.Held {
		t.Errorf("%s: %s", path, v.Summary())
	}
}

// TestProofsOfContracts proves a ledger with contracts and commands of several signers: offline
// from its first entry on, by receipts, and from a snapshot elsewhere, where programs go on to the
// same states.
func TestProofsOfContracts(t *testing.T) {
	path := newLedger(t, false, "bank", "alice", "bob")
	l := open(t, path)
	must(t, l, "bank", "CreateAccount a", "AdjustAccount a 1000%1", boxContract)
	must(t, l, "bank",
		`(create-account! "joint" (all-of (client-guard "alice") (client-guard "bob")))`,
		`(transfer! "a" "joint" "XXX" 500)`, `(box.fill! "one" (withdraw! "a" "XXX" 7))`)
	const pay = `(do (transfer! "joint" "a" "XXX" 1) (box.fill! "two" (withdraw! "joint" "XXX" 2)))`
	signed := []struct {
		outcome juno.Outcome
		code    juno.Code
		proven  int // cosigners
	}{
		{cosign(t, l, pay, "alice", false, "bob"), "", 1},
		{cosign(t, l, pay, "bank", false, "bob", "alice"), "", 2},
		{cosign(t, l, pay, "alice", false), juno.CodeAuth, 0},
		{cosign(t, l, pay, "alice", true, "bob"), "E-SIG", 0},
	}
	for i, c := range signed {
		r, err := l.Receipt(t.Context(), c.outcome.Index)
		if err != nil {
			t.Fatal(err)
		}
		text, err := juno.FormatReceipt(r)
		if err != nil {
			t.Fatal(err)
		}
		if r, err = juno.ParseReceipt(text); err != nil {
			t.Fatal(err)
		}
		report, err := verify.ReceiptAnyResult(r, l.cluster)
		if err != nil {
			t.Errorf("receipt %d: %v", i, err)
			continue
		}
		if record := report.Record(); report.Result.Code != c.code || !report.ResultProven() ||
			len(record.CosignedBy) != c.proven {
			t.Errorf("receipt %d: code %q, cosigners %v; want %q, %d", i, report.Result.Code,
				record.CosignedBy, c.code, c.proven)
		}
	}
	part, more := filepath.Join(t.TempDir(), "part.juno"), filepath.Join(t.TempDir(), "more.juno")
	if _, err := l.Export(t.Context(), part, false); err != nil {
		t.Fatal(err)
	}
	if err := l.Close(); err != nil {
		t.Fatal(err)
	}
	wantVerified(t, path)

	second := filepath.Join(t.TempDir(), "second")
	if _, err := Import(t.Context(), part, second, ImportOptions{Keys: path}); err != nil {
		t.Fatal(err)
	}
	l = open(t, resumeCopy(t, second))
	if o := cosign(t, l, pay, "bob", false, "alice"); o.Result.Status != juno.StatusOK {
		t.Errorf("after the import: %+v", o.Result)
	}
	must(t, l, "bank", `(box.fill! "one" (withdraw! "a" "XXX" 1))`)
	if err := l.Close(); err != nil {
		t.Fatal(err)
	}
	wantVerified(t, second)
	want := exportWithoutKeys(t, second, more)

	third := filepath.Join(t.TempDir(), "third")
	if _, err := Import(t.Context(), more, third, ImportOptions{}); err != nil {
		t.Fatal(err)
	}
	l = open(t, third)
	pos, got, err := l.StateHash(t.Context())
	if err != nil || got != want.hash || pos != want.pos {
		t.Errorf("the state is %s at %s, %v; want %s at %s", got, pos, err, want.hash, want.pos)
	}
	const held = "SELECT name, balance FROM accounts WHERE name LIKE 'v:%' OR name = 'joint'"
	if got, want := query(t, l, held+" ORDER BY 1"),
		"joint 491\nv:box/one 8\nv:box/two 6\n"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
	if err := l.Close(); err != nil {
		t.Fatal(err)
	}
	wantVerified(t, third)
}

type stateAt struct {
	pos  juno.Pos
	hash juno.Hash
}

// exportWithoutKeys exports a ledger that nobody can write any more: it begins with the snapshot
// that is there, so that whoever imports it has to execute what follows. It returns the state at
// the end.
func exportWithoutKeys(t *testing.T, path, to string) (at stateAt) {
	t.Helper()
	d, err := datadir.Open(path)
	if err != nil {
		t.Fatal(err)
	}
	if err := os.Remove(d.NodeKeyPath()); err != nil {
		t.Fatal(err)
	}
	l := openReader(t, path)
	if at.pos, at.hash, err = l.StateHash(t.Context()); err != nil {
		t.Fatal(err)
	}
	info, err := l.Export(t.Context(), to, false)
	if err != nil || info.To < info.From+2 || info.To != at.pos.Index+1 {
		t.Fatalf("export: %+v, %v; want several entries behind the state", info, err)
	}
	return at
}
