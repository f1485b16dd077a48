package serve

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"juno"
	"juno/datadir"
	"juno/internal/serve/backend"
	"juno/internal/serve/revocations"
	"juno/objects"
)

const (
	// exchangeEvery is how often a gateway looks for tokens that another machine has revoked.
	exchangeEvery = 5 * time.Second
	// exchangeWithin is how long a start or a stop waits for the archive.
	exchangeWithin = 10 * time.Second
)

// sharedTokens is the goroutine that exchanges the revocations of a token file with the archive. It
// is apart from the one that watches the file, which an archive that hangs must not delay.
type sharedTokens struct {
	*revocations.Shared
	// wake asks for an exchange. If its value is not nil, that receives the result.
	wake chan chan error
}

// share makes the file's revocations count in the other directories of a single-node ledger, and
// theirs in this one. It must run before the ports open, and stop after the file's last check.
func (f *tokenFile) share(b backend.Backend) (stop func(), _ error) {
	local, ok := b.(interface{ Directory() *datadir.Directory })
	// A generated token has no file, and ends with its process.
	if f == nil || !ok || f.options.Tokens == "" {
		return func() {}, nil
	}
	shared, err := revocations.Open(local.Directory())
	if err != nil {
		return nil, err
	}
	f.shared = &sharedTokens{shared, make(chan chan error, 1)}
	// The first load did not know the directory, and so neither its stored revocations.
	if err := f.setTokens(f.handled.contents); err != nil {
		return nil, err
	}
	ctx, cancel := context.WithCancel(context.Background())
	go f.shared.run(ctx, f.warn)
	// A standby serves reads while its archive is down, with the revocations that it knows.
	_, passive := b.(*backend.Standby)
	if err := f.shared.await(); errors.Is(err, revocations.ErrUnread) && !passive {
		cancel()
		return nil, err
	}
	f.applyAgain()
	return func() {
		defer cancel()
		// A switch-over may follow a revocation sooner than the next check of the file.
		if !passive {
			f.checkNow(f.options.Log)
			_ = f.shared.await() // run has logged a failure
		}
	}, nil
}

// withoutRevokedElsewhere returns the content of the file without the lines that another machine
// has revoked, and asks for an exchange.
func (f *tokenFile) withoutRevokedElsewhere(content []byte) []byte {
	if f.shared == nil {
		return content
	}
	content, names := f.shared.Filter(content)
	if names != nil {
		f.warn(fmt.Sprintf("these tokens were revoked on another machine, and are refused: %s. "+
			"Delete their lines from %s", strings.Join(names, ", "), f.paths[0]))
	}
	select {
	case f.shared.wake <- nil:
	default:
	}
	return content
}

// applyAgain puts the revocations of other machines into effect, if they have changed.
func (f *tokenFile) applyAgain() {
	if f.shared != nil && f.shared.Changed() && f.handled.err == nil {
		_ = f.setTokens(f.handled.contents) // the reload has reported an invalid line
	}
}

func (f *tokenFile) warn(text string) { f.options.Log.Warn(juno.Clean(text), "event", "warning") }

// run exchanges revocations until ctx ends. It warns of the first failure in a row.
func (s *sharedTokens) run(ctx context.Context, warn func(string)) {
	for failing, tick := false, time.Tick(exchangeEvery); ; {
		var result chan error
		select {
		case <-ctx.Done():
			return
		case <-tick:
		case result = <-s.wake:
		}
		limited, cancel := context.WithTimeout(ctx, exchangeWithin)
		err := s.Exchange(limited)
		cancel()
		// An archive that is only a backup has no such folder, and a lost one has other warnings.
		if err != nil && !failing && ctx.Err() == nil && !errors.Is(err, objects.ErrNoFolder) {
			warn(err.Error())
		}
		failing = err != nil
		if result != nil {
			result <- err
		}
	}
}

// await returns the result of a new exchange. A read of a folder that hangs ignores its context, so
// await has a time limit of its own.
func (s *sharedTokens) await() error {
	result, late := make(chan error, 1), time.After(exchangeWithin)
	for wake := s.wake; ; {
		select {
		case wake <- result:
			wake = nil
		case err := <-result:
			return err
		case <-late:
			return fmt.Errorf("%w: the archive does not answer", revocations.ErrUnread)
		}
	}
}
