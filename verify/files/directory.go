package files

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"slices"
	"sync"

	"juno"
	"juno/datadir"
	"juno/db/audit"
	"juno/internal/storage/executor"
	"juno/snapshot"
	"juno/verify"
	"juno/vfs"
	"juno/wal"
)

// Directory verifies a ledger's directory from its files alone: no key, no node, no trust in
// whoever kept it. The ledger may be open elsewhere; then what was written last is left out. The
// error says that the verification could not be carried out, or is verify.ErrPin.
func Directory(ctx context.Context, path string, o Options) (*verify.Verdict, error) {
	for n := 1; ; n++ {
		before := filesOf(path)
		v, err := look(ctx, path, o)
		missing := errors.Is(err, fs.ErrNotExist) || errors.Is(err, wal.ErrOutOfRange) ||
			err == nil && v.Problem() != ""
		moved := errors.Is(err, errMoved) || missing && anyGone(before, filesOf(path))
		if !moved && err == nil {
			listDamage(path, v)
		}
		if !moved || n == looksMax {
			return v, err
		}
	}
}

// errMoved says that the log began elsewhere when it was read than just before. Its node moves the
// beginning first, and then removes the files.
var errMoved = errors.New("the beginning of the log moves all the time: verify a copy of the " +
	"directory, or stop its node")

// looksMax bounds how often a directory is verified whose node removes the beginning of the log, or
// old snapshots, meanwhile: what is missing then is no damage. A node does so once in a checkpoint.
const looksMax = 20

// filesOf returns the names of the files of the log and of the snapshots, in order.
func filesOf(path string) (all [2][]string) {
	d := datadir.Directory{Path: path}
	for i, folder := range []string{d.LogPath(), d.SnapshotsPath()} {
		if names, err := (vfs.OS{}).List(folder); err == nil {
			slices.Sort(names)
			all[i] = names
		}
	}
	return all
}

// anyGone reports whether a file is no longer there.
func anyGone(before, now [2][]string) bool {
	for i, names := range before {
		for _, name := range names {
			if _, there := slices.BinarySearch(now[i], name); !there {
				return true
			}
		}
	}
	return false
}

// look verifies a directory once.
func look(ctx context.Context, path string, o Options) (_ *verify.Verdict, err error) {
	d, m, err := open(path, o.Pinned)
	if err != nil {
		return nil, err
	}
	r := &directory{ctx: ctx, dir: d, members: m, options: o}
	r.verdict = &verify.Verdict{
		Ledger: m.Cluster(), Pinned: m.Pinned(), Skipped: o.skipped(), Recoveries: m.Recoveries(),
	}
	if _, err := os.Stat(d.StatePath()); err == nil {
		// Whoever gives a ledger away may have written there what he likes.
		r.verdict.Skipped = append(r.verdict.Skipped, skippedTables)
	}
	defer func() { err = errors.Join(err, r.close()) }()
	err = r.begin()
	var corrupt *wal.CorruptError
	if errors.As(err, &corrupt) {
		f := juno.Finding{Check: audit.CheckChain}
		damage(&f, err)
		r.verdict.Findings = append(r.verdict.Findings, f)
		return r.verdict, nil
	}
	if err == nil {
		err = o.checkRange(r.verdict.Start.Index, r.verdict.Held.Index)
	}
	if err == nil && o.HashOnly {
		err = r.hashOnly()
	} else if err == nil {
		err = r.whole()
	}
	if err != nil {
		return nil, err
	}
	judgeTail(r.verdict)
	r.known.judge(r.verdict)
	if err := r.tables(); err != nil {
		return nil, err
	}
	if errors.Is(r.verdict.Missing, errMoved) {
		return nil, errMoved
	}
	if err := r.concludeExecution(); err != nil {
		return nil, err
	}
	r.witnessed.judge(r.verdict)
	addCheckpoints(r.verdict, m, &r.checkpoints)
	return r.verdict, nil
}

// open reads a directory's genesis, and what its file of epochs proves.
func open(path string, pinned juno.ClusterID) (*datadir.Directory, *verify.Memberships, error) {
	d, err := datadir.Open(path)
	if err != nil {
		return nil, nil, err
	}
	m, err := d.Memberships(pinned)
	return d, m, err
}

// directory verifies one directory.
type directory struct {
	ctx     context.Context
	dir     *datadir.Directory
	members *verify.Memberships
	options Options
	verdict *verify.Verdict
	log     *wal.Reader // nil if it cannot be read
	states  *States
	read    []*contents // the snapshots
	base    *contents   // where the execution begins, nil for the genesis
	known   knownEntries

	witnessed   *witnessed
	checkpoints executor.Checkpoints
	execution   *execution // nil unless the comparison of state/ executes for the audit too
}

