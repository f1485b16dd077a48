package rpc

import (
	"fmt"
	"slices"
	"sync"

	"juno"
	"juno/internal/command/calltag"
)

const (
	// sheetBytesMax is the size at which a new answer sheet is begun, unless a single result is
	// larger. A frame is large enough for such a sheet plus the longest result.
	sheetBytesMax = 1 << 20
	// answersWaitingMax bounds the executed entries whose results are not signed yet. The results
	// of further entries are dropped, and their clients ask again, because execution must never
	// wait for clients.
	answersWaitingMax = 1 << 18
	// answerUnitBytes is the size of a result that counts as one more entry towards
	// answersWaitingMax. The waiting results thus take at most about 32 MiB.
	answerUnitBytes = 128
)

// resultSender is the goroutine that signs and sends the results of commands. The results that are
// queued while it signs are signed together in the next round.
type resultSender struct {
	server *Server
	wake   chan struct{}

	mu       sync.Mutex
	steps    []step // the results of newly executed entries
	waiting  int    // the size of steps, in the units of answersWaitingMax
	replays  []replay
	verdicts []refusal
	term     juno.Term // the node's term at the newest call of Executed
	upto     juno.Pos  // the newest executed position
}

// step holds the entries and results of one call of Executed.
type step struct {
	entries []juno.Entry
	results []juno.Result
}

// replay is the original result of a request that was already in the log, for one session.
type replay struct {
	to     *session
	key    juno.KeyID // the submitted command's key, or for an Ask the session's key
	number uint64     // the number of the Submit or Ask that it answers
	item   juno.AnswerItem
}

// refusal is a verdict that waits to be sent to a session.
type refusal struct {
	to      *session
	number  uint64
	verdict Verdict
}

// Executed reports that the node has executed entries with these results, so that the server sends
// them to the clients. term is the node's current term, and upto is the position of the last entry.
// Executed returns at once. Neither slice may change afterwards.
func (s *Server) Executed(
	term juno.Term, upto juno.Pos, entries []juno.Entry, results []juno.Result,
) {
	if len(entries) != len(results) {
		panic(fmt.Sprintf("%d results of %d entries", len(results), len(entries)))
	}
	a := &s.resultSender
	a.mu.Lock()
	a.term, a.upto = term, upto
	if len(entries) > 0 && a.waiting < answersWaitingMax {
		for i := range results {
			r := &results[i]
			a.waiting += 1 + (len(r.Value)+len(r.Message)+len(r.Program))/answerUnitBytes
		}
		a.steps = append(a.steps, step{entries, results})
	}
	a.mu.Unlock()
	a.ring()
}

// init prepares the sender of a new server.
func (a *resultSender) init(s *Server) {
	a.server, a.wake = s, make(chan struct{}, 1)
	state := s.cfg.Ledger.State()
	a.term, a.upto = state.Term, state.Head.Pos
}

// ring wakes the goroutine. It does not block: if a signal is already pending, that one is enough.
func (a *resultSender) ring() {
	select {
	case a.wake <- struct{}{}:
	default:
	}
}

// refuse queues a verdict for a session.
func (a *resultSender) refuse(to *session, number uint64, v Verdict) {
	a.mu.Lock()
	a.verdicts = append(a.verdicts, refusal{to, number, v})
	a.mu.Unlock()
	a.ring()
}

// replay queues for a session the outcomes that have Replayed set. The other outcomes reach the
// session through Executed.
func (a *resultSender) replay(
	to *session, number uint64, asks []juno.Ask, outcomes []juno.Outcome,
) {
	var all []replay
	for i := range min(len(asks), len(outcomes)) {
		if o := &outcomes[i]; o.Replayed {
			all = append(all, replay{to, asks[i].Key, number, juno.AnswerItem{
				Request: asks[i].Request, Asked: asks[i].Hash, Index: o.Index, Time: o.Time,
				Result: o.Result,
			}})
		}
	}
	if len(all) == 0 {
		return
	}
	a.mu.Lock()
	a.replays = append(a.replays, all...)
	a.mu.Unlock()
	a.ring()
}

