//go:build linux

package chaos

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os/exec"
	"strings"
	"syscall"
	"testing"
	"time"

	"juno"
	"juno/internal/test/testcluster"
	"juno/internal/test/testenv"
)

var before = flag.String("before", "", "TestRollingUpgrade: program that nodes run at first, as "+
	"one of an older commit; empty: the same source with another version")

// TestRollingUpgrade restarts one node after the other with another program, and then raises the
// rules version, while clients pay. They notice nothing: no command fails, and none has to be asked
// for again.
func TestRollingUpgrade(t *testing.T) {
	testenv.Long(t)
	b := build(t)
	old := binaries{honest: *before}
	if old.honest == "" {
		old.honest = testenv.Program(t, "juno/cmd/juno", "before")
	}
	besieged(t, old, 0, func(ctx context.Context, w *town, l *load) {
		for _, n := range w.nodes {
			n.binary = b.honest
			if err := n.signal(syscall.SIGTERM); err != nil {
				t.Fatal(err)
			}
			if err := n.wait(); err != nil {
				t.Fatal(err)
			}
			if err := n.start(); err != nil {
				t.Fatal(err)
			}
			if err := w.well(ctx, l); err != nil {
				t.Fatalf("after the restart of %s: %v", n.id, err)
			}
		}
		for _, s := range l.handles[0].Status(ctx) {
			if want := "juno " + testenv.Version; s.Report.Version != want {
				t.Errorf("%s runs %q after the upgrade, want %q", s.Node.ID, s.Report.Version, want)
			}
		}
		if err := w.raiseRules(ctx, l); err != nil {
			t.Fatal(err)
		}
		l.mu.Lock()
		defer l.mu.Unlock()
		if l.unknowns > 0 {
			t.Errorf("%d outcomes were unknown at first, want 0", l.unknowns)
		}
	})
}

// raiseRules runs juno upgrade with the newest program, and waits until the ledger takes commands
// under the newest rules.
func (w *town) raiseRules(ctx context.Context, l *load) error {
	program := w.nodes[0].binary
	said, err := exec.CommandContext(ctx, program, "upgrade", "--connect", w.home).CombinedOutput()
	if err != nil {
		return fmt.Errorf("juno upgrade: %w: %s", err, said)
	}
	w.t.Logf("juno upgrade: %s", said)
	const query = "SELECT 'rules ' || value AS v FROM settings WHERE name = 'rules_version'"
	said, err = exec.CommandContext(ctx, program, "shell", "--connect", w.home, "--as", writer,
		"-c", query).CombinedOutput()
	if want := fmt.Sprint("rules ", juno.RulesVersion()); !strings.Contains(string(said), want) {
		return errors.Join(fmt.Errorf("the ledger says %q, want %s", said, want), err)
	}
	return w.well(ctx, l)
}

// nearHead is how many entries a node may be behind and count as caught up: clients go on.
const nearHead = 200

// well waits until every node answers and is where the others are, and commands are taken, as an
// operator does with juno status before the next node is restarted.
func (w *town) well(ctx context.Context, l *load) error {
	before := l.count()
	return testcluster.Poll(ctx, func() error {
		within, cancel := context.WithTimeout(ctx, 5*time.Second)
		defer cancel()
		head, all := juno.Index(0), l.handles[0].Status(within)
		for _, s := range all {
			if s.Err != nil {
				return fmt.Errorf("%s: %w", s.Node.ID, s.Err)
			}
			head = max(head, s.Report.Committed)
		}
		for _, s := range all {
			if s.Report.Executed+nearHead < head || !s.Report.Reachable {
				return fmt.Errorf("%s is at %d of %d, reachable: %t", s.Node.ID, s.Report.Executed,
					head, s.Report.Reachable)
			}
		}
		if l.count() == before {
			return errors.New("no command is answered")
		}
		return nil
	})
}
