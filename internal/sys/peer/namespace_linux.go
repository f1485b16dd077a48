package peer

import (
	"fmt"
	"io/fs"
	"math"
	"strings"
)

// defaultOverflowUser is the kernel's default for the setting kernel.overflowuid.
const defaultOverflowUser = 65534

// checkNamespace fails if the kernel could report another user as root or as the user own. A user
// namespace may have ids for only some of the machine's users, and the kernel reports all others
// as the overflow user; see user_namespaces(7). proc is the file system /proc.
func checkNamespace(proc fs.FS, own int) error {
	overflow := defaultOverflowUser
	// A service's sandbox can hide /proc/sys. The setting is hardly ever changed.
	if text, err := fs.ReadFile(proc, "sys/kernel/overflowuid"); err == nil {
		if _, err := fmt.Sscan(string(text), &overflow); err != nil {
			return fmt.Errorf("read kernel.overflowuid: %w", err)
		}
	}
	if overflow != own && overflow != 0 || mapsAllUsers(proc) {
		return nil
	}
	return fmt.Errorf("the kernel reports every user from outside this user namespace as user %d",
		overflow)
}

// mapsAllUsers reports whether the user namespace is known to have an id for every user, as the
// machine's initial namespace does. The ranges in uid_map never overlap.
func mapsAllUsers(proc fs.FS) bool {
	text, err := fs.ReadFile(proc, "self/uid_map")
	if err != nil {
		return false
	}
	var mapped uint64
	for line := range strings.Lines(string(text)) {
		var inside, outside, count uint64
		if _, err := fmt.Sscan(line, &inside, &outside, &count); err != nil {
			return false
		}
		mapped += count
	}
	return mapped == math.MaxUint32
}
