//go:build unix

package service

import (
	"os"
	"runtime/debug"
	"syscall"
)

// crashBySignal makes a panic, a fatal error and a watchdog's SIGABRT end the process by SIGABRT.
// Go would exit with 2, which is also the code of a usage error. A service manager could then not
// restart a crashed service without repeating a wrong command for ever.
func crashBySignal() {
	if os.Getenv("GOTRACEBACK") == "crash" {
		return // the operator has asked for the signal, and for its core dump
	}
	// A core dump would contain private keys. The limit is 1 byte and not 0, because only that
	// value also keeps Linux from piping the dump to a program.
	var limit syscall.Rlimit
	if err := syscall.Getrlimit(syscall.RLIMIT_CORE, &limit); err == nil {
		limit.Cur = min(limit.Max, 1)
		_ = syscall.Setrlimit(syscall.RLIMIT_CORE, &limit) // any process may set a soft limit
	}
	debug.SetTraceback("crash")
}
