package wire

import "sync"

// Lane is the priority of a frame. Lower lanes go first.
type Lane uint8

// The lanes. Votes and evidence have a connection of their own, entries and commands another;
// each connection empties its lower lane first.
const (
	LaneVotes    Lane = iota // short, and soon obsolete, so a full lane drops its oldest frames
	LaneEvidence             // evidence, and the short messages that have no other lane
	LaneEntries              // appends, sync replies and pieces of a state
	LaneCommands             // commands for the leader
	LaneCount                // number of lanes
)

var laneNames = [LaneCount]string{"votes", "evidence", "entries", "commands"}

// String returns the lane's name.
func (l Lane) String() string {
	if l < LaneCount {
		return laneNames[l]
	}
	return "no lane"
}

// Queue is a FIFO of frames.
type Queue struct {
	frames [][]byte // frames[head:] are queued
	head   int
	Bytes  int // the total size of the queued frames
}

// Len returns how many frames are queued.
func (q *Queue) Len() int { return len(q.frames) - q.head }

// Push adds a frame at the end.
func (q *Queue) Push(frame []byte) {
	q.frames = append(q.frames, frame)
	q.Bytes += len(frame)
}

// Pop removes the first frame of a queue that is not empty.
func (q *Queue) Pop() []byte {
	frame := q.frames[q.head]
	q.frames[q.head] = nil
	q.head++
	q.Bytes -= len(frame)
	switch {
	// The queue is empty. Reuse its array, unless a burst has made that large.
	case q.head == len(q.frames):
		q.frames, q.head = q.frames[:0], 0
		if cap(q.frames) > queueKeptMax {
			q.frames = nil
		}
	case q.head >= queueKeptMax && q.head > len(q.frames)/2:
		// Without this a queue that never runs empty would grow without bound.
		n := copy(q.frames, q.frames[q.head:])
		clear(q.frames[n:])
		q.frames, q.head = q.frames[:n], 0
	}
	return frame
}

// queueKeptMax is the capacity that an empty queue keeps, in frames: 24 KiB of slice headers.
const queueKeptMax = 1024

// Outbox holds the queued frames of one connection. Any goroutine pushes, its connection pops.
type Outbox struct {
	mu        sync.Mutex
	lanes     [LaneCount]Queue
	BytesMax  [LaneCount]int
	connected bool   // the connection is up
	scheduled bool   // the transport has been asked to send the queued frames
	dropped   uint64 // frames that were refused, dropped or lost
}

// fits reports whether a lane has space for a frame of n bytes. An empty lane accepts a frame of
// any size.
func (o *Outbox) fits(lane Lane, n int) bool {
	bytesMax := o.BytesMax[lane]
	if !o.connected {
		bytesMax = min(bytesMax, disconnectedBytesMax)
	}
	q := &o.lanes[lane]
	return q.Len() == 0 || (q.Bytes+n <= bytesMax && q.Len() < laneFramesMax)
}

// Push queues a frame, and reports whether the lane accepted it. If mustSchedule is true, the
// caller must call Outbound.Schedule.
func (o *Outbox) Push(lane Lane, frame []byte) (accepted, mustSchedule bool) {
	o.mu.Lock()
	defer o.mu.Unlock()
	for !o.fits(lane, len(frame)) {
		o.dropped++
		if lane != LaneVotes {
			return false, false
		}
		o.lanes[lane].Pop()
	}
	o.lanes[lane].Push(frame)
	mustSchedule = o.connected && !o.scheduled
	o.scheduled = o.scheduled || mustSchedule
	return true, mustSchedule
}

// Pop removes the first frame of the lowest lane that has one. If there is none, the transport
// stops sending, so the next Push on a connected outbox returns mustSchedule again.
func (o *Outbox) Pop() (frame []byte, ok bool) {
	o.mu.Lock()
	defer o.mu.Unlock()
	for i := range o.lanes {
		if o.lanes[i].Len() > 0 {
			return o.lanes[i].Pop(), true
		}
	}
	o.scheduled = false
	return nil, false
}

// SetConnected records that the connection is up, so that the lanes may hold BytesMax instead of
// disconnectedBytesMax. mustSchedule is as in Push.
func (o *Outbox) SetConnected() (mustSchedule bool) {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.connected = true
	for i := range o.lanes {
		mustSchedule = mustSchedule || o.lanes[i].Len() > 0
	}
	mustSchedule = mustSchedule && !o.scheduled
	o.scheduled = o.scheduled || mustSchedule
	return mustSchedule
}

// SetDisconnected drops the frames that were queued for a connection that broke. They would be
// obsolete by the time the next connection is up, and the protocol above repeats the frames that it
// needs.
func (o *Outbox) SetDisconnected() {
	o.mu.Lock()
	defer o.mu.Unlock()
	if !o.connected {
		return
	}
	o.connected, o.scheduled = false, false
	for i := range o.lanes {
		o.dropped += uint64(o.lanes[i].Len())
		o.lanes[i] = Queue{}
	}
}

// AddCounts adds the queued frames and bytes of each lane to the arrays, and returns the number of
// dropped frames.
func (o *Outbox) AddCounts(frames, bytes *[LaneCount]int) (dropped uint64) {
	o.mu.Lock()
	defer o.mu.Unlock()
	for i := range o.lanes {
		frames[i] += o.lanes[i].Len()
		bytes[i] += o.lanes[i].Bytes
	}
	return o.dropped
}
