package cometbft

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"slices"
	"sync"
	"time"

	"juno"
	"juno/internal/sys/transit"
)

// exports transfers exports of the log between members, over Juno's transport. An export is a
// stream of entries with their certificates. A new node cannot request one as a client would,
// because it has no client's key.
//
// The receiver sends the same request again for each chunk, which paces the sender. A lost frame
// ends the stream by a timeout, and fetchHistory then continues with another member.
type exports struct {
	node *Node

	mu      sync.Mutex
	uploads map[juno.NodeID]*upload // the newest of each member
	// stream is the random number of the export that this node is reading, which only its sender
	// knows. The channel chunks receives that export's chunks.
	stream uint64
	chunks chan exportChunk
}

// exportChunk is a part of an export, its end, or the text of an error.
type exportChunk struct {
	status byte
	data   []byte
}

// These are the values of exportChunk.status.
const chunkMore, chunkEnd, chunkFailed = 0, 1, 2

const exportChunkBytes = 256 << 10

// exportChunkWithin is how long either side waits for the other. It includes time for the receiver
// to execute a chunk.
var exportChunkWithin = 20*time.Second + transit.Time(exportChunkBytes, 0)

var errExportSilent = errors.New("the export has timed out")

// ExportAfter implements salvage.Cluster. It asks the member from for an export of the entries
// (after, upto], and writes it to w.
func (e *exports) ExportAfter(
	ctx context.Context, w io.Writer, from juno.NodeID, after, upto juno.Index,
) error {
	stream, chunks := rand.Uint64(), make(chan exportChunk, 1)
	e.mu.Lock()
	e.stream, e.chunks = stream, chunks
	e.mu.Unlock()
	request := juno.AppendU64(nil, stream)
	request = juno.AppendU64(juno.AppendU64(request, uint64(after)), uint64(upto))
	for {
		e.node.notary.sendBulk(from, frameExport, request)
		select {
		case c := <-chunks:
			if c.status == chunkFailed {
				return fmt.Errorf("%s: %.200q", from, c.data)
			}
			if _, err := w.Write(c.data); err != nil || c.status == chunkEnd {
				return err
			}
		case <-time.After(exportChunkWithin):
			return fmt.Errorf("%s: %w", from, errExportSilent)
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

// receive handles a frameChunk. It does not block: a chunk of another stream, or one that arrives
// while the previous one is still unread, is dropped.
func (e *exports) receive(d *juno.Decoder) {
	stream, c := d.U64(), exportChunk{d.U8(), d.Bytes(exportChunkBytes)}
	e.mu.Lock()
	defer e.mu.Unlock()
	if d.Done() == nil && stream == e.stream && len(e.chunks) < cap(e.chunks) {
		e.chunks <- c
	}
}

// serve handles a frameExport, without blocking. A request with a new stream number starts an
// upload, and cancels the member's previous one. A repeated request releases the next chunk.
func (e *exports) serve(to juno.NodeID, d *juno.Decoder) {
	stream, after, upto := d.U64(), juno.Index(d.U64()), juno.Index(d.U64())
	if d.Done() != nil || upto < max(after, 1) {
		return
	}
	e.mu.Lock()
	defer e.mu.Unlock()
	if u := e.uploads[to]; u != nil && u.stream == stream {
		if len(u.next) == 0 {
			u.next <- struct{}{}
		}
		return
	} else if u != nil {
		u.cancel()
	}
	u := &upload{notary: e.node.notary, to: to, stream: stream, next: make(chan struct{}, 1)}
	u.ctx, u.cancel = context.WithCancel(e.node.life)
	e.uploads[to] = u
	e.node.running.Go(func() {
		defer u.cancel()
		w := bufio.NewWriterSize(u, exportChunkBytes)
		err := errors.Join(e.node.options.ExportAfter(u.ctx, w, after, upto), w.Flush())
		if err != nil {
			u.send(chunkFailed, []byte(err.Error()))
			return
		}
		u.send(chunkEnd, nil)
	})
}

// upload is an export on its way to a member.
type upload struct {
	notary *notary
	to     juno.NodeID
	stream uint64
	next   chan struct{} // the member has asked for the next chunk
	ctx    context.Context
	cancel context.CancelFunc
}

// Write implements io.Writer.
func (u *upload) Write(b []byte) (int, error) {
	for data := range slices.Chunk(b, exportChunkBytes) {
		u.send(chunkMore, data)
		select {
		case <-u.next:
		case <-time.After(exportChunkWithin):
			return 0, errExportSilent
		case <-u.ctx.Done():
			return 0, u.ctx.Err()
		}
	}
	return len(b), nil
}

func (u *upload) send(status byte, data []byte) {
	header := append(juno.AppendU64(nil, u.stream), status)
	u.notary.sendBulk(u.to, frameChunk, juno.AppendBytes(header, data))
}
