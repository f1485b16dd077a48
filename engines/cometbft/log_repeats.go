package cometbft

import (
	"context"
	"log/slog"
	"sync"
	"time"
)

const (
	// repeatEvery is how often one message about peers is logged. A node that the others do not
	// admit dials them every second, and both sides would log each attempt.
	repeatEvery = time.Minute
	// messagesKept bounds the memory, because some messages of CometBFT contain a peer's data.
	messagesKept = 256
)

// repeatFilter is a handler that drops a message which was logged less than repeatEvery ago. The
// next line with that message has the number of dropped ones in the field "repeated". Errors and
// debug messages are never dropped.
type repeatFilter struct {
	slog.Handler
	recent *recentMessages // shared with the handlers that WithAttrs and WithGroup return
}

type recentMessages struct {
	mu  sync.Mutex
	all map[string]recentMessage
}

type recentMessage struct {
	logged  time.Time
	dropped int
}

// withoutRepeats returns a log that filters its records through a repeatFilter.
func withoutRepeats(log *slog.Logger) *slog.Logger {
	return slog.New(repeatFilter{log.Handler(), &recentMessages{all: map[string]recentMessage{}}})
}

// Handle implements slog.Handler.
func (f repeatFilter) Handle(ctx context.Context, r slog.Record) error {
	// An error stops the node, and whoever debugs wants every line.
	if r.Level >= slog.LevelError || r.Level < slog.LevelInfo {
		return f.Handler.Handle(ctx, r)
	}
	dropped, due := f.recent.note(r.Message, r.Time)
	if !due {
		return nil
	}
	if dropped > 0 {
		r = r.Clone()
		r.AddAttrs(slog.Int("repeated", dropped))
	}
	return f.Handler.Handle(ctx, r)
}

// WithAttrs implements slog.Handler.
func (f repeatFilter) WithAttrs(attrs []slog.Attr) slog.Handler {
	return repeatFilter{f.Handler.WithAttrs(attrs), f.recent}
}

// WithGroup implements slog.Handler.
func (f repeatFilter) WithGroup(name string) slog.Handler {
	return repeatFilter{f.Handler.WithGroup(name), f.recent}
}

// note reports whether a message is to be logged, and how often it was dropped since the last time.
func (m *recentMessages) note(message string, now time.Time) (dropped int, due bool) {
	m.mu.Lock()
	defer m.mu.Unlock()
	last, known := m.all[message]
	if known && now.Sub(last.logged) < repeatEvery {
		m.all[message] = recentMessage{last.logged, last.dropped + 1}
		return 0, false
	}
	if len(m.all) >= messagesKept {
		clear(m.all)
	}
	m.all[message] = recentMessage{logged: now}
	return last.dropped, true
}
