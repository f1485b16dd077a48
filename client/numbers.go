package client

import (
	"cmp"
	"context"
	"math/rand/v2"
	"slices"
	"time"

	"juno"
	"juno/internal/command/submit"
)

// A number stands for one command of a client. Programs of one directory take their numbers from
// one file there (datadir.Reservations). Those that know nothing of each other may pick the same
// one: the commands differ in their tags (package calltag), so the ledger refuses the later one,
// which gets a new number. To make that rare, numbers are drawn apart from those that others may be
// about to use, and asked for anew where others may have used them meanwhile.

const (
	// NumbersSpread is how far beyond the used numbers a program begins, at most, at random.
	NumbersSpread = submit.NumbersSpread
	// numbersIdle is how long a program may send nothing before it asks again which numbers are
	// used.
	numbersIdle = time.Second
	// numbersWithin bounds that: whoever cannot be asked cannot take a command either.
	numbersWithin = 2 * time.Second
)

// hasFreshNumbers reports whether the next number is known without asking the nodes.
func (c *Client) hasFreshNumbers() bool {
	now := time.Now()
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.callerCounts || c.next != 0 && now.Sub(c.numbered) <= numbersIdle ||
		c.next == 0 && c.findNext(now.Add(-numbersIdle))
}

// numbersFromHellos is hasFreshNumbers, but also accepts what the periodic hellos have told. That
// suits a single command or atomic batch, which is renumbered after a collision. Several commands
// could change their order by that, and a reserved number cannot be replaced.
func (c *Client) numbersFromHellos() bool {
	if c.hasFreshNumbers() {
		return true
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.findNext(time.Now().Add(-helloFresh))
}

// freshNumbers sees to it that the next number is one that nobody has used.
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

// skip leaves the numbers of another program, which has used the one that failed or made it too
// old. Calls that failed together skip once.
func (c *Client) skip(ctx context.Context, failed juno.RequestID) {
	c.askNumbers(ctx)
	c.mu.Lock()
	defer c.mu.Unlock()
	if failed >= c.skipped {
		c.next += rand.N(submit.RenumberSpread)
		c.skipped = c.next
	}
}

// take takes n numbers, which no other program of the directory gets.
func (c *Client) take(ctx context.Context, n int) (juno.RequestID, error) {
	return c.takeBy(ctx, n, c.numbers.Take)
}

// takeFar is take for a long batch: see submit.FarAhead.
func (c *Client) takeFar(ctx context.Context, n int) (juno.RequestID, error) {
	c.mu.Lock()
	counted := c.callerCounts
	c.mu.Unlock()
	if counted {
		return c.take(ctx, n)
	}
	next, err := c.take(ctx, 0)
	if err != nil {
		return 0, err
	}
	first := submit.FarAhead(next)
	c.used(first + juno.RequestID(n))
	return first, nil
}

// takeBy is take by one of the methods of the Reservations.
func (c *Client) takeBy(
	ctx context.Context, n int,
	take func(context.Context, juno.RequestID, int) (juno.RequestID, error),
) (juno.RequestID, error) {
	c.mu.Lock()
	from := c.next
	if c.callerCounts {
		c.next += juno.RequestID(n)
		c.mu.Unlock()
		_, err := take(ctx, from+juno.RequestID(n), 0) // keeps other programs away from them
		return from, err
	}
	c.mu.Unlock()
	first, err := take(ctx, from, n)
	if err == nil {
		c.used(first + juno.RequestID(n))
	}
	return first, err
}

// pass sees to it that numbers before end, which somebody chose, are not taken any more.
func (c *Client) pass(ctx context.Context, end juno.RequestID) error {
	c.used(end)
	_, err := c.numbers.Take(ctx, end, 0)
	return err
}

func (c *Client) used(end juno.RequestID) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.next, c.numbered = max(c.next, end), time.Now()
}

// findNext sets the next number if a quorum of voters has told theirs since then. Of a quorum at
// least one correct voter has every acknowledged command in its log, so the highest is safe; and no
// voter alone can push it far. The caller holds mu.
func (c *Client) findNext(since time.Time) bool {
	if c.members == nil {
		return false
	}
	var told []juno.RequestID
	var heads []juno.Head
	for _, l := range c.voters() {
		if l.info != nil && l.info.Epoch == c.epoch() && !l.informed.Before(since) {
			told, heads = append(told, l.info.Next), append(heads, l.info.Head)
		}
	}
	if !c.members.Quorum(len(told)) {
		return false
	}
	slices.Sort(told)
	slices.SortFunc(heads, func(a, b juno.Head) int { return cmp.Compare(a.Index, b.Index) })
	at := len(told) - c.members.CorrectMin() // a correct voter has at least what is there
	if heads[at].Index > c.head.Index {
		c.head = heads[at]
	}
	honest := told[at]
	next := max(1, min(told[len(told)-1], honest+requestsAhead, submit.NumbersEnd))
	if next > c.next && !c.callerCounts {
		if c.cfg.NumbersSpread > 0 && next < submit.NumbersEnd-c.cfg.NumbersSpread {
			next += rand.N(c.cfg.NumbersSpread)
		}
		c.next = next
	}
	c.numbered = time.Now()
	return true
}
