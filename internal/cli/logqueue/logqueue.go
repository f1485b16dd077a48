// Package logqueue keeps a long-running process independent of its standard error. Writes return at
// once; one goroutine copies them out in order. When the queue is full or the destination fails,
// lines are dropped and counted, and the count is logged in their place.
//
// Close flushes the queue. Lines that are queued when the process is killed or panics are lost.
package logqueue

import (
	"bytes"
	"context"
	"io"
	"log/slog"
	"strings"
	"sync"
	"time"
)

const (
	// bytesMax bounds the queue: some thousands of lines.
	bytesMax = 1 << 20
	// flushTimeout is how long Close waits for a destination that accepts nothing.
	flushTimeout = 2 * time.Second
)

// Log is a queue in front of a destination. It is safe for concurrent use.
type Log struct {
	to   io.Writer
	json bool

	mu     sync.Mutex
	items  []item
	size   int // the bytes of the lines in items, and of the line being written
	closed bool

	wake    chan struct{} // items may be waiting
	written chan struct{} // the destination has taken something
	done    chan struct{}
}

// item is a line, with the number of lines that were dropped after it. An item without a line only
// counts dropped lines.
type item struct {
	line    []byte
	dropped int
}

// New starts a queue. With json, every line that leaves it is a JSON object.
func New(to io.Writer, json bool) *Log {
	l := &Log{
		to: to, json: json, wake: make(chan struct{}, 1), written: make(chan struct{}, 1),
		done: make(chan struct{}),
	}
	go l.run()
	return l
}

// Logger returns a structured logger that writes to the queue.
func (l *Log) Logger() *slog.Logger { return l.LoggerFrom(slog.LevelInfo) }

// LoggerFrom is Logger for the events of a level and above.
func (l *Log) LoggerFrom(level slog.Level) *slog.Logger {
	return l.logger(enqueuer{l}, &slog.HandlerOptions{Level: level})
}

func (l *Log) logger(w io.Writer, o *slog.HandlerOptions) *slog.Logger {
	if l.json {
		return slog.New(slog.NewJSONHandler(w, o))
	}
	return slog.New(slog.NewTextHandler(w, o))
}

// Write takes whole lines of plain text, and never blocks or fails. In JSON, the text of each call
// becomes one event: "warning" if it begins with "warning: ", and otherwise "message".
func (l *Log) Write(b []byte) (int, error) {
	if text, warns := strings.CutPrefix(string(b), "warning: "); warns {
		l.print(slog.LevelWarn, "warning", text, b)
	} else {
		l.print(slog.LevelInfo, "message", text, b)
	}
	return len(b), nil
}

// Fail logs the reason why the process ends.
func (l *Log) Fail(text string) { l.print(slog.LevelError, "failed", text, []byte(text+"\n")) }

// print queues a message: as the bytes plain in a text log, and as an event with a level and a text
// in a JSON log.
func (l *Log) print(level slog.Level, event, text string, plain []byte) {
	if !l.json {
		l.put(plain)
		return
	}
	l.Logger().Log(context.Background(), level, strings.TrimSuffix(text, "\n"), "event", event)
}

// enqueuer is the writer for slog's handlers. It queues their lines without formatting them again.
type enqueuer struct{ log *Log }

// Write implements io.Writer.
func (e enqueuer) Write(b []byte) (int, error) {
	e.log.put(b)
	return len(b), nil
}

// put queues a line, or counts it as dropped if the queue is full. It ignores lines after Close.
func (l *Log) put(line []byte) {
	l.mu.Lock()
	defer l.mu.Unlock()
	switch {
	case l.closed:
		return
	case l.size+len(line) <= bytesMax:
		l.items = append(l.items, item{line: bytes.Clone(line)})
		l.size += len(line)
	case len(l.items) == 0:
		l.items = append(l.items, item{dropped: 1})
	default:
		l.items[len(l.items)-1].dropped++
	}
	signal(l.wake)
}

func signal(c chan struct{}) {
	select {
	case c <- struct{}{}:
	default:
	}
}

// take waits for the oldest item, and returns false once the queue is closed and empty.
func (l *Log) take() (item, bool) {
	for {
		l.mu.Lock()
		if len(l.items) > 0 {
			next := l.items[0]
			l.items[0], l.items = item{}, l.items[1:]
			l.mu.Unlock()
			return next, true
		}
		closed := l.closed
		l.mu.Unlock()
		if closed {
			return item{}, false
		}
		<-l.wake
	}
}

// run copies the queued lines to the destination, until the queue is closed and empty.
func (l *Log) run() {
	defer close(l.done)
	dropped := 0
	for {
		next, ok := l.take()
		dropped = l.report(dropped) // the destination has failed, but may work again
		if !ok {
			return
		}
		if len(next.line) > 0 {
			if _, err := l.to.Write(next.line); err != nil {
				dropped++
			}
		}
		l.mu.Lock()
		l.size -= len(next.line)
		l.mu.Unlock()
		if next.dropped > 0 {
			dropped = l.report(dropped + next.dropped)
		}
		signal(l.written)
	}
}

// report logs a count of dropped lines, and returns how many are still to be reported.
func (l *Log) report(dropped int) int {
	if dropped == 0 {
		return 0
	}
	var line bytes.Buffer
	l.logger(&line, nil).Warn("log lines were dropped: standard error was blocked or failed",
		"event", "log_dropped", "lines", dropped)
	if _, err := l.to.Write(line.Bytes()); err != nil {
		return dropped
	}
	return 0
}

// Close writes what is queued. It gives up when the destination takes nothing for two seconds.
func (l *Log) Close() {
	l.mu.Lock()
	l.closed = true
	l.mu.Unlock()
	signal(l.wake)
	for {
		select {
		case <-l.done:
			return
		case <-l.written:
		case <-time.After(flushTimeout):
			return
		}
	}
}
