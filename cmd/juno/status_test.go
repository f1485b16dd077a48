package main

import (
	"bytes"
	"context"
	"errors"
	"net/http"
	"os"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"juno"
	"juno/client"
	"juno/cluster"
	"juno/datadir"
	"juno/internal/admin/diagnosis"
	"juno/internal/cli"
	"juno/internal/node"
	"juno/internal/sys/vfs"
	"juno/internal/test/testcluster"
	"juno/internal/test/testenv"
)

// write commits a command, and waits until every running node has executed it.
func (w *watched) write(ctx context.Context) error {
	c, err := w.Nodes[0].Ledger.Client("bank")
	if err != nil {
		return err
	}
	outcomes, err := c.SubmitEach(ctx, []string{"CreateAccount a"}, juno.Single, nil)
	if err != nil {
		return err
	}
	err = outcomes[0].Err
	for _, s := range w.Nodes {
		if s != nil && err == nil {
			err = s.Ledger.AwaitExecuted(ctx, outcomes[0].Index)
		}
	}
	return err
}

// restoreOld starts nodes from backups that lack their newest votes.
func (w *watched) restoreOld(nodes ...int) {
	w.t.Helper()
	must := func(err error) {
		w.t.Helper()
		if err != nil {
			w.t.Fatal(err)
		}
	}
	ctx, cancel := context.WithTimeout(w.t.Context(), testcluster.Timeout)
	defer cancel()
	backup := w.t.TempDir()
	for _, i := range nodes {
		w.close(i)
		must(os.CopyFS(backup+w.Paths[i], os.DirFS(w.Paths[i])))
		w.Start(juno.NodeID(i + 1))
		w.open(i)
	}
	// With the second node down, every commit has the votes of the others.
	w.close(1)
	must(w.write(ctx))
	must(w.write(ctx))
	for _, i := range nodes {
		w.close(i)
		w.Paths[i] = backup + w.Paths[i]
	}
	for _, i := range nodes { // one by one: together with the second they would be a quorum
		w.Start(juno.NodeID(i + 1))
		w.open(i)
		must(w.Nodes[i].Ledger.Watch(ctx, func(s *cluster.Status) bool { return s.Forgotten }))
	}
	w.Start(2)
	w.open(1)
}

// blockDisks makes the syncs of nodes hang, and sends a write. The result releases them.
func (w *watched) blockDisks(nodes ...int) (release func()) {
	var blocked atomic.Bool
	released := make(chan struct{})
	clear(w.options[:])
	for _, i := range nodes {
		disk := vfs.NewFault(vfs.OS{})
		disk.Before(func(op vfs.Op) error {
			if op.Kind == vfs.OpSync && blocked.Load() {
				<-released
			}
			return nil
		})
		w.options[i].FS = disk
		w.close(i)
		w.Start(juno.NodeID(i + 1))
		w.open(i)
	}
	w.all(`"ready":true`)
	blocked.Store(true)
	var writer sync.WaitGroup
	writer.Go(func() {
		if err := w.write(w.t.Context()); err != nil {
			w.t.Errorf("the write that waited for the disks: %v", err)
		}
	})
	return func() {
		close(released)
		writer.Wait()
	}
}

// TestRestoredVotersAreAnOutage starts two of four voters from older backups.
func TestRestoredVotersAreAnOutage(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	w := &watched{village: newVillage(t, 4)}
	for i := range w.gateways {
		w.open(i)
	}
	w.all(`"ready":true`)
	w.restoreOld(2, 3)
	w.all("no quorum of voters")
	for _, metric := range []string{"writable 0", "has_quorum 0", "voting 0", "is_voter 1"} {
		w.want(http.StatusOK, "\njuno_"+metric+"\n", "/metrics", "")
	}
	var out bytes.Buffer
	code := program().Run(t.Context(), cli.Console{Out: &out, Err: &out},
		[]string{"status", "--connect", w.Paths[0], "--as", "bank"})
	if code != diagnosis.ExitNoQuorum ||
		!strings.Contains(out.String(), "voters vote, 3 are needed") {
		t.Errorf("status ends with %d:\n%s", code, &out)
	}
	w.serve("--sign-as", "bank")
	w.until("voters vote, 3 are needed", "/readyz")
}