// begin reads where the log begins, and the ends of epochs that are in it.
func (d *directory) begin() (err error) {
	r, err := wal.OpenReader(vfs.OS{}, d.dir.LogPath(), d.members.Cluster())
	if err != nil {
		return err
	}
	d.log = r
	d.verdict.Start, d.verdict.Held = r.Start(), r.Tip()
	d.known = d.options.knownEntries()
	for i, k := range d.known {
		d.known[i].found, d.known[i].held = r.HashAt(k.want.Index)
	}
	d.witnessed = d.options.witnessed(d.members.Cluster())
	if err := d.witnessed.read(r); err != nil {
		return err
	}
	for record, err := range r.Records(juno.RecordEpoch, 0, 0) {
		if err != nil {
			return err
		}
		e, err := endOf(record)
		if err == nil {
			err = d.members.ExtendAll([]juno.EpochChange{*e})
		}
		if err != nil {
			d.verdict.Findings = append(d.verdict.Findings, bad(checkEpochs, record.Index,
				"the proven end of an epoch", "one that is not", err))
			break
		}
	}
	if d.options.HashOnly {
		return d.newest(r)
	}
	d.states, err = NewStates(d.members, r)
	return err
}

func (d *directory) close() error {
	if d.log == nil {
		return nil
	}
	return d.log.Close()
}

// newest proves the head of the log by the newest certificate in it.
func (d *directory) newest(r *wal.Reader) error {
	tip, from := r.Tip().Index, r.Start().Index+1
	if tip > from+unprovenMax {
		from = tip - unprovenMax
	}
	f := juno.Finding{Check: audit.CheckProofs, From: r.Start().Index + 1, To: tip + 1, OK: true}
	var all []*juno.QuorumCertificate
	for record, err := range r.Records(juno.RecordProof, from, 0) {
		if err != nil {
			return err
		}
		c, err := certificateOf(record)
		if err != nil {
			f.Fail(record.Index, "a proof record", "one that is not", err.Error())
			continue
		}
		all = append(all, c)
	}
	for _, c := range slices.Backward(all) {
		p, err := d.members.Position(c, r)
		if err == nil {
			d.verdict.Proven = p
			f.Items++
			break
		}
		f.Fail(c.Pos.Index, "a valid commit certificate", "one that is not", err.Error())
	}
	d.verdict.Findings = append(d.verdict.Findings, f)
	return nil
}

// hashOnly reads the log on all cores; the log checks its own chain.
func (d *directory) hashOnly() error {
	var (
		mu   sync.Mutex
		ends []juno.Chained
	)
	r, err := d.log.Verify(wal.VerifyOptions{
		Progress: d.options.Progress,
		Visit: func(entries []juno.Chained) error { // for several segments at the same time
			for i := range entries {
				if entries[i].Type == juno.EntryConfig {
					mu.Lock()
					ends = append(ends, juno.Chained{
						Entry: juno.Entry{Index: entries[i].Index, Term: entries[i].Term},
						Hash:  entries[i].Hash,
					})
					mu.Unlock()
				}
			}
			return nil
		},
	})
	v := d.verdict
	v.Start, v.Held = r.Start, r.Tip
	f := juno.Finding{
		Check: audit.CheckChain, From: r.Start.Index + 1, To: r.Tip.Index + 1,
		Items: uint64(r.Entries), OK: err == nil,
	}
	if err != nil && !damage(&f, err) {
		return err
	}
	v.Findings = append([]juno.Finding{f}, v.Findings...)
	d.judgeEnds(ends)
	return d.judgeBase()
}

// judgeBase wants a snapshot where the log does not begin with the genesis. Then it is part of the
// ledger, and a copy without it is no ledger.
func (d *directory) judgeBase() error {
	if d.verdict.Start.Index == 0 {
		return nil
	}
	all, err := snapshot.List(d.dir.SnapshotsPath(), nil)
	if err != nil {
		return err
	}
	base := func(l snapshot.Listed) bool { return l.Err == nil && d.holds(l.Index) }
	if !slices.ContainsFunc(all, base) {
		d.verdict.Missing = d.noBase()
	}
	return nil
}

// judgeEnds wants every Config entry up to the proven head to be the one that ended its epoch.
func (d *directory) judgeEnds(ends []juno.Chained) {
	v := d.verdict
	for i := range ends {
		e := &ends[i]
		next := d.members.Of(e.Term.Epoch() + 1)
		proven := next != nil && next.Begin() == e.Pos()
		if !proven && e.Index <= v.Head().Index { // rule: hash-only-ends
			v.Findings = append(v.Findings, bad(checkEpochs, e.Index,
				fmt.Sprintf("the proven end of epoch %d", e.Term.Epoch()), "another entry",
				errors.New("no quorum of the epoch committed the entry that names the next "+
					"members")))
		}
	}
}
