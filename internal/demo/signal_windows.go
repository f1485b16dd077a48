package demo

import "syscall"

// A process cannot be stopped for a while here: sending these is an error.
const (
	signalPause  = syscall.SIGTERM
	signalResume = syscall.SIGTERM
)

// ownGroup has no counterpart here.
func ownGroup() *syscall.SysProcAttr { return nil }
