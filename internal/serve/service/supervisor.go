package service

import (
	"context"
	"net"
	"os"
	"strconv"
	"time"
)

// supervisor is the service manager that has started this process, such as systemd with
// Type=notify. It names a datagram socket in the environment, on which it receives the service's
// state (sd_notify(3)). The zero value means that there is no manager.
type supervisor struct {
	socket string
	// every is the timeout of the manager's watchdog, or 0 if it has none.
	every time.Duration
}

// newSupervisor returns the service manager that the environment names. A watchdog that is meant
// for another process (WATCHDOG_PID) is ignored.
func newSupervisor() *supervisor {
	s := &supervisor{socket: os.Getenv("NOTIFY_SOCKET")}
	micros, err := strconv.ParseInt(os.Getenv("WATCHDOG_USEC"), 10, 64)
	process := os.Getenv("WATCHDOG_PID")
	if err == nil && micros > 0 && (process == "" || process == strconv.Itoa(os.Getpid())) {
		s.every = time.Duration(micros) * time.Microsecond
	}
	return s
}

// Ready tells the service manager, if there is one, that the service has started.
func Ready() { newSupervisor().tell("READY=1") }

// Supervise is Ready for a service with a watchdog. It pings the watchdog as long as alive returns
// nil, until stop is called. stop tells the manager that the service shuts down, which ends the
// watchdog, so that a final archive round may take longer than its timeout.
func Supervise(ctx context.Context, alive func(context.Context) error) (stop func()) {
	s := newSupervisor()
	s.tell("READY=1")
	ctx, cancel := context.WithCancel(ctx)
	go s.keepAlive(ctx, alive)
	return func() {
		cancel()
		s.tell("STOPPING=1")
	}
}

// tell sends a state, such as READY=1. A supervisor that cannot be reached is no reason to stop.
func (s *supervisor) tell(state string) {
	if s.socket == "" {
		return
	}
	conn, err := net.Dial("unixgram", s.socket)
	if err != nil {
		return
	}
	defer conn.Close()
	_, _ = conn.Write([]byte(state))
}

// keepAlive pings the watchdog twice in each of its timeouts, as long as alive returns nil. If
// alive hangs, the pings stop, and the supervisor restarts the process.
func (s *supervisor) keepAlive(ctx context.Context, alive func(context.Context) error) {
	if s.every == 0 {
		return
	}
	tick := time.NewTicker(s.every / 2)
	defer tick.Stop()
	for {
		select {
		case <-tick.C:
			if alive(ctx) == nil {
				s.tell("WATCHDOG=1")
			}
		case <-ctx.Done():
			return
		}
	}
}
