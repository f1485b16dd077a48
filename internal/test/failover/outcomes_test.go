package failover

import (
	"errors"
	"testing"
)

// The directories of a scenario. east is the first primary.
const east, west, north = 0, 1, 2

// scenario is one sequence of steps. It checks the properties of the search after each of them.
type scenario struct {
	*testing.T
	protocol
	world
	lastID writer
}

func newScenario(t *testing.T) *scenario { return &scenario{T: t, world: newWorld(bound{})} }

// try takes a step, and returns its refusal. Takeovers draw ascending ids.
func (s *scenario) try(st step) error {
	s.Helper()
	switch st.action {
	case actPromote, actAbandon, actPromoteOffline, actResume, actStray:
		s.lastID++
		st.id = s.lastID
	}
	before := s.world
	err := s.take(&s.world, st)
	found := s.checkState(&s.world)
	if found == nil && err == nil {
		found = s.checkStep(&before, &s.world, st)
	}
	if found != nil {
		s.Fatalf("%v: %+v", st, found)
	}
	return err
}

func (s *scenario) must(st step) {
	s.Helper()
	if err := s.try(st); err != nil {
		s.Fatalf("%v: %v", st, err)
	}
}

// do takes steps in one directory.
func (s *scenario) do(dir int, actions ...action) {
	s.Helper()
	for _, a := range actions {
		s.must(step{action: a, dir: dir})
	}
}

func (s *scenario) refuses(dir int, a action, want error) {
	s.Helper()
	if got := s.try(step{action: a, dir: dir}); !errors.Is(got, want) {
		s.Fatalf("%s in directory %d: got %v, want %v", a, dir, got, want)
	}
}

// wantPrimary checks that only one directory writes, and that a restore gives its log, which has a
// number of entries.
func (s *scenario) wantPrimary(dir, entries int) {
	s.Helper()
	for i := range s.dirs {
		s.do(i, actCompare)
		if got, want := s.dirs[i].writes(), i == dir; got != want {
			s.Fatalf("directory %d writes: %t, want %t", i, got, want)
		}
	}
	restored, err := s.restore(s.archive, s.archive.forged)
	if want := s.dirs[dir].log; restored != want || len(want) != entries {
		s.Fatalf("a restore gives %x, %v; want %x with %d entries", restored, err, want, entries)
	}
}

// outcomes are the rows of the table in docs/SPECIFICATION.md §6.4.
var outcomes = map[string]func(s *scenario){
	"a clean stop, a promotion, and the same back": func(s *scenario) {
		s.do(east, actPay, actRound)
		s.do(west, actPromote, actPay, actRound)
		s.do(east, actPromote, actPay, actRound)
		s.wantPrimary(east, 4)
	},
	"a crashed primary returns with unarchived entries": func(s *scenario) {
		s.do(east, actPay)
		s.do(west, actPromote, actPay, actRound)
		s.refuses(east, actRound, errFenced)
		s.refuses(east, actPromote, errDiffers)
		s.wantPrimary(west, 2)
	},
	"a late upload after a promotion": func(s *scenario) {
		s.do(east, actPay)
		s.must(step{action: actRound, dir: east, delayed: true})
		s.do(west, actPromote, actPay, actPay, actRound)
		s.must(step{action: actArrive})
		s.wantPrimary(west, 3)
	},
	"a late upload after a resume": func(s *scenario) {
		s.do(east, actPay)
		s.must(step{action: actRound, dir: east, delayed: true})
		s.do(west, actResume, actPay, actRound)
		s.must(step{action: actArrive})
		s.do(west, actRound)
		s.wantPrimary(west, 3)
	},
	"a forced promotion during an outage": func(s *scenario) {
		s.do(west, actPromoteOffline, actPay, actPay)
		s.do(east, actPay, actRound)
		s.do(west, actRound)
		s.wantPrimary(west, 3)
	},
	"two promotions at once": func(s *scenario) {
		s.must(step{action: actPromote, dir: west, delayed: true})
		s.do(north, actPromote, actPay, actRound)
		s.must(step{action: actArrive})
		s.wantPrimary(north, 2)
	},
	"a mistaken promotion": func(s *scenario) {
		s.do(east, actPay, actPay)
		s.do(west, actPromote, actPay, actRound)
		s.do(east, actAbandon, actRound)
		s.wantPrimary(east, 3)
	},
	"a drill without promote or resume": func(s *scenario) {
		s.do(west, actStray)
		s.do(east, actPay, actPay, actRound)
		s.refuses(west, actRound, errDiffers)
		s.do(east, actPay, actRound)
		if got, _ := s.restore(s.archive, false); got != s.dirs[east].log {
			s.Fatalf("a restore gives %x, want %x", got, s.dirs[east].log)
		}
	},
	"a drill with resume and a round": func(s *scenario) {
		s.do(west, actResume)
		s.do(east, actPay, actRound)
		s.do(west, actRound)
		s.wantPrimary(west, 2)
	},
	"a clone of a promoted primary": func(s *scenario) {
		s.do(west, actPromote)
		s.must(step{action: actClone, dir: north, other: west})
		s.do(west, actPay, actRound)
		s.do(north, actPay)
		s.refuses(north, actRound, errDiffers)
		s.do(west, actAbandon)
		s.wantPrimary(west, 2)
	},
	"a follower has abandoned entries": func(s *scenario) {
		s.do(east, actPay, actRound)
		s.do(north, actUpdate)
		s.do(west, actAbandon, actPay, actRound)
		s.refuses(north, actUpdate, errDiffers)
	},
	"a standby has a replaced node key": func(s *scenario) {
		s.do(east, actChangeKey, actRound)
		s.refuses(west, actPromote, errKeyReplaced)
		s.refuses(north, actAbandon, errKeyReplaced)
		s.wantPrimary(east, 2)
	},
	"a standby has a new node key that the archive does not show yet": func(s *scenario) {
		s.do(east, actChangeKey)
		s.must(step{action: actCopy, dir: west, other: east})
		s.must(step{action: actRound, dir: east, delayed: true})
		s.do(west, actPromote, actPay, actRound)
		s.must(step{action: actArrive})
		s.wantPrimary(west, 3)
	},
	"a forged record": func(s *scenario) {
		s.must(step{action: actForge})
		s.do(east, actPay, actRound)
		s.wantPrimary(east, 2)
		s.refuses(west, actUpdate, errForged)
		standby := s.dirs[west]
		if _, err := s.promote(&standby, s.archive, 1, promoteFlags{}); !errors.Is(err, errForged) {
			s.Fatalf("promote without --force: %v", err)
		}
	},
	"a log drops only its own history": func(s *scenario) {
		s.do(east, actPay)
		s.do(west, actResume, actRound)
		s.do(east, actDrop)
		if got, want := s.dirs[east].dropped, 1; got != want {
			s.Fatalf("%d entries are dropped, want %d", got, want)
		}
	},
}

func TestOutcomes(t *testing.T) {
	for name, run := range outcomes {
		t.Run(name, func(t *testing.T) { run(newScenario(t)) })
	}
}
