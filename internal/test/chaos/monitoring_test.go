//go:build linux

package chaos

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"net/http"
	"os/exec"
	"slices"
	"strings"
	"sync"
	"syscall"
	"time"

	"juno"
	"juno/client"
	"juno/internal/test/testcluster"
)

// The exit codes of juno status that say that no write can commit.
const (
	statusNoQuorum = 11
	statusHalted   = 12
)

// addGateways gives an HTTP port to the nodes that run the real program.
func (w *town) addGateways() {
	for _, n := range w.nodes {
		if n.binary == w.juno {
			n.gateway = testcluster.Address(w.t, 1)
		}
	}
}

// outage is a fault under which no write can commit.
type outage struct {
	name   string
	silent []*instance // cannot be asked meanwhile
	heal   func() error
}

// checkMonitoring causes an outage in a healed, idle cluster, and wants monitoring to follow it. In
// half of the rounds a client tries to write meanwhile, which proves the outage; in the others the
// nodes must notice it without any work.
func (x *nemesis) checkMonitoring(ctx context.Context, seed uint64) error {
	c, err := client.Connect(ctx, x.town.home, client.Options{Name: flooder})
	if err != nil {
		return err
	}
	defer c.Close()
	write := func(ctx context.Context) error {
		look := payment{read: true}.text()
		outcomes, err := c.SubmitEach(ctx, []string{look}, juno.Single, nil)
		if err != nil {
			return err
		}
		return outcomes[0].Err
	}
	if err := x.town.awaitMonitors(ctx, true, nil); err != nil {
		return fmt.Errorf("after the faults: %w", err)
	}
	rng := rand.New(rand.NewPCG(seed, 400))
	o, err := x.beginOutage(ctx, seed, rng)
	if err != nil {
		return err
	}
	began := time.Now()
	during, end := context.WithCancel(ctx)
	var writer sync.WaitGroup
	var committed error
	if rng.IntN(2) == 0 {
		o.name += " with a write"
		writer.Go(func() {
			if write(during) == nil {
				committed = errors.New("a write has committed")
			}
		})
	}
	err = x.town.awaitMonitors(ctx, false, o.silent)
	end()
	writer.Wait()
	if err = errors.Join(err, committed, o.heal()); err != nil {
		return fmt.Errorf("%s: %w", o.name, err)
	}
	healed := time.Now()
	err = x.town.awaitMonitors(ctx, true, nil)
	if err == nil {
		err = testcluster.Poll(ctx, func() error {
			within, cancel := context.WithTimeout(ctx, callPatience)
			defer cancel()
			return write(within)
		})
	}
	if err != nil {
		return fmt.Errorf("after %s: %w", o.name, err)
	}
	x.note("%s reported in %.0f s and cleared in %.0f s", o.name, healed.Sub(began).Seconds(),
		time.Since(healed).Seconds())
	return nil
}

// beginOutage halts the ledger, or takes f+1 honest nodes out of the quorum. The seeds take the
// kinds in turn; their number is odd, so each comes with both sizes of clusters.
func (x *nemesis) beginOutage(ctx context.Context, seed uint64, rng *rand.Rand) (outage, error) {
	victims := x.town.honest()
	rng.Shuffle(len(victims), func(i, j int) { victims[i], victims[j] = victims[j], victims[i] })
	victims = victims[:(len(x.town.nodes)-1)/3+1]
	hit := func(id juno.NodeID) bool { return slices.Contains(victims, x.town.nodes[id-1]) }
	signal := func(s syscall.Signal) (err error) {
		for _, n := range victims {
			err = errors.Join(err, n.signal(s))
		}
		return err
	}
	admin := func(words ...string) error {
		return testcluster.Poll(ctx, func() error {
			if said, err := exec.CommandContext(ctx, x.town.juno, words...).
				CombinedOutput(); err != nil {
				return fmt.Errorf("%s: %w: %s", words[0], err, said)
			}
			return nil
		})
	}
	partition := func(name string, which func(a, b juno.NodeID) bool) (outage, error) {
		mend := x.hold(which)
		return outage{name: name, heal: func() error { mend(); return nil }}, nil
	}
	switch seed % 5 {
	case 0:
		return partition("outage by isolation", func(a, b juno.NodeID) bool {
			return hit(a) || hit(b)
		})
	case 1:
		return partition("outage by muting", func(a, _ juno.NodeID) bool { return hit(a) })
	case 2:
		return partition("outage by deafening", func(_, b juno.NodeID) bool { return hit(b) })
	case 3:
		heal := func() error { return signal(syscall.SIGCONT) }
		return outage{"outage by freezing", victims, heal}, signal(syscall.SIGSTOP)
	}
	heal := func() error { return admin("resume", x.town.home) }
	return outage{name: "outage by a halt", heal: heal},
		admin("freeze", x.town.home, "--reason", "chaos")
}

// awaitMonitors waits until juno status, and /readyz and the metric of every honest node, say
// whether writes can commit.
func (w *town) awaitMonitors(ctx context.Context, writable bool, silent []*instance) error {
	var group sync.WaitGroup
	errs := make([]error, 1+len(w.nodes))
	group.Go(func() {
		errs[0] = testcluster.Poll(ctx, func() error { return w.statusSays(ctx, writable) })
	})
	for _, n := range w.honest() {
		if n.gateway != "" && !slices.Contains(silent, n) {
			group.Go(func() {
				errs[n.id] = testcluster.Poll(ctx, func() error {
					return n.probesSay(ctx, writable)
				})
			})
		}
	}
	group.Wait()
	return errors.Join(errs...)
}

func (w *town) statusSays(ctx context.Context, writable bool) error {
	// The exit code is that of the worst problem, which may be a ruined node's.
	said, failure := exec.CommandContext(ctx, w.juno, "status", "--connect", w.home, "--format",
		"json").Output()
	var status struct {
		Problems []struct {
			Code       int
			Node, Text string
		}
	}
	if err := json.Unmarshal(said, &status); err != nil {
		return fmt.Errorf("juno status: %w", errors.Join(failure, err))
	}
	blocked := false
	for _, p := range status.Problems {
		blocked = blocked || p.Code == statusNoQuorum || p.Code == statusHalted
	}
	if blocked == writable || blocked && failure == nil {
		return fmt.Errorf("writable is %t, and juno status (%w) says %+v", writable, failure,
			status.Problems)
	}
	return nil
}

func (n *instance) probesSay(ctx context.Context, writable bool) error {
	wantStatus, wantMetric := http.StatusServiceUnavailable, "\njuno_writable 0\n"
	if writable {
		wantStatus, wantMetric = http.StatusOK, "\njuno_writable 1\n"
	}
	status, body, err := n.get(ctx, "/readyz")
	if err != nil {
		return err
	}
	if status != wantStatus {
		return fmt.Errorf("/readyz of %s: %d %s, want %d", n.id, status, body, wantStatus)
	}
	if _, body, err = n.get(ctx, "/metrics"); err == nil && !strings.Contains(body, wantMetric) {
		err = fmt.Errorf("/metrics of %s lacks %q", n.id, wantMetric)
	}
	return err
}

func (n *instance) get(ctx context.Context, path string) (status int, body string, err error) {
	r, err := http.NewRequestWithContext(ctx, http.MethodGet, "http://"+n.gateway+path, nil)
	if err != nil {
		return 0, "", err
	}
	answer, err := http.DefaultClient.Do(r)
	if err != nil {
		return 0, "", err
	}
	defer answer.Body.Close()
	b, err := io.ReadAll(answer.Body)
	return answer.StatusCode, string(b), err
}
