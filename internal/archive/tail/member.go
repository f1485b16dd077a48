package tail

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"slices"

	"juno"
)

// Member is a directory that follows or writes a tail. One Follower or one Writer uses it at a
// time.
type Member struct {
	Tail
	Timing Timing
	// State is the directory's state, and Save stores a new one durably.
	State State
	Save  func(State) error
	// Key returns the private half of a voter's key, if the directory has it.
	Key func(juno.PublicKey) (juno.PrivateKey, bool)
}

func (m *Member) save(next State) error {
	if err := m.Save(next); err != nil {
		return err
	}
	next.Damage = nil
	m.State = next
	return nil
}

// note stores that the log has all entries up to an object.
func (m *Member) note(number uint64) error {
	if number <= m.State.Number {
		return nil
	}
	next := m.State
	next.Number, next.Beginning, next.Ended = number, false, false
	return m.save(next)
}

// seal signs an object as the given voter, and returns its encoding.
func (m *Member) seal(o *Object, voter juno.Member) ([]byte, error) {
	key, ok := m.Key(voter.Public)
	if !ok {
		return nil, ErrNoKey
	}
	if o.Kind == KindEntries {
		if err := o.certify(key, m.Ledger, voter.ID); err != nil {
			return nil, err
		}
	}
	return o.seal(key, m.Ledger)
}

// create makes one attempt to store the encoding of an object under its name. It returns ErrTaken
// if another holder of the voter's key has that name. After any other error, the object may exist
// or still appear, and the call can be repeated.
func (m *Member) create(ctx context.Context, o *Object, encoded []byte, voter juno.Member) error {
	err := m.Folder.CreateOnce(ctx, nameOf(o.Number), encoded)
	if !errors.Is(err, fs.ErrExist) {
		return err
	}
	there, err := m.read(ctx, o.Number)
	switch {
	case err != nil:
		return err
	// An earlier attempt has succeeded, and its response was lost.
	case there.digest == o.digest && there.Signature == o.Signature:
		return nil
	case !there.isSignedBy(voter.Public, m.Ledger):
		return m.invalid(o.Number, errNotOfVoter)
	}
	return m.taken(o.Number)
}

var errNotOfVoter = errors.New("it is not signed with the key of the ledger's only voter")

func (m *Member) taken(number uint64) error {
	return fmt.Errorf("%w: it has written object %d of %s", ErrTaken, number, m.Folder)
}

// checkNewest fails unless an object of this directory is the newest one, and the one before it,
// if any, exists too. A name that was free may have been deleted long ago, and then later objects
// exist. If the archive was emptied, the earlier object is missing.
func (m *Member) checkNewest(ctx context.Context, number uint64) error {
	listed, err := m.list(ctx, number-1)
	switch {
	case err != nil:
		return err
	case len(listed) > 0 && listed[len(listed)-1] > number:
		return m.taken(listed[len(listed)-1])
	case number > 1 && !slices.Contains(listed, number-1):
		return m.lacks(number - 1)
	case !slices.Contains(listed, number):
		return m.lacks(number)
	}
	return nil
}

// claim begins a session with the object after State.Number. at is the end of the log, and voter
// the only voter there. With persist, it waits for the end of an outage, until ctx ends.
func (m *Member) claim(
	ctx context.Context, at juno.Pos, voter juno.Member, persist bool,
) (*Writer, error) {
	o := &Object{Kind: KindClaim, Number: m.State.Number + 1, Session: newSession(), Before: at}
	encoded, err := m.seal(o, voter)
	if err != nil {
		return nil, err
	}
	// The session is stored first. After a crash, the directory then knows the claim as its own.
	if err := m.save(m.State.trying(o.Session)); err != nil {
		return nil, err
	}
	for {
		if err = m.create(ctx, o, encoded, voter); err == nil {
			err = m.checkNewest(ctx, o.Number)
		}
		if err == nil {
			break
		} else if !persist || endsSession(err) || !sleep(ctx, retryMax) {
			return nil, err
		}
	}
	next := m.State
	next.Claim, next.Probed = o.Number, true
	next.Number, next.Sessions, next.Beginning = o.Number, []string{o.Session.String()}, false
	if err := m.save(next); err != nil {
		return nil, err
	}
	return newWriter(m, o, voter), nil
}

// Prepare is the first half of Begin. It checks that a tail can begin after the given entry, and
// returns the number of the last object, or 0. It does not change the directory.
func (m *Member) Prepare(ctx context.Context, after juno.Index) (last uint64, _ error) {
	switch o, err := m.Last(ctx); {
	case errors.Is(err, ErrNone):
		return 0, m.Try(ctx)
	case err != nil:
		return 0, err
	case !o.Ends() || o.End().Index > after:
		return 0, m.taken(o.Number)
	default:
		last = o.Number
	}
	return last, m.probe(ctx)
}

// Begin claims a tail that is empty or has ended. last is the result of Prepare. Parts must have
// the whole log, which ends at the given position. Begin outlasts an outage, until ctx ends. After
// an error the claim may still appear, so the directory must not write before a Follower has
// claimed the tail.
func (m *Member) Begin(
	ctx context.Context, last uint64, at juno.Pos, voter juno.Member,
) (*Writer, error) {
	next := m.State
	next.Number, next.Sessions, next.Beginning, next.Ended = last, nil, true, false
	next.Claim = 0
	if last < next.Trimmed { // the directory has moved to another archive
		next.Trimmed = 0
	}
	// claim stores the state together with its session.
	m.State = next
	return m.claim(ctx, at, voter, true)
}
