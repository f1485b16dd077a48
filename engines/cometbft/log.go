package cometbft

import (
	"fmt"
	"log/slog"

	"github.com/cometbft/cometbft/libs/log"
)

// logger hands on what CometBFT has to say. Its news of every block are for those who debug.
type logger struct {
	*slog.Logger
	// failed is told why CometBFT does not go on. It says so nowhere else.
	failed func(error)
}

// failures are what CometBFT says when it ends its part in the consensus, or does not begin it, and
// what that means.
var failures = map[string]string{
	"CONSENSUS FAILURE!!!": "CometBFT has stopped to vote",

	"State sync failed":                       "CometBFT takes over no state",
	"Failed to bootstrap node with new state": "CometBFT cannot store the state",
	"Failed to store last seen commit":        "CometBFT cannot store the last block",
	"Failed to switch to block sync":          "CometBFT does not go on after the state",
}

// Info implements log.Logger.
func (l logger) Info(message string, fields ...any) { l.Debug(message, fields...) }

// Error implements log.Logger.
func (l logger) Error(message string, fields ...any) {
	failure, final := failures[message]
	if !final { // such as a peer that restarts, for which nobody should be paged
		l.Warn(message, fields...)
		return
	}
	l.Logger.Error(message, fields...)
	reason := any("see the log")
	for i := 1; i < len(fields); i += 2 {
		if fields[i-1] == "err" {
			reason = fields[i]
		}
	}
	l.failed(fmt.Errorf("%s: %v", failure, reason))
}

// With implements log.Logger.
func (l logger) With(fields ...any) log.Logger {
	return logger{l.Logger.With(fields...), l.failed}
}
