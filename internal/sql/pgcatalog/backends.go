package pgcatalog

import (
	"context"
	"math"
	"time"

	"juno/internal/sql/types"
)

// Backends are the sessions that a statement may see and end, by their process ids.
type Backends interface {
	// Blockers returns the sessions that a session waits for. The id 0 stands for those that the
	// statement may not see.
	Blockers(process int32) []int32
	// Cancel ends the statement of a session, and reports whether there is such a session.
	Cancel(process int32) bool
	// Terminate begins to end a session, and returns a channel that is closed when it has ended. It
	// returns nil if there is no such session.
	Terminate(process int32) <-chan struct{}
}

func backendFunctions() (l list) {
	l.reads("pg_blocking_pids(int4) _int4", "the sessions whose locks a session waits for",
		types.Volatile, func(s *Session, _ *types.Call, a []value) (value, error) {
			var all []value
			for _, process := range s.Backends.Blockers(int32(a[0].Int)) {
				all = append(all, types.Int(int64(process)))
			}
			return types.ArrayOf(types.Int4, all...), nil
		})
	l.reads("pg_cancel_backend(int4) bool", "cancels the statement of a session", withEffects,
		func(s *Session, _ *types.Call, a []value) (value, error) {
			return types.Boolean(s.Backends.Cancel(int32(a[0].Int))), nil
		})
	l.reads("pg_terminate_backend(int4 int8?) bool",
		"ends a session, and waits up to some milliseconds for that", withEffects, terminate)
	return l
}

// terminate implements pg_terminate_backend(pid [, timeout]). With a positive timeout in
// milliseconds, it waits for the session to end, and returns false if that takes longer.
func terminate(s *Session, _ *types.Call, a []value) (value, error) {
	var millis int64
	if len(a) > 1 {
		millis = min(a[1].Int, math.MaxInt32)
	}
	if millis < 0 {
		return null, types.Errorf("22003", `"timeout" must not be negative`)
	}
	ended := s.Backends.Terminate(int32(a[0].Int))
	if ended == nil || millis == 0 {
		return types.Boolean(ended != nil), nil
	}
	select {
	case <-ended:
		return types.Boolean(true), nil
	case <-time.After(time.Duration(millis) * time.Millisecond):
		return types.Boolean(false), nil
	case <-s.ctx.Done():
		return null, context.Cause(s.ctx)
	}
}
