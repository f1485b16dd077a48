//go:build !mutant

package sim

import (
	"fmt"

	"juno"
	"juno/cluster/consensus"
)

// testCommand runs the tests of this build.
const testCommand = "go test"

// Mutant is a rule of the core that is broken on purpose. In this build there is none: see
// internal/test/mutate.
type Mutant struct{}

// NoMutant breaks no rule.
var NoMutant Mutant

// String returns the name of the mutant.
func (Mutant) String() string { return "none" }

// parseMutant reads the name of a mutant.
func parseMutant(name string) (Mutant, error) {
	return NoMutant, fmt.Errorf("mutant %.40q: this build has none; run %s",
		name, "go run ./internal/test/mutate test")
}

// newCore makes a correct core.
func newCore(_ Mutant, cfg consensus.Config, st *consensus.Stored, ports consensus.Ports,
	now juno.Millis,
) (*consensus.Core, error) {
	return consensus.New(cfg, st, ports, now)
}

// harmfulMutants returns the mutants that the adversary's nodes may run. In this build they keep
// all rules of the core, and do harm only in other ways.
func harmfulMutants() []Mutant { return []Mutant{NoMutant} }

// breaksTermMatch and the next two methods let the oracle adapt to a mutant; see mutant.go.
func (Mutant) breaksTermMatch() bool { return false }

func (Mutant) breaksQuorum() bool { return false }

func (Mutant) votesAfterLeaving() bool { return false }
