package client

import (
	"context"
	"errors"
	"fmt"
	"time"

	"juno"
	"juno/datadir"
	"juno/internal/write/submit"
)

const (
	// keyPoll is how often a server looks at its key file and its connections.
	keyPoll = 200 * time.Millisecond
	// keySilence is how long the nodes may leave a request unanswered before the client checks its
	// key. Nodes ignore a key that has ended, and report that only to a new connection.
	keySilence = time.Second
	// keyGrace is how long the commands under way wait for a successor of a key that has ended: an
	// operator may be copying it from another machine.
	keyGrace = 10 * time.Second
)

// credential is a key with the means to connect under it.
type credential struct {
	key  juno.PrivateKey
	id   juno.KeyID
	dial dialFunc
}

func newCredential(key juno.PrivateKey, dial dialFunc) *credential {
	return &credential{key, key.Public().ID(), dial}
}

// keySource is where Connect has found the key, such as keys/bank.key in the directory town.
type keySource struct {
	dir    *datadir.Directory
	name   string
	dialer func(juno.PrivateKey) dialFunc
}

// FollowKey makes a client from Connect switch to the new key when a rotation puts one into
// its directory. It is only for Juno's own servers, because reading a key may ask for a passphrase.
func (c *Client) FollowKey() {
	if c.source.name != "" && !c.following.Swap(true) {
		go c.followKey() // Close does not wait for a passphrase
	}
}

// SigningKey returns the key that signs, and an error if the nodes refuse it.
func (c *Client) SigningKey() (juno.PrivateKey, error) {
	return c.credential.Load().key, c.keyProblem()
}

// keyProblem returns an error if the key has ended and no replacement has been found.
func (c *Client) keyProblem() error {
	if problem := c.keyEnded.Load(); problem != nil {
		return *problem
	}
	return nil
}

// followKey polls for signs that the key was rotated or has ended, and then calls renewKey.
func (c *Client) followKey() {
	for pause := keyPoll; ; {
		select {
		case <-time.After(pause):
		case <-c.stop.Done():
			return
		}
		pause = keyPoll
		if (c.fileChanged() || c.unanswering() || c.keyProblem() != nil) && !c.renewKey() {
			pause = keySilence
		}
	}
}

// fileChanged reports whether the directory has another key for the client than the one in use.
func (c *Client) fileChanged() bool {
	public, err := c.source.dir.ClientPublic(c.source.name)
	return err == nil && public.ID() != c.KeyID()
}

// unanswering reports whether a quorum of voters refuses the key, or is connected and silent.
func (c *Client) unanswering() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	// A working node answers a hello every helloEvery. While a command is overdue, a shorter
	// silence is enough.
	limit, count := helloEvery+keySilence, 0
	if len(c.units) > 0 && time.Since(c.units[0].sent) > keySilence {
		limit = keySilence
	}
	for _, l := range c.voters() {
		if errors.Is(l.problem, ErrNotAdmitted) || l.up && time.Since(l.heard) > limit {
			count++
		}
	}
	return c.members.Quorum(count)
}

// renewKey changes to another key of the directory if the voters know it as this client's, and
// reports whether it has. Otherwise it notes whether they refuse the present one.
func (c *Client) renewKey() bool {
	s, present := &c.source, c.credential.Load()
	var unreadable error
	// try reads a key from the directory, and switches to it if it is another key and is admitted.
	try := func(read func(string) (juno.PrivateKey, error)) bool {
		key, err := read(s.name)
		if err != nil && !errors.Is(err, datadir.ErrNoKey) {
			unreadable = err
		}
		return err == nil && key.Public().ID() != present.id && c.tryKey(key)
	}
	if c.fileChanged() && try(s.dir.ClientKey) {
		return true
	}
	switch admitted, refused := c.probe(present); {
	case admitted:
		c.keyEnded.Store(nil)
	case !refused: // neither is known; the next poll tries again
	// The present key is refused. Try the next key, and then the file of the present one again,
	// because the next key may just have been renamed to it.
	case try(s.dir.NextKey), c.fileChanged() && try(s.dir.ClientKey):
		return true
	default:
		c.endKey(errors.Join(submit.EndedKeyError{ID: present.id, Name: s.name}, unreadable))
	}
	return false
}

// tryKey changes to a key if the voters know it as this client's, and reports whether they do.
func (c *Client) tryKey(key juno.PrivateKey) bool {
	next := newCredential(key, c.source.dialer(key))
	admitted, _ := c.probe(next)
	if admitted {
		c.useCredential(next)
	}
	return admitted
}

