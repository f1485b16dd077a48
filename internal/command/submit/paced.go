package submit

import (
	"slices"

	"juno"
	"juno/internal/command/cost"
)

// variableFirst is how many commands of unknown cost go into a batch: half a budget at their
// highest, which leaves the other half for what they write.
const variableFirst = cost.Budget / 2 / cost.Program

// Paced hands a submission to run, which returns one outcome for each of its commands, so that no
// command is lost to the budget of a batch (juno.CodeBatch).
//
// Batches with many commands of variable cost go one at a time, as a leader would take them anyway,
// and each is sized by what the one before cost. If the ledger still refuses the end of one, that
// begins the next, so the order is kept. Chosen request numbers cannot be used twice: for them Each
// cuts small batches.
func Paced(s *Submission, progress juno.Progress, run Run) []juno.Outcome {
	amends := func(c juno.Command) bool { return cost.Amendments(&c) > 0 }
	if s.Mode != juno.Batch || s.First != 0 ||
		within(s.Commands, variableFirst) == len(s.Commands) &&
			!slices.ContainsFunc(s.Commands, amends) {
		return run(s, progress)
	}
	outcomes := make([]juno.Outcome, 0, len(s.Commands))
	most, ceiling := variableFirst, s.BatchMax
	for len(outcomes) < len(s.Commands) {
		part := *s
		part.Commands = s.cut(len(outcomes))
		part.Commands = part.Commands[:within(part.Commands, most)]
		got := run(&part, func(int, int) {})
		refused := func(o juno.Outcome) bool { return o.Result.Code == juno.CodeBatch }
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

// within returns how many of the first commands hold no more than most of variable cost.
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

// affordable returns how many commands like the dearest of these use half a budget.
func affordable(outcomes []juno.Outcome) int {
	dearest := 1
	for i := range outcomes {
		r := &outcomes[i].Result
		if dearest = max(dearest, int(r.Gas)+len(r.Value)); r.Gas == 0 && r.Value != "" {
			dearest = max(dearest, cost.Scan+2*len(r.Value)) // an observation
		}
	}
	return max(cost.Budget/2/dearest, variableFirst)
}