// run signs and sends everything that is queued, one round at a time, until the server stops.
func (a *resultSender) run() {
	// spare is the memory of an earlier round's sheet; see recycle.
	var spare []juno.AnswerItem
	for {
		select {
		case <-a.wake:
		case <-a.server.stop.Done():
			return
		}
		a.mu.Lock()
		steps, replays, verdicts := a.steps, a.replays, a.verdicts
		batch := &sheetBatch{server: a.server, term: a.term, upto: a.upto, spare: spare}
		a.steps, a.replays, a.verdicts, a.waiting = nil, nil, nil, 0
		a.mu.Unlock()

		for i := range steps {
			batch.addStep(&steps[i])
		}
		for i := range replays {
			batch.addReplay(&replays[i])
		}
		batch.send()
		spare = batch.recycle()
		a.sendVerdicts(verdicts, batch.upto.Index)
	}
}

// sendVerdicts sends verdicts. Consecutive verdicts for the same request share one frame.
func (a *resultSender) sendVerdicts(all []refusal, upto juno.Index) {
	for len(all) > 0 {
		first, n := &all[0], 1
		v := &Verdicts{Upto: upto, Items: []Verdict{first.verdict}}
		for n < len(all) && n < SubmitItemsMax && all[n].to == first.to &&
			all[n].number == first.number {
			v.Items = append(v.Items, all[n].verdict)
			n++
		}
		first.to.send(first.number, v)
		all = all[n:]
	}
}

// sheetBatch collects the answer sheets of one round of resultSender, which share one signature for
// each version of a sheet.
type sheetBatch struct {
	server *Server
	term   juno.Term
	upto   juno.Pos
	sheets []*juno.AnswerSheet
	to     []sheetTarget     // the recipients of each of sheets
	open   map[openSheet]int // the index of the sheet being filled; -1: drop the results
	bytes  []int             // the approximate size of each of sheets
	spare  []juno.AnswerItem // an empty slice from recycle, for the first sheet
}

// openSheet identifies the results that can share a sheet. New results are grouped by key and
// audience, which is the sessions that the command's tag selects, and have a nil to. Replays are
// grouped by key, session and request number.
type openSheet struct {
	key      juno.KeyID
	audience calltag.Audience
	to       *session
	number   uint64
}

// sheetTarget names the sessions that receive a sheet, and the request that it answers, or 0.
type sheetTarget struct {
	sessions []*session
	number   uint64
}

// addStep adds the results of the entries that clients have requested. Other entries, such as batch
// heads, have no juno.Ask and are skipped.
func (b *sheetBatch) addStep(s *step) {
	for i := range s.entries {
		e := &s.entries[i]
		ask, ok := juno.AskOf(e)
		if !ok {
			continue
		}
		item := juno.AnswerItem{
			Request: ask.Request, Asked: ask.Hash, Index: e.Index, Time: e.Time,
			Result: s.results[i],
		}
		b.add(openSheet{key: ask.Key, audience: audienceOf(e)}, item)
	}
}

// audienceOf returns which sessions of the signing key are sent the result of an entry. A command
// with a request tag names its session. Another session that waits for the same request id and text
// would otherwise mistake the result for its own (docs/internals/PROTOCOL.md#request-tags).
func audienceOf(e *juno.Entry) calltag.Audience {
	if e.Type != juno.EntryCommand {
		// The zero audience includes every session.
		return 0
	}
	// The tag is carried in the command's field Expires; see package calltag.
	c, _ := juno.ParseCommandHead(e.Payload) // it cannot fail, because AskOf has parsed it
	return calltag.AudienceOf(uint64(c.Expires))
}

func (b *sheetBatch) addReplay(r *replay) {
	b.add(openSheet{key: r.key, to: r.to, number: r.number}, r.item)
}

