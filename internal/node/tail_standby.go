package node

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"juno"
	"juno/datadir"
	"juno/db"
	"juno/internal/archive/archivefile"
	"juno/internal/archive/halt"
	"juno/internal/archive/objects"
	"juno/internal/archive/tail"
	"juno/internal/directory/copymark"
	"juno/internal/keys/keyfile"
	"juno/internal/recovery/salvage"
	"juno/internal/recovery/takeover"
)

const (
	// partsEvery is how often a standby reads the parts of an archive that has no tail, and
	// tidyEvery how often it looks for new keys and shortens its log.
	partsEvery, tidyEvery = 10 * time.Second, 5 * time.Second
	// haltsEvery is how often a standby looks for a halt, which takes a listing.
	haltsEvery = time.Minute
	// syncEntries is the number of entries after which a standby makes its state durable. Readers
	// of the directory, and the start after a crash, execute the entries since then.
	syncEntries = 10_000
)

// Standby keeps a ledger up to date with the tail of its archive, while the ledger answers queries.
// Only Juno's own programs use it, and it may change in any release. One goroutine calls its
// methods.
type Standby struct {
	// SignAs is the client whose key the directory needs as the primary, or "".
	SignAs string
	// CheckKeys, unless nil, can refuse a promotion once the directory has every entry. It gets the
	// directory from which the standby takes its keys.
	CheckKeys func(from string) error

	l        *Ledger
	follower *tail.Follower
	log      *followedLog
	// readParts, readHalts and tidied are when those tasks last ran.
	readParts, readHalts, tidied time.Time
	// synced is the entry of the last sync.
	synced juno.Index
	// snapshot is the entry of the newest snapshot that shorten has taken, or 0.
	snapshot juno.Index
	// signer is the last result of checkSigner.
	signer error
	// news says that the primary has written something since the last poll.
	news   bool
	starts tail.Starts

	mu sync.Mutex
	// current is when the last poll began that has reached the end of the archive.
	current time.Time
	// problem is why the directory could not be promoted, or "".
	problem string
}

// Standby returns the standby of a ledger that was opened with takeover.Follow. Call it only once.
func (i internals) Standby() (_ *Standby, err error) {
	s := &Standby{l: i.l, current: time.Now(), synced: i.l.Head().Index}
	if s.follower, s.log, err = i.l.newFollower(); err != nil {
		return nil, err
	}
	i.l.tail.standby.Store(s)
	return s, nil
}

// Timing returns how often the standby is to poll.
func (s *Standby) Timing() tail.Timing { return s.l.tail.timing }

// Poll appends and executes the new entries of the archive. silent says that the archive has a
// primary, and that it has shown no life since the last poll.
func (s *Standby) Poll(ctx context.Context) (silent bool, _ error) {
	began := time.Now()
	s.l.backfill.ensureStarted()
	news, err := s.follower.Follow(ctx)
	lives := (news || s.news) && s.starts.ShowsLife(s.follower, time.Now())
	s.news = false
	problem := err
	if lacksPrimary(err) && time.Since(s.readParts) < partsEvery {
		return false, nil
	} else if lacksPrimary(err) {
		s.readParts, problem = began, errNoTail
		err = s.log.ReadParts(ctx)
	}
	if time.Since(s.tidied) >= tidyEvery && err == nil {
		s.tidied = began
		if err := errors.Join(s.refreshKeys(), s.shorten(ctx)); err != nil && ctx.Err() == nil {
			s.l.warn(err.Error())
		}
		s.signer = s.checkSigner()
	}
	if time.Since(s.readHalts) >= haltsEvery && err == nil {
		s.noteHalt(ctx)
	}
	silent = problem == nil && !lives
	s.note(began, err, cmp.Or(s.l.backfill.historyRefusal(), problem,
		s.l.Internal().CheckVoterKey(), s.signer))
	return silent, err
}

// These say why a standby cannot vouch for a read. Only the log may name the archive.
var (
	errNoPrimary = errors.New("it is a standby, and no primary commits its entries in the archive")
	// ErrLagging is also for a caller that has stopped waiting for Confirm.
	ErrLagging = errors.New("it cannot get the newest entries from its archive")
)

// Confirm appends and executes every entry that was committed before the call.
func (s *Standby) Confirm(ctx context.Context) error {
	news, err := s.follower.CatchUp(ctx)
	s.news = s.news || news
	switch {
	case lacksPrimary(err):
		return errNoPrimary
	case err != nil:
		return ErrLagging // Poll warns of the cause.
	}
	return nil
}

