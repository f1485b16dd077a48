package main

import (
	"fmt"
	"os"

	"juno"
	"juno/client"
	"juno/datadir"
	"juno/internal/cli"
	"juno/internal/node/health"
)

// inheritRetention copies the setting archive to the directory of a new node, if enough voters
// share one (see health.SharedArchive) and the directory has none. Without that archive, the node
// could lack the entries that its peers have dropped. The setting log_kept, which says when a node
// drops entries, is not copied. A different value gives only a warning, because the new node may be
// meant to keep every entry.
func inheritRetention(
	c cli.Console, dir *datadir.Directory, members *juno.EpochConfig, peers []client.NodeStatus,
) error {
	own, err := dir.Settings(os.LookupEnv)
	if err != nil {
		return err
	}
	var voters []*juno.NodeReport
	for i := range peers {
		if peers[i].Err == nil && peers[i].Voter {
			voters = append(voters, &peers[i].Report)
		}
	}
	if shared := health.SharedArchive(members, voters); own.Archive == "" && shared != "" {
		if err := dir.SetArchive(shared); err != nil {
			return err
		}
		own.Archive = shared
		fmt.Fprintf(c.Err, "note: %s gets the setting archive = %s, like the other nodes\n",
			dir.Path, shared)
	}
	for _, r := range voters {
		h := &r.History
		if h.LogKept != "" && h.LogKept != string(own.LogKept) ||
			h.Archive != "" && own.Archive == "" {
			fmt.Fprintf(c.Err, "warning: %s has log_kept = %s and archive = %q, and %s has "+
				"log_kept = %s and archive = %q: review its juno.conf before you start it\n",
				r.Node, h.LogKept, h.Archive, dir.Path, own.LogKept, own.Archive)
			break
		}
	}
	return nil
}
