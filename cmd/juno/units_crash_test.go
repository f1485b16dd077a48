//go:build unix

package main

import (
	"errors"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"juno/internal/test/testenv"
)

// allUnits returns the names of the units in deploy, such as juno-gateway.
func allUnits(t *testing.T) (names []string) {
	t.Helper()
	files, _ := filepath.Glob(filepath.Join("..", "..", "deploy", "*@.service"))
	for _, file := range files {
		names = append(names, strings.TrimSuffix(filepath.Base(file), "@.service"))
	}
	if len(names) == 0 {
		t.Fatal("deploy has no units")
	}
	return names
}

// restartsAfter reports whether systemd starts a unit again after its process has failed so.
func restartsAfter(t *testing.T, unit string, failure error) bool {
	t.Helper()
	exit, ok := errors.AsType[*exec.ExitError](failure)
	if !ok {
		t.Fatalf("the process has ended with %v, want a failure", failure)
	}
	status := fmt.Sprint(exit.ExitCode())
	if exit.Sys().(syscall.WaitStatus).Signal() == syscall.SIGABRT {
		status = "SIGABRT"
	}
	restart := strings.Join(unitList(t, unit, "Restart"), "")
	return (restart == "always" || restart == "on-failure") &&
		!slices.Contains(unitList(t, unit, "RestartPreventExitStatus"), status)
}

// TestUnitsRestartAHungService plays systemd for each service of a ledger. It waits for a ping of
// the watchdog, and then sends the signal with which the watchdog ends a process.
func TestUnitsRestartAHungService(t *testing.T) {
	testenv.Slow(t)
	for unit, name := range map[string]string{
		"juno": "tenants/east", "juno-gateway": "tenants/east", "juno-books": "tenants",
	} {
		t.Run(unit, func(t *testing.T) {
			if len(unitList(t, unit, "WatchdogSec")) == 0 {
				t.Error("the unit has no watchdog")
			}
			s := newSite(t)
			s.must(os.Mkdir(s.path("tenants"), 0o700))
			s.run("init", "tenants/east", "--clients", "bank")
			// The path of a socket may have only about 100 bytes.
			folder, err := os.MkdirTemp("", "")
			s.must(err)
			defer os.RemoveAll(folder)
			manager, err := net.ListenPacket("unixgram", filepath.Join(folder, "notify"))
			s.must(err)
			defer manager.Close()
			s.env = append(os.Environ(), "NOTIFY_SOCKET="+manager.LocalAddr().String(),
				"WATCHDOG_USEC=100000", "WATCHDOG_PID=", "GOTRACEBACK=")
			cmd := s.unitCommand(unit, name, "--listen 127.0.0.1:0")
			s.must(cmd.Start())
			defer func() { _ = cmd.Process.Kill() }() // it has normally ended
			s.must(manager.SetReadDeadline(time.Now().Add(time.Minute)))
			for heard, b := "", make([]byte, 100); heard != "WATCHDOG=1"; {
				n, _, err := manager.ReadFrom(b)
				s.must(err)
				heard = string(b[:n])
			}
			s.must(cmd.Process.Signal(syscall.SIGABRT))
			crash := cmd.Wait()
			for _, unit := range allUnits(t) {
				if !restartsAfter(t, unit, crash) {
					t.Errorf("%s is not restarted after %v", unit, crash)
				}
			}
		})
	}
}

// A unit with a wrong flag must stay failed, where its operator sees it.
func TestUnitsDoNotRepeatAUsageError(t *testing.T) {
	testenv.Slow(t)
	s := newSite(t)
	for _, unit := range allUnits(t) {
		if err := s.unitCommand(unit, "east", "--no-such-flag").Run(); restartsAfter(t, unit, err) {
			t.Errorf("%s is restarted after %v", unit, err)
		}
	}
}

// A single node pays by its own clock, and an archive may be a mounted folder.
func TestUnitsWaitForTheClockAndMounts(t *testing.T) {
	for _, unit := range allUnits(t) {
		for _, target := range []string{"time-sync.target", "remote-fs.target"} {
			if !slices.Contains(unitList(t, unit, "After"), target) {
				t.Errorf("%s does not start after %s", unit, target)
			}
		}
	}
}
