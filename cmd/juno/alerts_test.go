package main

import (
	"encoding/json"
	"flag"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"juno"
	"juno/internal/serve"
	"juno/internal/test/testcluster"
)

var promtoolFlag = flag.Bool("promtool", false, "hold the alerts in deploy against a cluster")

// stageMinutes is how long each state of the cluster lasts for the rules: longer than any of them
// waits.
const stageMinutes = 15

// watched is a cluster whose nodes are scraped as Prometheus would.
type watched struct {
	*village
	gateways [4]*serve.Server
	cluster  string // the URL of the gateway of the whole cluster
	stages   []stage
}

// stage is a state of the cluster, and the alerts that fire in it.
type stage struct {
	name   string
	firing []string
	values map[string]string // of the metrics, by name and labels
}

// TestAlerts kills nodes of a cluster, and wants the rules in deploy to say what is wrong, and
// nothing else. What the nodes say is real; the time that passes is promtool's.
func TestAlerts(t *testing.T) {
	if !*promtoolFlag {
		t.Skip("only with -promtool: make test-clients")
	}
	w := &watched{village: newVillage(t, 4)}
	for i := range w.gateways {
		w.open(i)
	}
	w.serve()
	w.cluster = w.url
	down := func(node string) string {
		return `alertname="JunoNodeDown", instance="` + node + `", severity="ticket"`
	}
	const (
		noQuorum    = `alertname="JunoNoQuorum", severity="page"`
		notWritable = `alertname="JunoNotWritable", severity="page"`
	)
	w.all(`"ready":true`)
	w.scrape("all is well")
	w.close(3)
	w.all(`"ready":true`)
	w.scrape("one node is down", down("node4"))
	w.Start(4)
	w.open(3)
	w.all(`"ready":true`)
	w.scrape("it is back")
	w.halt(true, 1)
	w.all("halted")
	w.scrape("the ledger is halted", `alertname="JunoHalted", severity="ticket"`)
	w.changeMode(&juno.ModeChange{HoldDeadlines: true, Nonce: 2})
	w.all(`"ready":true`)
	w.scrape("deadlines are held", `alertname="JunoDeadlinesHeld", severity="page"`)
	w.halt(false, 3)
	w.all(`"ready":true`) // a quorum has resumed; whoever has not would never hear of it below
	w.close(0)
	w.close(1)
	w.all("no quorum")
	w.scrape("two nodes are down", down("node1"), down("node2"),
		noQuorum, notWritable)
	w.Start(1)
	w.Start(2)
	w.open(0)
	w.open(1)
	w.all(`"ready":true`)
	w.scrape("both are back")
	release := w.blockDisks(2, 3)
	w.all(`"ready":false`)
	w.scrape("two disks are blocked", noQuorum, notWritable) // their nodes cannot report
	release()
	w.all(`"ready":true`)
	w.scrape("the disks answer again")
	w.restoreOld(2, 3)
	w.all("no quorum of voters")
	notVoting := func(node string) string {
		return `alertname="JunoNotVoting", instance="` + node + `", severity="ticket"`
	}
	w.scrape("two voters run from old backups", noQuorum, notWritable, notVoting("node3"),
		notVoting("node4"))
	if err := promtool(t, "test", "rules", "../../deploy/alerts_test.yml"); err != nil {
		t.Error(err)
	}
}

func promtool(t *testing.T, words ...string) error {
	out, err := exec.CommandContext(t.Context(), "promtool", words...).CombinedOutput()
	if err != nil {
		return fmt.Errorf("promtool %s: %w\n%s", strings.Join(words, " "), err, out)
	}
	return nil
}

// TestDashboard wants every expression of the dashboard to be one that Prometheus reads.
func TestDashboard(t *testing.T) {
	if !*promtoolFlag {
		t.Skip("only with -promtool: make test-clients")
	}
	text, err := os.ReadFile(filepath.Join("..", "..", "deploy", "grafana.json"))
	if err != nil {
		t.Fatal(err)
	}
	var dashboard struct {
		Panels []struct{ Targets []struct{ Expr string } }
	}
	if err := json.Unmarshal(text, &dashboard); err != nil {
		t.Fatal(err)
	}
	rules := "groups:\n  - name: dashboard\n    rules:\n"
	for i, p := range dashboard.Panels {
		for j, target := range p.Targets {
			expr := strings.NewReplacer("$__rate_interval", "1m", "$job", "juno").
				Replace(target.Expr)
			rules += fmt.Sprintf("      - record: panel%d:%d\n        expr: %q\n", i, j, expr)
		}
	}
	file := filepath.Join(t.TempDir(), "dashboard.yml")
	if err := os.WriteFile(file, []byte(rules), 0o600); err != nil {
		t.Fatal(err)
	}
	if err := promtool(t, "check", "rules", file); err != nil {
		t.Error(err)
	}
}

// open serves a node's metrics.
func (w *watched) open(i int) {
	w.t.Helper()
	s := w.Nodes[i]
	g, err := serveNode(w.t, s.Ledger, s.Report, "")
	if err != nil {
		w.t.Fatal(err)
	}
	w.gateways[i] = g
	w.t.Cleanup(func() { _ = g.Close() })
}

