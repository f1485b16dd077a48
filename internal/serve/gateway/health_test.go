package gateway

import (
	"context"
	"errors"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"testing/synctest"

	"juno"
	"juno/internal/node/health"
)

// TestFailedNodeIsNotWritable: a node reports a stall, or cannot report at all.
func TestFailedNodeIsNotWritable(t *testing.T) {
	s := newSite(t, Options{})
	for _, r := range []reporter{
		func() (*juno.NodeReport, error) { return nil, errors.New("disk failed") },
		func() (*juno.NodeReport, error) {
			return &juno.NodeReport{Node: 1, Reachable: true, Stalled: "disk failed"}, nil
		},
	} {
		s.Gateway = New(reporting{s.ledger, r}, Options{})
		w := s.ask("GET", "/readyz", "")
		if w.Code != http.StatusServiceUnavailable || !strings.Contains(w.Body.String(), "failed") {
			t.Errorf("/readyz: %d %s", w.Code, w.Body)
		}
		if w = s.ask("GET", "/metrics", ""); !strings.Contains(w.Body.String(), "juno_writable 0") {
			t.Errorf("/metrics: %d %s", w.Code, w.Body)
		}
	}
}

func TestReadinessChecks(t *testing.T) {
	voting := juno.NodeReport{Node: 1, Reachable: true, Voter: true}
	forgotten, halted, observer := voting, voting, voting
	forgotten.Forgotten, halted.Halted = true, true
	observer.Voter, observer.Role = false, "observer"
	s := newSite(t, Options{})
	for _, c := range []struct {
		report juno.NodeReport
		query  string
		status int
		says   string
	}{
		{voting, "check=writes,signer,vote", 200, `"reasons":[]`},
		{forgotten, "", 200, `"reasons":[]`},
		{forgotten, "check=writes,vote", 503, "does not vote"},
		{forgotten, "check=writes&check=vote", 503, "does not vote"},
		{observer, "check=writes,vote", 200, `"reasons":[]`},
		{halted, "check=writes,vote", 503, "halted"},
		{halted, "check=signer", 200, `"reasons":[]`},
		{voting, "check=votes", 400, "want reads, writes, signer or vote"},
	} {
		report := func() (*juno.NodeReport, error) { return &c.report, nil }
		s.Gateway = New(reporting{s.ledger, report}, Options{})
		s.expect("GET /readyz?"+c.query, "", c.status, c.says)
	}
}

func TestRuntimeMetrics(t *testing.T) {
	s := newSite(t, Options{})
	for _, name := range []string{"go_goroutines", "process_cpu_seconds_total"} {
		s.expect("GET /metrics", "", http.StatusOK, "\n"+name+" ")
	}
}

func TestALargeBatchIsNoLag(t *testing.T) {
	const most = juno.AtomicCommandsMax + health.LagDefault
	for _, c := range []struct {
		node            juno.NodeID
		path            string
		last, committed juno.Index
		ready           bool
	}{
		{1, "/readyz", most, most, true},
		{1, "/readyz", most + 1, most + 1, false},
		{1, "/readyz", 0, health.LagDefault, true},
		{1, "/readyz", 0, health.LagDefault + 1, false},
		{1, "/readyz?lag=5", 6, 6, false},
		{0, "/readyz", 0, most, true},
		{0, "/readyz", 0, most + 1, false},
	} {
		report := &juno.NodeReport{
			Node: c.node, Reachable: true, Last: c.last,
			Peers: []juno.PeerReport{{Committed: c.committed}},
		}
		g := &Gateway{reports: make(chan struct{}, 1), ledger: reporting{
			report: func() (*juno.NodeReport, error) { return report, nil },
		}}
		w := httptest.NewRecorder()
		err := g.ready(w, httptest.NewRequest("GET", c.path, nil))
		if err != nil || (w.Code == http.StatusOK) != c.ready {
			t.Errorf("%+v: %s, %v", c, w.Body, err)
		}
	}
}

// TestHangingReport: probes are answered, and only so many calls pile up.
func TestHangingReport(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		calls, release := make(chan struct{}, reportsMax+1), make(chan struct{})
		defer close(release)
		g := &Gateway{reports: make(chan struct{}, reportsMax), ledger: reporting{
			report: func() (*juno.NodeReport, error) {
				calls <- struct{}{}
				<-release
				return nil, nil
			},
		}}
		for range reportsMax + 1 {
			w := httptest.NewRecorder()
			err := g.ready(w, httptest.NewRequest("GET", "/readyz", nil))
			if err != nil || w.Code != http.StatusServiceUnavailable {
				t.Fatalf("%d %s, %v", w.Code, w.Body, err)
			}
		}
		if len(calls) != reportsMax {
			t.Errorf("%d calls, want %d", len(calls), reportsMax)
		}
	})
}

type reporter func() (*juno.NodeReport, error)

// reporting is a ledger with another report.
type reporting struct {
	Ledger
	report reporter
}

func (r reporting) Report(context.Context) (*juno.NodeReport, error) { return r.report() }
