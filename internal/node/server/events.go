package server

import (
	"context"
	"log/slog"

	"juno"
	"juno/internal/node/witness"
)

// Event is the value of the field "event" in a node's log, such as "quorum_lost". The values are
// stable, so that programs can search for them; the messages beside them may change.
// docs/operate/METRICS.md lists the events with their fields.
type Event string

// The events of a node.
const (
	EventStart  Event = "start"  // the program begins to open the directory
	EventReady  Event = "ready"  // the node takes part, and answers clients
	EventStop   Event = "stop"   // a clean end has begun
	EventFailed Event = "failed" // the node has stopped by itself

	EventLeader        Event = "leader" // another term, or another leader
	EventEpoch         Event = "epoch"  // another membership is in force
	EventQuorumLost    Event = "quorum_lost"
	EventQuorumReached Event = "quorum_reached"
	EventHalted        Event = "halted"
	EventResumed       Event = "resumed"
	EventNotVoting     Event = "not_voting" // the node only replicates; the text says why

	EventConnected    Event = "connected"    // to a member, for the first time in this run
	EventDisconnected Event = "disconnected" // from a member
	EventReconnected  Event = "reconnected"  // to a member
	EventUnreachable  Event = "unreachable"  // another reason why a member is not reached
	EventTwice        Event = "twice"        // two processes use the key of a member
	eventReached      Event = "reached"      // by a voter, for the first time in this run
	eventNotReached   Event = "not_reached"  // by a voter that is running

	EventCatchupBegun     Event = "catchup_begun" // many entries are to be executed
	EventCatchupProgress  Event = "catchup_progress"
	EventCatchupDone      Event = "catchup_done"
	EventTransferBegun    Event = "transfer_begun" // the state is fetched from other members
	EventTransferProgress Event = "transfer_progress"
	EventTransferDone     Event = "transfer_done"
	eventTransferFailed   Event = "transfer_failed"

	EventDiskSlow    Event = "disk_slow"    // a write or sync hangs; logged before it ends
	EventDiskAnswers Event = "disk_answers" // it has ended
	EventDiskLow     Event = "disk_low"     // the node will stop if the disk fills up further
	EventDiskEnough  Event = "disk_enough"
	EventDamage      Event = "damage" // to a file of the directory
	EventRepair      Event = "repair"

	EventClock      Event = "clock" // this clock has leapt, or is far from the leader's
	EventEvidence   Event = "evidence"
	EventAlarm      Event = "alarm"
	EventQuarantine Event = "quarantine"
	EventWitness    Event = "witness" // a witness cosigns the log, or says why not
	EventWarning    Event = "warning" // anything else that an operator should know
)

// journal writes the events of a node to its log. The zero value drops them.
type journal struct{ log *slog.Logger }

func (j journal) write(level slog.Level, e Event, text string, fields ...any) {
	if j.log == nil {
		return
	}
	for i := 1; i < len(fields); i += 2 {
		if s, ok := fields[i].(string); ok {
			// The string may come from another node, which is not trusted.
			fields[i] = juno.Clean(s)
		}
	}
	j.log.Log(context.Background(), level, text, append([]any{"event", string(e)}, fields...)...)
}

func (j journal) info(e Event, text string, fields ...any) {
	j.write(slog.LevelInfo, e, text, fields...)
}

// damaged logs the damage or repair of a file. It is called from node.Options.Damage.
func (j journal) damaged(text string, repaired bool) {
	if repaired {
		j.warn(EventRepair, juno.Clean(text))
	} else {
		j.error(EventDamage, juno.Clean(text))
	}
}

// witnessed logs the response of a witness to a request for its cosignature.
func (j journal) witnessed(a witness.Answer) {
	level := slog.LevelInfo
	if a.Err != nil {
		level = slog.LevelWarn
	}
	if a.Alarm() {
		level = slog.LevelError
	}
	j.write(level, EventWitness, a.String(), "witness", a.Witness)
}

func (j journal) warn(e Event, text string, fields ...any) {
	j.write(slog.LevelWarn, e, text, fields...)
}

func (j journal) error(e Event, text string, fields ...any) {
	j.write(slog.LevelError, e, text, fields...)
}
