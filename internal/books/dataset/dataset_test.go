package dataset

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"juno"
	"juno/datadir"
	"juno/internal/archive/objects"
	"juno/internal/node"
	"juno/internal/recovery/takeover"
	"juno/internal/sys/vfs"
	"juno/internal/test/oldrules"
	"juno/internal/test/testenv"
)

// books is a ledger of one voter that datasets are written from.
type books struct {
	*node.Ledger
	t    *testing.T
	bank *node.Client
	dir  *datadir.Directory

	tables []string // of its datasets; nil: the usual ones
}

func openBooks(t *testing.T) *books {
	t.Helper()
	return openBooksWithRules(t, juno.RulesVersion())
}

func openBooksWithRules(t *testing.T, rules uint8) *books {
	t.Helper()
	path := filepath.Join(t.TempDir(), "books")
	dir, err := oldrules.Create(path, datadir.Options{Clients: []string{"bank"}}, rules)
	if err != nil {
		t.Fatal(err)
	}
	ledger, err := node.Open(path, node.Options{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = ledger.Close() })
	bank, err := ledger.Client("bank")
	if err != nil {
		t.Fatal(err)
	}
	b := &books{Ledger: ledger, t: t, bank: bank, dir: dir}
	b.submit("CreateAccount alice", "CreateAccount bob", "AdjustAccount alice 1000000000000%1")
	return b
}

func (b *books) submit(texts ...string) {
	b.t.Helper()
	all, err := b.bank.SubmitEach(b.t.Context(), texts, juno.Single, nil)
	if err != nil {
		b.t.Fatal(err)
	}
	for i, o := range all {
		if o.Err != nil || o.Result.Status != juno.StatusOK {
			b.t.Fatalf("%s: %v, %+v", texts[i], o.Err, o.Result)
		}
	}
}

func (b *books) pay(times int) {
	b.t.Helper()
	for range times {
		b.submit("transfer(alice->bob, 1%3)")
	}
}

// Receipt implements Ledger.
func (b *books) Receipt(ctx context.Context, index juno.Index) ([]byte, error) {
	r, err := b.Ledger.Receipt(ctx, index)
	if err != nil {
		return nil, err
	}
	return juno.FormatReceipt(r)
}

func (b *books) options(to objects.Store) Options {
	key, err := b.dir.NodeKey()
	if err != nil {
		b.t.Fatal(err)
	}
	return Options{
		Ledger: b, ID: b.dir.Genesis.ID(), To: to, Key: &key, Software: "test", EntriesPerFile: 4,
		Tables: b.tables,
	}
}

func (b *books) update(to objects.Store) *Manifest {
	b.t.Helper()
	m, err := Update(b.t.Context(), b.options(to))
	if err != nil {
		b.t.Fatal(err)
	}
	return m
}

