package archive

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"juno"
	"juno/datadir"
	"juno/internal/archive/archivefile"
	"juno/internal/archive/objects"
	"juno/internal/sys/vfs"
	"juno/snapshot"
	"juno/verify"
	"juno/verify/files"
)

// RealLedger is a *node.Ledger. That package imports this one, so only the external test
// package can name it.
type RealLedger interface {
	Ledger
	Directory() *datadir.Directory
	Query(context.Context, juno.Query) (juno.Rows, error)
	Close() error
	// Send submits a command as the client bank.
	Send(ctx context.Context, text string) ([]juno.Outcome, error)
	// ImportState makes a writable ledger in path of the current state, without its history.
	ImportState(ctx context.Context, path string) error
	// Restore makes a writable ledger in path of an archive, and returns its last entry.
	Restore(ctx context.Context, from objects.Store, path string) (juno.Pos, error)
}

// OpenReal is set by the external test package.
var OpenReal func(path string, reader bool) (RealLedger, error)

type books struct {
	RealLedger
	t  *testing.T
	id juno.ClusterID
}

func openAt(t *testing.T, path string, reader bool) *books {
	t.Helper()
	l, err := OpenReal(path, reader)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = l.Close() })
	return &books{l, t, l.Directory().Genesis.ID()}
}

func openBooks(t *testing.T) *books {
	t.Helper()
	path := filepath.Join(t.TempDir(), "books")
	dir, err := datadir.Create(path, datadir.Options{Clients: []string{"bank"}})
	if err != nil {
		t.Fatal(err)
	}
	b := openAt(t, dir.Path, false)
	b.submit("CreateAccount alice", "CreateAccount bob", "AdjustAccount alice 1000%1")
	return b
}

func (b *books) submit(texts ...string) {
	b.t.Helper()
	for _, text := range texts {
		all, err := b.Send(b.t.Context(), text)
		if err != nil || all[0].Err != nil {
			b.t.Fatal(text, err, all)
		}
	}
}

func (b *books) pay(times int) {
	b.t.Helper()
	for range times {
		b.submit("transfer(alice->bob, 1%3)")
	}
}

func (b *books) update(to objects.Store) juno.Index {
	b.t.Helper()
	last, err := Update(b.t.Context(), b.options(to))
	if err != nil {
		b.t.Fatal(err)
	}
	return last
}

func (b *books) options(to objects.Store) *Options {
	return &Options{Ledger: b, ID: b.id, To: to, PartEntries: 3}
}

// judge returns what an archive proves.
func judge(t *testing.T, from objects.Store, ledger juno.ClusterID) (*verify.Verdict, error) {
	t.Helper()
	a := files.NewExportAudit(files.Options{Pinned: ledger})
	return a.Verdict(Read(t.Context(), from, ledger, a, nil))
}

