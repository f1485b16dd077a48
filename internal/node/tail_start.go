package node

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"juno"
	"juno/internal/archive/archivefile"
	"juno/internal/archive/objects"
	"juno/internal/archive/tail"
	"juno/internal/directory/copymark"
	"juno/internal/recovery/takeover"
	"juno/internal/sys/vfs"
	"juno/wal"
)

// admit decides whether a directory with an open log may start. compare is the decision of the
// guard, which a directory that is bound to a tail does not need. Such a directory follows the
// tail to its end instead, and claimTail claims it later.
func (l *Ledger) admit(ctx context.Context, o *Options, compare func() error) error {
	if !l.willWrite(o) || copymark.IsSet(l.fsys, l.dir.Path) {
		return compare()
	}
	state := tail.ReadState(l.fsys, l.dir.Path)
	if !l.isOnlyVoter() && state.Binds() {
		// A crash has come between the entry that adds voters and the note of the tail's end.
		state.Ended = true
		return cmp.Or(state.Write(l.fsys, l.dir.Path), compare())
	}
	if state.Binds() {
		if ended, err := l.rejoinTail(ctx, o); !ended {
			return err
		}
		return compare()
	}
	if err := compare(); err != nil || !l.isOnlyVoter() || !l.guard.Last().HasTail() {
		return err
	}
	return l.yieldToTail(ctx)
}

// rejoinTail is admit for a bound directory. ended says that the directory has ended its tail.
func (l *Ledger) rejoinTail(ctx context.Context, o *Options) (ended bool, _ error) {
	if err := cmp.Or(l.checkTail(o), takeover.CheckRetired(l.fsys, l.dir.Path)); err != nil {
		return false, err
	}
	f, _, err := l.newFollower()
	if err != nil {
		return false, err
	}
	if l.readOnly {
		_, err = f.Follow(ctx)
	} else if _, err = l.reclaim(ctx, f, errNotYet); errors.Is(err, errNotYet) {
		l.tail.unclaimed = f
		return false, nil
	}
	if errors.Is(err, tail.ErrEnded) && f.Owns() && !copymark.IsSet(l.fsys, l.dir.Path) {
		err = f.Settle()
		return err == nil, err
	}
	return false, l.explainRejoin(ctx, err)
}

// claimTail begins the session of a bound directory that admit has let start. It comes as late as
// possible, because a start that claims and then fails delays the takeover of a standby.
func (l *Ledger) claimTail(o *Options) error {
	f, ctx := l.tail.unclaimed, cmp.Or(o.Context, context.Background())
	if f == nil {
		return nil
	}
	if o.BeforeClaim != nil {
		if err := o.BeforeClaim(); err != nil {
			return err
		}
	}
	w, err := l.reclaim(ctx, f, nil)
	if err = l.explainRejoin(ctx, err); err != nil {
		return err
	}
	l.tail.unclaimed = nil
	l.keepSession(w)
	return nil
}

// explainRejoin returns the error of a start that has followed or claimed the tail with the result
// err, which may be nil.
func (l *Ledger) explainRejoin(ctx context.Context, err error) error {
	switch {
	// A directory with entries that the archive has lost must not pass for an ordinary standby.
	case copymark.IsSet(l.fsys, l.dir.Path) && !errors.Is(err, tail.ErrOverwritten):
		return l.guard.RefuseReplaced()
	case err == nil, errors.Is(err, wal.ErrCorrupt), errors.Is(err, wal.ErrFailed):
		return err
	}
	return cmp.Or(ctx.Err(), l.unavailable(err))
}

var (
	// errReplaced ends the claim of a directory whose session is not the newest one.
	errReplaced = fmt.Errorf("%w, or has been", tail.ErrTaken)
	// errNotYet ends a claim that could go ahead, before it creates anything.
	errNotYet = errors.New("the tail is claimed later")
)

// reclaim begins a new session for the directory that has had the newest one, and demotes any
// other. Unless stop is nil, it returns that error in place of a new session.
func (l *Ledger) reclaim(ctx context.Context, f *tail.Follower, stop error) (*tail.Writer, error) {
	// A race can also be lost against a late upload of the directory's previous process.
	const triesMax = 3
	for tries := 1; ; tries++ {
		w, err := f.Claim(ctx, func() error {
			if !f.Owns() || copymark.IsSet(l.fsys, l.dir.Path) {
				return cmp.Or(l.guard.Demote(), errReplaced)
			}
			return stop
		})
		if !errors.Is(err, tail.ErrTaken) || errors.Is(err, errReplaced) || tries == triesMax {
			return w, err
		}
	}
}

