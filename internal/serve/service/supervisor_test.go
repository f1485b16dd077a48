package service

import (
	"context"
	"errors"
	"net"
	"path/filepath"
	"testing"
)

// TestSupervisor listens as systemd does. A service that is not alive is not said to be.
func TestSupervisor(t *testing.T) {
	socket := filepath.Join(t.TempDir(), "notify")
	conn, err := net.ListenPacket("unixgram", socket)
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	t.Setenv("NOTIFY_SOCKET", socket)
	t.Setenv("WATCHDOG_USEC", "2000")
	t.Setenv("WATCHDOG_PID", "")
	heard := func() string {
		b := make([]byte, 100)
		n, _, err := conn.ReadFrom(b)
		if err != nil {
			t.Fatal(err)
		}
		return string(b[:n])
	}
	s := newSupervisor()
	s.tell("READY=1")
	if got := heard(); got != "READY=1" {
		t.Errorf("heard %q", got)
	}
	ctx, cancel := context.WithCancel(t.Context())
	asked, ended := 0, make(chan struct{})
	go func() {
		defer close(ended)
		s.keepAlive(ctx, func(context.Context) error {
			if asked++; asked <= 3 {
				return errors.New("hangs")
			}
			return nil
		})
	}()
	if got := heard(); got != "WATCHDOG=1" {
		t.Errorf("heard %q", got)
	}
	cancel()
	<-ended
	if asked < 4 {
		t.Errorf("told after %d questions, of which 3 failed", asked)
	}
	t.Setenv("WATCHDOG_PID", "1")
	if newSupervisor().every != 0 {
		t.Error("the watchdog of another process")
	}
}
