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
	"juno/db/executor"
	"juno/internal/recovery/takeover"
	"juno/internal/sys/vfs"
	"juno/snapshot"
	"juno/verify"
	"juno/wal"
)

// Directory verifies a ledger's directory from its files alone. It needs no key, no node, and no
// trust in whoever kept the files. The ledger may be open in another process; then its newest
// writes are left out. Faults in the files are findings of the verdict. An error means that the
// verification could not be carried out, or is verify.ErrPin or verify.ErrNoPin. A directory that
// has learned that another copy has replaced it is not verified.
func Directory(ctx context.Context, path string, o Options) (*verify.Verdict, error) {
	for n := 1; ; n++ {
		before := filesOf(path)
		v, err := verifyOnce(ctx, path, o)
		// missing says that the attempt has failed in a way that a removed file could explain.
		missing := errors.Is(err, fs.ErrNotExist) || errors.Is(err, wal.ErrOutOfRange) ||
			err == nil && v.Problem() != ""
		// A running node may have dropped old segments or snapshots meanwhile. That is no fault, so
		// start again.
		moved := errors.Is(err, errMoved) || missing && anyGone(before, filesOf(path))
		if !moved && err == nil {
			listDamage(path, v)
			if v.Verified() {
				v.Missing = takeover.FindStoredFence(vfs.OS{}, path, v.Held.Index)
			}
		}
		if !moved || n == attemptsMax {
			return v, err
		}
	}
}

// errMoved says that the start of the log has advanced during the verification. A node advances the
// start before it removes the files, so this can happen while no file is missing yet.
var errMoved = errors.New("the beginning of the log moves all the time: verify a copy of the " +
	"directory, or stop its node")

// attemptsMax limits how often Directory starts again because the node has removed the beginning of
// the log, or old snapshots.
const attemptsMax = 20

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

// anyGone reports whether a file in before is missing from now.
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

// verifyOnce makes one attempt to verify a directory.
func verifyOnce(ctx context.Context, path string, o Options) (_ *verify.Verdict, err error) {
	d, m, err := open(path, o.Pinned)
	if err != nil {
		return nil, err
	}
	r := &directory{ctx: ctx, dir: d, members: m, options: o}
	r.verdict = &verify.Verdict{
		Ledger: m.Cluster(), Pinned: m.Pinned(), Skipped: o.skipped(), Recoveries: m.Recoveries(),
	}
	if _, err := os.Stat(d.StatePath()); err == nil {
		// Queries are answered from state/, and whoever supplied the directory can have written
		// anything there. It counts as unchecked unless the method tables compares it.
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
		err = r.verifyAll()
	}
	if err != nil {
		return nil, err
	}
	// Run the checks that follow the pass over the log. The witnesses come late, because their
	// check can move the head of the verdict back.
	checkTail(r.verdict)
	r.known.check(r.verdict)
	if err := r.tables(); err != nil {
		return nil, err
	}
	if errors.Is(r.verdict.Missing, errMoved) {
		return nil, errMoved
	}
	if err := r.concludeExecution(); err != nil {
		return nil, err
	}
	r.witnessed.check(r.verdict)
	addCheckpoints(r.verdict, m, &r.checkpoints)
	return r.verdict, nil
}

// open reads a directory's genesis, and the memberships that its file of epochs proves.
func open(path string, pinned juno.ClusterID) (*datadir.Directory, *verify.Memberships, error) {
	d, err := datadir.Open(path)
	if err != nil {
		return nil, nil, err
	}
	if pinned == (juno.ClusterID{}) && !d.HasKeys() {
		return nil, nil, verify.ErrNoPin
	}
	m, err := d.Memberships(pinned)
	return d, m, err
}

// directory holds the state of one attempt to verify a directory.
type directory struct {
	ctx     context.Context
	dir     *datadir.Directory
	members *verify.Memberships
	options Options
	verdict *verify.Verdict
	log     *wal.Reader // nil if it cannot be read
	states  *States
	read    []*checkedSnapshot // the snapshots, oldest first
	base    *checkedSnapshot   // the snapshot that the replay begins with; nil if none
	known   knownEntries

	witnessed   *witnessed
	checkpoints executor.Checkpoints
	execution   *execution // set if one replay serves both the audit and CompareState
}

// begin opens the log, looks up the known positions, and proves the memberships from the log's
// epoch records. It also reads the entries that witnesses have cosigned. With HashOnly it then
// proves the head, and otherwise it reads the checkpoint certificates.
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
	d.states, err = newStates(d.members, r)
	return err
}

func (d *directory) close() error {
	if d.log == nil {
		return nil
	}
	return d.log.Close()
}

// newest proves the head of the log by its newest valid certificate. It looks only at the last
// entry and the unprovenMax entries before it.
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

// hashOnly verifies the log's checksums and hash chain on all cores, and collects the Config
// entries for checkEnds.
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
	d.checkEnds(ends)
	return d.checkBase()
}

// checkBase requires a usable snapshot if the log does not begin with entry 1. Such a ledger needs
// one, or an archive, to rebuild its state.
func (d *directory) checkBase() error {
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

// checkEnds requires every Config entry up to the proven head to be the proven end of its epoch. A
// Config entry changes the membership, and ends has all such entries of the log.
func (d *directory) checkEnds(ends []juno.Chained) {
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
