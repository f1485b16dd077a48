//go:build unix

package demo

import "syscall"

// What stops a process, and lets it go on.
const (
	signalPause  = syscall.SIGSTOP
	signalResume = syscall.SIGCONT
)

// ownGroup puts a process in a group of its own, so that Ctrl-C at the terminal is for the demo
// alone.
func ownGroup() *syscall.SysProcAttr { return &syscall.SysProcAttr{Setpgid: true} }
