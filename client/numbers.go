package client

import (
	"cmp"
	"context"
	"math/rand/v2"
	"slices"
	"time"

	"juno"
	"juno/internal/write/submit"
)

// A request number identifies one command of a client. Programs that share a directory take their
// numbers from one file there (datadir.Reservations). Other programs may pick the same number.
// Their commands differ in their tags (package calltag), so the ledger refuses the later one, which
// then gets a new number. To make that rare, a program starts at a random distance from the used
// numbers, and asks the voters again after it has been idle.

// The client's first request number is above the highest that any of a quorum of voters has in its
// log. That is safe, because every acknowledged command is in the log of a correct voter of any
// quorum. So that a Byzantine voter cannot use up the numbers, a report counts only up to
// requestsAhead beyond the number that f+1 voters have reached.
//
// Any number of programs can act for one client. Programs that share a directory take their numbers
// from its file keys/NAME.requests, and so get different ones. They may pick the same number if
// their directories are different or read-only, or if they pass their key in Options.Key. They may
// also do so in a long atomic batch, which picks its numbers far ahead without reserving them. Each
// command of Submit carries a tag of its Client, so the ledger can distinguish it from the other
// program's command. Once f+1 voters report that the number is taken or too old, the command is
// signed again under a new number, up to submit.RenumberMax times. SubmitAt identifies a command by
// its number and text alone, whoever sent it first.

const (
	// NumbersSpread is how far beyond the used numbers a program begins, at most, at random.
	NumbersSpread = submit.NumbersSpread
	// numbersIdle is how long a program may send nothing before it asks again which numbers are
	// used.
	numbersIdle = time.Second
	// numbersWithin bounds how long askNumbers waits for the voters' numbers. A voter that does not
	// respond cannot accept a command either.
	numbersWithin = 2 * time.Second
)

// hasFreshNumbers reports whether the next number is known without asking the nodes.
func (c *Client) hasFreshNumbers() bool {
	now := time.Now()
	c.mu.Lock()
	defer c.mu.Unlock()
	// The number is known in two cases: a number was allocated or checked within numbersIdle, or
	// this is the first use and a quorum has reported its numbers that recently.
	return c.next != 0 && now.Sub(c.numbered) <= numbersIdle ||
		c.next == 0 && c.findNext(now.Add(-numbersIdle))
}

// numbersFromHellos is like hasFreshNumbers, but also accepts the numbers from the periodic hellos,
// which may be older. That suits a single command or an atomic batch, which is renumbered after a
// collision. It does not suit several commands, which renumbering could reorder, or a reserved
// number, which cannot be replaced.
func (c *Client) numbersFromHellos() bool {
	if c.hasFreshNumbers() {
		return true
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.findNext(time.Now().Add(-helloFresh))
}

// freshNumbers makes sure that the next number is known, and asks the voters if it may be out of
// date.
func (c *Client) freshNumbers(ctx context.Context) error {
	if c.hasFreshNumbers() {
		return nil
	}
	c.askNumbers(ctx)
	if _, err := c.Next(ctx); err != nil {
		return err
	}
	return ctx.Err()
}

// askNumbers asks the voters which numbers are used, and how long their logs are.
func (c *Client) askNumbers(ctx context.Context) {
	asked := time.Now()
	c.helloAll()
	within, cancel := context.WithTimeout(ctx, numbersWithin)
	defer cancel()
	_ = c.await(within, func() bool { return c.findNext(asked) })
}

// skip is called when the request number failed has turned out to be unusable, because another
// program has used it or has pushed it out of the window. It moves the next number a random
// distance away from that program's range. Calls that failed together skip only once.
func (c *Client) skip(ctx context.Context, failed juno.RequestID) {
	c.askNumbers(ctx)
	c.mu.Lock()
	defer c.mu.Unlock()
	if failed >= c.skipped {
		c.next += rand.N(submit.RenumberSpread)
		c.skipped = c.next
	}
}

// take takes n numbers, which no other program of the directory gets afterwards.
func (c *Client) take(ctx context.Context, n int) (juno.RequestID, error) {
	return c.takeBy(ctx, n, c.numbers.Take)
}

// takeFar is like take, for an atomic batch that is too long to share the window with other
// commands. Its numbers are not reserved in the directory, and begin far beyond the next unused
// one; see submit.FarAhead.
func (c *Client) takeFar(ctx context.Context, n int) (juno.RequestID, error) {
	// Taking no numbers returns the next unused one, and leaves it free.
	next, err := c.take(ctx, 0)
	if err != nil {
		return 0, err
	}
	first := submit.FarAhead(next)
	c.used(first + juno.RequestID(n))
	return first, nil
}

// takeBy allocates n numbers with the given method of datadir.Reservations, and returns the first.
func (c *Client) takeBy(
	ctx context.Context, n int,
	take func(context.Context, juno.RequestID, int) (juno.RequestID, error),
) (juno.RequestID, error) {
	c.mu.Lock()
	from := c.next
	c.mu.Unlock()
	first, err := take(ctx, from, n)
	if err == nil {
		c.used(first + juno.RequestID(n))
	}
	return first, err
}

// pass makes sure that no number before end is allocated any more. It is for numbers that the
// caller chose.
func (c *Client) pass(ctx context.Context, end juno.RequestID) error {
	c.used(end)
	_, err := c.numbers.Take(ctx, end, 0)
	return err
}

// used records that the numbers before end are in use.
func (c *Client) used(end juno.RequestID) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.next, c.numbered = max(c.next, end), time.Now()
}