// replaceRefused looks in the directory for a valid key in the place of the refused key id, and
// reports whether the client now uses another key. It does nothing unless the client follows
// rotations. Await calls it at a server's start, because followKey may come too late for that.
func (c *Client) replaceRefused(id juno.KeyID) bool {
	if !c.following.Load() {
		return false
	}
	// The next key comes first, because it may be renamed to the other file at any moment.
	s := &c.source
	for _, read := range []func(string) (juno.PrivateKey, error){s.dir.NextKey, s.dir.ClientKey} {
		if key, err := read(s.name); err == nil && key.Public().ID() != id && c.tryKey(key) {
			break
		}
	}
	return c.KeyID() != id
}

// probe makes a separate connection with a key. admitted means that f+1 voters name this client as
// the key's owner. refused means that a quorum refuses the key; fewer voters may merely not have
// its enrolment in their logs yet.
func (c *Client) probe(k *credential) (admitted, refused bool) {
	ctx, cancel := context.WithTimeout(c.stop, 2*refusedWithin)
	defer cancel()
	p, err := openClient(ctx, clientConfig{
		Cluster: c.cfg.Cluster, Genesis: c.cfg.Genesis, Epochs: c.Epochs(0), Nodes: c.cfg.Nodes,
		Key: k.key, Dial: k.dial,
	})
	if err != nil {
		return false, false
	}
	defer p.Close()
	_ = p.await(ctx, func() bool { // after an error, both results stay false
		names, refusals := 0, 0
		for _, l := range p.voters() {
			if l.info != nil && l.info.Client == c.source.name {
				names++
			} else if errors.Is(l.problem, ErrNotAdmitted) {
				refusals++
			}
		}
		admitted, refused = p.members.Correct(names), p.members.Quorum(refusals)
		return admitted || refused
	})
	return admitted, refused
}

// useCredential reconnects under another key. The commands under way end as unknown, and Submit and
// SubmitAt sign theirs again. So a verdict on an old signature cannot be taken for a verdict on the
// new one.
func (c *Client) useCredential(k *credential) {
	c.mu.Lock()
	if c.closed || c.KeyID() == k.id {
		c.mu.Unlock()
		return
	}
	old := c.links
	c.credential.Store(k)
	c.keyEnded.Store(nil)
	c.abandon(juno.ErrUnknown)
	c.links, c.queue = make(map[juno.NodeID]*link), nil
	for _, l := range old {
		l.gone, l.problem = true, ErrNotAdmitted
		c.loseCalls(l)
	}
	c.relink()
	c.announce()
	c.mu.Unlock()
	c.helloAll()
	for _, l := range old {
		l.conn.Close()
	}
}

// endKey records that the key has ended without a replacement, and makes the calls under way fail,
// because no node will answer them. Calls of Submit and SubmitAt that have sent commands then wait
// in awaitSuccessor.
func (c *Client) endKey(problem error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.keyEnded.Swap(&problem) == nil {
		c.keyEndedAt = time.Now()
	}
	c.abandon(fmt.Errorf("%w: %s", juno.ErrUnknown, problem.Error()))
	for _, l := range c.links {
		c.loseCalls(l)
	}
	c.announce()
}

// keyAfter returns the key that signs now, for submit.Rekeying. refused says that the nodes have
// refused a command. That may be the first sign of a rotation, so keyAfter then waits for the
// switch if the directory shows a rotation.
func (c *Client) keyAfter(ctx context.Context, refused bool) juno.PublicKey {
	if before := c.credential.Load(); refused && c.following.Load() {
		// none is nil if the directory has a next key, that is, if a rotation has begun.
		_, none := c.source.dir.NextPublic(c.source.name)
		if none == nil || c.fileChanged() {
			ctx, cancel := context.WithTimeout(ctx, refusedWithin)
			defer cancel()
			_ = c.await(ctx, func() bool { return c.credential.Load() != before })
		}
	}
	c.awaitSuccessor(ctx)
	return c.credential.Load().key.Public()
}

// awaitSuccessor waits while the key has ended less than keyGrace ago. Only a valid key can find
// out what became of the commands that were under way.
func (c *Client) awaitSuccessor(ctx context.Context) {
	for c.keyProblem() != nil {
		c.mu.Lock()
		ended, changed, left := c.keyProblem() != nil, c.changed, keyGrace-time.Since(c.keyEndedAt)
		c.mu.Unlock()
		if !ended || left <= 0 {
			return
		}
		select {
		case <-changed:
		case <-time.After(left):
		case <-ctx.Done():
			return
		case <-c.stop.Done():
			return
		}
	}
}
