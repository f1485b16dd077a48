package main

import (
	"flag"
	"fmt"
	"os"
	"os/signal"
	"strings"
	"testing"

	"juno/internal/test/operator"
	"juno/internal/test/testcluster"
	"juno/internal/test/testenv"
)

var (
	operatorSeed   = flag.Uint64("operator.seed", 1, "first seed of the random operator")
	operatorSeeds  = flag.Uint64("operator.seeds", 4, "number of its seeds")
	operatorEvents = flag.Int("operator.events", 4, "number of events in each")
)

func live(t *testing.T, name string, seed uint64, where operator.Topology, plan []string) {
	// The first call starts a goroutine for the whole process, which must not be in virtual time.
	unused := make(chan os.Signal, 1)
	signal.Notify(unused, os.Interrupt)
	signal.Stop(unused)
	testcluster.Subtest(t, name, func(t *testing.T) {
		operator.Live(t, program(), seed, where, plan)
	})
}

// TestOperator draws lives of a ledger. make operator runs many.
func TestOperator(t *testing.T) {
	testenv.Slow(t)
	for seed := *operatorSeed; seed < *operatorSeed+*operatorSeeds; seed++ {
		where, plan := operator.Draw(seed, *operatorEvents)
		live(t, fmt.Sprint(seed), seed, where, plan)
	}
}

// TestOperatorEvents runs fixed lives, whatever the few seeds of a push draw.
func TestOperatorEvents(t *testing.T) {
	testenv.Slow(t)
	for plan, where := range map[string]operator.Topology{
		"failover failback":                operator.Embedded,
		"stale-fork":                       operator.Embedded,
		"drill drill":                      operator.Embedded,
		"every-told":                       operator.Embedded,
		"told-running":                     operator.Embedded,
		"forked-failback":                  operator.Embedded,
		"every-failing-takeover":           operator.Embedded,
		"given-up old-receipt":             operator.Embedded,
		"stale-reader unwritable-notes":    operator.Embedded,
		"first-write failing-scrub":        operator.Embedded,
		"old-import retirement":            operator.Embedded,
		"failback lost-file":               operator.Embedded,
		"lost-file unmount":                operator.Embedded,
		"lost-before-drop cut-file":        operator.Embedded,
		"promote promote-back":             operator.Embedded,
		"promote-unnamed":                  operator.Embedded,
		"fenced-returns":                   operator.Embedded,
		"forged-record served-copy":        operator.Embedded,
		"services unmount given-up":        operator.Embedded,
		"served-copy failover unmount":     operator.Embedded,
		"every-outage-takeover":            operator.Embedded,
		"promote every-failing-write":      operator.Embedded,
		"move test-copy keys-ahead":        operator.Embedded,
		"damaged-promotion kept-fork":      operator.Embedded,
		"duplicate old-key source-ahead":   operator.Embedded,
		"alternation promote alternation":  operator.Embedded,
		"move keys-ahead":                  operator.OneNode,
		"services served-copy":             operator.OneNode,
		"lost-rotation failover":           operator.OneNode,
		"halt halt":                        operator.OneNode,
		"lost-first-file lost-log":         operator.OneNode,
		"age promote new-archive refill":   operator.Embedded,
		"age services new-archive promote": operator.OneNode,
		"age forked-cluster":               operator.FourNodes,
		"forged-halt halt":                 operator.FourNodes,
	} {
		live(t, plan, *operatorSeed, where, strings.Fields(plan))
	}
}
