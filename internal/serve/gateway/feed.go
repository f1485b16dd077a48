package gateway

import (
	"context"
	"errors"
	"net/http"
	"strconv"
	"strings"
	"time"

	"juno"
	"juno/cluster/unfit"
	"juno/internal/access/budget"
	"juno/internal/access/caller"
	"juno/internal/access/scope"
	"juno/internal/directory/lineage"
	"juno/internal/node/health"
	"juno/internal/write/typed"
)

// entriesDefault and entriesMax are the default and the maximum of the parameter limit, for a
// request that does not follow the log.
const (
	entriesDefault = 1000
	entriesMax     = 100_000
)

// keepAliveEvery is how often an idle feed sends a line, so that proxies do not close the
// connection.
const keepAliveEvery = 15 * time.Second

// verdictEvery is how often a follower that waits checks whether new entries can still reach this
// server. It divides keepAliveEvery.
const verdictEvery = 3 * time.Second

// followPause is the least time between two reads of a follower that has caught up. A read takes
// several queries, even if it finds only one entry.
const followPause = 20 * time.Millisecond

// entries is GET /v1/entries?from=N[&limit=N][&follow=1][&payload=1][&journal=all[&pending=all]]:
// a cursor over the log. The number of the last entry that a caller has is all that it needs to go
// on, here or at any other node. The entries are those that are committed and executed.
func (g *Gateway) entries(w http.ResponseWriter, r *http.Request) error {
	form, err := accepted(r, typeLines, typeSSE)
	if err != nil {
		return err
	}
	f := g.newFeed(w, r)
	if f.events = form == typeSSE; f.events {
		f.follow = true // a browser would ask again and again
	}
	if err := f.read(r); err != nil {
		return err
	}
	if err := f.readJournal(w, r); err != nil {
		return err
	}
	if err := f.readBalances(w, r); err != nil {
		return err
	}
	if f.follow {
		if err := f.admit(); err != nil {
			return err
		}
		done, err := g.followers.take(caller.From(r.Context()).Token)
		if err != nil {
			return err
		}
		defer done()
		w.Header().Set("X-Accel-Buffering", "no") // or nginx holds entries until its buffer is full
		// A tail caches the newest lines for all followers, and there is one for each of three
		// forms of a line. Its lines were read with the default consistency, without a scope, and
		// without payloads or balances. So only a follower that asks for the same can use one.
		_, chosen := r.Context().Value(readingKey{}).(Ledger)
		if !chosen && !f.payloads && !f.balances && !scope.From(r.Context()).Limited() {
			f.tail = g.tail
			if f.allPending {
				f.tail = g.pendingTail
			} else if f.allJournal {
				f.tail = g.journalTail
			}
		}
	}
	// A promoted standby may write other entries at indexes that were used before. The header lets
	// the caller tell them apart.
	if f.writers = f.ledger.Writers(); f.writers != "" {
		w.Header().Set(lineage.Header, f.writers)
	}
	w.Header().Set("Content-Type", form)
	err = f.run()
	if f.events && errors.Is(err, unfit.ErrUnfit) {
		// A browser connects again after the regular end of a stream.
		return nil
	}
	return orGone(err)
}

// admit refuses a follower that would wait in vain at an unfit server, so that it tries its next
// address. Such a server still sends the entries that it has, because the other servers may be no
// better off.
func (f *feed) admit() error {
	// A browser never connects again after an error status, so its stream begins and then ends.
	if f.events || f.next <= f.ledger.Head().Index {
		return nil
	}
	return f.verdict().Unfit
}

// entry is GET /v1/entries/{index}.
func (g *Gateway) entry(w http.ResponseWriter, r *http.Request) error {
	index, err := g.present(r)
	if err != nil {
		return err
	}
	f := g.newFeed(w, r)
	if err := f.readJournal(w, r); err != nil {
		return err
	}
	if err := f.readBalances(w, r); err != nil {
		return err
	}
	f.next = index
	allowCache(w, r)
	w.Header().Set("Content-Type", typeJSON)
	return orGone(f.writeRange(index + 1))
}

// present returns the log index in the request's path, or a 404 if that entry does not exist yet.
func (g *Gateway) present(r *http.Request) (juno.Index, error) {
	index, err := indexOf(r.PathValue("index"), 0)
	if err != nil {
		return 0, err
	}
	if head := g.ledger.Head(); index > head.Index {
		return 0, &problem{
			Status: http.StatusNotFound, after: time.Second,
			Title: "There is no entry " + r.PathValue("index") + " yet; the last is " +
				strconv.FormatUint(uint64(head.Index), 10),
		}
	}
	return index, nil
}

// feed is the state of one request that reads the log.
type feed struct {
	ledger Ledger
	rules  *typed.Rules
	// verdict returns the verdict on the server, which ends a feed that follows the log.
	verdict func() health.Verdict
	ctx     context.Context
	out     http.ResponseWriter
	events  bool // server-sent events, with the index as their id
	follow  bool
	// tail is the cache that followers share. If it is nil, the feed queries the ledger itself.
	tail *tail
	next juno.Index
	// end is the first index that is not sent, or 0 if there is no limit.
	end juno.Index
	b   []byte
	lineForm

	// writers is the value of lineage.Header in the response. The ledger's value differs from it
	// once a standby has been promoted.
	writers string
}