// add adds a result to the sheet that o identifies, and begins a new sheet if that is full. It
// drops the result if no session would receive it, or if the batch has too many sheets.
func (b *sheetBatch) add(o openSheet, item juno.AnswerItem) {
	if b.open == nil {
		b.open = make(map[openSheet]int)
	}
	at, known := b.open[o]
	if known && at < 0 {
		return
	}
	// The size is an estimate, with 64 bytes for the item's fixed fields.
	size := 64 + len(item.Result.Value) + len(item.Result.Message)
	if known && len(b.sheets[at].Items) < juno.AnswersMax && b.bytes[at]+size <= sheetBytesMax {
		items := b.sheets[at].Items
		if len(items) == cap(items) {
			items = slices.Grow(items, len(items)+1) // double it; append adds only a quarter
		}
		b.sheets[at].Items = append(items, item)
		b.bytes[at] += size
		return
	}
	// Begin a new sheet. A replay goes to its one session, and a new result to the key's sessions
	// in its audience.
	t := sheetTarget{sessions: []*session{o.to}, number: o.number}
	if o.to == nil {
		t.sessions = slices.DeleteFunc(slices.Clone(b.server.listeners(o.key)),
			func(s *session) bool { return !o.audience.Includes(s.name.id) })
	}
	// Mark the group, so that its further results in this round are dropped at once.
	if len(t.sessions) == 0 || len(b.sheets) == juno.AnswerSheetsMax {
		b.open[o] = -1
		return
	}
	b.open[o] = len(b.sheets)
	b.sheets = append(b.sheets, &juno.AnswerSheet{
		Node: b.server.cfg.Node, Term: b.term, Client: o.key, Upto: b.upto,
		Items: append(b.spare, item),
	})
	b.spare = nil
	b.bytes, b.to = append(b.bytes, size), append(b.to, t)
}

// send signs the sheets and sends them.
func (b *sheetBatch) send() {
	if len(b.sheets) == 0 {
		return
	}
	key, ok := b.server.cfg.Key(b.term.Epoch())
	if !ok {
		return // the node is between two epochs, and the clients will ask again
	}
	b.server.signed.Add(1)
	juno.SignAnswers(key, b.server.cfg.Cluster, b.sheets)
	for i, t := range b.to {
		for _, s := range t.sessions {
			s.send(t.number, &Answers{Sheet: b.sheets[i]})
		}
	}
}

// recycle returns the memory of the longest sheet for reuse in the next batch. The sheets must have
// been sent. It pays off for a client that sends thousands of commands at a time, and so needs such
// a sheet in every batch.
func (b *sheetBatch) recycle() []juno.AnswerItem {
	longest := b.spare
	for _, s := range b.sheets {
		if cap(s.Items) > cap(longest) {
			longest = s.Items
		}
	}
	clear(longest)
	return longest[:0]
}

// asksOf returns the first request id of a submission, and the juno.Ask of each of its commands.
// With an error it still returns as much as it could parse, so that the verdict can name all
// requests of a refused batch. If no request id can be parsed it returns 1, because a verdict must
// not name request 0.
func asksOf(s *Submission) (juno.RequestID, []juno.Ask, error) {
	if s.Type != juno.EntryBatchHead {
		ask, ok := juno.AskOf(&juno.Entry{Type: s.Type, Payload: s.Payload})
		if !ok {
			return 1, nil, fmt.Errorf("%w: the payload is no %s", juno.ErrMalformed, s.Type)
		}
		return ask.Request, []juno.Ask{ask}, nil
	}
	h, err := juno.ParseBatchHead(s.Payload)
	if err != nil {
		return 1, nil, err
	}
	asks := make([]juno.Ask, len(s.Commands))
	for i, c := range s.Commands {
		var ok bool
		asks[i], ok = juno.AskOf(&juno.Entry{Type: juno.EntryCommand, Payload: c})
		if !ok || asks[i].Request != h.FirstRequest+juno.RequestID(i) {
			return h.FirstRequest, asks, fmt.Errorf("%w: command %d of the batch from request %d",
				juno.ErrMalformed, i, h.FirstRequest)
		}
	}
	if len(asks) != h.Count {
		return h.FirstRequest, asks, fmt.Errorf("%w: batch of %d commands with %d",
			juno.ErrMalformed, h.Count, len(asks))
	}
	return h.FirstRequest, asks, nil
}
