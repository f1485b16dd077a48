//go:build !linux

package launch

import "os/exec"

// endWithParent does nothing: only Linux can end a child whose parent was killed.
func endWithParent(*exec.Cmd) {}
