// Package verdict interprets a verdict: a node's explanation of why it has not accepted a
// submission, which is a signed command or batch. The client of a cluster and the client of a
// node's socket both use it.
//
// A client may send a submission to several nodes, or several times, and a verdict is about one of
// those copies. For example, "halted" says that this node has rejected its copy and has shared it
// with nobody. A client that has sent several copies must combine their verdicts.
package verdict

import (
	"errors"
	"fmt"
	"strings"

	"juno"
	"juno/cluster/rpc"
	"juno/internal/query"
)

// Code returns what a verdict means. A node reports a request number as reused even while the other
// command with that number is only in its queue, and only its text says so. The leader may still
// commit the caller's command, so Code returns rpc.CodeBusy then.
func Code(v *rpc.Verdict) rpc.Code {
	if v.Code == rpc.CodeReused && query.IsQueued(v.Text) {
		return rpc.CodeBusy
	}
	return v.Code
}

// Error returns the error of a submission whose only copy has got a verdict.
func Error(v *rpc.Verdict) error {
	return &rpc.Error{Code: v.Code, Text: v.Text, Offset: -1}
}

// Refusal returns the error of a submission that enough nodes have rejected with the same verdict
// for the rejection to be final.
func Refusal(v *rpc.Verdict) error {
	err, kind := Error(v), juno.ErrRefused
	switch v.Code {
	case rpc.CodeReused:
		kind = juno.ErrReused
	case rpc.CodeTooOld:
		return err // the error is complete as it is
	}
	if errors.Is(err, kind) && strings.HasPrefix(v.Text, kind.Error()) {
		return err // do not repeat the prefix
	}
	return fmt.Errorf("%w: %w", kind, err)
}
