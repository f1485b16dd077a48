package client

import (
	"fmt"
	"time"

	"juno"
	"juno/cluster/rpc"
	"juno/internal/command/replay"
	"juno/internal/write/verdict"
)

// command tracks one request number that awaits its outcome, or got it recently.
type command struct {
	request juno.RequestID
	asked   juno.Hash // the hash that the answer must name; zero for Ask, which accepts any
	unit    *unit     // the submission with the command; nil for Ask
	wanted  []target  // the calls that wait for the outcome
	// floor is the known head at the time of sending. An outcome at or below that index is older
	// than this submission, and is marked Replayed.
	floor   juno.Index
	groups  []group  // the distinct answers; an accepted one is first
	settled bool     // the command has its outcome
	missing voterSet // the voters that report having no such command
}

// target is the place where a waiting call wants an outcome: of.outcomes[at].
type target struct {
	of *waiting
	at int
}

// waiting is a call that waits for outcomes.
type waiting struct {
	outcomes []juno.Outcome
	left     int           // the number of outcomes still missing
	done     chan struct{} // closed when left is 0
	progress juno.Progress
	atomic   bool // the commands form one atomic batch
}

// group is one answer for a command, with the voters that have signed it.
type group struct {
	item  juno.AnswerItem
	nodes voterSet
	frame []byte     // the first frame with this answer, kept as evidence
	upto  juno.Index // the lowest index that these voters claim to have executed
}

// voterSet is a bit set of indexes into the voters of an epoch.
type voterSet [2]uint64

func (s *voterSet) add(i int)      { s[i/64] |= 1 << (i % 64) }
func (s *voterSet) has(i int) bool { return s[i/64]>>(i%64)&1 == 1 }

func (s *voterSet) count() (n int) {
	for _, word := range s {
		for ; word != 0; word &= word - 1 {
			n++
		}
	}
	return n
}

// place returns the index of a node in the list of voters, or -1.
func (m *members) place(id juno.NodeID) int {
	for i := range m.config.Voters {
		if m.config.Voters[i].ID == id {
			return i
		}
	}
	return -1
}

// settledMax is how many commands with an outcome are kept, to detect nodes that later sign a
// different answer. It equals windowRequests.
const settledMax = 4096

// onAnswers verifies an answer sheet, and counts its answers.
func (c *Client) onAnswers(l *link, s *juno.AnswerSheet, frame []byte) {
	if s.Node != l.node.ID {
		c.accuse(l.node.ID, badSignature, [][]byte{frame}, "it answers in the name of %s", s.Node)
		return
	}
	if s.Client != c.KeyID() {
		return
	}
	c.mu.Lock()
	m := c.members
	useful := m != nil && c.wants(m, m.place(s.Node), s)
	c.mu.Unlock()
	c.askProof(l, s.Term.Epoch()) // the commands are sent again once a new membership is proven
	if !useful || s.Term.Epoch() != m.config.Epoch {
		return
	}
	l.verifyMu.Lock()
	err := m.Opens(l.verify, s.Node, s.Envelope())
	l.verifyMu.Unlock()
	if err != nil {
		c.accuse(l.node.ID, badSignature, [][]byte{frame}, "answers: %v", err)
		return
	}
	c.count(l, m, s, frame)
}

// wants reports whether a voter's sheet can change anything: it has an answer for a command that
// has no outcome yet, that has no answer yet, or whose answers do not all agree. Otherwise its
// signature need not be checked. The caller holds mu.
func (c *Client) wants(m *members, voter int, s *juno.AnswerSheet) bool {
	if voter < 0 {
		return false
	}
	for i := range s.Items {
		a := &s.Items[i]
		k := c.commands[a.Request]
		if k == nil {
			continue
		}
		if !k.settled || len(k.groups) != 1 || !k.groups[0].item.Agrees(a) {
			return true
		}
	}
	return false
}

// count records the answers of a sheet whose signature has been verified, and reports any
// misbehaviour that they reveal.
func (c *Client) count(l *link, m *members, s *juno.AnswerSheet, frame []byte) {
	var faults []Evidence
	c.mu.Lock()
	if c.members != m || c.closed {
		c.mu.Unlock()
		return // the client is closed, or the epoch has ended and the commands are sent again
	}
	l.term = max(l.term, s.Term)
	voter := m.place(s.Node)
	for i := range s.Items {
		if k := c.commands[s.Items[i].Request]; k != nil {
			faults = append(faults, c.hear(m, k, voter, &s.Items[i], s, frame)...)
		}
	}
	c.trim()
	c.announce()
	c.mu.Unlock()
	for _, e := range faults {
		c.accuse(e.Node, e.Fault, e.Frames, "%s", e.Text)
	}
}

