package cometbft

import (
	"fmt"
	"log/slog"

	"github.com/cometbft/cometbft/libs/log"

	"juno/cluster/statecheck"
)

// logger passes CometBFT's log on. Its informational lines, which come with every block, are logged
// at the level debug.
type logger struct {
	*slog.Logger
	// failed is called when CometBFT logs that it has stopped, which it reports in no other way.
	failed func(error)
}

// failures maps the log messages with which CometBFT stops its consensus, or fails to start it, to
// their meanings.
var failures = map[string]string{
	"CONSENSUS FAILURE!!!": "CometBFT has stopped to vote",

	"State sync failed":                       "CometBFT takes over no state",
	"Failed to bootstrap node with new state": "CometBFT cannot store the state",
	"Failed to store last seen commit":        "CometBFT cannot store the last block",
	"Failed to switch to block sync":          "CometBFT does not go on after the state",
}

// invalidSyncedBlock is the message with which block sync rejects a peer's block. Block sync checks
// the block's signatures before its state hash. So a mismatch of that hash means that this node's
// state is wrong, and not that the peer has sent a bad block.
const invalidSyncedBlock = "Error in validation"

// Info implements log.Logger.
func (l logger) Info(message string, fields ...any) { l.Debug(message, fields...) }

// Error implements log.Logger. It stops the node for the messages in failures and for a wrong
// state. It logs all other messages as warnings.
func (l logger) Error(message string, fields ...any) {
	reason := any("see the log")
	for i := 1; i < len(fields); i += 2 {
		if fields[i-1] == "err" {
			reason = fields[i]
		}
	}
	switch failure, final := failures[message]; {
	case (final || message == invalidSyncedBlock) && isWrongState(reason):
		l.failed(fmt.Errorf("%w: %v", statecheck.ErrDiffers, reason))
	case final:
		l.Logger.Error(message, fields...)
		l.failed(fmt.Errorf("%s: %v", failure, reason))
	default: // such as a peer that restarts, for which nobody should be paged
		l.Warn(message, fields...)
	}
}

// With implements log.Logger.
func (l logger) With(fields ...any) log.Logger {
	return logger{l.Logger.With(fields...), l.failed}
}