// noteHalt records the archive's halt in a copy, which then keeps it if the archive is lost. A halt
// is no entry, so the tail does not have it. As in a restore, an unsigned halt counts too, because
// the administrators may have been replaced since.
func (s *Standby) noteHalt(ctx context.Context) {
	l, members := s.l, s.l.Membership()
	s.readHalts = time.Now()
	if members.AdminThreshold == 0 || !copymark.IsSet(l.fsys, l.dir.Path) {
		return
	}
	// A poll reports an outage, and the start of a primary looks for a signed halt again.
	archive, _ := halt.OpenArchive(ctx, l.guard.Archive, l.cluster)
	newest := archive.Restored(ctx, members)
	if _, known, err := l.Halted(ctx); err != nil || !newest.Halted || newest.Number <= known {
		return
	}
	if warning := newest.Warning(); warning != "" {
		l.warn(warning)
	}
	if err := halt.Note(l.fsys, l.dir.Path, newest); err != nil {
		l.warn(fmt.Sprintf("record the halt of the ledger: %v", err))
	}
}

func lacksPrimary(err error) bool {
	return errors.Is(err, tail.ErrNone) || errors.Is(err, tail.ErrEnded)
}

var errNoTail = errors.New("no primary commits its entries in the archive, so a promotion may " +
	"lose some")

// note records the outcome of a poll for the report, and warns of a new problem. Repeated failures
// of the archive often differ in their texts, so only the first one counts as new.
func (s *Standby) note(began time.Time, failure, problem error) {
	text := ""
	if problem = cmp.Or(failure, problem); problem != nil {
		text = juno.Clean(problem.Error())
	}
	s.mu.Lock()
	before := s.problem
	s.problem = text
	if failure == nil {
		s.current = began
	}
	s.mu.Unlock()
	// A primary that waits for its archive is no standby, and its start has named the failure.
	isNew := text != "" && text != before && (failure == nil || before == "")
	if isNew && copymark.IsSet(s.l.fsys, s.l.dir.Path) {
		s.l.warn("this standby cannot take over: " + text)
	}
}

func (s *Standby) report(h *juno.HistoryReport) {
	s.mu.Lock()
	defer s.mu.Unlock()
	h.Standby, h.StandbyProblem = true, s.problem
	h.StandbyLagMillis = time.Since(s.current).Milliseconds()
}

// CheckVoterKey returns an error unless the directory has the file of the only voter's present key.
func (i internals) CheckVoterKey() error {
	if !i.l.signs() {
		return fmt.Errorf("%w: copy the primary's keys to the folder keys of %s", tail.ErrNoKey,
			i.l.keysFolder())
	}
	return nil
}

var errNoSigner = errors.New("the key of --sign-as was rotated or revoked")

// checkSigner returns errNoSigner if the log has ended the directory's key of the client SignAs.
func (s *Standby) checkSigner() error {
	if s.SignAs == "" {
		return nil
	}
	public, errKey := s.l.dir.ClientPublic(s.SignAs)
	prefix, err := s.l.Internal().Prefix()
	if err = cmp.Or(errKey, err); err != nil {
		return err
	}
	if key, _ := prefix.Keyring().Lookup(public.ID()); key.Until == 0 {
		return nil
	}
	return fmt.Errorf("%w, so the gateway could not sign as %s: copy the primary's keys to the "+
		"folder keys of %s", errNoSigner, s.SignAs, s.l.keysFolder())
}

// keysFolder returns the directory from which a standby takes its keys.
func (l *Ledger) keysFolder() string {
	return cmp.Or(tail.ReadState(l.fsys, l.dir.Path).Keys, l.dir.Path)
}

// refreshKeys copies the keys from the directory of juno restore --keys, if that has a valid key
// which the standby lacks. The operator may have removed that directory.
func (s *Standby) refreshKeys() error {
	l := s.l
	from, err := datadir.Open(s.follower.State.Keys)
	if s.follower.State.Keys == "" || err != nil || from.Genesis.ID() != l.cluster {
		return nil
	}
	valid, err := l.validKeys()
	own, other := filepath.Dir(l.dir.NodeKeyPath()), filepath.Dir(from.NodeKeyPath())
	names, _ := l.fsys.List(other) // a folder that cannot be listed supplies no key
	for _, name := range names {
		has, _ := keyfile.Public(l.fsys, filepath.Join(own, name))
		gets, _ := keyfile.Public(l.fsys, filepath.Join(other, name))
		if gets != has && slices.Contains(valid, gets) {
			return l.refreshKeys(from)
		}
	}
	return err
}

// shorten makes the state durable, and drops the entries that log_kept allows. A node does both at
// its checkpoints, which the tail does not have.
func (s *Standby) shorten(ctx context.Context) error {
	l, log, head := s.l, s.l.log.wal(), s.l.Head().Index
	if head >= s.synced+syncEntries {
		if _, _, err := syncPoint(ctx, l.db()); err != nil {
			return err
		}
		s.synced = head
	}
	// droppable returns the last entry that a snapshot of the given one makes needless.
	droppable := func(index juno.Index) juno.Index {
		return max(log.Droppable(max(index, db.LogKeptMin)+1-db.LogKeptMin), log.Start().Index)
	}
	log.SetFloor(head)
	if l.settings.LogKept == datadir.KeepAll || droppable(head) == log.Start().Index ||
		s.l.Internal().CheckVoterKey() != nil {
		return nil
	}
	if droppable(head) > droppable(s.snapshot) {
		info, err := l.takeSnapshot(ctx, l.snapshotsPath(), nil)
		if err != nil {
			return err
		}
		s.snapshot = info.Index
	}
	l.log.consultArchive(ctx)
	return l.log.Certified(s.snapshot)
}