// hear records one voter's answer for a command, and settles the command once f+1 voters agree. It
// returns evidence against voters that contradict themselves or the accepted answer. The caller
// holds mu.
func (c *Client) hear(m *members, k *command, voter int, a *juno.AnswerItem, s *juno.AnswerSheet,
	frame []byte,
) (faults []Evidence) {
	mine := -1
	for i := range k.groups {
		g := &k.groups[i]
		agrees := g.item.Agrees(a)
		if g.nodes.has(voter) && !agrees {
			return []Evidence{{
				Node: s.Node, Fault: twoAnswers, Frames: [][]byte{g.frame, frame},
				Text: fmt.Sprintf("request %d: %s, and %s", k.request, say(&g.item), say(a)),
			}}
		}
		if agrees {
			mine = i
		}
	}
	if mine < 0 {
		mine = len(k.groups)
		k.groups = append(k.groups, group{item: *a, frame: frame, upto: s.Upto.Index})
	}
	k.groups[mine].upto = min(k.groups[mine].upto, s.Upto.Index)
	known := k.groups[mine].nodes.has(voter)
	k.groups[mine].nodes.add(voter)
	// A new answer can contradict the accepted one, or be the one that completes f+1.
	switch {
	case known: // the voter has repeated its answer
	case k.settled && mine > 0:
		var alone voterSet
		alone.add(voter)
		faults = contradictions(m, k, mine, alone)
	case !k.settled && k.groups[mine].nodes.count() >= m.CorrectMin():
		// Keep the accepted answer in the first group from here on.
		k.groups[0], k.groups[mine] = k.groups[mine], k.groups[0]
		for i := 1; i < len(k.groups); i++ {
			faults = append(faults, contradictions(m, k, i, k.groups[i].nodes)...)
		}
		c.accept(k)
	}
	return faults
}

// onReplay handles a sheet that a node sent because it already had the commands when they were
// requested. It makes those commands due for sending to all voters: a node answers a repeated
// command only if it gets the command itself, and one answer is not enough.
func (c *Client) onReplay(s *juno.AnswerSheet) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for i := range s.Items {
		k := c.commands[s.Items[i].Request]
		if k != nil && !k.settled && k.unit != nil && k.unit.attempts == 0 {
			k.unit.attempts, k.unit.next, k.unit.inTransit = 1, time.Now(), false
			c.wakeRetry()
		}
	}
}

// contradictions returns the evidence against the given voters of group i, whose answer differs
// from the accepted one.
func contradictions(m *members, k *command, i int, nodes voterSet) (all []Evidence) {
	g, accepted := &k.groups[i], &k.groups[0]
	for v := range m.config.Voters {
		if nodes.has(v) {
			all = append(all, Evidence{
				Node: m.config.Voters[v].ID, Fault: contradiction,
				Frames: [][]byte{g.frame, accepted.frame},
				Text: fmt.Sprintf("request %d: %s; %d others: %s", k.request, say(&g.item),
					accepted.nodes.count(), say(&accepted.item)),
			})
		}
	}
	return all
}

// say describes an answer.
func say(a *juno.AnswerItem) string {
	text := fmt.Sprintf("at index %d %s", a.Index, a.Result.Status)
	if a.Result.Code != "" {
		text += " " + string(a.Result.Code)
	}
	if a.Result.Value != "" {
		text += fmt.Sprintf(" %.80q", a.Result.Value)
	}
	return text + fmt.Sprintf(" (asked for %s)", a.Asked.Short())
}

// accept settles a command with the answer of its first group, which f+1 voters have signed. If
// that answer is for another command with the same number, the outcome is juno.ErrReused. The
// caller holds mu.
func (c *Client) accept(k *command) {
	a := &k.groups[0].item
	o := juno.Outcome{
		Request: k.request, Index: a.Index, Time: a.Time, Result: a.Result,
		Replayed: a.Index <= k.floor,
	}
	replay.Resolve(&o)
	if k.asked != (juno.Hash{}) && a.Asked != k.asked {
		o = juno.Outcome{
			Request: k.request, Index: a.Index,
			Err: fmt.Errorf("request %d: %w, at index %d", k.request, juno.ErrReused, a.Index),
		}
	}
	// The answer proves that its entry is executed, so the known head advances. Its voters have all
	// executed up to the index upto, which is taken if it is not earlier. They have not agreed on
	// any chain hash, so the head has none.
	if a.Index > c.head.Index {
		c.head = juno.Head{Pos: juno.Pos{Index: max(a.Index, k.groups[0].upto)}, Time: a.Time}
	}
	// Update the timing of the command's unit. A command of Ask has none.
	u := k.unit
	switch {
	case u == nil:
	case u.large != nil: // its duration says nothing about the usual latency
		u.lastOutcome = time.Now()
	// This is the last outcome of the unit.
	case u.left == 1:
		c.pace(u, time.Now())
	}
	c.settle(k, o)
	if u != nil && u.atomic && o.Err != nil {
		c.refuse(u, o.Err) // without this number the batch cannot be in the log
	}
}

