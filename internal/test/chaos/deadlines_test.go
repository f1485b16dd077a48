//go:build linux

package chaos

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"testing"
	"time"

	"juno"
	"juno/client"
	"juno/db/effects"
	"juno/internal/command/cost"
	"juno/internal/command/journal"
	"juno/internal/node"
	"juno/internal/test/testcluster"
	"juno/internal/test/testenv"
)

const (
	// The pending entries of TestDeadlines fall due over so many seconds, three in each: one is
	// scheduled, one expires, and one is captured by a client at about its deadline.
	deadlineSeconds = 20
	// timeLagMax is how far an entry's time may be from the real one. Voters allow 10 s by the
	// clock of their last tick, which is late on a busy machine.
	timeLagMax = 10_000 + 5_000
)

// reservation is a pending entry of 1 from the payer to an account of its own.
type reservation struct {
	name      string
	deadline  juno.Millis
	scheduled bool
	captured  juno.Index // by a client
}

func wallClock() juno.Millis { return juno.Millis(time.Now().UnixMilli()) }

// TestDeadlines lets pending entries fall due while leaders are killed and clocks are wrong. Each
// must end once, not early, and at the same entry on all nodes.
func TestDeadlines(t *testing.T) {
	testenv.Long(t)
	b, p := build(t), plan{nodes: 4}
	w := found(t, filepath.Join(roundDirectory(t, 0, p), "books"), p, b)
	for _, n := range w.nodes {
		n.binary, n.flags = b.liar, []string{"--honest"}
	}
	w.start()
	ctx, cancel := context.WithTimeout(t.Context(), roundPatience)
	defer cancel()
	c, err := client.Connect(ctx, w.home, client.Options{Name: writer})
	noError(t, err)
	defer c.Close()

	var racing sync.WaitGroup
	defer racing.Wait()
	holds := placeHolds(ctx, t, c)
	for i := 2; i < len(holds); i += 3 {
		racing.Go(func() {
			h := &holds[i]
			pause(ctx, time.Until(h.deadline.Time())+time.Duration(i%4-2)*200*time.Millisecond)
			o := submitTimely(ctx, t, c, `Capture "`+h.name+`"`)
			if o.Result.Status == juno.StatusOK {
				h.captured = o.Index
				if o.Time >= h.deadline {
					t.Errorf("%+v is captured at %s", h, o.Time)
				}
			}
		})
	}
	for _, clock := range []time.Duration{-time.Hour, 0, time.Hour, -time.Hour} {
		depose(ctx, t, w, c, clock)
	}
	racing.Wait()
	pause(ctx, time.Until(holds[len(holds)-1].deadline.Time()))
	noError(t, testcluster.Poll(ctx, func() error { return drain(ctx, t, c, holds) }))
	_, _, err = w.settle(ctx, c)
	noError(t, err)
	noError(t, w.stop())
	first := endsOf(t, w.nodes[0], holds)
	for _, n := range w.nodes[1:] {
		if ends := endsOf(t, n, holds); !slices.Equal(ends, first) {
			t.Errorf("%s ends the holds at %v, node1 at %v", n.id, ends, first)
		}
	}
	t.Logf("the holds end at %v", first)
}

