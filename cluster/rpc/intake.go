package rpc

import (
	"runtime"
	"sync"

	"juno"
)

const (
	// smallFrameBytes is what is parsed and hashed at once: that takes less than changing to
	// another goroutine would delay it.
	smallFrameBytes = 16 << 10
	// keyFramesBytesMax bounds what one key has waiting to be parsed: as much as one session may
	// have under way.
	keyFramesBytesMax = sessionBytesMax
)

// intake hands on the frames of clients, those of each key in their order. Whoever brings them also
// brings the votes of peers, which do not wait until megabytes of commands are parsed and hashed.
type intake struct {
	handle func(*frameIn)
	turns  chan struct{} // one for each processor that may be busy with frames

	mu      sync.Mutex
	waiting map[juno.PublicKey]*frameQueue // of keys that have some
}

// frameIn is a frame of a client.
type frameIn struct {
	client juno.PublicKey
	frame  []byte
	reply  func([]byte)
	legacy bool // see ServeLegacy
}

type frameQueue struct {
	frames []*frameIn
	bytes  int
}

// newIntake leaves a half of the processors to the rest of the node.
func newIntake(handle func(*frameIn)) *intake {
	return &intake{
		handle: handle, turns: make(chan struct{}, max(1, runtime.GOMAXPROCS(0)/2)),
		waiting: make(map[juno.PublicKey]*frameQueue),
	}
}

// put takes a frame, and reports whether there is room for it. start runs a function in a goroutine
// of its own.
func (i *intake) put(f *frameIn, start func(func())) bool {
	i.mu.Lock()
	q := i.waiting[f.client]
	switch {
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

// run hands on the frames of a key until there is none.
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
