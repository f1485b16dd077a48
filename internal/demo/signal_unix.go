//go:build unix

package demo

import "syscall"

// These signals pause a process and resume it.
const (
	signalPause  = syscall.SIGSTOP
	signalResume = syscall.SIGCONT
)

// ownGroup puts a process in a group of its own, so that Ctrl-C at the terminal is for the demo
// alone.
func ownGroup() *syscall.SysProcAttr { return &syscall.SysProcAttr{Setpgid: true} }