func noError(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// submitTimely submits a command, and checks the time that it gets.
func submitTimely(ctx context.Context, t *testing.T, c *client.Client, text string) juno.Outcome {
	sent := wallClock()
	outcomes, err := c.SubmitEach(ctx, []string{text}, juno.Single, nil)
	if err != nil || outcomes[0].Err != nil {
		t.Errorf("%s: %+v, %v", text, outcomes, err)
		return juno.Outcome{}
	}
	if at := outcomes[0].Time; at < sent-timeLagMax || at > wallClock()+timeLagMax {
		t.Errorf("%s was sent at %s, and has the time %s", text, sent, at)
	}
	return outcomes[0]
}

// placeHolds reserves all that the payer has.
func placeHolds(ctx context.Context, t *testing.T, c *client.Client) []reservation {
	holds := make([]reservation, 3*deadlineSeconds)
	must := func(text string) juno.Millis {
		o := submitTimely(ctx, t, c, text)
		if o.Result.Status != juno.StatusOK {
			t.Fatalf("%s: %s", text, o.Result.Message)
		}
		return o.Time
	}
	must(`Open "payer" floor 0`)
	must(fmt.Sprintf("AdjustAccount payer %d XXX", len(holds)))
	for i := range holds {
		h, seconds, then := &holds[i], 2+i/3, ""
		h.name, h.scheduled = fmt.Sprintf("h%02d", i), i%3 == 0
		if h.scheduled {
			then = "then capture"
		}
		h.deadline = juno.Millis(seconds)*1000 + must(fmt.Sprintf(
			`Post ref %q pending for %d seconds %s debit "payer" 1 XXX, credit %[1]q 1 XXX`,
			h.name, seconds, then))
	}
	return holds
}

// depose sets the leader's clock wrong, or kills it for 0, until another node leads.
func depose(ctx context.Context, t *testing.T, w *town, c *client.Client, clock time.Duration) {
	leader := func(after *juno.Term) (found juno.NodeReport) {
		noError(t, testcluster.Poll(ctx, func() error {
			if after != nil && clock != 0 { // a slow clock shows only in the time of an entry
				submitTimely(ctx, t, c, payment{read: true}.text())
			}
			within, cancel := context.WithTimeout(ctx, time.Second)
			defer cancel()
			for _, s := range c.Status(within) {
				found = s.Report
				if found.Role == "leader" && (after == nil || found.Term > *after) {
					return nil
				}
			}
			return fmt.Errorf("no new leader after a clock of %s", clock)
		}))
		return found
	}
	old := leader(nil)
	n := w.nodes[old.Node-1]
	if clock == 0 {
		noError(t, n.kill())
		leader(&old.Term)
		noError(t, n.start())
		return
	}
	ill := fmt.Appendf(nil, `{"ClockMillis": %d}`, clock.Milliseconds())
	noError(t, os.WriteFile(n.path+".ill", ill, 0o600))
	leader(&old.Term)
	pause(ctx, time.Second) // it follows with that clock
	noError(t, os.Remove(n.path+".ill"))
}

// drain takes from the payer all that was not captured, which needs every hold to have ended.
func drain(ctx context.Context, t *testing.T, c *client.Client, holds []reservation) error {
	left := 0
	for _, h := range holds {
		if !h.scheduled && h.captured == 0 {
			left++
		}
	}
	const text = `Post debit "payer" %d XXX, credit "rest" %[1]d XXX`
	if o := submitTimely(ctx, t, c, fmt.Sprintf(text, left)); o.Result.Status != juno.StatusOK {
		return fmt.Errorf("%d should be available: %s", left, o.Result.Message)
	}
	if o := submitTimely(ctx, t, c, fmt.Sprintf(text, 1)); o.Result.Code != juno.CodeFunds {
		t.Errorf("more than %d was released: %+v", left, o)
	}
	return nil
}

// endsOf checks how the holds ended in the files of a node, and returns at which entries.
func endsOf(t *testing.T, n *instance, holds []reservation) (ends []juno.Index) {
	l, err := node.OpenReader(n.path, node.Options{})
	noError(t, err)
	defer l.Close()
	byName := make(map[string]int)
	for i, h := range holds {
		byName[h.name], ends = i, append(ends, h.captured)
	}
	for index := juno.Index(1); index <= l.Head().Index; index++ {
		r, err := l.Receipt(t.Context(), index)
		noError(t, err)
		if !cost.IsStep(r.Entry.Type) || r.Result == nil {
			continue
		}
		ended, err := effects.Due(r.Result)
		noError(t, err)
		for _, e := range ended {
			i := byName[e.Target.Reference]
			h, late := holds[i], r.Entry.Time-holds[i].deadline
			if ends[i] != 0 || late < 0 || h.scheduled != (e.Verb == journal.Capture) {
				t.Errorf("%s: entry %d ends %+v, %d ms late, after entry %d", n.id, index, h, late,
					ends[i])
			}
			ends[i] = index
		}
	}
	if i := slices.Index(ends, 0); i >= 0 {
		t.Errorf("%s: %+v never ends", n.id, holds[i])
	}
	return ends
}
