package tail

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"slices"
	"sort"

	"juno/internal/archive/objects"
)

// The tail needs a store that lets only one directory create a name. A probe refuses the stores
// that are known to fail at that, but cannot prove a store fit. So writers and readers also look
// for the traces of an object that has replaced another one.

const (
	// probeName is the object with which a start proves that the store refuses a second creation.
	probeName = "probe"
	// claimsInARow is how far back checkBeforeClaim reads. A promotion and the start after it make
	// two claims.
	claimsInARow = 4
)

// Try creates the folder of the tail, and returns objects.ErrUnconditional if the store is unfit.
// It also refuses a bucket that would delete the tail's objects, which would stop the primary.
func (t Tail) Try(ctx context.Context) error {
	if err := t.Folder.Make(); err != nil {
		return err
	}
	if err := t.probe(ctx); err != nil {
		return err
	}
	if rule, expires := objects.ExpiryRule(ctx, t.Folder, probeName); expires {
		return fmt.Errorf("the bucket's lifecycle rule %q would delete the objects in %s, and "+
			"writes would then stop. Remove that rule, or limit it to other prefixes", rule,
			t.Folder)
	}
	return nil
}

// probe returns objects.ErrUnconditional if the store accepts two creations of one name, whether
// they come in turn or overlap. Any other error is a failure of the store.
func (t Tail) probe(ctx context.Context) error {
	if err := t.probeInTurn(ctx); err != nil {
		return err
	}
	return objects.ProbeOverlaps(ctx, t.Folder)
}

func (t Tail) probeInTurn(ctx context.Context) error {
	for range 2 {
		err := t.Folder.CreateOnce(ctx, probeName, []byte("juno creates this file twice, and "+
			"expects the second attempt to fail\n"))
		if errors.Is(err, fs.ErrExist) {
			return nil
		} else if err != nil {
			return err
		}
	}
	return fmt.Errorf("%s: %w", t.Folder, objects.ErrUnconditional)
}

// checkStore fails if the follower must not claim the tail, because the store is unfit or has
// harmed a claim. Claims are never deleted. A primary may have added objects to an emptied archive,
// or after its claim was replaced, before it noticed that.
func (f *Follower) checkStore(ctx context.Context) error {
	// Every juno shell claims the tail, so a directory runs the whole probe only for its first
	// claim. A gateway runs it at each start.
	probe := f.probe
	if f.State.Probed {
		probe = f.probeInTurn
	}
	if err := probe(ctx); err != nil || f.Number() == 0 {
		return err
	}
	for _, number := range slices.Compact([]uint64{1, max(f.State.Claim, 1)}) {
		switch o, err := f.read(ctx, number); {
		case errors.Is(err, fs.ErrNotExist):
			return f.lacks(number)
		case err != nil && !objects.IsCold(err):
			return err
		case err == nil && o.Kind != KindClaim:
			return f.overwritten(number)
		case err == nil && number > 1:
			return f.checkBeforeClaim(ctx, o)
		}
	}
	return nil
}

// checkBeforeClaim returns ErrOverwritten if a claim does not continue the objects before it. A
// takeover makes several claims in a row, and a late upload would replace the first of them.
func (t Tail) checkBeforeClaim(ctx context.Context, claim *Object) error {
	for range min(claimsInARow, claim.Number-1) {
		previous, err := t.read(ctx, claim.Number-1)
		if isBeyondCheck(err) {
			return nil
		} else if err != nil {
			return err
		} else if previous.Kind != KindClaim {
			return t.checkFollows(previous, claim)
		}
		claim = previous
	}
	return nil
}

// isBeyondCheck reports whether the read of an old object has failed for a reason that is no
// outage. The log or the parts have the entries of such an object, so it stops nobody.
func isBeyondCheck(err error) bool {
	return errors.Is(err, fs.ErrNotExist) || errors.Is(err, ErrInvalid) || objects.IsCold(err)
}

// checkFollows returns ErrOverwritten if the writer of an object must have seen another object
// under the previous number. previous is the object that was read before it, or nil.
func (t Tail) checkFollows(previous, o *Object) error {
	// A claim that has not counted may have taken a deleted name, and any object may follow it. A
	// tail that begins again has a gap.
	if previous == nil || previous.Number+1 != o.Number || previous.Kind == KindClaim ||
		previous.ends {
		return nil
	}
	if o.Before != previous.End() || o.Kind != KindClaim && o.Session != previous.Session {
		return t.overwritten(previous.Number)
	}
	return nil
}

// checkSessionStart returns ErrOverwritten if the claim that has begun the session of an object was
// replaced. A reader needs it if parts have let it skip that claim. o may be nil.
func (t Tail) checkSessionStart(ctx context.Context, listed []uint64, o *Object) error {
	if o == nil {
		return nil
	} else if o.Kind == KindClaim {
		return t.checkBeforeClaim(ctx, o)
	}
	// first is the session's earliest object that was found, and previous the newest one before it.
	var previous *Object
	var failure error
	first := o
	end, _ := slices.BinarySearch(listed, o.Number)
	sort.Search(end, func(i int) bool {
		found, err := t.read(ctx, listed[i])
		if err == nil && found.Session == o.Session {
			first = found
			return true
		}
		if err != nil && !isBeyondCheck(err) {
			failure = err
		}
		previous = found
		return false
	})
	if failure != nil {
		return failure
	} else if first.Kind == KindClaim {
		return t.checkBeforeClaim(ctx, first)
	}
	return t.checkFollows(previous, first)
}

// checkLateClaim is for a log with entries that the tail lacks. It returns ErrOverwritten if the
// directory has them from this tail, and a claim stands in their place. If that claim has replaced
// the newest object, the tail is the same as if the object had never been uploaded. So only a log
// can show the loss. listed begins where the directory has last followed the tail.
func (f *Follower) checkLateClaim(ctx context.Context, listed []uint64) error {
	if s := f.State; s.Number == 0 || s.Beginning || s.Ended {
		return nil
	}
	for o, err := range f.objects(ctx, listed) {
		if err != nil || o.Before.Index >= f.Log.Tip().Index {
			break
		} else if o.Kind == KindClaim && !f.State.Owns(o.Session) && o.Number > 1 {
			return f.overwritten(o.Number)
		}
	}
	return nil
}

func (t Tail) overwritten(number uint64) error {
	return overwrittenError{fmt.Errorf("%w: the store has let two gateways create %s/%s, and may "+
		"have lost acknowledged entries", ErrOverwritten, t.Folder, nameOf(number))}
}

// overwrittenError is an ErrOverwritten. It ends a session as any other ErrLost does.
type overwrittenError struct{ error }

// Is serves errors.Is.
func (overwrittenError) Is(target error) bool {
	return target == ErrOverwritten || target == ErrLost
}
