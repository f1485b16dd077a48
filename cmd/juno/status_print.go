package main

import (
	"encoding/csv"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"text/tabwriter"

	"juno"
	"juno/internal/admin/diagnosis"
	"juno/internal/cli"
)

// statusFormats maps each value of --format to the function that prints a cluster's status.
var statusFormats = map[string]func(cli.Console, *diagnosis.Cluster) error{
	"": printStatusTable, "table": printStatusTable, "csv": printStatusCSV, "json": printStatusJSON,
}

// statusColumns are the columns of a row for each node.
var statusColumns = []string{
	"node", "address", "role", "term", "committed", "behind", "seconds", "state", "clock", "free",
	"version", "commit_ms", "round_trips_ms",
}

// statusRow returns the row of a node. A node that does not respond also gets all columns.
func statusRow(n *diagnosis.Node) []string {
	row := []string{n.Node.ID.String(), juno.Clean(n.Node.Address)}
	if n.Err != nil {
		row = append(row, "no answer")
		for len(row) < len(statusColumns) {
			row = append(row, "-")
		}
		return row
	}
	r := &n.Report
	free := "-"
	if r.DiskFreeBytes >= 0 {
		free = diagnosis.BytesText(r.DiskFreeBytes)
	}
	// The report for a client that is limited to some accounts has no state hash.
	state := "-"
	if r.State != (juno.Hash{}) {
		state = fmt.Sprintf("%.8s@%d", r.State, r.StateAt)
	}
	clock := "ok"
	if n.ClockWrong() {
		clock = fmt.Sprintf("%+.1fs", n.ClockOff.Seconds())
	}
	return append(row, r.Role, r.Term.String(), fmt.Sprint(r.Committed), fmt.Sprint(n.Behind),
		fmt.Sprintf("%.1f", n.BehindSeconds), state, clock, free, r.Version,
		millisText(r.CommitLatencyMicros), roundTripsText(r.Peers))
}

// roundTripsText formats the known round-trip times to a node's peers, in milliseconds after each
// peer's number: "2:98/3:104".
func roundTripsText(peers []juno.PeerReport) string {
	var all []string
	for _, p := range peers {
		if p.RoundTripMicros > 0 {
			all = append(all, fmt.Sprintf("%d:%s", p.Node, millisText(p.RoundTripMicros)))
		}
	}
	if len(all) == 0 {
		return "-"
	}
	return strings.Join(all, "/")
}

// millisText formats microseconds as milliseconds, with one decimal place below 10 ms. It returns
// "-" for a time that is unknown.
func millisText(micros int64) string {
	switch {
	case micros <= 0:
		return "-"
	case micros < 10_000:
		return fmt.Sprintf("%.1f", float64(micros)/1000)
	}
	return fmt.Sprint(micros / 1000)
}

func printStatusTable(c cli.Console, s *diagnosis.Cluster) error {
	w := tabwriter.NewWriter(c.Out, 0, 0, 2, ' ', 0)
	print := func(row []string) {
		for i, cell := range row {
			if i > 0 {
				fmt.Fprint(w, "\t")
			}
			fmt.Fprint(w, cell)
		}
		fmt.Fprintln(w)
	}
	print(statusColumns)
	for i := range s.Nodes {
		print(statusRow(&s.Nodes[i]))
	}
	if err := w.Flush(); err != nil {
		return err
	}
	for _, p := range slices.Concat(s.Problems, s.Notes) {
		if p.Node != "" {
			fmt.Fprintf(c.Out, "%s: ", p.Node)
		}
		fmt.Fprintln(c.Out, p.Text)
	}
	return nil
}

func printStatusCSV(c cli.Console, s *diagnosis.Cluster) error {
	rows := [][]string{statusColumns}
	for i := range s.Nodes {
		rows = append(rows, statusRow(&s.Nodes[i]))
	}
	return csv.NewWriter(c.Out).WriteAll(rows)
}

// statusJSON is the output of juno status --format json. docs/operate/METRICS.md explains the
// names, which do not change.
type statusJSON struct {
	Ledger   string              `json:"ledger"`
	Epoch    uint32              `json:"epoch"`
	Voters   int                 `json:"voters"`
	Quorum   int                 `json:"quorum"`
	Code     int                 `json:"code"`
	Problems []diagnosis.Problem `json:"problems"`
	Nodes    []nodeJSON          `json:"nodes"`
	Notes    []diagnosis.Problem `json:"notes"`
}

type nodeJSON struct {
	Node           string           `json:"node"`
	Address        string           `json:"address"`
	Voter          bool             `json:"voter"`
	Answers        bool             `json:"answers"`
	Problem        string           `json:"problem"`
	BehindEntries  uint64           `json:"behind_entries"`
	BehindSeconds  float64          `json:"behind_seconds"`
	BehindBytes    int64            `json:"behind_bytes"`
	ClockOffMillis int64            `json:"clock_off_ms"`
	CannotReach    []string         `json:"cannot_reach"`
	UnreachedBy    []string         `json:"unreached_by"`
	Report         *juno.NodeReport `json:"report"` // null without an answer
}

func printStatusJSON(c cli.Console, s *diagnosis.Cluster) error {
	all := statusJSON{
		Ledger: s.Ledger.String(), Epoch: s.Config.Epoch, Voters: len(s.Config.Voters),
		Quorum: s.Config.Quorum(), Code: int(s.Code()),
		// Copy the lists into empty slices, so that JSON has [] and not null if there is nothing.
		Problems: append([]diagnosis.Problem{}, s.Problems...),
		Notes:    append([]diagnosis.Problem{}, s.Notes...),
	}
	for i := range s.Nodes {
		n := &s.Nodes[i]
		j := nodeJSON{
			Node: n.Node.ID.String(), Address: n.Node.Address, Voter: n.Voter,
			Answers: n.Err == nil, BehindEntries: uint64(n.Behind), BehindSeconds: n.BehindSeconds,
			BehindBytes: n.BehindBytes, ClockOffMillis: n.ClockOff.Milliseconds(),
			CannotReach: nodeNames(n.CannotReach), UnreachedBy: nodeNames(n.UnreachedBy),
		}
		if n.Err != nil {
			j.Problem = n.Err.Error()
		} else {
			j.Report = &n.Report
		}
		all.Nodes = append(all.Nodes, j)
	}
	w := json.NewEncoder(c.Out)
	w.SetIndent("", "  ")
	return w.Encode(all)
}

func nodeNames(ids []juno.NodeID) []string {
	names := make([]string, len(ids))
	for i, id := range ids {
		names[i] = id.String()
	}
	return names
}
