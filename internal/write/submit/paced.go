package submit

import (
	"context"
	"slices"

	"juno"
	"juno/internal/command/cost"
)

// variableFirst is how many commands of variable cost go into the first batch. At the default gas
// limit they use half a budget, which leaves the other half for what they write.
const variableFirst = cost.Budget / 2 / cost.Program

// Paced passes a submission to run in parts that are small enough that a command is unlikely to be
// refused for the budget of its batch (juno.CodeBatch).
//
// Batches with many commands of variable cost are sent one at a time, as a leader would take them
// anyway, and each is sized by the cost of the one before. If the ledger still refuses the end of a
// batch, those commands begin the next one, so the order is kept. That is not possible under
// request numbers that the caller chose, which cannot be used twice. For those, Each cuts small
// batches. Under WithNumbered the submission is passed on whole, and nothing is sent again.
func Paced(ctx context.Context, s *Submission, progress juno.Progress, run Run) []juno.Outcome {
	// Send the submission as it is unless a batch could exceed its budget. That takes many commands
	// of variable cost, or one that rewrites an earlier entry, whose size its text does not show
	// (cost.Amendments).
	amends := func(c juno.Command) bool { return cost.Amendments(&c) > 0 }
	if s.Mode != juno.Batch || s.First != 0 || numberedOf(ctx) != nil ||
		within(s.Commands, variableFirst) == len(s.Commands) &&
			!slices.ContainsFunc(s.Commands, amends) {
		return run(s, progress)
	}
	outcomes := make([]juno.Outcome, 0, len(s.Commands))
	// most is how many commands of variable cost the next batch may have, and ceiling limits most.
	// When the end of a batch is refused, ceiling is set to half of the commands before the
	// refusal, but at least variableFirst. Otherwise it grows slowly.
	most, ceiling := variableFirst, s.BatchMax
	for len(outcomes) < len(s.Commands) {
		part := *s
		part.Commands = s.cut(len(outcomes))
		part.Commands = part.Commands[:within(part.Commands, most)]
		got := run(&part, func(int, int) {})
		refused := func(o juno.Outcome) bool { return o.Result.Code == juno.CodeBatch }
		// Drop the outcomes of a refused end, so that the next batch begins with those commands.
		// That keeps the order only if no command after the first refusal was executed.
		if n := slices.IndexFunc(got, refused); n > 0 &&
			!slices.ContainsFunc(got[n:], func(o juno.Outcome) bool { return !refused(o) }) {
			got, ceiling = got[:n], max(n/2, variableFirst)
		} else {
			ceiling = min(ceiling+ceiling/8+1, s.BatchMax)
		}
		most = min(affordable(got), ceiling)
		if outcomes = append(outcomes, got...); progress != nil {
			progress(len(outcomes), len(s.Commands))
		}
	}
	return outcomes
}

// within returns the length of the longest prefix of commands in which at most most commands have a
// variable cost.
func within(commands []juno.Command, most int) int {
	for i := range commands {
		if cost.Variable(&commands[i]) {
			if most--; most < 0 {
				return i
			}
		}
	}
	return len(commands)
}

// affordable returns how many commands as expensive as the most expensive of these fit into half a
// budget, but at least variableFirst.
func affordable(outcomes []juno.Outcome) int {
	dearest := 1
	for i := range outcomes {
		r := &outcomes[i].Result
		// A result with a value and no gas is taken for the result of a command that lists
		// accounts, which scans the state. A replay looks the same.
		if dearest = max(dearest, int(r.Gas)+len(r.Value)); r.Gas == 0 && r.Value != "" {
			dearest = max(dearest, cost.Scan+2*len(r.Value)) // an observation
		}
	}
	return max(cost.Budget/2/dearest, variableFirst)
}
