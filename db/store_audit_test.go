package db

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"juno"
	"juno/db/internal/store"
	"juno/db/state"
	"juno/internal/command/journal"
	"juno/internal/test/testenv"
)

// payments is a log of payments with references. Refusals between them fill tables with results.
type payments struct {
	*writer
	// first is the first payment, and retried the first entry that repeats a reference.
	first, retried juno.Index
}

const paymentCount, paymentsPerBatch = 2000, 25

func paymentReference(i int) string {
	return juno.Hash{byte(i), byte(i >> 8)}.String()
}

func newPayments() *payments {
	return paymentsWith(newBookWriter(), func(int) string { return "" })
}

// paymentsWith adds further commands to the group of each payment.
func paymentsWith(w *writer, further func(payment int) string) *payments {
	p := &payments{writer: w}
	p.text(`CreateCurrency USD 2`)
	p.text(`Group { Open "bank" floor none; Open "shop" }`)
	// The accounts give each table an element of the state.
	const pay = `Group { Post ref %q debit "bank" 1 USD, credit "shop" 1 USD; Open "a%d"%s }`
	p.first = p.log.LastIndex() + 1
	for i := range paymentCount {
		p.text(pay, paymentReference(i), i, further(i))
		p.text(`Post debit "bank" 1 USD, credit "%s" 1 USD`, strings.Repeat("nobody", 40))
	}
	p.retried = p.log.LastIndex() + 1
	for i := 0; i < paymentCount; i += 10 {
		p.text(pay, paymentReference(i), i, "")
	}
	return p
}

func (p *payments) options(dir string) Options {
	o := p.writer.options(dir)
	o.memTableBytes, o.PointEvery, o.noColumns = 64<<10, 500, true
	return o
}

// payUntil applies payments until level 0 has some tables, and no memtable waits for its flush.
func (p *payments) payUntil(t *testing.T, l *Ledger, tables int) error {
	for l.store.FlushedTables() < tables {
		if err := l.Replay(t.Context(), l.Applied()+paymentsPerBatch, nil); err != nil {
			return err
		}
		if err := l.Flush(t.Context()); err != nil {
			return err
		}
		for memTableFiles(l) > 1 && l.Err() == nil {
			<-time.After(5 * time.Millisecond)
		}
	}
	return l.Err()
}

// memTableFiles counts without opening the directory, which would be one more call to fail.
func memTableFiles(l *Ledger) (n int) {
	for id := range 2 * store.LevelZeroTables {
		name := fmt.Sprintf("%05d%s", id, store.MemTableSuffix)
		if _, err := os.Stat(filepath.Join(l.store.Dir(), name)); err == nil {
			n++
		}
	}
	return n
}

// forgotten returns a payment up to an entry whose reference the store calls unused, or -1.
func (p *payments) forgotten(l *Ledger, at juno.Index) (int, error) {
	for i := 0; p.first+juno.Index(2*i) <= min(at, p.retried-1); i += 7 {
		key := journal.AppendReferenceKey(nil, paymentReference(i), "alice")
		if value, _, err := l.store.Element(key, at); err != nil {
			return -1, err
		} else if value == nil {
			return i, nil
		}
	}
	return -1, nil
}

// awaitCompacted waits until a compaction has passed the audit.
func awaitCompacted(l *Ledger) error {
	for l.Err() == nil && len(l.store.MergedTables()) == 0 {
		<-time.After(10 * time.Millisecond)
	}
	return l.Err()
}

// compactedStore returns a closed store that has had one compaction, and its outputs.
func compactedStore(t *testing.T, p *payments) (dir string, outputs []uint64) {
	l := mustOpen(t, p.options(t.TempDir()))
	release := l.store.HoldCompactions()
	err := p.payUntil(t, l, store.LevelZeroTables)
	release()
	if err != nil {
		t.Fatal(err)
	}
	if err := errors.Join(awaitCompacted(l), l.Close()); err != nil {
		t.Fatal(err)
	}
	return l.store.Dir(), l.store.MergedTables()
}

// loseTable makes a store what it would be if its compaction had not created a table. It returns
// the manifest from before that compaction.
func loseTable(t *testing.T, dir string, id uint64) (before []byte) {
	m := readFile(t, filepath.Join(dir, store.ManifestName))
	// A change set has a length and a checksum. Its changes are short, and begin with the number.
	number := binary.AppendUvarint([]byte{1 << 3}, id)
	edited := slices.Clone(m[:8])
	for rest := m[8:]; len(rest) > 0; {
		end := 8 + binary.BigEndian.Uint32(rest)
		var kept []byte
		for set := rest[8:end]; len(set) > 0; set = set[2+set[1]:] {
			if change := set[:2+set[1]]; bytes.HasPrefix(change[2:], number) {
				before = slices.Clone(edited)
			} else {
				kept = append(kept, change...)
			}
		}
		edited = juno.AppendU32(juno.AppendU32(edited, uint32(len(kept))), crc(kept))
		edited, rest = append(edited, kept...), rest[end:]
	}
	writeFile(t, filepath.Join(dir, store.ManifestName), edited)
	err := errors.Join(os.Remove(filepath.Join(dir, fmt.Sprintf("%06d.sst", id))),
		os.Remove(filepath.Join(dir, store.AuditName)),
		os.Remove(filepath.Join(dir, store.FingerprintsName)))
	if err != nil || before == nil {
		t.Fatalf("table %d: %v, or the manifest does not name it", id, err)
	}
	return before
}