// Reclaim is for a primary whose start has failed to reach the archive. It reports whether the next
// start can succeed. It is false for a copy.
func (s *Standby) Reclaim(ctx context.Context) bool {
	if copymark.IsSet(s.l.fsys, s.l.dir.Path) {
		return false
	}
	_, err := s.l.reclaim(ctx, s.follower, nil)
	return err == nil || errors.Is(err, tail.ErrEnded) && s.follower.Owns()
}

// TakeOver is Promote for a standby that has heard nothing of the primary for long. It gives up if
// the primary has written anything since the last poll. It does not need the key of SignAs, because
// a primary that takes only signed commands is better than none.
func (s *Standby) TakeOver(ctx context.Context) error {
	if err := s.checkHidden(ctx); err != nil {
		return err
	}
	s.noteHalt(ctx)
	polled := s.follower.Number()
	_, err := s.follower.Claim(ctx, func() error {
		if s.follower.Number() != polled {
			return tail.ErrTaken
		}
		return s.prepareClaim()
	})
	if err != nil {
		s.news = s.follower.Number() != polled
		return err
	}
	return s.l.guard.Settle()
}

// Promote makes the directory the primary, with every entry that was ever committed. The caller
// then closes the ledger, and opens it in the ordinary way. After a juno.ErrUnknown, the old
// primary may have been stopped.
func (s *Standby) Promote(ctx context.Context) error {
	tried := slices.Clone(s.follower.State.Sessions)
	// The check precedes the race with a busy primary, which it would make the standby lose.
	err := s.checkHidden(ctx)
	var refusal error
	if archivefile.MayBeAltered(err) {
		return err
	} else if err == nil {
		s.noteHalt(ctx)
		_, err = s.follower.Insist(ctx, func() error {
			err := cmp.Or(s.prepareClaim(), s.checkSigner())
			// Without the voter's key, the claim fails with a remedy of its own.
			if err == nil && s.CheckKeys != nil && s.l.signs() {
				refusal = s.CheckKeys(s.l.keysFolder())
			}
			return cmp.Or(err, refusal)
		})
	}
	switch {
	case refusal != nil:
		return refusal
	case err == nil:
		return s.l.guard.Settle()
	// Only files without a tail show that an archive is a backup. An empty location may be the
	// wrong one, or not mounted, while a primary commits in the right one.
	case errors.Is(err, tail.ErrNone) && !s.l.guard.CompareEnd(ctx, s.l.guard.Archive).HasFiles():
		return fmt.Errorf("the archive %s has no file of this ledger, so a primary may be "+
			"committing in another one. Correct the address. %s", salvage.NameOf(s.l.guard.Archive),
			tail.OutageRemedy(s.l.dir.Path))
	case lacksPrimary(err):
		return fmt.Errorf("%w, so it may lack acknowledged entries, and cannot stop the old "+
			"primary. A promotion replaces that primary, so to rehearse, restore with --sandbox. "+
			"Otherwise stop it yourself, and run: juno promote %s --accept-loss", err, s.l.dir.Path)
	case !slices.Equal(tried, s.follower.State.Sessions) && !errors.Is(err, tail.ErrTaken):
		return fmt.Errorf("%w: the old primary may have been stopped: %w; repeat the command",
			juno.ErrUnknown, err)
	case errors.Is(err, errNoSigner):
		return fmt.Errorf("%w. If that key is lost, stop the gateway of %s, and repeat the "+
			"command with --accept-unusable-keys", err, s.l.dir.Path)
	}
	return s.l.unavailable(err)
}

func (s *Standby) prepareClaim() error {
	s.takeNewKeys()
	return cmp.Or(takeover.CheckRetired(s.l.fsys, s.l.dir.Path), s.l.guard.CheckVoter(),
		s.l.backfill.historyRefusal())
}

// checkHidden refuses a claim if delete markers hide the end of the tail. The claim would take the
// number of an object with committed entries. Credentials that may not list versions stop no
// automatic failover, but juno promote and juno restore report them.
func (s *Standby) checkHidden(ctx context.Context) error {
	hidden, err := s.follower.Hidden(ctx, s.follower.Number())
	if errors.Is(err, objects.ErrVersionsUnlisted) {
		s.l.warn(err.Error())
		return nil
	}
	return cmp.Or(err, archivefile.AlteredError(hidden))
}

// CatchUp appends what the parts and the tail have, for a promotion that cannot claim the tail.
func (s *Standby) CatchUp(ctx context.Context) error {
	defer s.takeNewKeys()
	return s.log.ReadParts(ctx)
}

// takeNewKeys runs after a promotion has appended entries, which may have replaced some keys.
func (s *Standby) takeNewKeys() {
	if err := s.refreshKeys(); err != nil {
		s.l.warn(err.Error())
	}
}