// pace updates the latency estimate with a unit that is getting its last outcome. Units that were
// sent to all voters count as well. An estimate without these slow ones would be too low, so
// everything would be sent to all voters, which would slow the cluster down.
//
// An outcome also shows that there is a leader, so pace gives the units that only the leader has a
// little more time. The caller holds mu.
func (c *Client) pace(u *unit, now time.Time) {
	// Each sample moves the average by an eighth of the difference.
	c.latency += (min(now.Sub(u.sent), latencyMax) - c.latency) / 8
	timeout := hedgeMin
	if u.attempts == 0 {
		timeout = c.hedge()
		if u.sent.After(c.reached) {
			c.reached = u.sent
		}
	}
	if until := now.Add(timeout); until.After(c.awaited) {
		c.awaited = until
	}
}

// settle gives a command its outcome. The caller holds mu.
func (c *Client) settle(k *command, o juno.Outcome) {
	k.settled = true
	c.settled = append(c.settled, k.request)
	if k.unit != nil {
		k.unit.left--
	}
	for _, t := range k.wanted {
		t.of.outcomes[t.at] = o
		t.of.left--
		if t.of.progress != nil {
			t.of.progress(len(t.of.outcomes)-t.of.left, len(t.of.outcomes))
		}
		if t.of.left == 0 { // the caller may return, so progress is not called again
			close(t.of.done)
		}
	}
	k.wanted = nil
}

// trim drops the oldest settled commands beyond settledMax, and the finished units at the front of
// c.units. The caller holds mu.
func (c *Client) trim() {
	for len(c.settled) > settledMax {
		if k := c.commands[c.settled[0]]; k != nil && k.settled {
			delete(c.commands, c.settled[0])
		}
		c.settled = c.settled[1:]
	}
	for len(c.units) > 0 && c.units[0].left == 0 {
		if b := c.units[0].large; b != nil {
			b.request = nil // settled commands refer to their unit
		}
		c.units = c.units[1:]
	}
}

// abandon settles every command in flight with the error unknown. The caller holds mu.
func (c *Client) abandon(unknown error) {
	for _, k := range c.commands {
		if !k.settled {
			c.settle(k, juno.Outcome{Request: k.request, Err: unknown})
		}
	}
	c.trim()
}

// restart is called when a new epoch is proven. It discards the answers and verdicts of the old
// voters, and makes every unit due for sending again. The caller holds mu.
func (c *Client) restart() {
	for _, k := range c.commands {
		if !k.settled {
			k.groups, k.missing = nil, voterSet{}
		}
	}
	now := time.Now()
	for _, u := range c.units {
		u.copies.refusals, u.copies.refusal, u.inTransit = nil, nil, false
		u.attempts, u.next = max(1, u.attempts), now
	}
}

// onVerdicts handles a node's verdicts. Only a voter's verdicts count.
func (c *Client) onVerdicts(l *link, v *rpc.Verdicts) {
	c.mu.Lock()
	if c.members != nil && c.members.place(l.node.ID) >= 0 && !l.gone {
		for i := range v.Items {
			x := &v.Items[i]
			if k := c.commands[x.First]; k != nil && !k.settled {
				c.recordVerdict(k, l, x, v.Upto)
			}
		}
		c.trim()
		c.announce()
	}
	c.mu.Unlock()
	c.wakeRetry()
}

// recordVerdict records one voter's verdict on a command. It settles the command if enough voters
// agree, and otherwise may reschedule the next attempt. The caller holds mu.
func (c *Client) recordVerdict(k *command, l *link, x *rpc.Verdict, upto juno.Index) {
	m, u, now := c.members, k.unit, time.Now()
	// "Missing" is a response to Ask. It settles only a number that this client is not sending
	// itself, and only if a quorum reports it.
	if x.Code == rpc.CodeMissing {
		k.missing.add(m.place(l.node.ID))
		if u == nil && m.Quorum(k.missing.count()) {
			c.settle(k, juno.Outcome{
				Request: k.request,
				Err: fmt.Errorf("request %d: %w up to index %d", k.request, juno.ErrMissing,
					upto),
			})
		}
		return
	}
	// Other verdicts concern a submission, and Ask has sent none.
	if u == nil {
		return
	}
	u.inTransit = false
	u.copies.hear(m, l, x)
	if c.endRefused(u) {
		return
	}
	switch verdict.Code(x) {
	// Back off. The pause doubles with each such verdict, up to busyShiftMax times.
	case rpc.CodeBusy:
		u.busy = min(u.busy+1, busyShiftMax)
		u.next = now.Add(busyPause << u.busy)
	// Give the election some time, and then send to all voters, or to a new leader alone.
	case rpc.CodeNoLeader:
		u.attempts, u.next = max(1, u.attempts), now.Add(noLeaderPause)
	case rpc.CodeRefused, rpc.CodeReused, rpc.CodeTooOld, rpc.CodeHalted:
		if u.attempts == 0 { // one node's refusal proves nothing, so ask all voters at once
			u.attempts, u.next = 1, now
		}
	}
}

// refuse gives all commands of a unit that error. The caller holds mu.
func (c *Client) refuse(u *unit, err error) {
	for r := u.first; r < u.first+juno.RequestID(u.count); r++ {
		if k := c.commands[r]; k != nil && k.unit == u && !k.settled {
			c.settle(k, juno.Outcome{Request: r, Err: err})
		}
	}
}
