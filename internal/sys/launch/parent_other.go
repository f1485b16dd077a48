//go:build !linux

package launch

import "os/exec"

// endWithParent does nothing: it is implemented only for Linux.
func endWithParent(*exec.Cmd) {}
