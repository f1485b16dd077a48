//go:build linux

package chaos

import (
	"fmt"
	"strings"
	"testing"
)

// fault is a kind of thing that is done to a cluster. Campaigns count them.
type fault string

const (
	faultKill    fault = "kill"
	faultFreeze  fault = "freeze"
	faultCut     fault = "cut off"
	faultMute    fault = "mute"
	faultSplit   fault = "split"
	faultDelay   fault = "delay"
	faultFill    fault = "fill the disk of"
	faultDamage  fault = "damage"
	faultRestore fault = "put back an old"
	faultCopy    fault = "run twice"
	faultMiss    fault = "keep away"
	faultClock   fault = "leaping clock of"
	faultSlow    fault = "slow disk of"
	faultHang    fault = "hanging disk of"
	faultLie     fault = "liar"
	faultCrowd   fault = "crowd"
	faultFlood   fault = "flood"
	faultRotate  fault = "rotate"
	faultMove    fault = "move"
	faultHalt    fault = "halt"
)

var faults = []fault{
	faultKill, faultFreeze, faultCut, faultMute, faultSplit, faultDelay, faultFill, faultDamage,
	faultRestore, faultCopy, faultMiss, faultClock, faultSlow, faultHang, faultLie, faultCrowd,
	faultFlood, faultRotate, faultMove, faultHalt,
}

// tally is how often each fault has happened, as far as it took effect: a change of keys that
// nobody let through does not count.
type tally map[fault]int

// roundsAll is how many rounds every kind of fault should come in, whatever the seeds.
const roundsAll = 20

// judge prints the sum of a campaign. A kind of fault that never happened fails it: its rounds have
// shown less than they promise.
func (c tally) judge(t *testing.T, rounds int) {
	var all, none []string
	for _, f := range faults {
		all = append(all, fmt.Sprintf("%s %d", f, c[f]))
		if c[f] == 0 {
			none = append(none, string(f))
		}
	}
	fmt.Printf("%d rounds: %s\n", rounds, strings.Join(all, ", "))
	if rounds >= roundsAll && none != nil {
		t.Errorf("in %d rounds there was no %s", rounds, strings.Join(none, ", no "))
	}
}