func storeOf(t *testing.T, fsys vfs.FS) objects.Store {
	t.Helper()
	s, err := objects.Open("archive", fsys)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// An archive grows with its ledger, verifies after every step, and becomes a ledger again.
func TestArchive(t *testing.T) {
	b, to := openBooks(t), storeOf(t, vfs.NewMem())
	if _, err := judge(t, to, b.id); !errors.Is(err, ErrNone) {
		t.Errorf("an empty archive: %v", err)
	}
	for range 3 {
		b.pay(7)
		last := b.update(to)
		certified, err := b.Certified(t.Context())
		if err != nil || last != certified {
			t.Fatalf("archived up to %d, want %d, %v", last, certified, err)
		}
		v, err := judge(t, to, b.id)
		if err != nil || !v.Verified() || v.Head().Index != last {
			t.Fatalf("%+v, %v; want entries up to %d", v, err, last)
		}
	}
	path := filepath.Join(t.TempDir(), "again")
	tip, err := b.Restore(t.Context(), to, path)
	if err != nil {
		t.Fatal(err)
	}
	if want, err := b.Position(tip.Index); err != nil || tip != want {
		t.Errorf("restored up to %v, want %v", tip, want)
	}
	again := openAt(t, path, true)
	if got, want := balances(t, again), balances(t, b); got != want {
		t.Errorf("balances %s, want %s", got, want)
	}
}

func balances(t *testing.T, ledger *books) (text string) {
	t.Helper()
	rows, err := ledger.Query(t.Context(), juno.Query{Text: "SELECT name, balance FROM accounts"})
	if err != nil {
		t.Fatal(err)
	}
	defer rows.Close()
	for row, ok := rows.Next(); ok; row, ok = rows.Next() {
		text += row[0].Text + " " + row[1].Text + ", "
	}
	return text
}

// withoutHistory returns a ledger that begins with the current state.
func (b *books) withoutHistory() *books {
	path := filepath.Join(b.t.TempDir(), "later")
	if err := b.ImportState(b.t.Context(), path); err != nil {
		b.t.Fatal(err)
	}
	return openAt(b.t, path, false)
}

// keyless closes the ledger, and opens it for reading without its node key.
func (b *books) keyless() *books {
	dir := b.Directory()
	if err := errors.Join(b.Close(), os.Remove(dir.NodeKeyPath())); err != nil {
		b.t.Fatal(err)
	}
	return openAt(b.t, dir.Path, true)
}

// A ledger that no longer holds its first entries begins with a state.
func TestArchiveOfAState(t *testing.T) {
	b, old := openBooks(t), storeOf(t, vfs.NewMem())
	b.update(old)
	b.pay(5)
	later := b.withoutHistory()
	to := storeOf(t, vfs.NewMem())
	for range 2 {
		later.pay(4)
		last := later.update(to)
		v, err := judge(t, to, b.id)
		if err != nil || !v.Verified() || v.Head().Index != last || v.Start.Index == 0 {
			t.Fatalf("%+v, %v; want entries up to %d", v, err, last)
		}
	}
	all, err := partsOf(t.Context(), to, b.id)
	if err != nil {
		t.Fatal(err)
	}
	state, whole := chain(all)[0], storeOf(t, vfs.NewMem())
	b.update(whole)
	copyFile(t, to, state.Name, whole, newPart(b.id, 1, state.To, false).Name)
	b.wantRefusal(whole, "damaged files")
	a := files.NewExportAudit(files.Options{})
	v, err := a.Verdict(readPartial(t.Context(), whole, b.id, a, nil))
	if err != nil || !v.Verified() || v.Start.Index != 0 {
		t.Errorf("a state that is called a history hides the history: %+v, %v", v, err)
	}
	_, err = Update(t.Context(), later.options(old))
	if err == nil || !strings.Contains(err.Error(), "no longer held here") {
		t.Errorf("entries are missing between archive and ledger: %v", err)
	}
}

// Wherever the power fails, what is archived verifies, and the next call goes on.
func TestCrashes(t *testing.T) {
	b, disk := openBooks(t), vfs.NewMem()
	b.update(storeOf(t, disk))
	b.pay(6)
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
			if step < 6 {
				t.Errorf("only %d steps", step)
			}
			return
		}
		after := storeOf(t, mem.CrashClone(uint64(step)))
		if v, err := judge(t, after, b.id); err != nil || !v.Verified() {
			t.Fatalf("step %d: %+v, %v", step, v, err)
		}
		last := b.update(after)
		if v, err := judge(t, after, b.id); err != nil || !v.Verified() || v.Head().Index != last {
			t.Fatalf("step %d, continued: %+v, %v", step, v, err)
		}
	}
}

// counting counts the files that are read.
type counting struct {
	objects.Store
	opened int
}

func (c *counting) Open(ctx context.Context, name string, most int64) (objects.Reader, error) {
	c.opened++
	return c.Store.Open(ctx, name, most)
}

