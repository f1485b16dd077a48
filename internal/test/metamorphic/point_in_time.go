package metamorphic

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"juno"
	"juno/internal/node"
)

// lostStep is a step that the ledger executed after an entry.
type lostStep struct {
	step
	after    juno.Index
	verdicts []bool
}

// noteLosable remembers a step that is about to run, if its commands can simply be sent again.
func (w *world) noteLosable(st step, verdicts []bool) {
	if !w.events || w.isCluster() || w.rules < juno.RulesHold || st.setup || st.held ||
		st.commands == nil {
		w.lost = nil
		return
	}
	w.lost = append(w.lost, lostStep{st, w.catchUp(), verdicts})
}

// restoreToPoint restores a node to a random point, and compares the copy with the original there.
// If it can, it chooses the point before some steps, and sends those again.
func restoreToPoint(w *world, n *instance) {
	if w.shortened && (n.Dropped() > 0 || n.FirstEntry() > 1 || n.retention == "certified") {
		return // the sources may begin after any point
	}
	w.certify()
	if len(w.lost) > 0 && w.rand.IntN(3) > 0 {
		lost := w.lost[w.rand.IntN(1+w.rand.IntN(len(w.lost))):]
		w.sendAgain(n, w.restoreTo(n, fmt.Sprint(lost[0].after), lost[0].after), lost)
		return
	}
	last := func(condition string, args ...any) juno.Index {
		text := "SELECT coalesce(max(log_index), 0) FROM log WHERE " +
			fmt.Sprintf(condition, args...)
		rows, _, err := w.query(n, juno.Query{Text: text})
		return juno.Index(must(strconv.Atoi(must(rows, err)[0])))
	}
	index := 1 + juno.Index(w.rand.IntN(int(n.Head().Index)))
	point := fmt.Sprint(index)
	if w.rand.IntN(2) == 0 {
		point = w.entry(n, index).Time.String()
		index = last("committed_at <= '%s'", point)
	} else if head := last("log_index <= %d AND kind = 'batch'", index); head > 0 &&
		index < head+juno.Index(must(juno.ParseBatchHead(w.entry(n, head).Payload)).Count) {
		index = head - 1
	}
	if index > 0 {
		w.restoreTo(n, point, index)
	}
}

func (w *world) entry(n *instance, index juno.Index) juno.Entry {
	return must(n.Receipt(w.ctx, index)).Entry
}

// restoreTo returns a copy up to a point, which must end with an entry.
func (w *world) restoreTo(n *instance, point string, last juno.Index) string {
	path := w.newPath("rewound")
	_, err := w.execute(w.program, append(w.restoreCommand(n, path), "--to", point)...)
	if err != nil && w.isCluster() && must(n.Proof(w.ctx, last)).Term != w.entry(n, last).Term {
		return "" // the votes of a later term cannot certify the entry
	}
	check(err)
	w.juno("verify", path, "--unpinned")
	copied := must(node.Open(path, node.Options{}))
	defer copied.Close()
	if got, want := copied.Head().Pos, must(n.Position(last)); got != want || !copied.ReadOnly() {
		restores.failf("--to %s: the copy ends at %s, want %s; read-only: %t", point, got, want,
			copied.ReadOnly())
	}
	queries := slices.DeleteFunc(scans(w.sources(perLedger), perLedger), func(text string) bool {
		// A query can name an account or a contract that comes later.
		rows, _, err := w.query(n, juno.Query{Text: text, At: last})
		return err != nil || len(rows) == 0 && strings.Contains(text, "FROM orders.")
	})
	restores.compare("the original", w.observe(n, last, queries), "its copy up to "+point,
		w.observe(copied, last, queries))
	w.checkSandbox(n, path, last, queries)
	return path
}

// checkSandbox requires that a sandbox of a copy has the original's history, and can be written.
func (w *world) checkSandbox(n *instance, source string, last juno.Index, queries []string) {
	path := source + "-sandbox"
	w.juno("restore", source, path, "--sandbox")
	w.juno("key", "rotate", path, "--as", operator)
	w.juno("verify", path, "--unpinned")
	sandbox := must(node.OpenReader(path, node.Options{}))
	defer sandbox.Close()
	restores.compare("the original", w.observe(n, last, queries), "its sandbox",
		w.observe(sandbox, last, queries))
}

// sendAgain continues a rewound copy after an outage in which deadlines have passed, and requires
// that the lost steps make it equal to the original.
func (w *world) sendAgain(n *instance, rewound string, lost []lostStep) {
	path := w.newPath("continued")
	// A promotion refuses to give up entries that an archive has.
	if n.retention == "archived" || w.archived || w.rand.IntN(2) == 0 {
		w.juno("recover", "continue", rewound, path, "--hold-deadlines")
	} else { // as if the original had been exported at that point, and then lost
		w.juno("snapshot", "export", rewound, path+".juno", "--whole")
		saved := w.newPath("saved")
		w.juno("backup", n.path, saved)
		check(os.RemoveAll(filepath.Join(saved, "log")))
		w.juno("restore", path+".juno", path, "--keys", saved, "--hold-deadlines")
		w.juno("promote", path, "--accept-loss")
	}
	queries := w.moneyQueries()
	want := w.observe(n, 0, queries)
	failed := inWorld(w.ctx, w.config, func(again *world) {
		again.home, again.nodes = path, []*instance{{path: path}}
		again.model, again.rand, again.outage = w.model, w.rand, time.Hour
		again.start(again.nodes[0])
		for _, st := range lost {
			again.send(w.front, st.step, st.verdicts)
		}
		again.checkHeld(again.nodes[0])
		restores.compare("the original", want, "the copy",
			again.observe(again.nodes[0], 0, queries))
		again.juno("verify", path, "--unpinned")
	})
	if failed != nil {
		restores.failf("with %d steps sent again: %v", len(lost), failed)
	}
}

// heldStep draws a pending entry with an imminent deadline, and commands about pending entries.
func (d *draw) heldStep() step {
	d.client = operator
	st, before := step{client: d.client, held: true}, *d.m
	defer func() { *d.m = before }()
	for range 40 {
		c, m := d.reserve(), *d.m
		if len(st.commands) > 0 {
			c = oneOf(d.Rand, d.capture, d.void)()
		} else if !strings.Contains(c.text, imminentDeadline) {
			continue
		}
		if c.text != "" && len(st.commands) < 3 && m.try(c) && !m.undecided {
			*d.m, st.commands = m, append(st.commands, c)
		}
	}
	return st
}

// sendHeld sends the commands of a held step. The deadline passes within the step, because even a
// voided entry's deadline appends a noop, which must not fall between two compared reads.
func (w *world) sendHeld(st step, verdicts []bool) {
	w.administer("resume", w.home, "--hold-deadlines")
	for i := range st.commands {
		w.send(w.front, step{client: st.client, commands: st.commands[i : i+1]}, verdicts[i:i+1])
		if i > 0 {
			continue
		}
		deadline := time.Now().Add(time.Second)
		await("the deadline", func() bool { return time.Now().After(deadline) })
		if w.events {
			restart(w, oneOf(w.rand, w.nodes...))
		}
	}
	if w.events {
		w.checkModel()
	}
	w.administer("resume", w.home)
}
