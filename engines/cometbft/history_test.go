package cometbft

import (
	"crypto/rand"
	"errors"
	"path/filepath"
	"strings"
	"testing"

	"juno"
	"juno/client"
	"juno/cluster"
	"juno/datadir"
	"juno/internal/node"
	"juno/internal/test/testcluster"
	"juno/verify/files"
)

// shortLog takes only the group that begins with entry 1.
type shortLog struct{ cluster.Log }

var errNoSpace = errors.New("no space left")

func (l shortLog) Write(g cluster.Group) error {
	if len(g.Entries) > 0 && g.Entries[0].Index > 1 {
		return errNoSpace
	}
	return l.Log.Write(g)
}

// TestInterruptedHistory: a new node fetches a history of several chunks, fails while it appends
// that, and completes it after a restart, without the first blocks.
func TestInterruptedHistory(t *testing.T) {
	t.Parallel()
	check := func(errs ...error) {
		t.Helper()
		if err := errors.Join(errs...); err != nil {
			t.Fatal(err)
		}
	}
	o := datadir.Options{Clients: []string{"bank"}, Admins: []string{"ann"}, CheckpointEvery: 4400}
	dir, err := datadir.Open(testcluster.Create(t, 1, o)[0])
	check(err, dir.SetEngine(Name))
	lines := cluster.NewSwitch()
	link := func(o *node.EngineOptions) { o.Connect = lines.Connect }
	l, first := runAlone(t, dir.Path, link, `_interval = "5s"`, `_interval = "200ms"`)

	path := filepath.Join(t.TempDir(), "node2")
	later, m, err := client.PrepareNode(path, dir.Genesis, 2, l.Membership())
	check(err, later.SetEngine(Name))
	m.Address = testcluster.Address(t, 1)
	change, err := l.Draft(juno.AddObserver(m))
	ann, errKey := dir.AdminKey("ann")
	check(err, errKey, later.Possess(change))
	change.Approve(ann, dir.Genesis.ID())
	_, err = l.Propose(t.Context(), juno.EntryConfig, change.Payload())
	bank, errBank := l.Client("bank")
	check(err, errBank)
	texts := make([]string, o.CheckpointEvery)
	for i := range texts {
		texts[i] = strings.Join([]string{rand.Text(), rand.Text(), rand.Text(), rand.Text()}, " ")
	}
	_, err = bank.SubmitEach(t.Context(), texts, juno.Batch, nil)
	check(err)
	offered(t, first)

	join := []string{"enable = false\n\n# RPC", "enable = true\n\n# RPC"}
	failing, _ := runAlone(t, path, func(o *node.EngineOptions) {
		o.Connect, o.Log = lines.Connect, shortLog{o.Log}
	}, join...)
	testcluster.Await(t, "the failure", func() bool { return failing.Err() != nil })
	if err := failing.Close(); !errors.Is(err, errNoSpace) {
		t.Fatalf("the node has ended with %v", err)
	}
	joined, second := runAlone(t, path, link, join...)
	testcluster.Await(t, "blocks", func() bool { return second.comet.BlockStore().Base() > 1 })
	_, err = testcluster.Settle(t.Context(), []*node.Ledger{l, joined}, testcluster.ProgressOf)
	if got := joined.FirstEntry(); got != 1 {
		t.Errorf("the history begins with entry %d", got)
	}
	check(err, joined.Close())
	v, err := files.Directory(t.Context(), path, files.Options{})
	if err != nil || !v.Verified() {
		t.Errorf("verify: %v, %s", err, v.Summary())
	}
}
