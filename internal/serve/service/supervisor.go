package service

import (
	"context"
	"net"
	"os"
	"strconv"
	"time"
)

// supervisor is the service manager that has started this process, as systemd does with
// Type=notify: it names a datagram socket in the environment, and is told there how the service is
// (sd_notify(3)). The zero value is none.
type supervisor struct {
	socket string
	// every is how often it wants to hear that the service is alive; 0: never.
	every time.Duration
}

// newSupervisor reads the environment.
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

// keepAlive tells the supervisor that the service is alive, twice as often as it wants to hear
// that, as long as alive returns nil. Where that hangs, the supervisor ends the process and starts
// it again.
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
