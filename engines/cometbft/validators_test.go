package cometbft

import (
	"reflect"
	"testing"
	"time"

	"github.com/cometbft/cometbft/types"
	cmttime "github.com/cometbft/cometbft/types/time"

	"juno"
)

// A third of the validators cannot hold the time back, even in the smallest commit.
func TestBlockTimeIsThatOfACorrectValidator(t *testing.T) {
	now := time.UnixMilli(1_800_000_000_000)
	for _, b := range []*block{
		{height: 1}, {height: 9, entries: []juno.Entry{{Type: juno.EntryMode}}},
	} {
		for n := 4; n <= 10; n++ {
			b.before = &juno.EpochConfig{Voters: make([]juno.Member, n)}
			for i := range n {
				b.before.Voters[i].Public[0] = byte(i + 1)
			}
			if got := b.updates(b.before, juno.RulesJournal); len(got) > 0 {
				t.Fatalf("validators of earlier releases would not make the updates %v", got)
			}
			set := validatorSet(b.before.Voters, firstPower)
			changes, err := types.PB2TM.ValidatorUpdates(b.updates(b.before, juno.RulesAtomic))
			if err == nil {
				err = set.UpdateWithChangeSet(changes)
			}
			if err != nil {
				t.Fatal(err)
			}
			var votes []*cmttime.WeightedTime
			var power int64
			for i := 0; power <= set.TotalVotingPower()*2/3; i++ {
				at := now
				if i < juno.Faulty(n) {
					at = now.Add(-time.Hour)
				}
				votes = append(votes, cmttime.NewWeightedTime(at, set.Validators[i].VotingPower))
				power += set.Validators[i].VotingPower
			}
			if got := cmttime.WeightedMedian(votes, power); !got.Equal(now) {
				t.Errorf("block %d, %d validators: %v behind", b.height, n, now.Sub(got))
			}
		}
	}
}

// The parameters are those with which the releases up to 0.6.0 made their chains. If a new CometBFT
// has other defaults, change this test and not the parameters.
func TestConsensusParams(t *testing.T) {
	got, want := consensusParams(), types.DefaultConsensusParams()
	if !reflect.DeepEqual(got, want) {
		t.Errorf("got %+v, want %+v", got, want)
	}
}
