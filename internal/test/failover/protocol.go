package failover

// rule names a rule of the protocol, as docs/internals/SPECIFICATION.md §6 does.
type rule string

const (
	uploadFirst       rule = "Upload first"
	randomSessions    rule = "Random sessions"
	listAfterClaim    rule = "List after a claim"
	demote            rule = "Demote"
	keepClaims        rule = "Keep claims"
	keepLaterObject   rule = "Keep a later object"
	createNoFolder    rule = "Create no folder"
	respectEnd        rule = "Respect the end"
	roundBeforeBegin  rule = "Round before the beginning"
	bindBeforeBegin   rule = "Bind before the beginning"
	shutOutOldRelease rule = "Shut out older releases"
)

// protocol is the model without a clock. without is the rule that is switched off, or "".
type protocol struct{ without rule }

func (p protocol) search(first world) outcome { return search(first, p.steps, p.check) }

// turn makes the steps of one directory in one state. from and d are before the step, and w and e
// the same after it.
type turn struct {
	protocol
	from, w *world
	d, e    *directory
	index   int
	step    step[world]
	visit   func(*step[world])
}

// try visits the state that do makes, if may is true.
func (t *turn) try(action string, may bool, do func()) {
	if !may {
		return
	}
	t.step.action, t.step.next, t.step.violation = action, *t.from, ""
	do()
	t.show(t.e.log)
	t.visit(&t.step)
}

func (t *turn) show(h history) {
	if h.startsWith(t.w.shown) {
		t.w.shown = h
	} else if !t.w.shown.startsWith(h) {
		t.step.violation = "a shown entry is contradicted"
	}
}

func (p protocol) steps(from *world, visit func(*step[world])) {
	t := &turn{protocol: p, from: from, visit: visit}
	t.w = &t.step.next
	for i := range from.dirs {
		t.index, t.step.actor, t.d, t.e = i, actors[i], &from.dirs[i], &t.w.dirs[i]
		t.faults()
		switch t.d.role {
		case following:
			t.follower()
		case sending, created, checking, marking:
			t.upload()
		case primary:
			t.primary()
		case detached:
			t.detached()
		}
	}
	t.step.actor = "the archive"
	t.archive()
}

func (t *turn) faults() {
	d, e, left := t.d, t.e, &t.w.left
	// A directory that writes without the tail does the same after a restart.
	t.try("crashes", d.role > following && d.role != detached && t.from.left.crashes > 0, func() {
		left.crashes--
		e.stop()
		if t.without == bindBeforeBegin && d.beginning {
			e.role, e.beginning = detached, false
		}
	})
	t.try("is cloned", t.index == 0 && d.role == primary && t.from.left.clones > 0, func() {
		left.clones--
		t.w.dirs[3] = *d
		t.w.dirs[3].stop()
	})
	t.try("is cloned with its memory", t.index == 0 && t.from.left.memoryClones > 0, func() {
		left.memoryClones--
		t.w.dirs[3] = *d
	})
	t.try("loses its mount", d.role == primary && t.from.left.unmounts > 0, func() {
		left.unmounts--
		e.unmounted = true
	})
	t.try("is mounted again", d.unmounted, func() { e.unmounted = false })
	// The old release takes over, or goes on as the primary, unless it finds something that it
	// cannot read. What it does before the first entry of a session is the old protocol's matter.
	admitted := d.demoted && !t.from.marked || !d.demoted && !d.raised
	t.try("runs the old release", d.role == following && admitted && t.from.promised != 0 &&
		t.from.left.oldWrites > 0, func() {
		left.oldWrites--
		e.log = d.log.with(byOldRelease)
	})
}

// follow takes the next object that exists, or else the parts. It reports whether it could.
func (p protocol) follow(w *world, d *directory) bool {
	for _, o := range w.tail[d.at+1:] {
		if o.number == 0 {
			continue
		}
		logged := d.log.startsWith(o.to)
		if !logged && o.from != d.log {
			break
		}
		if logged && o.from != o.to {
			d.unseen = 0
		} else if !d.owns(o) || !o.claim {
			d.unseen = min(d.unseen+1, 2)
		}
		d.demoted = d.demoted || p.without != demote && (!d.owns(o) || d.unseen > 1)
		if !logged {
			d.behind = min(d.behind+1, 2)
		}
		d.log, d.at = max(d.log, o.to), o.number
		return true
	}
	// The parts are read at a gap, and while nobody writes the tail.
	last := w.last()
	if !d.demoted && last.number <= d.at || w.parts == d.log || !w.parts.startsWith(d.log) {
		return false
	}
	d.log, d.demoted = w.parts, true
	return true
}

