package diagnosis

import (
	"fmt"
	"strings"
	"testing"

	"juno"
	"juno/client"
	"juno/internal/cli"
	"juno/internal/node/health"
)

func TestHistory(t *testing.T) {
	tiered := juno.HistoryReport{LogFrom: 900, From: 1, LogKept: "archived", Archive: "/vault"}
	config := &juno.EpochConfig{Voters: make([]juno.Member, 4)}
	for fourth, want := range map[juno.HistoryReport]cli.ExitCode{
		tiered: cli.ExitOK,
		{}:     cli.ExitOK,
		{LogFrom: 900, From: 900, LogKept: "certified"}:                 cli.ExitOK,
		{LogFrom: 900, From: 900, LogKept: "all"}:                       ExitWarning,
		{LogFrom: 900, From: 900, Archive: "/v", Rebuild: "at entry 0"}: ExitBehind,
	} {
		var nodes []client.NodeStatus
		var reports []*juno.NodeReport
		for _, h := range []juno.HistoryReport{fourth, tiered, tiered, tiered} {
			sent := juno.NodeReport{
				Reachable: true, DiskFreeBytes: -1, History: h, Rules: int(juno.RulesVersion()),
			}
			r := juno.ReadNodeReport(sent.Facts())
			nodes = append(nodes, client.NodeStatus{Voter: true, Report: *r})
			reports = append(reports, r)
		}
		s := New(juno.ClusterID{}, config, nodes, 0)
		if s.Code() != want || s.Transient(0) != (want == ExitBehind) {
			t.Errorf("%+v: %v, want code %d", fourth, s.Problems, want)
		}
		if got := health.SharedArchive(config, reports); got != tiered.Archive {
			t.Errorf("%+v: the shared archive is %q", fourth, got)
		}
	}
}

func TestArchiveWithoutPrefix(t *testing.T) {
	for archive, want := range map[string]bool{"s3://books/…": true, "s3://books/town": false} {
		node := client.NodeStatus{Voter: true}
		node.Report.History.Archive = archive
		config := &juno.EpochConfig{Voters: make([]juno.Member, 1)}
		s := New(juno.ClusterID{}, config, []client.NodeStatus{node}, 0)
		if got := strings.Contains(fmt.Sprint(s.Notes), "the real prefix"); got != want {
			t.Errorf("%s: %v", archive, s.Notes)
		}
	}
}