// findNext updates c.next and c.head if a quorum of voters has sent an rpc.Info since the given
// time, and reports whether it has. Every acknowledged command is in the log of a correct voter of
// that quorum, so the highest reported number is safe. To keep a Byzantine voter from exhausting
// the numbers, it is capped at requestsAhead beyond the number that f+1 voters confirm. The caller
// holds mu.
func (c *Client) findNext(since time.Time) bool {
	if c.members == nil {
		return false
	}
	var reported []juno.RequestID
	var heads []juno.Head
	for _, l := range c.voters() {
		if l.info != nil && l.info.Epoch == c.epoch() && !l.informed.Before(since) {
			reported, heads = append(reported, l.info.Next), append(heads, l.info.Head)
		}
	}
	if !c.members.Quorum(len(reported)) {
		return false
	}
	slices.Sort(reported)
	// f+1 voters, and so a correct one, report at least the value at this position.
	at := len(reported) - c.members.CorrectMin()
	if head := confirmedHead(heads, c.members.CorrectMin()); head.Index > c.head.Index {
		c.head = head
	}
	honest := reported[at]
	next := max(1, min(reported[len(reported)-1], honest+requestsAhead, submit.NumbersEnd))
	if next > c.next {
		if c.cfg.NumbersSpread > 0 && next < submit.NumbersEnd-c.cfg.NumbersSpread {
			next += rand.N(c.cfg.NumbersSpread)
		}
		c.next = next
	}
	c.numbered = time.Now()
	return true
}

// confirmedHead returns the newest index that at least the given number of heads have reached. Its
// hash is zero unless that many heads are equal. The time is then the latest one that they have
// reached, so that fewer voters cannot choose any of the three.
func confirmedHead(heads []juno.Head, needed int) juno.Head {
	at := len(heads) - needed
	slices.SortFunc(heads, func(a, b juno.Head) int { return cmp.Compare(a.Time, b.Time) })
	confirmed := juno.Head{Time: heads[at].Time}
	slices.SortFunc(heads, func(a, b juno.Head) int { return cmp.Compare(a.Index, b.Index) })
	confirmed.Index = heads[at].Index
	equal := make(map[juno.Head]int)
	for _, h := range heads {
		equal[h]++
		if h.Index == confirmed.Index && equal[h] >= needed {
			return h
		}
	}
	return confirmed
}
