package gateway

import (
	"bytes"
	"context"
	"errors"
	"io"
	"log/slog"
	"net/http"
	"os"
	"strconv"
	"strings"
	"time"

	"juno/internal/access/budget"
)

const (
	// spoolMemoryBytes is how much of a response stays in memory; the rest goes to a file.
	spoolMemoryBytes = 1 << 20
	// spoolBytesMax bounds all spooled responses together, so that readers cannot fill the disk.
	spoolBytesMax int64 = 4 << 30
	// spoolWithin is the time after which the next write makes a spool stream its response. It is
	// half of the time for which nginx waits for a response by default.
	spoolWithin = 30 * time.Second
)

var (
	errSpoolFull = errors.New("too many bytes are spooled")
	errSpoolLate = errors.New("the proxy would stop waiting")
)

// spool holds a response to an HTTP/1.0 request back until it is complete, and sends it with its
// length. HTTP/1.0, which nginx speaks to its upstream servers by default, ends a response of
// unknown length by closing the connection. So a CSV file whose query fails at row 9,001 would look
// like a complete file of 9,000 rows.
//
// A response that cannot be held is streamed. If it fails, package serve resets its connection, or
// under TLS sends an invalid record. A length is better, because a TCP relay in between may turn a
// reset into an orderly close.
type spool struct {
	http.ResponseWriter
	gateway   *Gateway
	ctx       context.Context
	started   time.Time
	status    int
	memory    bytes.Buffer
	file      *os.File // has the bytes that follow those in memory
	size      int64    // of both
	streaming bool     // everything so far is sent, and the rest passes through
}

// serveSpooled serves a request through a spool. After an error the spooled bytes are discarded.
func (g *Gateway) serveSpooled(w http.ResponseWriter, request *http.Request, r *route) error {
	s := &spool{
		ResponseWriter: w, gateway: g, ctx: request.Context(), started: time.Now(),
		status: http.StatusOK,
	}
	defer s.release()
	h := w.Header()
	if err := r.serve(s, request); err != nil {
		return err
	}
	// The handler has released what it built, and only the spool waits for the reader.
	memoryOf(request).response.Set(s.memory.Cap() / budget.ResponseStep * budget.ResponseStep)
	if s.streaming { // the response counts as finished on return, so nothing may stay in a buffer
		if err := s.FlushError(); !errors.Is(err, http.ErrNotSupported) {
			return err
		}
	}
	// HTTP/1.0 has no trailers. The response is complete by now, so they become headers.
	for name, values := range h.Clone() {
		h[strings.TrimPrefix(name, http.TrailerPrefix)] = values
	}
	if s.size > 0 {
		h.Set("Content-Length", strconv.FormatInt(s.size, 10))
	}
	return s.send()
}

// WriteHeader implements http.ResponseWriter.
func (s *spool) WriteHeader(status int) { s.status = status }

// Write implements http.ResponseWriter. A response that cannot be held is streamed, because
// refusing it would also stop every download that succeeds.
func (s *spool) Write(b []byte) (int, error) {
	if !s.streaming {
		err := s.hold(b)
		if err == nil {
			return len(b), nil
		}
		slog.Warn("an HTTP/1.0 response is sent without its length; let the proxy use HTTP/1.1",
			"cause", err)
	}
	if err := s.send(); err != nil {
		return 0, err
	}
	return s.ResponseWriter.Write(b)
}

// FlushError is for http.ResponseController. The only handler that flushes is a feed that follows
// the log, which may never end.
func (s *spool) FlushError() error {
	if err := s.send(); err != nil {
		return err
	}
	return http.NewResponseController(s.ResponseWriter).Flush()
}

// Unwrap is for http.ResponseController.
func (s *spool) Unwrap() http.ResponseWriter { return s.ResponseWriter }

// hold appends bytes to the spool. It fails if the response has taken too long, or if the bytes
// need the file and either all spools together are full or the file cannot be written.
func (s *spool) hold(b []byte) (err error) {
	n := int64(len(b))
	switch {
	case time.Since(s.started) > spoolWithin:
		err = errSpoolLate
	// Bytes for which the budget has no memory go to the file.
	case s.file == nil && s.size+n <= spoolMemoryBytes &&
		budget.ReserveResponse(s.ctx, outputCopies*int(s.size+n)) == nil:
		s.memory.Write(b)
	case s.gateway.spooled.Load()+n > spoolBytesMax:
		err = errSpoolFull
	default:
		err = s.writeFile(b)
	}
	if err == nil {
		s.size += n
		s.gateway.spooled.Add(n)
	}
	return err
}

func (s *spool) writeFile(b []byte) (err error) {
	if s.file == nil {
		if s.file, err = os.CreateTemp("", "juno-response-"); err != nil {
			return err
		}
		_ = os.Remove(s.file.Name()) // so that a killed process leaves nothing
	}
	_, err = s.file.Write(b)
	return err
}

// send writes the header and the bytes that are held, unless it has done so before.
func (s *spool) send() error {
	if s.streaming {
		return nil
	}
	s.streaming = true
	s.ResponseWriter.WriteHeader(s.status)
	// If there is no file, its section is empty, and the nil file is never read.
	held := io.MultiReader(&s.memory, io.NewSectionReader(s.file, 0, s.size-int64(s.memory.Len())))
	_, err := io.CopyN(s.ResponseWriter, held, s.size)
	return err
}

func (s *spool) release() {
	s.gateway.spooled.Add(-s.size)
	if s.file != nil {
		_ = s.file.Close()
		_ = os.Remove(s.file.Name()) // Windows removes no open file
	}
}
