package node

import (
	"context"
	"fmt"
	"path/filepath"
	"strings"
	"time"

	"juno"
	"juno/internal/sys/vfs"
	"juno/wal"
)

const quarantineName = "quarantine"

// noteQuarantine implements cluster.Config.Quarantine. The node calls it when other voters
// contradict its history or its state (docs/internals/SPECIFICATION.md, H2), or have committed an
// entry that its validator refuses. It writes the details that an operator needs to find out which
// side is wrong into a folder named after the time. It repairs nothing: the log and the state stay
// as they are.
func (c *stateCheck) noteQuarantine(reason string) {
	c.dumping.Go(func() {
		<-c.started
		c.writeDown(reason)
	})
}

// writeDown warns of a quarantine, and returns the folder into which it has written the details.
func (c *stateCheck) writeDown(reason string) (dir string) {
	c.warn("quarantined: " + reason)
	dir = c.newQuarantineFolder()
	if err := c.dump(dir, reason); err != nil {
		c.warn(fmt.Sprintf("write down why: %v", err))
	}
	return dir
}

// newQuarantineFolder returns the path for the details of a quarantine that begins now.
func (c *stateCheck) newQuarantineFolder() string {
	return filepath.Join(c.dir.Path, quarantineName, time.Now().UTC().Format("20060102T150405.000"))
}

// dump writes report.txt into dir, and a file for each record of misbehaviour in the log.
func (c *stateCheck) dump(dir, reason string) error {
	if err := vfs.MkdirAllSync(c.fsys, dir); err != nil {
		return err
	}
	log := c.log().wal()
	s := c.status()
	var b strings.Builder
	line := func(name string, value any) { fmt.Fprintf(&b, "%-14s %v\n", name, value) }
	line("reason", reason)
	line("ledger", c.cluster)
	line("node", c.id())
	line("term", s.Term)
	line("log start", log.Start())
	line("log end", log.Tip())
	line("durable", log.Durable())
	line("committed", s.Committed)
	line("executed", s.Applied)
	ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
	defer cancel()
	if pos, hash, err := c.db().StateHash(ctx); err != nil {
		line("state", err)
	} else {
		line("state", fmt.Sprintf("%s %s", pos, hash))
	}
	for _, a := range s.Alarms {
		line("alarm", fmt.Sprintf("%s %s", a.Time, a.Text))
	}
	for _, p := range s.Peers {
		line("peer", fmt.Sprintf("%s term %s accepted %d committed %d, heard %d ms ago",
			p.Node, p.Term, p.Accepted, p.Committed, p.Heard))
	}
	if err := c.dumpEvidence(dir, log, line); err != nil {
		return err
	}
	return vfs.WriteFile(c.fsys, filepath.Join(dir, "report.txt"), []byte(b.String()))
}

// dumpEvidence writes each record of misbehaviour to a file of its own, in the canonical bytes of
// consensus.Evidence.
func (c *stateCheck) dumpEvidence(dir string, log *wal.Log, line func(string, any)) error {
	n := 0
	for r, err := range log.Records(juno.RecordEvidence, 0, 0) {
		if err != nil {
			line("evidence", err)
			return nil
		}
		n++
		name := fmt.Sprintf("evidence-%d-at-%d", n, juno.Index(r.Index))
		line("evidence", name)
		if err := vfs.WriteFile(c.fsys, filepath.Join(dir, name), r.Bytes); err != nil {
			return err
		}
	}
	return nil
}