func storeOf(t *testing.T, fsys vfs.FS) objects.Store {
	t.Helper()
	s, err := objects.Open("data", fsys)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// problem returns what is wrong with a dataset, "" if nothing is.
func problem(t *testing.T, from objects.Store, c Checks) string {
	t.Helper()
	r, err := Verify(t.Context(), from, c)
	if err != nil {
		return err.Error()
	}
	for _, f := range r.Findings {
		if !f.OK {
			return f.Check + ": " + f.Detail
		}
	}
	return ""
}

// indexes returns the entries whose rows all files of a table have.
func indexes(t *testing.T, from objects.Store, table string) (all []juno.Index) {
	t.Helper()
	names, err := from.List(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	for _, name := range names {
		if !strings.HasPrefix(name, table+"/") {
			continue
		}
		text := content(t, from, name)
		in, err := openParquet(bytes.NewReader(text), int64(len(text)))
		if err != nil {
			t.Fatal(err)
		}
		for row, err := in.row(); row != nil; row, err = in.row() {
			if err != nil {
				t.Fatal(err)
			}
			all = append(all, juno.Index(row[in.columns["log_index"]].Int64()))
		}
	}
	return all
}

func content(t *testing.T, from objects.Store, name string) []byte {
	t.Helper()
	text, err := objects.ReadFile(t.Context(), from, name, 1<<30)
	if err != nil {
		t.Fatal(err)
	}
	return text
}

func replace(t *testing.T, to objects.Store, name string, text []byte) {
	t.Helper()
	if err := objects.WriteFile(t.Context(), to, name, text); err != nil {
		t.Fatal(err)
	}
}

// A dataset grows with its ledger, has every entry once, and verifies after every step.
func TestUpdate(t *testing.T) {
	testenv.Slow(t)
	if testing.Short() {
		t.Skip("the others notice each rule")
	}
	b, to := openBooks(t), storeOf(t, vfs.NewMem())
	for range 4 {
		b.pay(3)
		m := b.update(to)
		certified, err := b.Certified(t.Context())
		if err != nil || m.Head.Index != certified {
			t.Fatalf("the dataset ends at %d, the ledger at %d, %v", m.Head.Index, certified, err)
		}
		var want []juno.Index
		for i := juno.Index(1); i <= certified; i++ {
			want = append(want, i)
		}
		if got := indexes(t, to, "log"); !slices.Equal(got, want) {
			t.Fatalf("entries %d, want 1 to %d", got, certified)
		}
		r, err := Verify(t.Context(), to, Checks{Pinned: b.dir.Genesis.ID(), Against: b})
		if err != nil || !r.Verified() || r.Signer != "node1" {
			t.Fatalf("%+v, %v", r, err)
		}
	}
	before := b.update(to)
	if again := b.update(to); again.Signature != before.Signature {
		t.Error("a dataset was written again of which nothing is new")
	}
	if got := len(indexes(t, to, "transfers")); got != 13 { // one of them is the adjustment
		t.Errorf("%d transfers, want 13", got)
	}
}

// A ledger that was restored from an older copy, and went on, has another history than its dataset.
func TestFork(t *testing.T) {
	b, to := openBooks(t), storeOf(t, vfs.NewMem())
	b.pay(2)
	old := filepath.Join(t.TempDir(), "old")
	if _, _, err := datadir.Backup(b.dir.Path, old, datadir.BackupOptions{}); err != nil {
		t.Fatal(err)
	}
	b.pay(3)
	b.update(to)
	ledger, err := node.OpenFor(takeover.Promote, old, node.Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer ledger.Close()
	fork := &books{Ledger: ledger, t: t, dir: b.dir}
	if fork.bank, err = ledger.Client("bank"); err != nil {
		t.Fatal(err)
	}
	fork.pay(9)
	_, err = Update(t.Context(), fork.options(to))
	if err == nil || !strings.Contains(err.Error(), "another history") {
		t.Errorf("a fork was written behind the dataset: %v", err)
	}
}

// Balances of chosen moments are written once, beside the newest ones.
func TestMoments(t *testing.T) {
	b, to := openBooks(t), storeOf(t, vfs.NewMem())
	b.pay(2)
	o := b.options(to)
	o.AsOf = []juno.Index{4, 3}
	for range 2 {
		if _, err := Update(t.Context(), o); err != nil {
			t.Fatal(err)
		}
	}
	names, err := to.List(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{
		"accounts.parquet", "accounts_as_of/as_of=3/accounts.parquet",
		"accounts_as_of/as_of=4/accounts.parquet", "currencies.parquet",
	} {
		if !slices.Contains(names, want) {
			t.Errorf("%s is not there: %q", want, names)
		}
	}
	if text := problem(t, to, Checks{Against: b}); text != "" {
		t.Error(text)
	}
	o.AsOf = []juno.Index{1 << 40}
	if _, err := Update(t.Context(), o); err == nil {
		t.Error("balances of the future were written")
	}
}

// Wherever the power fails, readers of all files find each row once, and the next call goes on.
func TestCrashes(t *testing.T) {
	testenv.Slow(t)
	if testing.Short() {
		t.Skip("the others notice each rule")
	}
	b := openBooks(t)
	b.tables = []string{"log", "transfers"}
	b.pay(2)
	disk := vfs.NewMem()
	b.update(storeOf(t, disk))
	b.pay(5)
	for step := 1; ; step++ {
		mem, done := disk.Clone(), 0
		broken := vfs.NewFault(mem)
		broken.Before(func(vfs.Op) error {
			if done++; done < step {
				return nil
			}
			return vfs.ErrInjected
		})
		_, err := Update(t.Context(), b.options(storeOf(t, broken)))
		if err == nil {
			if step < 20 {
				t.Errorf("only %d steps", step)
			}
			return
		}
		after := storeOf(t, mem.CrashClone(uint64(step)))
		for _, table := range []string{"log", "transfers"} {
			got := indexes(t, after, table)
			if !slices.IsSorted(got) || len(slices.Compact(slices.Clone(got))) != len(got) {
				t.Fatalf("step %d: %s has entries %d", step, table, got)
			}
		}
		b.update(after)
		if text := problem(t, after, Checks{Against: b}); text != "" {
			t.Fatalf("step %d: %s", step, text)
		}
	}
}

// Whatever is changed in a dataset is found. Who has no key of the ledger can sign his own manifest
// over what he changed, and then the rows of the log still follow from each other or not; the rest
// takes a ledger to compare with.
func TestForgeries(t *testing.T) {
	testenv.Slow(t)
	if testing.Short() {
		t.Skip("the others notice each rule")
	}
	b := openBooks(t)
	b.pay(9)
	disk := vfs.NewMem()
	b.update(storeOf(t, disk))
	other := openBooks(t)
	other.pay(9)
	elsewhere := storeOf(t, vfs.NewMem())
	other.update(elsewhere)
	names, err := elsewhere.List(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	random := rand.New(rand.NewPCG(1, 2))
	for _, name := range names {
		for _, signs := range []bool{false, true} {
			if signs && name == ManifestName {
				continue // a whole manifest of another ledger, signed: that ledger's
			}
			to := storeOf(t, disk.Clone())
			replace(t, to, name, content(t, elsewhere, name))
			if signs {
				resign(t, to, name)
			}
			against := Checks{Against: b}
			if !signs || strings.HasPrefix(name, "log/") {
				against = Checks{}
			}
			if text := problem(t, to, against); text == "" {
				t.Errorf("%s of another ledger, signed again %t: verified", name, signs)
			}
		}
		if name == ManifestName {
			continue
		}
		to := storeOf(t, disk.Clone())
		text := content(t, to, name)
		text[random.IntN(len(text))] ^= 1 << random.IntN(8)
		replace(t, to, name, text)
		if text := problem(t, to, Checks{}); text == "" {
			t.Errorf("a bit of %s was changed: verified", name)
		}
		resign(t, to, name)
		_ = problem(t, to, Checks{Against: b}) // it may be a bit that no reader looks at
	}
}

// resign makes a manifest fit a file that was changed, with a key of nobody's.
func resign(t *testing.T, in objects.Store, name string) {
	t.Helper()
	m, err := Read(t.Context(), in)
	if err != nil {
		t.Fatal(err)
	}
	f, text := &m.Files[m.find(name)], content(t, in, name)
	f.Bytes, f.SHA256 = int64(len(text)), sha256.Sum256(text)
	m.sign(juno.NewPrivateKey([juno.SeedBytes]byte{9}))
	if err := m.write(t.Context(), in); err != nil {
		t.Fatal(err)
	}
}

// Each statement of the manifest is held against something.
func TestManifest(t *testing.T) {
	b := openBooks(t)
	b.pay(11)
	disk := vfs.NewMem()
	b.update(storeOf(t, disk))
	signer := juno.NewPrivateKey([juno.SeedBytes]byte{9})
	const firstLinks, moreLinks, lastLinks = "log/000000000001.parquet", "log/000000000005.parquet",
		"log/000000000013.parquet"
	for name, x := range map[string]struct {
		change func(*Manifest)
		want   string
	}{
		"ledger":       {func(m *Manifest) { m.Ledger[0]++ }, "the receipt is of ledger"},
		"head":         {func(m *Manifest) { m.Head.Index-- }, "the receipt proves"},
		"head's hash":  {func(m *Manifest) { m.Head.Hash[0]++ }, "the receipt proves"},
		"first entry":  {func(m *Manifest) { m.From++ }, "begins with entry 1, want 2"},
		"missing file": {func(m *Manifest) { m.Files = m.Files[1:] }, "is not in the manifest"},
		"missing log": {
			func(m *Manifest) { m.Files = m.Files[:m.find(firstLinks)] }, "is not in the manifest",
		},
		"file named twice": {
			func(m *Manifest) { m.Files = append(m.Files[:1:1], m.Files...) }, "not in order",
		},
		"table of the rows": {
			func(m *Manifest) { m.Files[0].Table = "log; DROP" }, "has the table",
		},
		"range":    {func(m *Manifest) { m.Files[m.find(moreLinks)].From-- }, "want that in"},
		"no range": {func(m *Manifest) { m.Files[m.find(moreLinks)].To = 0 }, "has entries"},
		"end":      {func(m *Manifest) { m.Files[m.find(lastLinks)].To-- }, "the manifest at"},
	} {
		to := storeOf(t, disk.Clone())
		m, err := Read(t.Context(), to)
		if err != nil {
			t.Fatal(err)
		}
		x.change(m)
		m.sign(signer)
		if err := m.write(t.Context(), to); err != nil {
			t.Fatal(err)
		}
		if text := problem(t, to, Checks{}); !strings.Contains(text, x.want) {
			t.Errorf("%s was changed: %q, want %q", name, text, x.want)
		}
	}
	to := storeOf(t, disk.Clone())
	replace(t, to, "transfers/more.parquet", content(t, to, "transfers/000000000001.parquet"))
	if text := problem(t, to, Checks{}); !strings.Contains(text, "more.parquet") {
		t.Errorf("a file beside the dataset: %q", text)
	}
	text := problem(t, to, Checks{Pinned: juno.ClusterID{1}})
	if !strings.Contains(text, "ledger") {
		t.Errorf("another ledger is expected: %q", text)
	}
	m, err := Read(t.Context(), to)
	if err != nil {
		t.Fatal(err)
	}
	m.Software += "x"
	if err := m.write(t.Context(), to); err != nil {
		t.Fatal(err)
	}
	if text := problem(t, to, Checks{}); !strings.Contains(text, "not over this manifest") {
		t.Errorf("the manifest was changed after it was signed: %q", text)
	}
	readsBack(t, m)
}

func readsBack(t *testing.T, m *Manifest) {
	t.Helper()
	text, err := m.format()
	if err != nil {
		t.Fatal(err)
	}
	again, err := parseManifest(bytes.NewReader(text))
	if err != nil {
		t.Fatal(err)
	}
	var a, b bytes.Buffer
	if json.Compact(&a, m.Receipt) != nil || json.Compact(&b, again.Receipt) != nil {
		t.Fatal("no receipt")
	}
	m.Receipt, again.Receipt = nil, nil
	if fmt.Sprint(m) != fmt.Sprint(again) || a.String() != b.String() {
		t.Errorf("%+v reads back as %+v", m, again)
	}
}

// manifests counts how often the manifest is read.
type manifests struct {
	objects.Store
	read int
}

func (m *manifests) Open(ctx context.Context, name string, most int64) (objects.Reader, error) {
	if name == ManifestName {
		m.read++
	}
	return m.Store.Open(ctx, name, most)
}

// A manifest that was read is not read again, unless the dataset has grown since.
func TestManifestIsReadOnce(t *testing.T) {
	b, to := openBooks(t), &manifests{Store: storeOf(t, vfs.NewMem())}
	b.update(to)
	m, err := Read(t.Context(), to)
	if err != nil {
		t.Fatal(err)
	}
	to.read = 0
	if text := problem(t, to, Checks{Manifest: m}); text != "" || to.read > 0 {
		t.Errorf("%q, read %d times", text, to.read)
	}
	b.pay(9)
	b.update(to)
	if text := problem(t, to, Checks{Manifest: m}); text != "" {
		t.Errorf("the dataset has grown: %s", text)
	}
}
