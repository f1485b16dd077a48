//go:build unix

package service

import "syscall"

// init makes the files that this program and its libraries create accessible only to their owner by
// default, because ledgers are private.
func init() { syscall.Umask(0o077) }
