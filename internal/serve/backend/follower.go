package backend

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"time"

	"juno"
	"juno/cluster/unfit"
	"juno/internal/admin/inventory"
	"juno/internal/archive/objects"
	"juno/internal/archive/tail"
	"juno/internal/command/outcome"
	"juno/internal/node"
	"juno/internal/recovery/takeover"
	"juno/internal/sys/vfs"
)

// A gateway has one backend for each period in a role: a primary from OpenLedger, or a standby from
// OpenFollower. The backend of either role fails when the role is over. The ports stay open.

// ErrPromoted is the failure of a standby whose directory has become the primary.
var ErrPromoted = errors.New("the standby has become the primary")

// ChangesRole reports whether the failure of a backend only asks to open its directory again.
func ChangesRole(err error) bool {
	return errors.Is(err, ErrPromoted) || errors.Is(err, tail.ErrTaken)
}

// MustFollow reports whether OpenLedger has failed because the directory was replaced, or because
// its archive is out of reach. OpenFollower then serves the directory until that changes.
func MustFollow(path string, err error) bool {
	lasting := errors.Is(err, tail.ErrLost) || errors.Is(err, tail.ErrForked) ||
		errors.Is(err, objects.ErrUnconditional) || errors.Is(err, juno.ErrNewer)
	return errors.Is(err, tail.ErrUnavailable) && !lasting ||
		errors.Is(err, outcome.ErrReplaced) && IsCopy(path) && takeover.IsBound(vfs.OS{}, path)
}

const (
	// promoteWithin bounds a promotion that loses one race after another, or whose archive hangs.
	promoteWithin = 5 * time.Minute
	// catchUpWithin is how long a read waits for a standby to catch up.
	catchUpWithin = 5 * time.Second
)

// follower is the goroutine that updates the ledger of a Standby.
type follower struct {
	*Standby
	standby *node.Standby
	log     *slog.Logger
	// promoteAfter is the silence of the primary after which the standby takes over; 0: never.
	promoteAfter time.Duration
	silence      tail.Silence
	// requests has the waiting calls of juno promote.
	requests chan promotionRequest
}

// OpenFollower opens a directory as a standby that follows the tail of its archive. It takes over
// when juno promote asks for that, or after the primary has been silent for promoteAfter, unless
// that is 0. It then fails with ErrPromoted.
func OpenFollower(
	ctx context.Context, o Options, path string, promoteAfter time.Duration, log *slog.Logger,
) (*Standby, error) {
	ledger, err := OpenFor(ctx, o, path, takeover.Follow, nil)
	if err != nil {
		return nil, err
	}
	s := &Standby{options: o, dir: ledger.Directory(), follows: true, failed: make(chan struct{})}
	s.reads = make(chan chan<- error)
	f := &follower{
		Standby: s, log: log, promoteAfter: promoteAfter, requests: make(chan promotionRequest),
	}
	if f.standby, err = ledger.Internal().Standby(); err == nil {
		f.standby.SignAs = o.SignAs
		err = f.publish(NewLocal(ledger))
	}
	if err != nil {
		return nil, errors.Join(err, ledger.Close())
	}
	ctx, s.stop = context.WithCancel(context.WithoutCancel(ctx))
	unlisten, err := listenForPromotion(ctx, path, f.requests)
	if err != nil {
		return nil, errors.Join(err, s.Close())
	}
	s.working.Go(func() {
		defer unlisten()
		if f.run(ctx) {
			close(s.failed)
		}
		// The reply to a promotion is still on its way.
		<-ctx.Done()
	})
	return s, nil
}

// publish gives the backend the ledger's present keys and request numbers.
func (f *follower) publish(local *Local) error {
	prefix, err := local.Internal().Prefix()
	if err == nil {
		f.replace(&opening{Local: local, prefix: prefix, detach: func() {}})
	}
	return err
}

// publishNew is publish after a read of the tail, which may have appended entries.
func (f *follower) publishNew() {
	if o := f.current.Load(); o.Head().Index != o.prefix.Last() {
		_ = f.publish(o.Local) // only a failed state causes an error
	}
}