// An archive that is followed is read no more than once where nothing is new.
func TestIdle(t *testing.T) {
	b, to := openBooks(t), &counting{Store: storeOf(t, vfs.NewMem())}
	o := b.options(to)
	for range 5 {
		if _, err := Update(t.Context(), o); err != nil {
			t.Fatal(err)
		}
	}
	if to.opened != 1 {
		t.Errorf("%d files were read, want 1", to.opened)
	}
}

// What is restored is read once, and the newest part twice: what it says first belongs to all.
func TestReadOnce(t *testing.T) {
	b, to := openBooks(t), &counting{Store: storeOf(t, vfs.NewMem())}
	for range 4 {
		b.pay(2)
		b.update(to)
	}
	all, err := partsOf(t.Context(), to, b.id)
	if err != nil || len(all) < 4 {
		t.Fatal(all, err)
	}
	to.opened = 0
	if v, err := judge(t, to, b.id); err != nil || !v.Verified() {
		t.Fatalf("%+v, %v", v, err)
	}
	if want := len(all) + 1; to.opened != want {
		t.Errorf("%d files were read, want %d", to.opened, want)
	}
}

// Two processes that archive at once, and at other moments, leave parts that overlap.
func TestOverlap(t *testing.T) {
	b, disk := openBooks(t), vfs.NewMem()
	b.update(storeOf(t, disk))
	b.pay(2)
	other := disk.Clone()
	b.update(storeOf(t, other))
	b.pay(3)
	last := b.update(storeOf(t, disk))
	to := storeOf(t, disk)
	names, err := storeOf(t, other).List(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	for _, name := range names {
		copyFile(t, storeOf(t, other), name, to, name)
	}
	if v, err := judge(t, to, b.id); err != nil || !v.Verified() || v.Head().Index != last {
		t.Fatalf("%+v, %v; want entries up to %d", v, err, last)
	}
}

func copyFile(t *testing.T, from objects.Store, name string, to objects.Store, as string) {
	t.Helper()
	write(t, to, as, read(t, from, name))
}

func read(t *testing.T, from objects.Store, name string) []byte {
	t.Helper()
	text, err := objects.ReadFile(t.Context(), from, name, 1<<30)
	if err != nil {
		t.Fatal(err)
	}
	return text
}

func write(t *testing.T, to objects.Store, name string, text []byte) {
	t.Helper()
	if err := objects.WriteFile(t.Context(), to, name, text); err != nil {
		t.Fatal(err)
	}
}

// A ledger that was restored from an older copy, and went on, is not archived behind the other
// history.
func TestFork(t *testing.T) {
	b, to := openBooks(t), storeOf(t, vfs.NewMem())
	b.pay(2)
	old := filepath.Join(t.TempDir(), "old")
	if _, _, err := datadir.Backup(b.Directory().Path, old, datadir.BackupOptions{}); err != nil {
		t.Fatal(err)
	}
	b.pay(3)
	last := b.update(to)
	fork := openAt(t, old, false)
	_, err := Update(t.Context(), fork.options(to))
	if err == nil || !strings.Contains(err.Error(), "is it an old copy") {
		t.Errorf("an old copy was archived: %v", err)
	}
	fork.pay(9)
	_, err = Update(t.Context(), fork.options(to))
	if err == nil || !strings.Contains(err.Error(), "another history") {
		t.Errorf("a fork was archived: %v", err)
	}
	if v, err := judge(t, to, b.id); err != nil || !v.Verified() || v.Head().Index != last {
		t.Errorf("%+v, %v; want entries up to %d", v, err, last)
	}
}

// Files that are called like parts, and are none, do not keep an archive from growing, or from
// being read with readPartial.
func TestPoison(t *testing.T) {
	b, to := openBooks(t), storeOf(t, vfs.NewMem())
	b.pay(5)
	b.update(to)
	for _, name := range []string{"000000000001-000000999999", "000000000001-000000999999.state"} {
		write(t, to, b.id.String()+"/"+name+".juno", []byte("x"))
	}
	all, err := partsOf(t.Context(), to, b.id)
	if err != nil {
		t.Fatal(err)
	}
	first := all[0]
	copyFile(t, to, first.Name, to, newPart(b.id, first.From, first.To+999, false).Name)
	b.pay(5)
	last := b.update(to)
	write(t, to, newPart(b.id, last+1, last+9, false).Name, []byte("x"))
	if v, err := judge(t, to, b.id); err == nil && v.Verified() {
		t.Error("the newest part is damaged, and nobody says so")
	}
	b.pay(5)
	last = b.update(to)
	b.wantRefusal(to, "damaged files", "000000999999.state")
	if end, err := b.restorable(to); err != nil || end != last {
		t.Errorf("%d, %v; want entries up to %d", end, err, last)
	}
}

// A place that lies is found out, or shows less of the true history.
func TestLies(t *testing.T) {
	b, other, disk := openBooks(t), openBooks(t), vfs.NewMem()
	elsewhere := storeOf(t, vfs.NewMem())
	for range 4 {
		b.pay(4)
		b.update(storeOf(t, disk))
		other.pay(4)
		other.update(elsewhere)
	}
	truth := storeOf(t, disk)
	all, err := partsOf(t.Context(), truth, b.id)
	if err != nil {
		t.Fatal(err)
	}
	parts := chain(all)
	if len(parts) < 4 {
		t.Fatal(parts)
	}
	for i := range parts {
		name := parts[i].Name
		to := storeOf(t, disk.Clone())
		text := read(t, to, name)
		text[len(text)/2] ^= 1
		write(t, to, name, text)
		if v, err := judge(t, to, b.id); err == nil && v.Verified() {
			t.Errorf("a bit of %s was changed: verified", name)
		}
		write(t, to, name, read(t, truth, name))
		if err := to.Remove(t.Context(), name); err != nil {
			t.Fatal(err)
		}
		v, err := judge(t, to, b.id)
		if err == nil && v.Verified() && v.Head().Index >= parts[i].From {
			t.Errorf("%s is missing, and entry %d is proven", name, v.Head().Index)
		}
		next := parts[(i+1)%len(parts)].Name
		copyFile(t, truth, next, to, name)
		if v, err := judge(t, to, b.id); err == nil && v.Verified() {
			t.Errorf("%s in the place of %s: verified", next, name)
		}
		foreign := strings.Replace(name, b.id.String(), other.id.String(), 1)
		if _, err := elsewhere.Open(t.Context(), foreign, 1<<30); err == nil {
			copyFile(t, elsewhere, foreign, to, name)
			if v, err := judge(t, to, b.id); err == nil && v.Verified() {
				t.Errorf("%s of another ledger: verified", name)
			}
		}
	}
	to := storeOf(t, disk.Clone())
	newest := parts[len(parts)-1].Name
	copyFile(t, elsewhere, strings.Replace(newest, b.id.String(), other.id.String(), 1), to, newest)
	if _, err := Update(t.Context(), b.options(to)); !errors.Is(err, snapshot.ErrCorrupt) {
		t.Errorf("the newest part is of another ledger: %v", err)
	}
	b.pay(1)
	if grown := b.update(to); b.held(b.options(to)) != grown {
		t.Error("the newest part is of another ledger, and keeps the archive from growing")
	}

	to = storeOf(t, disk.Clone())
	for _, name := range []string{
		"x", b.id.String() + "/1-2.juno", b.id.String() + "/000000000001-000000000000.juno",
		b.id.String() + "/000000000001-99999999999999999999.juno",
	} {
		write(t, to, name, nil)
	}
	last := b.update(to)
	if v, err := judge(t, to, b.id); err != nil || v.Head().Index != last {
		t.Errorf("files that are no parts: %+v, %v", v, err)
	}
	if _, err := Update(t.Context(), other.options(to)); err != nil {
		t.Errorf("a second ledger at one place: %v", err)
	}
}

func newPart(ledger juno.ClusterID, from, to juno.Index, state bool) Part {
	return Part(archivefile.New(ledger, from, to, state))
}
