package gateway

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"time"

	"juno"
	"juno/cluster/unfit"
	"juno/internal/node/health"
)

// live is GET /livez[?verbose=1], which shows only that the process responds. A stricter check
// would make a supervisor restart a node that is merely waiting for the others. The verbose form
// tells a client whose request is waiting whether it should try another server. The plain form does
// not check the ledger's health.
func (g *Gateway) live(w http.ResponseWriter, r *http.Request) error {
	answer := struct {
		Live  bool   `json:"live"`
		Unfit string `json:"unfit,omitempty"`
	}{Live: true}
	if verbose, _ := strconv.ParseBool(r.URL.Query().Get("verbose")); verbose {
		answer.Unfit = unfitReason(health.Of(g.ledger))
	}
	return answerJSON(w, http.StatusOK, answer)
}

func unfitReason(v health.Verdict) string {
	if v.Unfit == nil {
		return ""
	}
	return v.Unfit.Error()
}

// readiness has the conditions that a readiness probe asks for. For example,
// check=writes,vote&lag=5 sets writes and vote, and allows a lag of 5 entries.
type readiness struct {
	reads  bool // queries are answered here, perhaps from a copy
	writes bool // writes complete here, and queries see what is new
	signer bool // the key is available, if the gateway signs
	vote   bool // the node signs votes, if it is a voter
	// lag returns how many committed entries may still wait for their execution.
	lag func(*juno.NodeReport) uint64
}

func parseReadiness(query url.Values) (readiness, error) {
	want := readiness{lag: health.LagMax}
	if text := query.Get("lag"); text != "" {
		lag, err := strconv.ParseUint(text, 10, 63)
		if err != nil {
			return want, bad("lag: want a number of entries", "")
		}
		want.lag = func(*juno.NodeReport) uint64 { return lag }
	}
	checks := cmp.Or(strings.Join(query["check"], ","), "writes,signer")
	for check := range strings.SplitSeq(checks, ",") {
		switch check {
		case "reads":
			want.reads = true
		case "writes":
			want.writes = true
		case "signer":
			want.signer = true
		case "vote":
			want.vote = true
		default:
			return want, bad("check="+clip(check)+": want reads, writes, signer or vote", "")
		}
	}
	return want, nil
}

// unmet returns the conditions that a node with this report does not meet, as sentences. The
// condition signer is not in the report, and is left to the caller.
func (want readiness) unmet(report *juno.NodeReport) (reasons []string) {
	if want.writes {
		reasons = health.Obstacles(report)
		if behind, lag := health.Lag(report), want.lag(report); behind > lag {
			reasons = append(reasons, fmt.Sprintf(
				"%d committed entries are to be executed, more than %d", behind, lag))
		}
	}
	if want.vote && report.Voter && !health.Votes(report) {
		reasons = append(reasons, "the node is a voter and does not vote; juno status says why")
	}
	return reasons
}

// ready is GET /readyz[?check=A,B][&lag=N].
func (g *Gateway) ready(w http.ResponseWriter, r *http.Request) error {
	want, err := parseReadiness(r.URL.Query())
	if err != nil {
		return err
	}
	reasons := []string{}
	suspended := g.options.Tokens.checkSuspended()
	switch verdict := health.Of(g.ledger); {
	case want.writes && verdict.Copy:
		reasons = append(reasons, unfit.ErrCopy.Error())
	case want.writes && g.isReplacedBook(r.Context()):
		reasons = append(reasons, unfit.ErrReplaced.Error())
	case (want.reads || want.writes) && suspended != nil:
		reasons = append(reasons, suspended.Error())
	case want.reads && verdict.Reads != nil:
		reasons = append(reasons, verdict.Reads.Error())
	case want.reads || want.writes || want.vote:
		if report, err := g.report(r.Context()); err != nil {
			reasons = append(reasons, "the node cannot report its state: "+err.Error())
		} else {
			reasons = append(reasons, want.unmet(report)...)
			if want.reads && report.Voters <= 1 {
				if err := g.checkCurrent(r.Context()); err != nil {
					reasons = append(reasons, err.Error())
				}
			}
		}
	}
	// The signer is checked only if nothing has failed yet. The result could not change, and a
	// second check that hangs would double the wait.
	if want.signer && len(reasons) == 0 {
		if err := g.checkSigner(r.Context()); err != nil {
			reasons = append(reasons, "the gateway cannot sign: "+err.Error())
		}
	}
	return answerReadiness(w, reasons)
}

// isReplacedBook asks the archive whether a standby has replaced the gateway's book. An idle book
// would notice that by itself only after a minute.
func (g *Gateway) isReplacedBook(ctx context.Context) bool {
	return g.book != "" && errors.Is(g.checkCurrent(ctx), unfit.ErrReplaced)
}

// checkCurrent returns the error with which a single node would refuse a default read.
func (g *Gateway) checkCurrent(ctx context.Context) error {
	replica := g.replica()
	if replica == nil || !replica.ConfirmsByDefault() {
		return nil
	}
	return g.inTime(ctx, func(ctx context.Context) error {
		_, err := replica.Confirm(ctx)
		return err
	})
}

func answerReadiness(w http.ResponseWriter, reasons []string) error {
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

// report returns the node's report, or an error after reportWithin.
func (g *Gateway) report(ctx context.Context) (*juno.NodeReport, error) {
	var report *juno.NodeReport
	err := g.inTime(ctx, func(ctx context.Context) (err error) {
		report, err = g.ledger.Report(ctx)
		return err
	})
	if err != nil {
		return nil, err
	}
	return report, nil
}

// checkSigner returns why the gateway's key cannot be used, if it has one. It waits at most
// reportWithin.
func (g *Gateway) checkSigner(ctx context.Context) error {
	if g.options.CheckKey == nil {
		return nil
	}
	return g.inTime(ctx, g.options.CheckKey)
}

// inTime calls ask, and stops waiting for it after reportWithin, even if ask ignores its context.
func (g *Gateway) inTime(ctx context.Context, ask func(context.Context) error) error {
	ctx, cancel := context.WithTimeoutCause(ctx, reportWithin, errNoReport)
	defer cancel()
	// The slot is released when ask returns, and not at the timeout, so that calls which hang
	// cannot pile up beyond reportsMax.
	select {
	case g.reports <- struct{}{}:
	case <-ctx.Done():
		return context.Cause(ctx)
	}
	done := make(chan error, 1)
	go func() {
		err := ask(ctx)
		<-g.reports
		done <- err
	}()
	select {
	case err := <-done:
		return err
	case <-ctx.Done():
		return context.Cause(ctx)
	}
}
