package node

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"juno"
	"juno/cluster/consensus"
	"juno/datadir"
	sqlquery "juno/internal/query"
	"juno/internal/test/testcluster"
	"juno/internal/test/testenv"
	"juno/verify/files"
)

// runWithVault runs a test in virtual time, unless its archive is another process.
func runWithVault(t *testing.T, test func(*testing.T)) {
	if *services {
		test(t)
	} else {
		testcluster.Run(t, test)
	}
}

// All four nodes of a cluster that drops what is archived are replaced, one by one. Then each gives
// the same answers to the recipes of docs/books/AUDIT.md as before, and a receipt for entry 2.
func TestTierOutlivesAllNodes(t *testing.T) {
	testenv.Slow(t)
	runWithVault(t, testTierOutlivesAllNodes)
}

func testTierOutlivesAllNodes(t *testing.T) {
	vault := newVault(t)
	var clock atomic.Int64
	clock.Store(time.Date(2024, time.September, 1, 0, 0, 0, 0, time.UTC).UnixMilli())
	w := &town{t: t, limits: consensus.DefaultLimits()}
	w.limits.CacheEntriesMax = 16
	w.tune = func(_ juno.NodeID, o *Options) {
		with := tiered(t, vault)
		o.SegmentBytes, o.Lookup = with.SegmentBytes, with.Lookup
		o.Clock = func() juno.Millis { return juno.Millis(clock.Load()) }
	}
	w.build(4, datadir.Options{
		Admins: []string{"ann"}, Clients: []string{"cora", "ben", "sam"}, CheckpointEvery: 50,
		Created: juno.Millis(clock.Load()),
	})
	w.keepSampleBooks(&clock)
	for range 5 {
		w.submit(1, 100, juno.Single)
	}
	w.Settle()
	qs := auditQuestions(t, w.Nodes[0])
	for _, l := range w.Nodes {
		archiveTo(t, l, vault)
	}
	w.dropped(120)
	admins := w.admins()

	// The archive ends before the log of the first new node begins, until another node adds to it.
	w.submit(2, 200, juno.Single)
	w.Settle()
	w.replace(1, 2, admins)
	lacks := func() bool {
		_, err := ask(t, w.Nodes[0], juno.Query{Text: "SELECT count(*) FROM journal"})
		if err == nil && w.Nodes[0].Dropped() > 0 {
			t.Fatal("a new node has its history before the archive has")
		}
		return sqlquery.Unavailable(err) && strings.Contains(err.Error(), "it lacks entries")
	}
	testcluster.Await(t, "the gap to be named", lacks)
	w.Stop(1)
	w.Start(1)
	testcluster.Await(t, "the gap to be named after a restart", lacks)
	rebuilt := func(id, by juno.NodeID) {
		w.Settle()
		archiveTo(t, w.Nodes[by-1], vault)
		testcluster.Await(t, "the history", func() bool { return w.Nodes[id-1].FirstEntry() == 1 })
		if w.Nodes[id-1].Dropped() < 120 {
			t.Fatalf("%s has not come by a state transfer", id)
		}
	}
	rebuilt(1, 2)
	for id := juno.NodeID(2); id <= 4; id++ {
		w.replace(id, id-1, admins)
		rebuilt(id, id-1)
	}
	for _, l := range w.Nodes {
		qs.check(t, l)
		checkReceipt(t, l, 2)
	}
	// So soon after a state transfer, opening the rebuilt state needs archived entries.
	w.Stop(4)
	v, err := files.Directory(t.Context(), w.Paths[3], files.Options{CompareState: true})
	if err != nil || !v.Verified() {
		t.Errorf("verify node4: %v, %+v", err, v)
	}
	w.Start(4)
	testcluster.Await(t, "the history", func() bool { return w.Nodes[3].FirstEntry() == 1 })
	qs.check(t, w.Nodes[3])

	// A voter that has lost its state and every snapshot writes them again.
	w.Stop(3)
	spoilFiles(t, filepath.Join(w.Paths[2], "snapshots", "*.state"), "zero")
	if err := os.RemoveAll(filepath.Join(w.Paths[2], "state")); err != nil {
		t.Fatal(err)
	}
	w.Start(3)
	qs.check(t, w.Nodes[2])
	testcluster.Await(t, "the snapshots", func() bool {
		s := w.Nodes[2].storageReport()
		return s.Scrubs > 0 && s.Repaired > 0 && s.Damage == ""
	})
}

// A node that falls so far behind that it needs a state transfer continues the history that it has.
func TestTierAfterFallingBehind(t *testing.T) {
	testenv.Slow(t)
	runWithVault(t, testTierAfterFallingBehind)
}