// yieldToTail demotes an unbound directory if another one writes the tail of its archive. Objects
// without the node's signature stop nobody.
func (l *Ledger) yieldToTail(ctx context.Context) error {
	f, _, err := l.newFollower()
	if err != nil {
		return err
	}
	last, err := f.Last(ctx)
	if errors.Is(err, tail.ErrNone) || err == nil && last.Ends() {
		return nil
	}
	switch _, err = f.Follow(ctx); {
	case copymark.IsSet(l.fsys, l.dir.Path):
		return l.guard.RefuseReplaced()
	case err == nil, errors.Is(err, tail.ErrInvalid):
		return nil
	}
	return l.unavailable(err)
}

// newMember returns the directory as a member of the tail of its archive, and that archive.
func (l *Ledger) newMember() (*tail.Member, objects.Store, error) {
	if l.settings.Archive == "" {
		return nil, nil, fmt.Errorf("%w: %s commits its entries in an archive, and the setting "+
			"archive is missing: put it back. For an archive that is lost for good, see "+
			"docs/operate/RECOVERY.md#a-lost-archive", ErrReadOnly, l.dir.Path)
	}
	store, err := objects.Open(l.settings.Archive, vfs.OS{})
	if err != nil {
		return nil, nil, err
	}
	// found is the last key that was read from a file, which may need a slow decryption.
	var found []juno.PrivateKey
	return &tail.Member{
		Tail: tail.In(store, l.cluster), Timing: l.tail.timing,
		State: tail.ReadState(l.fsys, l.dir.Path),
		Save:  func(s tail.State) error { return s.Write(l.fsys, l.dir.Path) },
		Key: func(public juno.PublicKey) (juno.PrivateKey, bool) {
			if len(found) > 0 && found[0].Public() == public {
				return found[0], true
			}
			key, ok := l.voterKey(public)
			if ok {
				found = []juno.PrivateKey{key}
			}
			return key, ok
		},
	}, store, nil
}

// voterKey returns the private half of a node's key, if the directory has it now.
func (l *Ledger) voterKey(public juno.PublicKey) (juno.PrivateKey, bool) {
	if l.repairs && l.key.Public() == public {
		return l.key, true
	}
	// The next key is tried first, because the node may rename it to the current one meanwhile.
	if key, ok := l.findNodeKey(public); ok {
		return key, true
	}
	key, err := l.dir.NodeKey()
	return key, err == nil && key.Public() == public
}

// RequireTail makes the node refuse writes whenever it is the only voter and has no tail.
func (i internals) RequireTail() { i.l.tail.required.Store(true) }

// LacksTail reports whether the node refuses writes until BeginTail succeeds.
func (i internals) LacksTail() bool {
	l := i.l
	if !l.tail.required.Load() || l.tail.session() != nil || l.node == nil || !l.log.ownEngine {
		return false
	}
	voters := l.node.Status().Config.Voters
	return len(voters) == 1 && voters[0].ID == l.id
}

// BeginTail makes a running node commit through the tail of its archive, whose parts end with the
// entry archived. It does nothing if the log has gone on since, so the caller asks LacksTail again.
func (i internals) BeginTail(ctx context.Context, archived juno.Index) error {
	l := i.l
	m, store, err := l.newMember()
	if err != nil {
		return err
	}
	last, err := m.Prepare(ctx, archived)
	if errors.Is(err, objects.ErrUnconditional) {
		return fmt.Errorf("%w. %s", err, tail.UnfitStore)
	} else if err != nil {
		return err
	}
	t, err := archivefile.Winner(ctx, store, l.cluster, nil)
	if err != nil {
		return err
	}
	l.tail.committing.Lock()
	defer l.tail.committing.Unlock()
	tip := l.log.wal().Tip()
	if tip.Index != archived {
		return nil
	}
	if err := cmp.Or(l.log.wal().FenceTail(), t.MarkTail(ctx, store)); err != nil {
		return err
	}
	w, err := m.Begin(ctx, last, tip, l.node.Status().Config.Voters[0])
	if err != nil {
		// The claim may still appear, so the node must not go on without the tail.
		l.fatal(l.unavailable(err))
		return l.Err()
	}
	l.keepSession(w)
	return l.guard.Settle()
}
