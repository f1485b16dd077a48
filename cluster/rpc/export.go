package rpc

import "juno"

// Export asks for the entries after After, up to the first commit certificate at or beyond Upto.
// The node waits until it has executed that far. The response is a stream of Chunks that form an
// export file (see package snapshot) which continues after After. If After is 0 and the node lacks
// entry 1, the file begins with a state. A client whose reads are limited to a scope is refused.
//
// Body: After (uvarint), Upto (uvarint).
type Export struct{ After, Upto juno.Index }

func (*Export) requestKind() RequestKind { return KindExport }

func (e *Export) appendTo(b []byte) []byte {
	return juno.AppendUvarint(juno.AppendUvarint(b, uint64(e.After)), uint64(e.Upto))
}

func decodeExport(d *juno.Decoder) *Export {
	e := &Export{After: juno.Index(d.Uvarint()), Upto: juno.Index(d.Uvarint())}
	if d.Err() == nil && e.Upto < max(e.After, 1) {
		d.Fail("export of the entries after %d up to %d", e.After, e.Upto)
	}
	return e
}

// export answers an Export.
func (h *requestHandler) export(e *Export) error {
	w := &chunkWriter{handler: h}
	if err := h.server.cfg.Ledger.ExportAfter(h.ctx, w, e.After, e.Upto); err != nil {
		return err
	}
	return w.Close()
}

// chunkWriter sends bytes as a stream. Every Chunk but the last has StreamFrameBytes.
type chunkWriter struct {
	handler *requestHandler
	place   int    // the number of the next Chunk in the stream
	unsent  []byte // the bytes that are not sent yet
}

// Write implements io.Writer.
func (w *chunkWriter) Write(b []byte) (int, error) {
	w.unsent = append(w.unsent, b...)
	// Keep up to a whole frame back, so that Close has a Chunk to mark as the last.
	for len(w.unsent) > StreamFrameBytes {
		if err := w.send(StreamFrameBytes); err != nil {
			return 0, err
		}
	}
	return len(b), nil
}

// Close sends the last Chunk.
func (w *chunkWriter) Close() error { return w.send(len(w.unsent)) }

// send sends the first n unsent bytes as one Chunk, once the client has granted credit for it. The
// Chunk is the last if no bytes remain.
func (w *chunkWriter) send(n int) error {
	if err := w.handler.await(); err != nil {
		return err
	}
	chunk := &Chunk{Place: w.place, Last: n == len(w.unsent), Data: w.unsent[:n]}
	w.place, w.unsent = w.place+1, w.unsent[n:]
	return w.handler.send(chunk)
}
