package serve

import (
	"errors"
	"sync"
	"sync/atomic"
	"time"

	"juno/internal/admin/revocations"
)

// errUnchecked is what callers are told while the tokens are suspended. Only the log may name the
// archive.
var errUnchecked = errors.New("this gateway admits no token, because it cannot read from its " +
	"archive which tokens were revoked. Call the other gateway. An operator can bring the " +
	"archive back, or start this gateway with --accept-old-tokens")

// tokensAge says how old the revocations are that a gateway has put into effect. For example, 31
// seconds after a gateway has lost its way to the archive, checked is that old, and suspended is
// set.
type tokensAge struct {
	// checked is when the read of those revocations began, or the zero time before the first one.
	// It is nil if their age does not matter.
	checked atomic.Pointer[time.Time]
	// suspended says that both ports refuse every token. It is changed with mu held.
	suspended atomic.Bool
	mu        sync.Mutex
}

// isOutdated reports whether the revocations are too old. The monotonic clock stands still while a
// machine is suspended, so the other one counts too.
func (a *tokensAge) isOutdated() bool {
	checked := a.checked.Load()
	return checked != nil &&
		max(time.Since(*checked), time.Since(checked.Round(0))) > revocations.TrustFor
}

// applyShared puts the revocations of other machines into effect, and records their age.
func (f *tokenFile) applyShared() {
	var checked *time.Time
	// The time is read first, because a later exchange may bring a revocation that is not applied.
	if f.shared != nil && !f.options.AcceptOldTokens {
		checked = f.shared.checked.Load()
	}
	f.applyAgain()
	f.age.checked.Store(checked)
	f.checkAge()
}

// checkAge suspends the tokens while the revocations are too old. f may be nil. Each request calls
// it too, because a process that was frozen may get a request before its next poll.
func (f *tokenFile) checkAge() {
	if f == nil || f.age.isOutdated() == f.age.suspended.Load() {
		return
	}
	f.age.mu.Lock()
	defer f.age.mu.Unlock()
	outdated := f.age.isOutdated()
	if outdated == f.age.suspended.Load() {
		return
	}
	f.suspend(outdated)
	if outdated {
		f.warn(errUnchecked.Error())
	} else {
		f.options.Log.Info("tokens are admitted again", "event", "message")
	}
}

// suspend makes both ports refuse every token, or ends that. The caller holds f.age.mu.
func (f *tokenFile) suspend(suspended bool) {
	var cause error
	if suspended {
		cause = errUnchecked
	}
	f.tokens.Suspend(cause)
	if f.sessions != nil {
		f.sessions.Suspend(cause)
	}
	f.age.suspended.Store(suspended)
}
