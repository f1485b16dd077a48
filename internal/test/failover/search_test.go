package failover

import (
	"flag"
	"testing"

	"juno/internal/test/testenv"
)

var deep = flag.Bool("failover.deep", false, "also search the bounds that take minutes")

var (
	quickWorlds = map[string]world{
		"a promotion": newWorld(1, bound{payments: 2, claims: 1, promotions: 1, crashes: 1}),
		"the upgrade": newOldWorld(bound{payments: 2, claims: 1, promotions: 1, rounds: 1}),
	}
	fullWorlds = map[string]world{
		"two standbys, deletion": newWorld(2, bound{payments: 3, promotions: 2, rounds: 1}),
		"a crash, a late upload": newWorld(1, bound{
			payments: 2, beats: 1, claims: 1, promotions: 1, crashes: 1, lateUploads: 1,
			rounds: 1,
		}),
		"a clone": newWorld(1, bound{
			payments: 2, claims: 2, promotions: 1, crashes: 1, clones: 1, rounds: 1,
		}),
		"a new key": newWorld(2, bound{payments: 1, promotions: 2, rotations: 1, rounds: 1}),
		"growth and shrinking": newWorld(1, bound{
			payments: 2, claims: 2, promotions: 1, growths: 1, crashes: 1, lateUploads: 1,
			rounds: 1,
		}),
		"an end": newWorld(1, bound{
			payments: 2, claims: 2, promotions: 1, ends: 1, crashes: 1, rounds: 1,
		}),
		"a lost mount": newWorld(1,
			bound{payments: 2, beats: 1, promotions: 2, unmounts: 1, rounds: 2}),
		"the upgrade": newOldWorld(bound{
			payments: 2, claims: 2, promotions: 1, crashes: 1, lateUploads: 1, rounds: 2,
			oldWrites: 1,
		}),
	}
	// deepWorlds have millions of states each.
	deepWorlds = map[string]world{
		"all four directories": newWorld(2, bound{
			payments: 2, claims: 1, promotions: 1, crashes: 1, lateUploads: 1, clones: 1, rounds: 1,
		}),
		"three promotions": newWorld(2,
			bound{payments: 2, promotions: 3, lateUploads: 2, rounds: 1}),
	}
)

func TestProtocolKeepsItsProperties(t *testing.T) {
	worlds := testenv.Size(t, quickWorlds, fullWorlds)
	if *deep {
		worlds = deepWorlds
	}
	for name, first := range worlds {
		t.Run(name, func(t *testing.T) { wantViolation(t, protocol{}.search(first), "") })
	}
}

func wantViolation(t *testing.T, got outcome, want string) {
	t.Helper()
	t.Logf("%d states. %s", got.states, got.trace)
	if got.violation != want {
		t.Errorf("got the violation %q, want %q", got.violation, want)
	}
}

func TestEveryRuleIsNeeded(t *testing.T) {
	const (
		lacks        = "the archive lacks a shown entry"
		contradicted = "a shown entry is contradicted"
		acknowledges = "a replaced primary acknowledges"
	)
	deletion := newWorld(1, bound{payments: 3, promotions: 1, rounds: 1})
	upgrade := newOldWorld(bound{payments: 2, claims: 1, crashes: 1, lateUploads: 1, oldWrites: 1})
	for without, c := range map[rule]struct {
		first world
		want  string
	}{
		uploadFirst:     {deletion, lacks},
		randomSessions:  {newWorld(2, bound{payments: 1, promotions: 2}), acknowledges},
		listAfterClaim:  {deletion, acknowledges},
		keepClaims:      {deletion, contradicted},
		keepLaterObject: {deletion, acknowledges},
		createNoFolder:  {newWorld(0, bound{payments: 1, unmounts: 1}), lacks},
		demote: {
			newWorld(0, bound{payments: 2, claims: 1, clones: 1}),
			"an old clone takes over by itself",
		},
		respectEnd:        {newWorld(1, bound{payments: 1, ends: 1, promotions: 1}), lacks},
		roundBeforeBegin:  {upgrade, lacks},
		bindBeforeBegin:   {upgrade, lacks},
		shutOutOldRelease: {upgrade, contradicted},
	} {
		t.Run(string(without), func(t *testing.T) {
			wantViolation(t, protocol{without}.search(c.first), c.want)
		})
	}
}

// The manual names both cases as the limits of the promise.
func TestOutsideThePromise(t *testing.T) {
	emptied := newWorld(0, bound{payments: 1, emptyings: 1, isOutside: true})
	wantViolation(t, protocol{}.search(emptied), "the archive lacks a shown entry")
	resumed := newWorld(0, bound{payments: 3, rounds: 1, memoryClones: 1, isOutside: true})
	wantViolation(t, protocol{}.search(resumed), "a shown entry is contradicted")
}

func TestTimers(t *testing.T) {
	const replaced = "a healthy primary is replaced"
	one, two := events{outages: 2, pauses: 1, deaths: 1}, events{cuts: 1}
	for name, c := range map[string]struct {
		model timers
		left  events
		want  string
	}{
		"one ledger":                {timers{"", 1}, one, ""},
		"two books":                 {timers{"", 2}, two, ""},
		string(restartAfterFailure): {timers{restartAfterFailure, 1}, one, replaced},
		string(countAnsweredPolls):  {timers{countAnsweredPolls, 1}, one, replaced},
		string(outwaitPause):        {timers{outwaitPause, 1}, one, replaced},
		string(noAutomaticBooks): {
			timers{noAutomaticBooks, 2}, two, "the books are on different gateways",
		},
	} {
		t.Run(name, func(t *testing.T) { wantViolation(t, c.model.search(c.left), c.want) })
	}
}