// lineForm selects the optional members of a feed's lines. For a given form and scope, the line of
// an entry never changes. Lines with payloads or balances are not cached in a tail.
type lineForm struct {
	payloads   bool // the bytes of the entry, which the shared lines do not have
	allJournal bool // the member journal for commands of every language, and the member pending
	allPending bool // also the member pending_changes, and all fields of journal entries
	balances   bool // the member balances, which the shared lines do not have
}

func (g *Gateway) newFeed(w http.ResponseWriter, r *http.Request) *feed {
	return &feed{
		ledger: g.read(r), rules: &g.rules, ctx: r.Context(), out: w,
		verdict: func() health.Verdict { return health.Of(g.ledger) },
	}
}

// read parses the parameters. A browser sends Last-Event-ID when it reconnects.
func (f *feed) read(r *http.Request) error {
	values := r.URL.Query()
	last, err := indexOf(r.Header.Get("Last-Event-ID"), 0)
	if err != nil {
		return err
	}
	if f.next, err = indexOf(values.Get("from"), 1); err != nil {
		return err
	}
	f.next = max(f.next, last+1)
	if values.Get("follow") != "" {
		if f.follow, err = strconv.ParseBool(values.Get("follow")); err != nil {
			return bad("follow: want 1 or 0", "")
		}
	}
	if values.Get("payload") != "" {
		if f.payloads, err = strconv.ParseBool(values.Get("payload")); err != nil {
			return bad("payload: want 1 or 0", "")
		}
	}
	limit, err := indexOf(values.Get("limit"), 0)
	switch {
	case err != nil:
		return err
	case limit == 0 && !f.follow:
		limit = entriesDefault
	case limit > entriesMax && !f.follow:
		return bad("limit is at most "+strconv.Itoa(entriesMax), "follow=1 has no end.")
	}
	if limit > 0 {
		f.end = f.next + limit
	}
	return nil
}

// readJournal takes the parameters journal and pending. The response repeats those that take
// effect, because gateways of earlier releases ignore them.
func (f *feed) readJournal(w http.ResponseWriter, r *http.Request) error {
	values := r.URL.Query()
	if !values.Has("journal") && !values.Has("pending") {
		return nil
	}
	if values.Get("journal") != "all" {
		return bad("journal: want all", "")
	}
	f.allJournal = true
	w.Header().Set("Juno-Journal", "all")
	if !values.Has("pending") {
		return nil
	}
	if values.Get("pending") != "all" {
		return bad("pending: want all", "")
	}
	f.allPending = true
	w.Header().Set("Juno-Pending", "all")
	return nil
}

// run writes the existing entries and then, for a follower, the new ones as they are executed.
func (f *feed) run() error {
	for {
		began, from := time.Now(), f.next
		to := f.ledger.Head().Index + 1
		// A standby has taken over since the header was sent.
		if f.follow && f.ledger.Writers() != f.writers {
			return nil // the follower connects again, and learns of the takeover
		}
		if f.end > 0 {
			to = min(to, f.end)
		}
		if f.next < to {
			if err := f.advance(to); err != nil {
				return err
			}
		} else if err := f.flush(); err != nil {
			// There is no entry to send. Flush the headers, so that a follower knows it is
			// connected.
			return err
		}
		if !f.follow || f.next == f.end {
			return nil
		}
		// A follower that has just caught up pauses, so that its next read finds more entries.
		if f.next >= to && f.next > from {
			time.Sleep(followPause - time.Since(began))
		}
		if err := f.await(); err != nil {
			return err
		}
	}
}

// await waits for the next entry, or writes a keep-alive line after keepAliveEvery. It fails once
// the server is unfit, because the follower could not tell that from an idle ledger.
func (f *feed) await() error {
	for range keepAliveEvery / verdictEvery {
		ctx, cancel := context.WithTimeout(f.ctx, verdictEvery)
		err := f.ledger.AwaitExecuted(ctx, f.next)
		cancel()
		if f.ctx.Err() != nil || !errors.Is(err, context.DeadlineExceeded) {
			return err
		}
		if unfit := f.verdict().Unfit; unfit != nil {
			return unfit
		}
	}
	text := "\n" // an empty line is no entry
	if f.events {
		text = ": waiting\n\n"
	}
	f.b = append(f.b, text...)
	return f.flush()
}

// These queries read the parts of a line from the tables log and commands. Both results are in
// order of the index, and readEntries merges them.
const (
	feedLog      = "SELECT log_index, committed_at, term, kind, hash, prev_hash, payload_hash"
	feedLogRange = " FROM log WHERE log_index >= ? AND log_index < ? ORDER BY log_index"
	feedCommands = "SELECT log_index, client, key_id, request_id, kind, body, status, " +
		"error_code, result, cost FROM commands WHERE log_index >= ? AND log_index < ? " +
		"ORDER BY log_index"
)

