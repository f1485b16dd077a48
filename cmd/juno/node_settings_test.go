package main

import (
	"os"
	"strings"
	"testing"

	"juno"
	"juno/client"
	"juno/datadir"
	"juno/internal/cli"
	"juno/internal/recovery/salvage"
)

func TestNewNodeInheritsOnlyARealArchive(t *testing.T) {
	for reported, want := range map[string]string{
		salvage.NameOf("s3://books/town"):          "s3://books/town",
		salvage.NameOf("s3://books/a@b/100% é"):    "s3://books/a@b/100% é",
		salvage.NameOf("s3://books/town?k=secret"): "",
		salvage.NameOf("s3://k:secret@books/town"): "",
		salvage.NameOf("s3://k:secret/x@books/a"):  "",
		"s3://books/…":                             "", // from a node before 0.7.0
	} {
		dir, err := datadir.Create(t.TempDir(), datadir.Options{})
		if err != nil {
			t.Fatal(err)
		}
		peer := client.NodeStatus{Voter: true}
		peer.Report.History.Archive = reported
		var said strings.Builder
		members := &juno.EpochConfig{Voters: make([]juno.Member, 4)}
		peers := []client.NodeStatus{peer, peer}
		err = inheritRetention(cli.Console{Err: &said}, dir, members, peers)
		got, _ := dir.Settings(os.LookupEnv)
		warned := strings.Contains(said.String(), "warning")
		if err != nil || got.Archive != want || warned != (want == "") ||
			strings.Contains(reported, "secret") {
			t.Errorf("%s: archive = %q, %v, want %q: %s", reported, got.Archive, err, want, &said)
		}
	}
}
