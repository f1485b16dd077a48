package main

import (
	"encoding/csv"
	"encoding/json"
	"fmt"
	"slices"
	"text/tabwriter"
	"time"

	"juno"
	"juno/internal/cli"
)

// statusFormats print how a cluster is.
var statusFormats = map[string]func(cli.Console, *clusterState) error{
	"": printStatusTable, "table": printStatusTable, "csv": printStatusCSV, "json": printStatusJSON,
}

// statusColumns are the columns of a row for each node.
var statusColumns = []string{
	"node", "address", "role", "term", "committed", "behind", "seconds", "state", "clock", "free",
	"version",
}

// cells returns the row of a node. One that does not answer has all columns, too.
func (n *nodeState) cells() []string {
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
		free = bytesText(r.DiskFreeBytes)
	}
	clock := "ok"
	if r.Clock == 0 {
		clock = "-"
	} else if n.clockOff.Abs() > clockOffMax+n.ClockError {
		clock = fmt.Sprintf("%+.1fs", n.clockOff.Seconds())
	}
	return append(row, r.Role, r.Term.String(), fmt.Sprint(r.Committed), fmt.Sprint(n.behind),
		fmt.Sprintf("%.1f", n.behindSeconds), fmt.Sprintf("%.8s@%d", r.State, r.StateAt), clock,
		free, r.Version)
}

func printStatusTable(c cli.Console, s *clusterState) error {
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
	for i := range s.nodes {
		print(s.nodes[i].cells())
	}
	if err := w.Flush(); err != nil {
		return err
	}
	for _, p := range slices.Concat(s.problems, s.notes) {
		if p.Node != "" {
			fmt.Fprintf(c.Out, "%s: ", p.Node)
		}
		fmt.Fprintln(c.Out, p.Text)
	}
	return nil
}

func printStatusCSV(c cli.Console, s *clusterState) error {
	rows := [][]string{statusColumns}
	for i := range s.nodes {
		rows = append(rows, s.nodes[i].cells())
	}
	return csv.NewWriter(c.Out).WriteAll(rows)
}

// statusJSON is the output of juno status --format json. docs/OPERATIONS.md explains the names,
// which do not change.
type statusJSON struct {
	Ledger   string     `json:"ledger"`
	Epoch    uint32     `json:"epoch"`
	Voters   int        `json:"voters"`
	Quorum   int        `json:"quorum"`
	Code     int        `json:"code"`
	Problems []problem  `json:"problems"`
	Nodes    []nodeJSON `json:"nodes"`
	Notes    []problem  `json:"notes"`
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

func printStatusJSON(c cli.Console, s *clusterState) error {
	all := statusJSON{
		Ledger: s.ledger.String(), Epoch: s.config.Epoch, Voters: len(s.config.Voters),
		Quorum: s.config.Quorum(), Code: int(s.code()),
		Problems: append([]problem{}, s.problems...), Notes: append([]problem{}, s.notes...),
	}
	for i := range s.nodes {
		n := &s.nodes[i]
		j := nodeJSON{
			Node: n.Node.ID.String(), Address: n.Node.Address, Voter: n.Voter,
			Answers: n.Err == nil, BehindEntries: uint64(n.behind), BehindSeconds: n.behindSeconds,
			BehindBytes: n.behindBytes, ClockOffMillis: n.clockOff.Milliseconds(),
			CannotReach: nodeNames(n.cannotReach), UnreachedBy: nodeNames(n.unreachedBy),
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

// roundFacts describes the last cosignature and archive round, for a node that has any.
func roundFacts(r *juno.NodeReport) (all []juno.Fact) {
	text := func(index juno.Index, ageMillis int64) string {
		if ageMillis < 0 {
			return "none"
		}
		age := time.Duration(ageMillis) * time.Millisecond
		return fmt.Sprintf("%s ago, up to entry %d", age.Round(time.Second), index)
	}
	if r.Witnesses > 0 {
		all = append(all, juno.TextFact("last cosignature", text(r.Cosigned, r.CosignedAgeMillis)))
	}
	if r.Archived > 0 {
		all = append(all,
			juno.TextFact("last archive round", text(r.Archived, r.ArchivedAgeMillis)))
	}
	return all
}

func nodeNames(ids []juno.NodeID) []string {
	names := make([]string, len(ids))
	for i, id := range ids {
		names[i] = id.String()
	}
	return names
}

// bytesText returns a size for people: "3.2 GiB".
func bytesText(n int64) string {
	units := []string{"bytes", "KiB", "MiB", "GiB", "TiB"}
	size, unit := float64(n), 0
	for size >= 1024 && unit < len(units)-1 {
		size, unit = size/1024, unit+1
	}
	if unit == 0 {
		return fmt.Sprintf("%d %s", n, units[0])
	}
	return fmt.Sprintf("%.1f %s", size, units[unit])
}