// rangeEntriesMax is how many entries one call of readEntries reads at most.
const rangeEntriesMax = 8192

// writeRange writes the entries in [f.next, to).
func (f *feed) writeRange(to juno.Index) error {
	for f.next < to {
		if err := f.piece(min(to, f.next+rangeEntriesMax)); err != nil {
			return err
		}
	}
	return nil
}

// piece reads the entries in [f.next, to) with one call of readEntries, and writes them.
func (f *feed) piece(to juno.Index) error {
	if err := readEntries(f.ctx, f.ledger, f.rules, f.next, to, f.lineForm, f.add); err != nil {
		return err
	}
	return f.flush()
}

// advance writes some or all of the entries in [f.next, to), from the shared tail if possible.
func (f *feed) advance(to juno.Index) error {
	if f.tail == nil {
		return f.writeRange(to)
	}
	lines, err := f.tail.from(f.ctx, f.next)
	if err != nil {
		return err
	}
	if len(lines) == 0 { // this follower is far behind the others
		return f.piece(min(to, f.next+rangeEntriesMax))
	}
	for _, line := range lines[:min(len(lines), int(to-f.next))] {
		if err := f.add(line); err != nil {
			return err
		}
	}
	return f.flush()
}

// readEntries passes each entry in [from, to) to use as a line of JSON. The line is valid only
// until use returns.
func readEntries(
	ctx context.Context, l Ledger, rules *typed.Rules, from, to juno.Index, form lineForm,
	use func(line []byte) error,
) error {
	args := juno.Args(juno.IndexValue(from), juno.IndexValue(to))
	text := feedLog + feedLogRange
	names := []string{"index", "time", "term", "type", "hash", "prev_hash", "payload_hash"}
	if form.payloads {
		text, names = feedLog+", payload"+feedLogRange, append(names, "payload")
	}
	// The index is given, so that a cluster need not be asked how far its log is agreed on.
	entries, err := l.Query(ctx, juno.Query{Text: text, Args: args, At: to - 1, Whole: true})
	if err != nil {
		return err
	}
	defer entries.Close()
	commands, err := l.Query(ctx, juno.Query{Text: feedCommands, Args: args, At: to - 1})
	if err != nil {
		return err
	}
	defer commands.Close()
	command, _ := commands.Next()
	journal := journalReader{ledger: l, rules: rules, to: to, lineForm: form}
	defer journal.close()
	var line []byte
	for e, more := entries.Next(); more; e, more = entries.Next() {
		line = appendFields(append(line[:0], '{'), e, names...)
		// e has the columns in the order of names, and command has the columns of feedCommands. The
		// ledger hides the hash, e[4], from a token with a scope.
		about := subject{index: e[0].Integer, limited: e[4].Kind == juno.Null}
		about.day, _, _ = strings.Cut(e[1].Text, "T")
		about.step = e[3].Text == juno.EntryNoop.String() ||
			e[3].Text == juno.EntryTermStart.String()
		if command != nil && command[0].Integer == e[0].Integer {
			line = appendFields(append(line, `,"command":{`...), command[1:], "client", "key",
				"request", "kind", "text", "status", "code", "result", "gas")
			if line, err = journal.appendCaller(ctx, line, about.index); err != nil {
				return err
			}
			line = append(line, '}')
			if command[6].Text == statusApplied {
				about.kind, about.text = command[4].Text, command[5].Text
			}
			command, _ = commands.Next()
		}
		if about.limited {
			if form.payloads {
				return scope.Forbid("a feed whose hash chain can be checked (payload=1)")
			}
			// A token with a scope sees no chain hashes, and for most entries no command.
			line = append(line, `,"limited":true`...)
		}
		if line, err = journal.appendMembers(ctx, line, &about); err != nil {
			return err
		}
		if err := use(append(line, '}', '\n')); err != nil {
			return err
		}
	}
	return errors.Join(entries.Err(), commands.Err())
}

// add writes the next entry.
func (f *feed) add(line []byte) error {
	if err := budget.ReserveResponse(f.ctx, outputCopies*len(line)); err != nil {
		return err
	}
	if f.events {
		f.b = append(strconv.AppendUint(append(f.b, "id: "...), uint64(f.next), 10), "\ndata: "...)
	}
	f.b = append(f.b, line...)
	if f.events {
		f.b = append(f.b, '\n')
	}
	f.next++
	if len(f.b) >= flushBytes {
		return f.flush()
	}
	return nil
}

// appendFields appends the members of an object. Those that are NULL are left out.
func appendFields(b []byte, values []juno.Value, names ...string) []byte {
	first := true
	for i, name := range names {
		if values[i].Kind == juno.Null {
			continue
		}
		if !first {
			b = append(b, ',')
		}
		first = false
		b = append(append(append(b, '"'), name...), '"', ':')
		b = appendCell(b, &values[i])
	}
	return b
}

func (f *feed) flush() error {
	if _, err := f.out.Write(f.b); err != nil {
		return err
	}
	f.b = f.b[:0]
	if f.follow {
		return http.NewResponseController(f.out).Flush()
	}
	return nil
}
