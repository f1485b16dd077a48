package failover

// The rules of the timers, and their values in seconds.
const (
	restartAfterFailure rule = "A failed poll restarts the count"
	countAnsweredPolls  rule = "Only answered polls count"
	outwaitPause        rule = "Wait longer than a beat and a pause"
	noAutomaticBooks    rule = "Books are promoted by hand"

	beatEvery, pauseFor, promoteAfter = 5, 5, 15
	// slack is the first poll that finds the next name free, and the one that has read the last
	// object.
	slack = 2
)

// clocked is one state of the model of the timers. The primary and the standby see the same outages
// of the archive. For example, with a poll that has hung for 3 seconds, hung is 3.
type clocked struct {
	books [2]book
	// down says that the archive is down, dead that the primary has died, and cutOff that only the
	// primary cannot reach the archive.
	down, dead, cutOff bool
	// paused counts the seconds of a pause that are left.
	paused uint8
	// hung counts the seconds for which the standby's poll has waited for the archive.
	hung uint8
	// waited counts the seconds since the death of the primary, or the end of an outage after it.
	waited uint8
	left   events
}

// book has the timers of one ledger.
type book struct {
	// idle counts the seconds since the primary's last object, and silence is the standby's count.
	idle, silence uint8
	// news says that the standby has an object to read, and free that its last poll found none.
	news, free bool
	taken      bool
}

// events bounds how often each event happens.
type events struct{ outages, pauses, deaths, cuts uint8 }

// timers is the model of the timers, for one ledger or for two books.
type timers struct {
	without rule
	books   int
}

func (m timers) search(left events) outcome {
	first := clocked{left: left}
	// The books were opened at different times, so they do not beat together.
	first.books[1].idle = 2
	return search(first, m.steps, m.check)
}

func (m timers) steps(s *clocked, visit func(*step[clocked])) {
	try := func(actor, action string, may bool, do func(*clocked)) {
		if may {
			next := step[clocked]{actor: actor, action: action, next: *s}
			do(&next.next)
			visit(&next)
		}
	}
	try("the archive", "fails", !s.down && s.left.outages > 0, func(n *clocked) {
		n.left.outages, n.down = s.left.outages-1, true
	})
	try("the archive", "returns", s.down, func(n *clocked) { n.down, n.waited = false, 0 })
	// Only a busy primary pauses, which is one that has just written.
	try("the primary", "pauses", s.left.pauses > 0 && s.books[0].idle < 2, func(n *clocked) {
		n.left.pauses, n.paused = s.left.pauses-1, pauseFor
	})
	try("the primary", "dies", s.left.deaths > 0, func(n *clocked) {
		n.left.deaths, n.dead = 0, true
	})
	try("the primary", "is cut off", s.left.cuts > 0, func(n *clocked) {
		n.left.cuts, n.cutOff = 0, true
	})
	try("the primary", "is back", s.cutOff, func(n *clocked) { n.cutOff = false })
	try("a second", "passes", true, func(n *clocked) { m.tick(n, false) })
	try("a second", "passes while the poll hangs", s.down, func(n *clocked) { m.tick(n, true) })
}

// tick lets the standby poll, and then the primary beat. That order is the worse one for the
// primary.
func (m timers) tick(s *clocked, hangs bool) {
	for i := range s.books[:m.books] {
		b := &s.books[i]
		if !hangs {
			m.poll(s, b)
		}
		b.idle = min(b.idle+1, beatEvery)
		if b.idle == beatEvery && !s.down && !s.dead && !s.cutOff && s.paused == 0 && !b.taken {
			b.idle, b.news = 0, true
		}
	}
	s.hung = min(s.hung+1, promoteAfter)
	if !hangs {
		s.hung = 0
	}
	s.paused -= min(s.paused, 1)
	if s.dead && !s.down && !s.books[0].taken {
		s.waited++
	}
}

func (m timers) poll(s *clocked, b *book) {
	limit := uint8(promoteAfter)
	if m.without == outwaitPause {
		limit = pauseFor
	}
	switch {
	case b.taken:
	case s.down && m.without == restartAfterFailure:
		b.silence = min(b.silence+1, limit)
	case s.down || b.news:
		b.silence, b.free, b.news = 0, false, b.news && s.down
	case !b.free:
		b.free = true
	case m.without == countAnsweredPolls:
		b.silence += 1 + s.hung
	default:
		b.silence += min(1+s.hung, 2)
	}
	automatic := m.books == 1 || m.without == noAutomaticBooks
	if b.silence = min(b.silence, limit); automatic && !s.down && b.silence == limit {
		b.taken = true
	}
}

func (m timers) check(s *clocked) string {
	first, second := &s.books[0], &s.books[1]
	switch {
	// The primary has written one book after the standby has taken the other.
	case m.books == 2 && first.taken && second.news:
		return "the books are on different gateways"
	case m.books == 1 && first.taken && !s.dead:
		return "a healthy primary is replaced"
	case m.books == 1 && s.waited > promoteAfter+slack:
		return "a dead primary is not replaced in time"
	}
	return ""
}