// mayClaim reports whether a directory is at an object that exists, and has the voter's key.
func (p protocol) mayClaim(w *world, index int) bool {
	d := &w.dirs[index]
	at := w.tail[d.at]
	if d.beginning && d.at == d.noted {
		return true
	}
	return at.number != 0 && at.to == d.log && (!at.ends || p.without == respectEnd) &&
		(index != 2 || !d.log.has(rotation))
}

func (t *turn) follower() {
	d, e := t.d, t.e
	if d.unmounted {
		return
	}
	next := *d
	t.try("follows", t.follow(t.from, &next), func() { *e = next })
	at := t.from.tail[d.at]
	owns := !d.demoted && (d.owns(at) || d.beginning)
	t.try("goes on without the tail", owns && at.ends && !d.beginning && at == t.from.last(),
		func() { e.role, e.noted = detached, d.at })
	may := t.mayClaim(t.from, t.index)
	t.try("claims at its start", may && owns && t.from.left.claims > 0, func() {
		t.w.left.claims--
		t.claim()
	})
	t.try("is promoted", may && !owns && t.from.left.promotions > 0, func() {
		t.w.left.promotions--
		t.claim()
		e.ordered = true
	})
}

// claim stores a new session, and sends its claim.
func (t *turn) claim() {
	e, left := t.e, &t.w.left
	// Each claim uses up one of the two bounds, so their sum is different for each.
	e.session = 2 + left.claims + left.promotions
	e.sessions, e.beginning = e.sessions|1<<e.session, e.beginning && e.at == e.noted
	e.role, e.noted, e.raised = sending, e.at, t.without != shutOutOldRelease
	e.out = object{number: e.at + 1, session: e.session, claim: true, from: e.log, to: e.log}
	if t.without == randomSessions {
		e.out.session = 0
	}
}

// send begins the upload of the next object, with an entry unless that is 0.
func (t *turn) send(entry history, ends bool) {
	e := t.e
	e.role, e.out = sending, object{e.at + 1, e.session, false, ends, e.log, e.log}
	if entry != 0 {
		e.out.to = e.log.with(entry)
	}
	if t.without == uploadFirst {
		e.log = e.out.to
	}
}

func (t *turn) primary() {
	had, left := &t.from.left, &t.w.left
	t.try("pays", had.payments > 0,
		func() { t.send(history(had.payments), false); left.payments-- })
	t.try("beats", had.beats > 0, func() { left.beats--; t.send(0, false) })
	t.try("replaces its key", had.rotations > 0,
		func() { left.rotations--; t.send(rotation, false) })
	t.try("adds voters", had.growths > 0, func() { left.growths--; t.send(growth, true) })
	t.try("ends the tail", had.ends > 0, func() { left.ends--; t.send(0, true) })
	// The product keeps every thousandth object. Here a round keeps the one at which it ends.
	t.try("runs a round", had.rounds > 0 && !t.d.unmounted, func() {
		t.round()
		t.e.noted = t.d.at
		t.w.deletable |= (1<<t.d.at - 1) &^ t.w.kept
		t.w.kept |= 1 << t.d.at
		if t.without == keepLaterObject {
			t.w.deletable |= t.w.kept
		}
	})
}

func (t *turn) round() {
	t.w.left.rounds--
	if t.d.log.startsWith(t.w.parts) {
		t.w.parts = t.d.log
	}
}

func (t *turn) detached() {
	d, e, had := t.d, t.e, &t.from.left
	t.try("pays without the tail", had.payments > 0, func() {
		e.log = d.log.with(history(had.payments))
		t.w.left.payments--
	})
	t.try("runs a round", had.rounds > 0, t.round)
	// A cluster that has shrunk to one voter does the same as a primary that was upgraded.
	last, archived := t.from.last(), t.from.parts == d.log || t.without == roundBeforeBegin
	t.try("begins the tail", archived && (last.number == 0 || last.ends) && had.claims > 0, func() {
		t.w.left.claims--
		e.at, e.noted, e.sessions, e.beginning = last.number, last.number, 0, true
		t.claim()
	})
}

