package gateway

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"strconv"
	"time"

	"juno"
	"juno/internal/health"
)

// live is GET /livez: the process answers. Whoever restarts it for more than that stops a node that
// only waits for the others.
func (g *Gateway) live(w http.ResponseWriter, _ *http.Request) error {
	return answerJSON(w, http.StatusOK, struct {
		Live bool `json:"live"`
	}{true})
}

// lagDefault is how many committed entries a node that is ready may have to execute still.
const lagDefault = 10_000

// defaultLag adds the unexecuted entries of the node's own log, up to the largest atomic batch. All
// nodes execute a batch at the same time, so a load balancer would have none left.
func defaultLag(r *juno.NodeReport) uint64 {
	if r.Node == 0 { // the gateway of a cluster has no log of its own
		return lagDefault + juno.AtomicCommandsMax
	}
	return lagDefault + uint64(min(r.Last-min(r.Last, r.Executed), juno.AtomicCommandsMax))
}

// ready is GET /readyz[?lag=N]: writes complete here, and queries see what is new.
func (g *Gateway) ready(w http.ResponseWriter, r *http.Request) error {
	lag, text := uint64(0), r.URL.Query().Get("lag")
	if text != "" {
		var err error
		if lag, err = strconv.ParseUint(text, 10, 63); err != nil {
			return bad("lag: want a number of entries", "")
		}
	}
	var reasons []string
	if report, err := g.report(r.Context()); err != nil {
		reasons = []string{"the node cannot report its state: " + err.Error()}
	} else {
		reasons = health.Obstacles(report)
		if text == "" {
			lag = defaultLag(report)
		}
		if behind := health.Lag(report); behind > lag {
			reasons = append(reasons, fmt.Sprintf(
				"%d committed entries are to be executed, more than %d", behind, lag))
		}
	}
	status := http.StatusOK
	if len(reasons) > 0 {
		status = http.StatusServiceUnavailable
	}
	return answerJSON(w, status, struct {
		Ready   bool     `json:"ready"`
		Reasons []string `json:"reasons"`
	}{len(reasons) == 0, reasons})
}

const (
	// reportWithin bounds how long a probe or a scrape waits for the node.
	reportWithin = 5 * time.Second
	// reportsMax bounds the reports under way: each may hold a thread while a disk hangs.
	reportsMax = 16
)

var errNoReport = errors.New("no answer within " + reportWithin.String())

// report returns the node's report in time, also if that blocks in a call that cannot be cancelled.
func (g *Gateway) report(ctx context.Context) (*juno.NodeReport, error) {
	ctx, cancel := context.WithTimeoutCause(ctx, reportWithin, errNoReport)
	defer cancel()
	select {
	case g.reports <- struct{}{}:
	case <-ctx.Done():
		return nil, context.Cause(ctx)
	}
	var (
		report *juno.NodeReport
		err    error
	)
	done := make(chan struct{})
	go func() {
		report, err = g.ledger.Report(ctx)
		<-g.reports
		close(done)
	}()
	select {
	case <-done:
		return report, err
	case <-ctx.Done():
		return nil, context.Cause(ctx)
	}
}
