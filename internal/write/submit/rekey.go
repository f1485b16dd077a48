package submit

import (
	"errors"
	"slices"

	"juno"
)

// Rekeying wraps run for a client whose key another program may rotate. key returns the key that
// signs now; its argument says that a command has just been refused.
//
// Commands that have failed while the key changed are signed again under the same numbers. A number
// belongs to the client and not to its key, so the ledger executes only one of the two copies.
func Rekeying(run Run, key func(refused bool) juno.PublicKey) Run {
	failed := func(o juno.Outcome) bool { return o.Err != nil && o.Request != 0 }
	refused := func(o juno.Outcome) bool { return errors.Is(o.Err, juno.ErrRefused) }
	return func(s *Submission, progress juno.Progress) []juno.Outcome {
		signed := key(false)
		outcomes := run(s, progress)
		for slices.ContainsFunc(outcomes, failed) {
			now := key(slices.ContainsFunc(outcomes, refused))
			if now == signed {
				break
			}
			signed = now
			// Send each run of failed commands with consecutive numbers as one submission. An
			// atomic batch can only be repeated as a whole.
			for lo := 0; lo < len(outcomes); {
				hi := lo
				for hi < len(outcomes) && failed(outcomes[hi]) &&
					outcomes[hi].Request == outcomes[lo].Request+juno.RequestID(hi-lo) {
					hi++
				}
				if hi > lo && (s.Mode != juno.Atomic || hi-lo == len(outcomes)) {
					signAgain(run, *s, s.Commands[lo:hi], outcomes[lo:hi])
				}
				lo = max(hi, lo+1)
			}
		}
		return outcomes
	}
}

// signAgain repeats commands with consecutive numbers, and updates their outcomes.
func signAgain(run Run, s Submission, commands []juno.Command, outcomes []juno.Outcome) {
	s.Commands, s.First, s.repeated = commands, outcomes[0].Request, true
	for i, o := range run(&s, func(int, int) {}) {
		// Any other rejection of the second copy says nothing about the first copy.
		if o.Err == nil || NumberUnusable(o.Err) || errors.Is(o.Err, juno.ErrUnknown) {
			outcomes[i] = o
		}
	}
}
