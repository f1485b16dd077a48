package submit

import (
	"cmp"
	"context"
	"errors"

	"juno"
)

const (
	// RenumberMax bounds how often one call takes new numbers. After that its commands end with
	// the ledger's error, which says that they are not in the log.
	RenumberMax = 64
	// RenumberSpread bounds the random count of numbers that a program skips after another program
	// has used its number. Without the gap, the programs would all continue with the same number,
	// and collide again.
	RenumberSpread juno.RequestID = 256
)

// Run sends the commands of a submission, and returns one outcome for each.
type Run = func(*Submission, juno.Progress) []juno.Outcome

// Renumbering wraps run so that it sends commands again under new numbers, if their numbers were
// automatic and turn out to be used by another command, or too old. It never renumbers a command
// with an unknown outcome, or only a part of an atomic batch. Before each further attempt it calls
// skip with the highest number that failed; skip must move the client's next number past the
// numbers of other programs. Under WithNumbered, skip is called and nothing is sent again.
func Renumbering(ctx context.Context, run Run, skip func(failed juno.RequestID)) Run {
	return func(s *Submission, progress juno.Progress) []juno.Outcome {
		outcomes := run(s, progress)
		if s.First != 0 {
			return outcomes
		}
		for range RenumberMax {
			var places []int
			again, failed := *s, juno.RequestID(0)
			again.Commands = nil
			for i := range outcomes {
				if NumberUnusable(outcomes[i].Err) {
					places, failed = append(places, i), max(failed, outcomes[i].Request)
					again.Commands = append(again.Commands, s.Commands[i])
				}
			}
			if len(places) == 0 || s.Mode == juno.Atomic && len(places) < len(outcomes) {
				break
			}
			skip(failed)
			if numberedOf(ctx) != nil {
				break
			}
			got := run(&again, func(int, int) { // progress never goes back
				if progress != nil {
					progress(len(outcomes), len(outcomes))
				}
			})
			for i, at := range places {
				outcomes[at] = got[i]
			}
		}
		return outcomes
	}
}

// RenumberingOne is Renumbering for a single entry that send numbers, signs and submits itself,
// such as a key change or a cosigned command. An error of send becomes the outcome's error, unless
// the outcome has one.
func RenumberingOne(
	ctx context.Context, send func() (juno.Outcome, error), skip func(failed juno.RequestID),
) juno.Outcome {
	run := func(*Submission, juno.Progress) []juno.Outcome {
		o, err := send()
		o.Err = cmp.Or(o.Err, err)
		return []juno.Outcome{o}
	}
	return Renumbering(ctx, run, skip)(&Submission{Commands: make([]juno.Command, 1)}, nil)[0]
}

// NumberUnusable reports whether a command is certain never to be in the log under its number.
func NumberUnusable(err error) bool {
	return err != nil && !errors.Is(err, juno.ErrUnknown) &&
		(errors.Is(err, juno.ErrReused) || errors.Is(err, juno.ErrTooOld))
}