func testTierAfterFallingBehind(t *testing.T) {
	vault := newVault(t)
	w := &town{t: t, limits: consensus.DefaultLimits()}
	w.limits.CacheEntriesMax = 16
	w.tune = func(_ juno.NodeID, o *Options) {
		with := tiered(t, vault)
		o.SegmentBytes, o.Lookup = with.SegmentBytes, with.Lookup
	}
	w.build(4, datadir.Options{CheckpointEvery: 50})
	w.submit(1, 40, juno.Single)
	w.Settle()
	const sleeper = 4
	slept, path := w.Nodes[sleeper-1].Head().Index, w.Paths[sleeper-1]
	w.Stop(sleeper)
	for range 6 {
		w.submit(2, 100, juno.Single)
	}
	qs := &questions{}
	for _, text := range historyQueries {
		qs.add(t, w.Nodes[1], juno.Query{Text: text})
	}
	for _, l := range w.Nodes[:3] {
		archiveTo(t, l, vault)
	}
	w.dropped(slept + 50)
	reader, err := OpenReader(path, tiered(t, vault))
	if err != nil {
		t.Fatal(err)
	}
	archiveTo(t, reader, vault)
	// This file would be gone if the state were made anew.
	kept := filepath.Join(path, "state", "kept")
	if err := errors.Join(reader.Close(), os.WriteFile(kept, nil, 0o600)); err != nil {
		t.Fatal(err)
	}
	w.Start(sleeper)
	w.Settle()
	archiveTo(t, w.Nodes[1], vault)
	l := w.Nodes[sleeper-1]
	testcluster.Await(t, "the history", func() bool { return l.FirstEntry() == 1 })
	if _, err := os.Stat(kept); err != nil || l.Dropped() <= slept {
		t.Errorf("the log begins after entry %d, and the old state: %v", l.Dropped(), err)
	}
	qs.check(t, l)
	w.submit(sleeper, 60, juno.Single)
	w.Settle()
}

// keepSampleBooks submits the commands of the books that docs/books/AUDIT.md examines, at their
// times.
func (w *town) keepSampleBooks(clock *atomic.Int64) {
	lines, err := os.ReadFile(filepath.Join("..", "demo", "sample_books.txt"))
	if err != nil {
		w.t.Fatal(err)
	}
	for line := range strings.Lines(string(lines)) {
		if strings.HasPrefix(line, "#") {
			continue
		}
		fields := strings.SplitN(strings.TrimSpace(line), " ", 3)
		at, err := time.Parse("2006-01-02T15:04Z07:00", fields[0])
		if err != nil {
			w.t.Fatal(err)
		}
		clock.Store(at.UnixMilli())
		if fields[2] != "rotate" {
			submitTexts(w.t, w.Nodes[0], fields[1], juno.Single,
				strings.TrimPrefix(fields[2], "refused "))
			continue
		}
		client, err := w.Nodes[0].Client(fields[1])
		if err == nil {
			_, err = client.Rotate(w.context())
		}
		if err != nil {
			w.t.Fatal(err)
		}
	}
	for id := range 2 { // the accounts of town.submit
		must(w.t, w.Nodes[0], "cora", fmt.Sprintf("CreateAccount a%d", id+1),
			fmt.Sprintf("CreateAccount b%d", id+1), fmt.Sprintf("AdjustAccount a%d 9999%%1", id+1))
	}
}

// auditQuestions asks a node the recipes of docs/books/AUDIT.md, and historyQueries.
func auditQuestions(t *testing.T, l *Ledger) *questions {
	page, err := os.ReadFile(filepath.Join("..", "..", "docs", "books", "AUDIT.md"))
	if err != nil {
		t.Fatal(err)
	}
	qs := &questions{}
	recipes := regexp.MustCompile(`(?s)<<'END'\n(.*?);\nEND`)
	for _, recipe := range recipes.FindAllSubmatch(page, -1) {
		qs.add(t, l, juno.Query{
			Text: string(recipe[1]), Dialect: "postgres", TimeZone: "Europe/Berlin",
		})
	}
	if len(qs.all) < 24 {
		t.Fatalf("%d recipes, want 24 at least", len(qs.all))
	}
	for _, text := range historyQueries {
		qs.add(t, l, juno.Query{Text: text})
	}
	return qs
}

// replace gives a node a new directory and key, through another node, and waits until it votes.
func (w *town) replace(id, through juno.NodeID, admins []juno.PrivateKey) {
	w.t.Helper()
	w.Stop(id)
	l, path := w.Nodes[through-1], filepath.Join(w.t.TempDir(), "new")
	dir, err := datadir.PrepareNode(path, l.dir.Genesis, id)
	if err != nil {
		w.t.Fatal(err)
	}
	m, _, _ := l.Membership().Member(id)
	if m.Public, err = dir.NodePublic(); err != nil {
		w.t.Fatal(err)
	}
	ends, err := l.Epochs(0)
	if err == nil && len(ends) > 0 {
		err = dir.NoteEpochs(ends)
	}
	if err != nil {
		w.t.Fatal(err)
	}
	w.Paths[id-1] = path
	w.Start(id)
	w.changeAs(admins, through, juno.ReplaceMember(m), dir.Possess)
	w.await(id, "its vote", votes)
}
