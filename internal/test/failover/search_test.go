package failover

import (
	"flag"
	"fmt"
	"testing"

	"juno/internal/test/testenv"
)

var deep = flag.Bool("failover.deep", false, "also search the bounds that take minutes")

var (
	// quickBounds take a fifth of a second together.
	quickBounds = []bound{
		{payments: 1, takeovers: 1, delays: 1},
		{takeovers: 2},
	}
	// fullBounds combine each kind of fault with an interrupted upload or with a second takeover.
	fullBounds = []bound{
		{payments: 2, takeovers: 1, delays: 1},
		{payments: 1, takeovers: 2, delays: 1},
		{takeovers: 2, delays: 2},
		{takeovers: 2, delays: 1, copies: 1},
		{takeovers: 2, delays: 1, lostRecords: 1},
		{payments: 1, takeovers: 2, drops: 1},
		{payments: 1, takeovers: 1, delays: 1, strays: 1},
		{payments: 2, takeovers: 1, clones: 1},
		{payments: 1, takeovers: 1, delays: 1, keyChanges: 1},
		{payments: 1, takeovers: 1, delays: 1, forgeries: 1, lostRecords: 1},
	}
	// deepBounds have up to a few million states each.
	deepBounds = []bound{
		{payments: 2, takeovers: 2, delays: 1},
		{payments: 1, takeovers: 2, delays: 2},
		{takeovers: 3, delays: 1},
		{payments: 1, takeovers: 2, delays: 1, copies: 1},
		{payments: 1, takeovers: 2, delays: 1, lostRecords: 1},
		{payments: 1, takeovers: 2, delays: 1, drops: 1},
		{payments: 1, takeovers: 2, delays: 1, clones: 1},
		{takeovers: 2, delays: 1, strays: 1},
		{takeovers: 2, delays: 1, keyChanges: 1, copies: 1},
	}
)

func TestProtocolKeepsItsProperties(t *testing.T) {
	bounds := testenv.Size(t, quickBounds, fullBounds)
	if *deep {
		bounds = deepBounds
	}
	for _, b := range bounds {
		t.Run(fmt.Sprint(b), func(t *testing.T) {
			states, found := protocol{}.search(newWorld(b))
			if found != nil {
				t.Fatalf("within %+v:\n%v", b, found)
			}
			t.Logf("%d states within %+v", states, b)
		})
	}
}

// prologues are the first steps of the counterexamples that a search from the start finds only
// after several seconds.
var prologues = map[rule][]step{
	voidOrderStaysVoid: {{action: actPromote, id: 2, delayed: true}, {action: actPromote, id: 1}},
	rankResumes:        {{action: actPay}, {action: actResume, id: 1}},
}

// Without any one of its rules, the protocol breaks a property. That shows both that no rule is
// superfluous and that the search can find such faults. go test -v prints each counterexample.
func TestEveryRuleIsNeeded(t *testing.T) {
	testenv.Slow(t)
	for removed, test := range map[rule]struct {
		within bound
		breaks property
	}{
		catchUp:            {bound{payments: 1, takeovers: 1}, nothingSkipped},
		orderFirst:         {bound{takeovers: 1, delays: 1}, onePrimary},
		highestWins:        {bound{takeovers: 2, delays: 1}, onePrimary},
		rankResumes:        {bound{payments: 1, takeovers: 2, delays: 1}, onePrimary},
		ordersExpire:       {bound{takeovers: 2}, promotionStops},
		knowEarlierSelf:    {bound{takeovers: 2, delays: 1}, onePrimary},
		spareOtherCopies:   {bound{takeovers: 1, strays: 1}, noStaleOrder},
		updateEndsOrder:    {bound{takeovers: 1}, staysFenced},
		winnerIsUnfenced:   {bound{takeovers: 2, delays: 1}, onePrimary},
		voidOrderStaysVoid: {bound{takeovers: 3, delays: 1}, staysFenced},
		readOwnTimeline:    {bound{takeovers: 2, delays: 1, lostRecords: 1}, honestRound},
		branchOnConflict:   {bound{payments: 1, takeovers: 1}, onePrimary},
		compareAllFiles:    {bound{payments: 2, takeovers: 1, delays: 1}, onePrimary},
		hashSelectsFiles:   {bound{payments: 2, takeovers: 1, delays: 1}, onePrimary},
		branchFromOwn:      {bound{payments: 1, takeovers: 2, drops: 1}, entriesKept},
		dropOwnHistory:     {bound{payments: 1, takeovers: 1, drops: 1}, entriesKept},
		rememberRecord:     {bound{takeovers: 1, lostRecords: 1}, staysFenced},
		verifyRecords:      {bound{forgeries: 1}, onePrimary},
		keepKeyChanges:     {bound{takeovers: 1, keyChanges: 1}, oldKeyIsUseless},
		recordBeforeMarker: {bound{takeovers: 1, delays: 1}, noFalseGap},
		markerBeforeFiles:  {bound{payments: 1, takeovers: 1, delays: 1}, oldReaders},
	} {
		t.Run(string(removed), func(t *testing.T) {
			p, start := protocol{without: removed}, newWorld(test.within)
			for _, s := range prologues[removed] {
				if err := p.take(&start, s); err != nil {
					t.Fatalf("%v: %v", s, err)
				}
			}
			states, found := p.search(start)
			if found == nil || found.property != test.breaks {
				t.Fatalf("after %d states, want a violation of %q, and found:\n%v", states,
					test.breaks, found)
			}
			t.Logf("after %d states:\n%v", states, found)
		})
	}
}
