// Package socket carries the frames of package rpc between the process that holds a ledger's
// directory and other programs, over a Unix socket in that directory.
//
// Each frame has its length before it, in 4 bytes, big-endian. A client's first frame is its public
// key. It needs no proof: only the owner of the directory's files can open the socket, and every
// command is signed.
package socket

import (
	"bufio"
	"encoding/binary"
	"fmt"
	"io"
	"net"
	"sync"

	"juno/cluster/rpc"
)

// Name is the socket's file name in its directory.
const Name = "socket"

// queueBytesMax bounds the bytes that wait to be written to one connection. The responses to the
// largest atomic batch fit within it, unless its results are long.
const queueBytesMax = 64 << 20

// queue holds frames, so that a sender never waits for the other process.
type queue struct {
	ready chan struct{} // wakes the writer after a put; its capacity is 1

	mu     sync.Mutex
	frames net.Buffers // the length prefix and the content of each frame
	bytes  int         // the size of the frames, without their prefixes
}

func newQueue() *queue { return &queue{ready: make(chan struct{}, 1)} }

// put queues a frame, and reports false if it is too large or the queue is full. The frame is then
// dropped.
func (q *queue) put(frame []byte) bool {
	q.mu.Lock()
	defer q.mu.Unlock()
	if len(frame) > rpc.FrameBytesMax || q.bytes+len(frame) > queueBytesMax {
		return false
	}
	q.frames, q.bytes = append(q.frames, lengthOf(frame), frame), q.bytes+len(frame)
	select {
	case q.ready <- struct{}{}:
	default:
	}
	return true
}

func (q *queue) take() net.Buffers {
	q.mu.Lock()
	defer q.mu.Unlock()
	frames := q.frames
	q.frames, q.bytes = nil, 0
	return frames
}

func lengthOf(frame []byte) []byte { return binary.BigEndian.AppendUint32(nil, uint32(len(frame))) }

// exchange writes the frames of out to c, and calls receive with each frame that it reads, until
// reading fails. It then closes c, and returns the error of the read.
func exchange(c net.Conn, out *queue, receive func([]byte)) error {
	ended := make(chan struct{})
	var writing sync.WaitGroup
	writing.Go(func() {
		for {
			select {
			case <-out.ready:
			case <-ended:
				return
			}
			frames := out.take()
			if _, err := frames.WriteTo(c); err != nil {
				// The connection is not closed here. The reader still receives the frames that have
				// arrived, and then fails too.
				return
			}
		}
	})
	defer writing.Wait()
	defer c.Close()
	defer close(ended)
	for r := bufio.NewReader(c); ; {
		frame, err := readFrame(r)
		if err != nil {
			return err
		}
		receive(frame)
	}
}

func readFrame(r io.Reader) ([]byte, error) {
	var length [4]byte
	if _, err := io.ReadFull(r, length[:]); err != nil {
		return nil, err
	}
	n := binary.BigEndian.Uint32(length[:])
	if n > rpc.FrameBytesMax {
		return nil, fmt.Errorf("a frame of %d bytes, at most %d", n, rpc.FrameBytesMax)
	}
	frame := make([]byte, n)
	_, err := io.ReadFull(r, frame)
	return frame, err
}
