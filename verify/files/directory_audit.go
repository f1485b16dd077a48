package files

import (
	"errors"
	"fmt"

	"juno"
	"juno/db"
	"juno/db/audit"
	"juno/internal/sys/vfs"
	"juno/snapshot"
	"juno/wal"
)

// verifyAll verifies the snapshots, and audits the log.
func (d *directory) verifyAll() error {
	v, o := d.verdict, d.options
	if err := d.snapshots(); err != nil {
		return err
	}
	options := audit.Options{
		Genesis: d.dir.Genesis, Start: v.Start, From: o.From, To: o.To, Members: d.members,
		Signatures: !o.SkipSignatures, Proofs: true, Replay: !o.SkipReplay,
	}
	d.chooseBase(&options)
	progress := o.Progress
	// The comparison of state/ replays the whole log anyway, so the audit need not.
	if options.Replay && o.From == 0 && o.To == 0 && o.CompareState && d.hasTables() {
		d.execution = newExecution(d, options)
		options.Replay, progress = false, d.execution.read
	}
	a, findings, err := d.audit(options, progress)
	if err != nil {
		return err
	}
	v.Held, v.Proven = a.Head(), a.Proven()
	d.execution.audited(findings)
	v.Findings = append(findings, v.Findings...)
	for _, c := range d.read {
		v.Findings = append(v.Findings, c.finding)
	}
	return nil
}

// startState loads the state that an audit needs, if any, and puts it into the options. The caller
// closes it. If the base is not a valid state, it adds a finding, and turns off the checks that
// need a state.
func (d *directory) startState(o *audit.Options) (*startState, error) {
	if !o.Signatures && !o.Replay {
		return nil, nil
	}
	s, err := d.options.loadState(o.Genesis, d.replayBase(), o.Replay)
	if errors.Is(err, db.ErrBase) {
		d.verdict.Findings = append(d.verdict.Findings, badState(o.StateAt.Index, err))
		o.Signatures, o.Replay = false, false
		return nil, nil
	}
	if err == nil {
		s.configure(o, &d.options, &d.checkpoints)
	}
	return s, err
}

// audit reads the log, in order, into an auditor, and returns it with its findings.
func (d *directory) audit(
	o audit.Options, progress func(done, total int64),
) (*audit.Auditor, []juno.Finding, error) {
	start, err := d.startState(&o)
	if err != nil {
		return nil, nil, err
	}
	defer start.close()
	a, err := audit.New(o)
	if err != nil {
		return nil, nil, err
	}
	var seen records
	r, err := wal.Verify(wal.VerifyOptions{
		FS: vfs.OS{}, Dir: d.dir.LogPath(), Cluster: d.members.Cluster(), Workers: 1,
		Progress: progress,
		Visit: func(entries []juno.Chained) error {
			a.Entries(entries)
			return d.ctx.Err()
		},
		Record: func(r juno.Record) error {
			seen.feed(a, r)
			return nil
		},
	})
	var corrupt *wal.CorruptError
	if errors.As(err, &corrupt) {
		// Damage is a finding, not an error. It lies after the last entry that the auditor has
		// read.
		a.Damage(max(corrupt.Index, a.Head().Index+1), err)
		err = nil
	}
	findings, errFinish := a.Finish()
	if err = errors.Join(err, errFinish); err != nil {
		return nil, nil, err
	}
	// Give the auditor's finding of the damage the file and the offset.
	for i := range findings {
		if f := &findings[i]; corrupt != nil && f.Detail == corrupt.Error() {
			damage(f, corrupt)
		}
	}
	// A running node has removed the beginning of the log since begin read it.
	if r.Start.Index > d.verdict.Start.Index {
		return nil, nil, errMoved
	}
	if seen.firstBad != nil && o.Proofs {
		d.verdict.Findings = append(d.verdict.Findings, *seen.firstBad)
	}
	return a, findings, nil
}

// snapshots verifies the files of all snapshots.
func (d *directory) snapshots() error {
	all, err := snapshot.List(d.dir.SnapshotsPath(), nil)
	if err != nil {
		return err
	}
	for _, l := range all {
		// begins says that the replay could begin with this snapshot, and that no proven base has
		// been found yet.
		begins := d.holds(l.Index) && (d.base == nil || d.base.state == nil)
		c, err := d.states.readSnapshot(d.ctx, l)
		if err != nil {
			return err
		}
		d.read = append(d.read, c)
		// Take the oldest snapshot that is proven. Until one is found, take the oldest that is only
		// claimed.
		if begins && c.manifest != nil && (d.base == nil || c.state != nil) {
			d.base = c
		}
	}
	return nil
}

// holds reports whether a snapshot of the entry at index can be the base. The log must begin after
// entry 1, and pass through that entry before Options.To. A snapshot of an entry outside the log
// says nothing about the entries in it.
func (d *directory) holds(index juno.Index) bool {
	v, to := d.verdict, d.options.To
	if index > v.Held.Index || to > 0 && index >= to { // rule: base-held
		return false
	}
	return v.Start.Index > 0 && index >= v.Start.Index
}

// noBase returns the error for a log that begins after entry 1 and has no snapshot to replay from.
func (d *directory) noBase() error {
	return fmt.Errorf("the log begins after entry %d, and there is no snapshot of that entry or a "+
		"later one in %s: the ledger cannot be opened, and client signatures and states cannot be "+
		"checked; put that folder back from where the log comes from",
		d.verdict.Start.Index, d.dir.SnapshotsPath())
}

// chooseBase tells the audit where the replay begins: at the genesis, or at d.base. It also gives
// the audit the positions of all good snapshots, which the chain must pass through, and their state
// hashes, which the replay must reproduce.
func (d *directory) chooseBase(o *audit.Options) {
	v := d.verdict
	for _, c := range d.read {
		if c.manifest == nil {
			continue
		}
		if c.manifest.Pos.Index == v.Start.Index && c.manifest.Pos != v.Start { // rule: base-start
			c.finding.Fail(v.Start.Index, v.Start.String(), c.manifest.Pos.String(),
				"the log begins after another entry than the snapshot is of")
		}
		o.Known = append(o.Known, c.manifest.Pos)
		o.Recorded = append(o.Recorded, audit.RecordedState{
			Index: c.manifest.Pos.Index, Hash: c.manifest.StateHash,
			Where: fmt.Sprintf("snapshot %d", c.manifest.Pos.Index),
		})
	}
	for _, k := range d.states.checkpoints {
		d.checkpoints.Add(k)
	}
	switch {
	case v.Start.Index == 0:
		v.Base = d.members.Genesis()
	case d.base == nil:
		v.Missing = d.noBase()
		o.Signatures, o.Replay = false, false
	default:
		o.StateAt = d.base.manifest.Pos
		v.Base, v.Missing = d.base.state, d.base.claim
		if d.base.manifest.Pos.Index > v.Start.Index {
			v.Skipped = append(v.Skipped, fmt.Sprintf("entries before %d but for chain and "+
				"certificates", d.base.manifest.Pos.Index+1))
		}
	}
}
