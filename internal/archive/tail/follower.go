package tail

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"time"

	"juno"
)

// Log is the log of a directory that follows a tail.
type Log interface {
	// Tip returns the end of the log.
	Tip() juno.Pos
	// HashAt returns the chain hash of an entry, unless the log has dropped that entry.
	HashAt(index juno.Index) (juno.Hash, bool)
	// Voter returns the voter of the membership that is in force after an entry of the log, and
	// false if that membership has several.
	Voter(after juno.Index) (juno.Member, bool)
	// Append verifies the entries that follow Tip, and makes them durable. proof is the certificate
	// of the last one. Without entries, it only stores that certificate if the log lacks it.
	Append(entries []juno.Entry, proof *juno.QuorumCertificate) error
	// ReadParts appends the entries that the archive's parts have after Tip. It calls Demote first
	// if there are any.
	ReadParts(ctx context.Context) error
	// Demote durably records that the directory is a standby, which writes only after a promotion.
	Demote() error
}

// Follower appends the entries of a tail to a log. One goroutine uses it.
type Follower struct {
	*Member
	Log Log

	// last is the newest object that was taken, without its entries, or nil.
	last *Object
	// unseen counts the newest objects, which the directory had not seen before.
	unseen int
	// heard is when the archive last showed that the follower is at the end, by a listing or by a
	// new object. It is zero after an error.
	heard time.Time
	// noted is when the number of the last object was stored.
	noted time.Time
	// checked says that checkStore has succeeded.
	checked bool
	// life has the primary's signs of life during a long upload.
	life lifeSigns
}

// errMoved makes a pass begin again, because the log has grown in another way.
var errMoved = errors.New("the log has moved")

// Follow appends the new entries of the tail, and reports whether it had any new object or sign of
// life. It returns ErrNone or ErrEnded, after the last object, if the primary does not write the
// tail.
func (f *Follower) Follow(ctx context.Context) (news bool, err error) {
	before := f.Number()
	if err = f.advance(ctx); err != nil {
		f.heard = time.Time{}
	} else if time.Since(f.noted) >= f.Timing.Beat {
		f.noted, err = time.Now(), f.note(f.Number())
	}
	if err == nil && f.last != nil && f.last.ends {
		err = ErrEnded
	}
	news = f.Number() != before
	if err == nil {
		news, err = f.life.observe(ctx, f.Member, f.Number()+1, news)
	}
	return news, err
}

// Number returns the newest object up to which the log is known to have all entries.
func (f *Follower) Number() uint64 {
	if f.last == nil {
		return f.State.Number
	}
	return max(f.last.Number, f.State.Number)
}

// advance reads the next names, which costs much less than a listing. A free name may also be one
// that was deleted, so advance lists the tail if a beat is overdue.
func (f *Follower) advance(ctx context.Context) error {
	if time.Since(f.heard) > f.Timing.Beat*3/2 {
		return f.catchUp(ctx)
	}
	for range 2 {
		o, err := f.read(ctx, f.Number()+1)
		if errors.Is(err, fs.ErrNotExist) {
			return nil
		}
		if err == nil {
			err = f.take(ctx, o)
		}
		if errors.Is(err, errMoved) {
			break
		} else if err != nil {
			return err
		}
		f.heard = time.Now()
	}
	return f.catchUp(ctx)
}

// catchUp lists the tail, and takes all listed objects.
func (f *Follower) catchUp(ctx context.Context) error {
	for {
		if err := f.pass(ctx); !errors.Is(err, errMoved) {
			return err
		}
	}
}

func (f *Follower) pass(ctx context.Context) error {
	// Whatever the log has now was in the archive before the listing.
	tip, known := f.Log.Tip(), f.Number()
	listed, err := f.listFrom(ctx, known)
	if err != nil {
		return err
	}
	if f.last != nil && listed[0] == f.last.Number {
		listed = listed[1:]
		// A listing of a folder may have missed the very next object; see objects.
		if len(listed) > 0 && listed[0] != known+1 {
			listed = append([]uint64{known + 1}, listed...)
		}
	}
	for o, err := range f.objects(ctx, f.skipTo(ctx, listed, tip.Index)) {
		if err == nil {
			err = f.take(ctx, o)
		}
		// The remedy for a fork would discard this log, which may have acknowledged entries.
		if errors.Is(err, ErrForked) {
			err = cmp.Or(f.checkSessionStart(ctx, listed, o), f.checkLateClaim(ctx, listed), err)
		}
		if err != nil {
			return err
		}
	}
	switch {
	case f.last == nil || f.last.Number < known:
		return f.lacks(known)
	case !f.last.ends && f.last.End().Index < tip.Index:
		return cmp.Or(f.checkLateClaim(ctx, listed), fmt.Errorf("%w: %s ends with entry %d, and "+
			"the log with entry %d", ErrLost, f.Folder, f.last.End().Index, tip.Index))
	}
	f.heard = time.Now()
	return nil
}

// listFrom lists the objects from the one that the directory knows, which is 0 if it knows none.
// The result is not empty.
func (f *Follower) listFrom(ctx context.Context, known uint64) (listed []uint64, err error) {
	if known == 0 && !f.State.Beginning {
		listed, err = f.listAll(ctx)
	} else {
		listed, err = f.list(ctx, known)
	}
	switch {
	case err != nil || len(listed) > 0:
		return listed, err
	case known == 0:
		return nil, ErrNone
	}
	return nil, f.lacks(known)
}

