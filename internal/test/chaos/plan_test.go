//go:build linux

package chaos

import (
	"math/rand/v2"
	"time"

	"juno"
)

// plan is what a seed decides before a round begins: at most f nodes are faulty for good.
type plan struct {
	nodes   int
	liar    juno.NodeID // 0: nobody
	broken  juno.NodeID // what becomes of its directory is how
	how     breakage
	full    juno.NodeID // whose disk is full for a while
	ill     juno.NodeID // whose clock leaps, and whose disk is slow or hangs, again and again
	missed  juno.NodeID // misses hundreds of megabytes
	lasts   time.Duration
	distant bool // round trips take 100 ms, and a connection carries 1 Mbit/s
	owned   bool // accounts have owners and floors, unlike after juno init --open
}

// breakage is something that makes a node faulty for good.
type breakage int

const (
	damaged  breakage = iota // a bit of its log is flipped
	restored                 // an old backup is put in its place
	copied                   // it runs twice
	breakages
)

// A round in which a node misses much takes longer than others: only some do, and no short ones.
const (
	missedEvery = 8
	missedFrom  = 10 * time.Second
)

func draw(seed uint64, n int, lasts time.Duration) plan {
	rng := rand.New(rand.NewPCG(seed, 1<<40))
	order := rng.Perm(n)
	p := plan{nodes: n, lasts: lasts, distant: seed%missedEvery >= missedEvery-2}
	next := func() juno.NodeID {
		id := juno.NodeID(order[0] + 1)
		order = order[1:]
		return id
	}
	budget := (n - 1) / 3
	if lasts >= missedFrom && seed%missedEvery == 1 {
		p.missed = next() // the others need everybody else meanwhile
		budget--
	}
	if budget > 0 && rng.IntN(2) > 0 {
		p.liar = next()
		budget--
	}
	if budget > 0 && rng.IntN(6) > 0 {
		p.broken, p.how = next(), breakage(seed%uint64(breakages))
	}
	if rng.IntN(2) == 0 {
		p.full = next()
	}
	if rng.IntN(2) == 0 {
		p.ill = next()
	}
	return p
}
