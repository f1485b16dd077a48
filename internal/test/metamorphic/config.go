package metamorphic

import (
	"fmt"
	"math/rand/v2"
	"os/exec"
	"slices"

	"juno"
	"juno/internal/node"
)

// Engine has the functions that run clusters on another consensus engine than Juno's own.
type Engine struct {
	// Init prepares the nodes in a new cluster's directory. Each node may also use the port whose
	// number is its own plus apart.
	Init func(dir string, apart int) error
	// Join prepares the new directory of a joining node, whose engine listens at the address
	// listen.
	Join func(node, listen string) error
	// Open returns the engine of a node's directory.
	Open func(node string, g *juno.Genesis) node.Engine
	// CutOff cuts or restores the engine's own connections of a node. Only CheckHalts needs it.
	CutOff func(node juno.NodeID, cut bool)
	// Command returns a process that runs a node.
	Command func(node, listen string) *exec.Cmd
}

// grouping is how the commands of one step are sent.
type grouping string

const (
	alone       grouping = "alone"
	inGroup     grouping = "group"
	inBatch     grouping = "atomic batch"
	transaction grouping = "transaction"
)

// config is everything about a run that must not change its results.
type config struct {
	front    *front
	grouping grouping
	// retention has the setting log_kept of each node. One node is an embedded ledger.
	retention []string
	rules     uint8 // at the start
	events    bool
	evicts    bool    // the cache is smaller than the state
	engine    *Engine // nil: Juno's own
	secret    string  // the end of hidden texts; otherSecret changes hidden amounts too
	program   string  // the juno that runs subcommands
}

// reference returns the configuration that the others are compared with.
func reference(program string, rules uint8) config {
	return config{
		front: &goFront, grouping: alone, retention: []string{"all"}, rules: rules, secret: secret,
		program: program,
	}
}

// vary returns a configuration with events, in which every choice is random.
func (c config) vary(r *rand.Rand, v vocabulary, cluster bool) config {
	c.front = oneOf(r, &goFront, &shellFront, &shellFront, &httpFront,
		&postgresFront, &postgresFront)
	c.grouping = oneOf(r, c.front.groupings...)
	c.rules, c.events = oneOf(r, v.first, v.first, v.first, v.last), true
	c.retention = []string{oneOf(r, "all", "all", "archived", "certified")}
	c.evicts = r.IntN(2) == 0
	if !cluster {
		return c
	}
	c.retention = slices.Repeat(c.retention, 4)
	if r.IntN(2) == 0 { // a consortium in which some members keep everything
		c.retention = []string{"all", "certified", "certified", oneOf(r, "all", "certified")}
	}
	return c
}

// String describes the configuration in a failure's report.
func (c config) String() string {
	return fmt.Sprintf("front end %s, grouping %s, nodes with log_kept %v, rules %d, events %t, "+
		"tiny cache %t", c.front.name, c.grouping, c.retention, c.rules, c.events, c.evicts)
}