// TestStoppedLogIsAnOutage fails a sync of an embedded ledger whose process goes on.
func TestStoppedLogIsAnOutage(t *testing.T) {
	path := t.TempDir()
	if _, err := datadir.Create(path, datadir.Options{Clients: []string{"bank"}}); err != nil {
		t.Fatal(err)
	}
	var broken atomic.Bool
	disk := vfs.NewFault(vfs.OS{})
	disk.Before(func(op vfs.Op) error {
		if op.Kind == vfs.OpSync && broken.Load() {
			return errors.New("the disk has failed")
		}
		return nil
	})
	ledger, err := node.Open(path, node.Options{FS: disk})
	if err != nil {
		t.Fatal(err)
	}
	defer ledger.Close()
	g, err := serveNode(t, ledger, ledger.Report, "bank")
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = g.Close() }()
	v := &village{t: t, url: g.URL()}
	v.want(http.StatusOK, "applied", "/v1/commands", `{"text":"CreateAccount a"}`)
	v.want(http.StatusOK, "\njuno_writable 1\n", "/metrics", "")
	broken.Store(true)
	v.ask("/v1/commands", `{"text":"CreateAccount b"}`)
	v.want(http.StatusServiceUnavailable, "the disk has failed", "/readyz", "")
	v.want(http.StatusOK, "\njuno_writable 0\n", "/metrics", "")
}

// TestStatusOfReports changes the reports of a healthy cluster.
func TestStatusOfReports(t *testing.T) {
	const now = juno.Millis(1_800_000_000_000)
	const refusedRound = "witness w: 403\nnode1: last cosignature: 1m30s ago"
	alarm := func(all []client.NodeStatus) {
		all[0].Report.Alarms = []juno.AlarmReport{{Time: now - 60_000, Text: "H3"}}
	}
	for _, c := range []struct {
		name     string
		change   func(all []client.NodeStatus)
		alarmAge time.Duration
		code     cli.ExitCode
		says     string
	}{
		{"old rules", func(all []client.NodeStatus) {
			for i := range all {
				all[i].Report.Rules = 5
			}
		}, diagnosis.AlarmAgeMax, diagnosis.ExitOldRules, "juno upgrade"},
		{"an alarm", alarm, diagnosis.AlarmAgeMax, diagnosis.ExitWarning, "H3"},
		{"an alarm before the wait", alarm, time.Second, cli.ExitOK, "node1: earlier alarm"},
		{"an alarm during the wait", alarm, 2 * time.Minute, diagnosis.ExitWarning, "H3"},
		{"one node stalls", func(all []client.NodeStatus) {
			all[1].Report.Stalled = "disk"
		}, diagnosis.AlarmAgeMax, diagnosis.ExitBehind, "node2: does not complete writes: disk"},
		{"two nodes stall", func(all []client.NodeStatus) {
			all[1].Report.Stalled, all[2].Report.Stalled = "disk", "disk"
		}, diagnosis.AlarmAgeMax, diagnosis.ExitNoQuorum, "2 of 4 voters complete writes"},
		{"few inodes", func(all []client.NodeStatus) {
			all[0].Report.InodesLow = true
		}, diagnosis.AlarmAgeMax, diagnosis.ExitWarning, "few inodes left"},
		{"a witness refuses", func(all []client.NodeStatus) {
			r := &all[0].Report
			r.Witnesses, r.WitnessProblem, r.Cosigned, r.CosignedAgeMillis = 1, "w: 403", 5, 90_000
		}, diagnosis.AlarmAgeMax, diagnosis.ExitWarning, refusedRound},
	} {
		config := &juno.EpochConfig{Voters: make([]juno.Member, 4)}
		all := make([]client.NodeStatus, 4)
		for i := range all {
			all[i].Node.ID, all[i].Voter = juno.NodeID(i+1), true
			all[i].Report = juno.NodeReport{
				Role: "follower", Reachable: true, Clock: now, ExecutedTime: now, Committed: 9,
				Executed: 9, DiskFreeBytes: -1, Rules: int(juno.RulesVersion()),
			}
		}
		c.change(all)
		s := diagnosis.New(juno.ClusterID{}, config, all, c.alarmAge)
		var out bytes.Buffer
		err := printStatusTable(cli.Console{Out: &out}, s)
		if err != nil || s.Code() != c.code || !strings.Contains(out.String(), c.says) {
			t.Errorf("%s: code %d, want %d; %v\n%s", c.name, s.Code(), c.code, err, &out)
		}
	}
}
