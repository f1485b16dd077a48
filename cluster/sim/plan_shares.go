package sim

import (
	"cmp"

	"juno"
)

// nodeFaults are the faults that make one correct node faulty. A plan can have only one of them,
// because the cluster tolerates only f faulty nodes. If they were only drawn at random, every new
// kind would make the older ones rarer. So each also has a fixed share of the seeds: element i
// belongs to the seeds whose remainder by nodeFaultShares is i, unless their plan has a disaster or
// tolerates no faulty node.
//
// The first three are a lost disk, a log with a flipped bit, and a log that loses its end. Then
// come a wrong state, a disk that is replaced by an older copy, and a second process on a copy.
var nodeFaults = []func(*Plan){
	func(p *Plan) { p.Faults.LoseDisk = true },
	func(p *Plan) { p.Faults.LoseDisk, p.WAL = true, true },                 // a flipped bit
	func(p *Plan) { p.Faults.LoseDisk, p.rotEvery = true, 250*millisecond }, // the end of the log
	func(p *Plan) { p.Faults.Corrupt = true },
	func(p *Plan) { p.Faults.PutBack, p.Recall = true, true },
	func(p *Plan) { p.Faults.Twin, p.Recall = true, true },
}

// nodeFaultShares is the number of shares, most of which leave the plan as it was drawn. It is a
// prime, so that every kind occurs with every cluster size that tolerates a faulty node.
const nodeFaultShares = 19

// fillNodeFault gives a plan the fault of its share, if any, in place of a Byzantine node.
func (p *Plan) fillNodeFault() {
	share, tolerated := int(p.Seed%nodeFaultShares), juno.Faulty(p.Voters)
	if share >= len(nodeFaults) || tolerated == 0 || p.Disaster != nil {
		return
	}
	p.Byzantine = min(p.Byzantine, tolerated-1)
	p.Styles = p.Styles[:p.Byzantine]
	if p.Byzantine == 0 {
		p.Moves = nil
	}
	f := &p.Faults
	f.LoseDisk, f.Corrupt, f.PutBack, f.Twin = false, false, false, false
	p.WAL, p.rotEvery = false, 0
	p.CheckpointEvery = min(p.CheckpointEvery, 32) // so that a wrong state is detected
	nodeFaults[share](p)
	if f.LoseDisk { // only a new membership gives the node its vote back
		f.EpochEvery = cmp.Or(f.EpochEvery, 500*millisecond)
	}
}
