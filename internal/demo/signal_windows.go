package demo

import "syscall"

// Windows has no signals that pause and resume a process. Sending these placeholders is an error.
const (
	signalPause  = syscall.SIGTERM
	signalResume = syscall.SIGTERM
)

// ownGroup has no counterpart here.
func ownGroup() *syscall.SysProcAttr { return nil }