// close kills a node.
func (w *watched) close(i int) {
	w.t.Helper()
	_ = w.gateways[i].Close()
	w.gateways[i] = nil
	w.Stop(juno.NodeID(i + 1))
}

// all waits until every node that runs says that of itself.
func (w *watched) all(says string) {
	w.t.Helper()
	for _, g := range w.gateways {
		if g != nil {
			w.url = g.URL()
			w.until(says, "/readyz")
		}
	}
}

// machine are figures of the machine that the test runs on, and what they are for the rules.
var machine = map[string]string{
	"juno_disk_free_bytes": "9e9", "juno_disk_inodes_low": "0", "juno_disk_wait_seconds": "0",
	"juno_clock_offset_seconds": "0",
}

var sample = regexp.MustCompile(`(?m)^(juno_\w+)(?:\{(.*)\})? (\S+)$`)

// scrape adds a stage, and samples the cluster until exactly the given alerts fire. One sample
// stands for the whole stage, so it must not be from a transition that the rules would wait out:
// after an outage, for example, a node can be ready and then stall until an election ends.
func (w *watched) scrape(name string, firing ...string) {
	w.t.Helper()
	w.awaitClusterGateway(strings.Join(firing, " "))
	w.stages = append(w.stages, stage{name: name, firing: firing})
	err := testcluster.Poll(w.t.Context(), func() error {
		w.stages[len(w.stages)-1].values = w.sampleAll()
		return w.evaluateRules()
	})
	if err != nil {
		w.t.Fatalf("%s: %v", name, err)
	}
}

// evaluateRules returns an error unless each stage fires its alerts and no others.
func (w *watched) evaluateRules() error {
	rules, err := filepath.Abs("../../deploy/alerts.yml")
	if err != nil {
		return err
	}
	file := filepath.Join(w.t.TempDir(), "test.yml")
	if err := os.WriteFile(file, []byte(w.test(rules)), 0o600); err != nil {
		return err
	}
	return promtool(w.t, "test", "rules", file)
}

// sampleAll returns the metrics of all nodes and of the gateway, by name and labels.
func (w *watched) sampleAll() map[string]string {
	w.t.Helper()
	values := make(map[string]string)
	note := func(name, labels, value string) { values[name+"{"+labels+"}"] = value }
	urls := map[string]string{`job="juno", instance="gateway", part="gateway"`: w.cluster}
	for i, g := range w.gateways {
		target := fmt.Sprintf(`job="juno", instance="node%d"`, i+1)
		if g == nil {
			note("up", target, "0")
			continue
		}
		urls[target] = g.URL()
	}
	for target, url := range urls {
		note("up", target, "1")
		w.url = url
		_, text, _ := w.ask("/metrics", "")
		for _, m := range sample.FindAllStringSubmatch(text, -1) {
			if known := machine[m[1]]; known != "" {
				m[3] = known
			}
			note(m[1], strings.TrimPrefix(m[2]+", "+target, ", "), m[3])
		}
	}
	return values
}

// awaitClusterGateway waits until the gateway, which polls the nodes, agrees with the alerts.
func (w *watched) awaitClusterGateway(firing string) {
	w.t.Helper()
	w.url = w.cluster
	fires := func(alert string) int { return strings.Count(firing, alert) }
	for metric, value := range map[string]int{
		"juno_halted":         fires("JunoHalted"),
		"juno_deadlines_held": fires("JunoDeadlinesHeld"),
		"juno_has_quorum":     1 - fires("JunoNoQuorum"),
		"juno_writable":       1 - fires("JunoNotWritable") - fires("JunoHalted"),
	} {
		w.until(fmt.Sprintf("\n%s %d\n", metric, value), "/metrics")
	}
}

// test returns what promtool reads.
func (w *watched) test(rules string) string {
	var b strings.Builder
	fmt.Fprintf(&b, "rule_files: [%q]\nevaluation_interval: 1m\ntests:\n"+
		"  - interval: 1m\n    input_series:\n", rules)
	series := make(map[string]string)
	for _, s := range w.stages {
		maps.Copy(series, s.values)
	}
	for _, name := range slices.Sorted(maps.Keys(series)) {
		fmt.Fprintf(&b, "      - series: '%s'\n        values: '", name)
		for _, s := range w.stages {
			if value, ok := s.values[name]; ok {
				fmt.Fprintf(&b, "%sx%d ", value, stageMinutes-1)
			} else {
				fmt.Fprintf(&b, "stale _x%d ", stageMinutes-1)
			}
		}
		b.WriteString("'\n")
	}
	b.WriteString("    promql_expr_test:\n")
	for i, s := range w.stages {
		fmt.Fprintf(&b, "      # %s\n      - expr: ALERTS{alertstate=\"firing\"}\n"+
			"        eval_time: %dm\n        exp_samples:\n", s.name, (i+1)*stageMinutes-1)
		for _, alert := range s.firing {
			fmt.Fprintf(&b, "          - labels: 'ALERTS{alertstate=\"firing\", job=\"juno\", "+
				"%s}'\n            value: 1\n", alert)
		}
	}
	return b.String()
}