// run follows the tail. It reports true once the role is over, and false when ctx has ended.
func (f *follower) run(ctx context.Context) bool {
	f.silence.Poll = f.standby.Timing().Poll
	for due := time.After(0); ; {
		select {
		case <-ctx.Done():
			return false
		case <-due:
			if f.poll(ctx) {
				return true
			}
			due = time.After(f.silence.Poll)
		case read := <-f.reads:
			f.answerReads(ctx, read)
		case request := <-f.requests:
			err := Promote(ctx, f.current.Load().Ledger, f.standby, request.acceptKeys)
			request.reply(err)
			if err == nil {
				f.log.Info("promoted by juno promote", "event", "promoted")
				return true
			}
		}
	}
}

// answerReads catches up once for all reads that are waiting. A read that arrives meanwhile waits
// for the next call, because this one could miss a write that was acknowledged before that read.
func (f *follower) answerReads(ctx context.Context, first chan<- error) {
	waiting := []chan<- error{first}
	for more := true; more; {
		select {
		case read := <-f.reads:
			waiting = append(waiting, read)
		default:
			more = false
		}
	}
	err := f.standby.Confirm(ctx)
	f.publishNew()
	for _, read := range waiting {
		read <- err
	}
}

// catchUp is Confirm for a Standby from OpenFollower.
func (s *Standby) catchUp(ctx context.Context) (context.Context, error) {
	if ctx.Value(confirmedKey{}) != nil {
		return ctx, nil
	}
	result, late := make(chan error, 1), time.After(catchUpWithin)
	for reads := s.reads; ; {
		select {
		case reads <- result:
			reads = nil
		case err := <-result:
			if err != nil {
				return ctx, unfit.Unconfirmed(err)
			}
			return context.WithValue(ctx, confirmedKey{}, true), nil
		case <-late:
			return ctx, unfit.Unconfirmed(node.ErrLagging)
		case <-s.failed:
			return ctx, unfit.Unconfirmed(ErrPromoted)
		case <-ctx.Done():
			return ctx, context.Cause(ctx)
		}
	}
}

// poll reads the tail once, and reports whether the role is over.
func (f *follower) poll(ctx context.Context) bool {
	silent, _ := f.standby.Poll(ctx) // it warns by itself
	f.publishNew()
	if f.current.Load().Err() != nil || f.standby.Reclaim(ctx) {
		return true
	}
	quiet := f.silence.Observe(time.Now(), silent)
	if f.promoteAfter == 0 || quiet < f.promoteAfter {
		return false
	}
	if err := f.standby.TakeOver(ctx); errors.Is(err, tail.ErrTaken) {
		return false // The next poll decides whether the new objects are a sign of life.
	} else if err != nil {
		f.silence.Observe(time.Now(), false)
		f.log.Warn("the standby has not taken over: "+juno.Clean(err.Error()), "event", "warning")
		return false
	}
	f.log.Warn(fmt.Sprintf("promoted, because the primary was silent for %s", f.promoteAfter),
		"event", "promoted")
	return true
}

// KeyProblems returns the key files of a ledger's directory that cannot sign at its head.
func KeyProblems(l *node.Ledger) (inventory.Problems, error) {
	prefix, err := l.Internal().Prefix()
	if err != nil {
		return nil, err
	}
	return inventory.Of(prefix).Compare(l.Directory(), l.Directory()), nil
}

// Promote is node.Standby.Promote of a ledger's standby, with a limit of time. Unless
// acceptKeys is set, it refuses a directory with a key that cannot sign.
func Promote(ctx context.Context, l *node.Ledger, s *node.Standby, acceptKeys bool) error {
	s.CheckKeys = nil
	if !acceptKeys {
		s.CheckKeys = func(from string) error {
			problems, err := KeyProblems(l)
			return errors.Join(err, problems.Refusal(from))
		}
	}
	ctx, cancel := context.WithTimeout(ctx, promoteWithin)
	defer cancel()
	return s.Promote(ctx)
}
