package rpc

import (
	"runtime"
	"sync"

	"juno"
)

const (
	// smallFrameBytes is the size up to which a frame is parsed and hashed on the caller's
	// goroutine. That takes less time than handing it to another goroutine.
	smallFrameBytes = 16 << 10
	// keyFramesBytesMax bounds the frames of one key that wait to be parsed. It equals the bytes of
	// commands that one session may have in progress.
	keyFramesBytesMax = sessionBytesMax
)

// intake moves the parsing of large client frames off the transport's executor, and keeps the
// frames of each key in order. The executor also delivers the votes of peers, which must not wait
// while megabytes of commands are parsed and hashed.
type intake struct {
	handle func(*frameIn)
	turns  chan struct{} // a semaphore that limits how many queued frames are parsed at a time

	mu      sync.Mutex
	waiting map[juno.PublicKey]*frameQueue // only keys that have queued frames
}

// frameIn is a frame received from a client, with the function that replies on its connection.
type frameIn struct {
	client juno.PublicKey
	frame  []byte
	reply  func([]byte)
}

// frameQueue holds the frames of one key that wait to be parsed.
type frameQueue struct {
	frames []*frameIn
	bytes  int // the total size, including the frame that is being handled
}

// newIntake returns an intake that parses queued frames on at most half of the CPU cores, or on the
// only one. That leaves the others to the rest of the node.
func newIntake(handle func(*frameIn)) *intake {
	return &intake{
		handle: handle, turns: make(chan struct{}, max(1, runtime.GOMAXPROCS(0)/2)),
		waiting: make(map[juno.PublicKey]*frameQueue),
	}
}

// put handles a frame at once, or queues it. It returns false if the key's queue is full. start
// must run a function in a new goroutine.
func (i *intake) put(f *frameIn, start func(func())) bool {
	i.mu.Lock()
	q := i.waiting[f.client]
	switch {
	// A small frame may skip the queue only if no earlier frame of its key is waiting.
	case q == nil && len(f.frame) <= smallFrameBytes:
		i.mu.Unlock()
		i.handle(f)
		return true
	case q == nil:
		q = &frameQueue{}
		i.waiting[f.client] = q
		start(func() { i.run(f.client, q) })
	case q.bytes+len(f.frame) > keyFramesBytesMax:
		i.mu.Unlock()
		return false
	}
	q.frames = append(q.frames, f)
	q.bytes += len(f.frame)
	i.mu.Unlock()
	return true
}

// run handles the queued frames of a key until the queue is empty.
func (i *intake) run(client juno.PublicKey, q *frameQueue) {
	for {
		i.mu.Lock()
		if len(q.frames) == 0 {
			delete(i.waiting, client)
			i.mu.Unlock()
			return
		}
		f := q.frames[0]
		q.frames = q.frames[1:]
		i.mu.Unlock()
		i.turns <- struct{}{}
		i.handle(f)
		<-i.turns
		i.mu.Lock()
		q.bytes -= len(f.frame)
		i.mu.Unlock()
	}
}