func (t *turn) upload() {
	d, e := t.d, t.e
	there, sends := t.from.tail[d.out.number], d.role == sending && !d.unmounted
	t.try("creates in the empty mount point", d.role == sending && d.unmounted &&
		t.without == createNoFolder, func() { e.role = created })
	t.try("creates", sends && there.number == 0, func() {
		t.w.tail[d.out.number], e.role = d.out, created
	})
	t.try("finds its own bytes", sends && there == d.out, func() { e.role = created })
	t.try("loses the name", sends && there.number != 0 && there != d.out, e.stop)
	t.try("times out, and tries again", sends && t.from.left.lateUploads > 0, func() {
		t.w.left.lateUploads--
		t.w.late[t.w.left.lateUploads] = d.out
	})
	t.try("writes its log, and answers", d.role == created, t.answer)
	t.try("lists the tail", d.role == checking && !d.unmounted, func() {
		if t.from.last().number > d.at && t.without != listAfterClaim {
			e.stop()
			return
		}
		if !d.ordered && t.from.promotedBy != 0 && t.from.promotedBy != uint8(t.index)+1 {
			t.step.violation = "a replaced primary takes over again by itself"
		}
		if !d.ordered && t.index == 3 && d.behind > 1 {
			t.step.violation = "an old clone takes over by itself"
		}
		if d.ordered {
			t.w.promotedBy = uint8(t.index) + 1
		}
		if d.at >= t.w.newest {
			t.w.newest, t.w.claimant = d.at, d.session
		}
		e.role, e.noted, e.sessions = marking, d.at, 1<<d.session
		e.beginning, e.demoted, e.ordered, e.unseen, e.behind = false, false, false, 0, 0
	})
	t.try("shuts out the old release", d.role == marking && !d.unmounted, func() {
		e.role, t.w.marked = primary, t.w.marked || t.without != shutOutOldRelease
	})
}

// answer follows the creation of an object.
func (t *turn) answer() {
	d, e, o := t.d, t.e, t.d.out
	e.log, e.at, e.role, e.out = o.to, o.number, primary, object{}
	if o.claim {
		e.role = checking
		return
	}
	if d.session != t.w.claimant && o.number > t.w.newest {
		t.step.violation = "a replaced primary acknowledges"
	}
	t.w.promised = max(t.w.promised, o.to)
	if o.from == o.to || o.ends {
		e.noted = o.number
	}
	if o.ends {
		e.role = detached
	}
}

// archive makes the steps that happen to the archive without a process waiting for them.
func (t *turn) archive() {
	for i, o := range t.from.late {
		t.try("gets a late upload", o.number != 0 && t.from.tail[o.number].number == 0, func() {
			t.w.tail[o.number], t.w.late[i] = o, object{}
		})
	}
	for _, o := range t.from.tail {
		deletable := t.from.deletable&(1<<o.number) != 0 && (!o.claim || t.without == keepClaims)
		t.try("loses a deleted object", o.number != 0 && deletable, func() {
			t.w.tail[o.number] = object{}
		})
	}
	t.try("is emptied", t.from.left.emptyings > 0, func() {
		t.w.left.emptyings--
		t.w.tail, t.w.parts = [len(t.w.tail)]object{}, 0
	})
}

// check requires that the archive has every entry that a session has acknowledged, and every shown
// one while nobody has written without the tail. Also, every directory must be able to reach the
// end of the tail by following it, and one with the key must be able to claim it there.
func (p protocol) check(w *world) string {
	last, restored := w.last(), w.restored()
	inTail := last.number != 0 && !last.ends
	if !restored.startsWith(w.promised) || inTail && !restored.startsWith(w.shown) {
		return "the archive lacks a shown entry"
	}
	for i := range w.dirs {
		if w.dirs[i].role == absent || !inTail || p.without != "" || w.left.isOutside {
			continue
		}
		later := *w
		d := &later.dirs[i]
		for d.stop(); p.follow(&later, d); {
		}
		if d.at != last.number || d.log != restored || i != 2 && !p.mayClaim(&later, i) {
			return "a directory cannot catch up"
		}
	}
	return ""
}