func crc(b []byte) uint32 { return crc32.Checksum(b, crc32.MakeTable(crc32.Castagnoli)) }

func TestLostTableAtStart(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	p := newPayments()
	whole, outputs := compactedStore(t, p)
	if len(outputs) < 4 {
		t.Fatalf("the compaction created %d tables, want several", len(outputs))
	}
	copied := func() Options {
		o := p.options(t.TempDir())
		copyDir(t, whole, o.Dir)
		return o
	}
	refuse := func(o Options, want string) {
		t.Helper()
		for range 2 { // a start that refuses the store must not make it look audited
			if _, err := Open(o); !errors.Is(err, ErrDamaged) ||
				!strings.Contains(err.Error(), want) {
				t.Fatalf("open: %v, want ErrDamaged with %q", err, want)
			}
		}
	}
	for _, id := range outputs {
		// An earlier release audits nothing.
		o := copied()
		loseTable(t, o.Dir, id)
		if f := compared(t, o); f.OK {
			t.Errorf("the comparison with a replay passes without table %d", id)
		}
		refuse(o, "")

		// This one was killed between the commit and the audit.
		o = copied()
		audited := loseTable(t, o.Dir, id)
		r := juno.AppendU64([]byte{1}, uint64(len(audited)))
		r = juno.AppendU32(juno.AppendU32(r, crc(audited)), uint32(len(outputs)))
		writeFile(t, filepath.Join(o.Dir, store.AuditName), juno.AppendU32(r, crc(r)))
		refuse(o, "could not create 1 of its tables")
	}

	o := copied()
	if err := os.Remove(filepath.Join(o.Dir, store.AuditName)); err != nil {
		t.Fatal(err)
	}
	var warned string
	o.Warn = func(text string) { warned += text }
	if err := mustOpen(t, o).Close(); err != nil {
		t.Fatal(err)
	}
	if l := mustOpen(t, o); l.Applied() == 0 {
		t.Error("a whole store of an earlier release was emptied")
	}
	if strings.Count(warned, "run juno verify") != 1 {
		t.Errorf("two starts warn %q, want one word of what is not proven", warned)
	}
	if _, err := os.Stat(filepath.Join(o.Dir, store.AuditName)); err != nil {
		t.Errorf("it will be checked at every start: %v", err)
	}
}

// A shortened log cannot rebuild the history, so the store stays, and the operator must know.
func TestSkippedTableWithShortenedLog(t *testing.T) {
	t.Parallel()
	var warned string
	o := newPayments().options(t.TempDir())
	o.Warn = func(text string) { warned = text }
	l := mustOpen(t, o)
	point, err := l.LastPoint()
	if err != nil {
		t.Fatal(err)
	}
	l.store.SuspectLoss()
	if err := l.store.CheckUnaudited((*store.Point)(&point), false); err != nil {
		t.Fatal(err)
	}
	if !strings.Contains(warned, "has lost a table") {
		t.Errorf("the warning is %q", warned)
	}
}

// TestElementsOfIncompleteStore is what keeps a snapshot of such a store from being signed.
func TestElementsOfIncompleteStore(t *testing.T) {
	t.Parallel()
	p := newPayments()
	l, err := Open(p.options(t.TempDir()))
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	mustApply(t, l, p.log.entries[:100]...)
	point, err := l.Checkpoint(t.Context())
	if err == nil {
		err = l.store.DropPrefixes([]byte{byte(state.KindAccount)})
	}
	if err != nil {
		t.Fatal(err)
	}
	for _, err = range l.Elements(point.Pos.Index) {
		continue
	}
	if !errors.Is(err, ErrDamaged) || !errors.Is(l.Err(), ErrDamaged) {
		t.Errorf("the elements end with %v, and the ledger has %v; want ErrDamaged", err, l.Err())
	}
}

// TestDropPrefixOfSeveralLevels is what a migration does to a store that was compacted.
func TestDropPrefixOfSeveralLevels(t *testing.T) {
	t.Parallel()
	p := newPayments()
	dir, _ := compactedStore(t, p)
	l := mustOpen(t, p.options(dir))
	if err := l.store.DropPrefixes([]byte{store.SpaceResult}); err != nil {
		t.Fatal(err)
	}
	results, err := l.store.Results(1, l.Applied())
	if err := errors.Join(err, l.Check(t.Context())); err != nil || len(results) > 0 {
		t.Errorf("%d results are left: %v", len(results), err)
	}
}