// take verifies an object, and appends the entries of it that the log lacks.
func (f *Follower) take(ctx context.Context, o *Object) error {
	tip, end := f.Log.Tip(), o.End()
	// An object that the log's voter has not signed must not make the store look unfit.
	voter, alone := f.Log.Voter(min(o.Before.Index, tip.Index))
	signed := alone && o.isSignedBy(voter.Public, f.Ledger)
	if err := f.checkFollows(f.last, o); err != nil && signed {
		return err
	} else if signed && o.Number == f.State.Claim && o.Kind != KindClaim {
		return f.overwritten(o.Number)
	}
	if o.Before.Index > tip.Index {
		return f.bridge(ctx, o)
	}
	if !signed {
		return f.invalid(o.Number, errNotOfVoter)
	}
	if err := f.checkAgrees(o, min(end.Index, tip.Index)); err != nil {
		return err
	}
	if o.Number > f.Number() {
		if err := f.demoteIfReplaced(o, end.Index <= tip.Index); err != nil {
			return err
		}
	}
	if o.Kind == KindEntries && end.Index >= tip.Index {
		err := f.Log.Append(o.Entries[tip.Index-o.Before.Index:], o.Certificate)
		if err != nil {
			return fmt.Errorf("%s/%s: %w", f.Folder, nameOf(o.Number), err)
		}
	}
	if o.Kind == KindClaim {
		f.State.Claim = o.Number // it is stored with the next number
	}
	o.Entries, f.last = nil, o
	return nil
}

// checkAgrees returns ErrForked if an object and the log have different hashes at an index. Hashes
// are chained, so that covers all earlier entries.
func (f *Follower) checkAgrees(o *Object, index juno.Index) error {
	there := o.End().Hash
	if index < o.End().Index {
		there = o.Before.Hash
		for i := range o.Entries[:index-o.Before.Index] {
			there = o.Entries[i].ChainHash(there)
		}
	}
	if here, held := f.Log.HashAt(index); held && here != there {
		return fmt.Errorf("%w: entry %d is %s in %s, and %s in the log", ErrForked, index,
			there.Short(), f.Folder, here.Short())
	}
	return nil
}

// bridge reads the parts, because an object begins after the end of the log.
func (f *Follower) bridge(ctx context.Context, o *Object) error {
	if err := f.Log.ReadParts(ctx); err != nil {
		return err
	}
	if tip := f.Log.Tip(); tip.Index < o.Before.Index {
		return cmp.Or(o.AfterCold, fmt.Errorf("%w: it lacks the entries %d to %d before %s/%s",
			ErrLost, tip.Index+1, o.Before.Index, f.Folder, nameOf(o.Number)))
	}
	return errMoved
}

// demoteIfReplaced demotes the directory if an object after the one that it knows shows another
// primary. That may be a directory with the same sessions, of which this one is a clone. A crash
// leaves only one object that its writer has not logged. isLogged says that the log has the
// object's entries.
//
// The demotion comes before the object is taken. Otherwise a restart would find the directory at
// the end of the tail, in a session that it owns.
func (f *Follower) demoteIfReplaced(o *Object, isLogged bool) error {
	own := f.State.Owns(o.Session)
	switch {
	case o.Kind == KindEntries && isLogged:
		f.unseen = 0
	case !own || o.Kind != KindClaim:
		f.unseen++
	}
	if own && f.unseen <= 1 {
		return nil
	}
	return f.Log.Demote()
}

// Owns reports whether the newest session that Follow has seen is the directory's own, or the
// directory was about to begin the tail.
func (f *Follower) Owns() bool {
	return f.isBeginning() || f.last != nil && f.State.Owns(f.last.Session)
}

func (f *Follower) isBeginning() bool { return f.State.Beginning && f.Number() == f.State.Number }

// Settle stores that the directory goes on without the tail, which its own session has ended.
func (f *Follower) Settle() error {
	next := f.State
	next.Number, next.Ended = f.Number(), true
	return f.save(next)
}

// Claim follows the tail to its end, and makes one attempt to begin a session there. may is asked
// in between, and its error ends the call. ErrTaken means that another directory was faster. After
// a success the Follower must not be used again.
func (f *Follower) Claim(ctx context.Context, may func() error) (*Writer, error) {
	f.heard = time.Time{}
	_, err := f.Follow(ctx)
	begins := f.isBeginning() && (errors.Is(err, ErrNone) || errors.Is(err, ErrEnded))
	if err != nil && !begins {
		return nil, err
	}
	if err := may(); err != nil {
		return nil, err
	}
	tip := f.Log.Tip()
	voter, alone := f.Log.Voter(tip.Index)
	if !alone {
		return nil, ErrEnded
	}
	// The parts may have had entries of objects that were created after the listing.
	if !begins && tip != f.last.End() {
		return nil, f.taken(f.last.Number + 1)
	}
	if !f.checked {
		if err := f.checkStore(ctx); err != nil {
			return nil, err
		}
		f.checked = true
	}
	// The claim stores the state together with its session.
	f.State.Number, f.State.Ended, f.State.Beginning = f.Number(), false, begins
	return f.claim(ctx, tip, voter, false)
}

// Insist is Claim for an operator, who wants to replace even a busy primary. It goes on after a
// lost race, and asks the primary for a pause, until ctx ends.
func (f *Follower) Insist(ctx context.Context, may func() error) (*Writer, error) {
	var asked time.Time
	for {
		w, err := f.Claim(ctx, may)
		if !errors.Is(err, ErrTaken) || ctx.Err() != nil {
			return w, err
		}
		if time.Since(asked) < pauseFor+keepEvery || f.last == nil {
			continue
		}
		asked = time.Now()
		voter, _ := f.Log.Voter(f.Log.Tip().Index)
		if err := f.askForPause(ctx, f.last, voter); err != nil {
			return nil, err
		}
	}
}
