package main

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"

	"juno/internal/sys/vfs"
)

// A plain juno resume lets a copy take over, and may hold its deadlines. If the same command also
// ended that hold, then repeating it after a failure would make the payments that lost commands
// have voided. So such a hold is marked by an empty file, and only --release-deadlines ends it.
const resumeHoldName = "resume.hold"

// hasResumeHold reports whether a directory has the mark. If that is not known, it counts as set.
func hasResumeHold(path string) bool {
	_, err := os.Lstat(filepath.Join(path, resumeHoldName))
	return !errors.Is(err, fs.ErrNotExist)
}

// markResumeHold sets or removes the mark.
func markResumeHold(path string, set bool) error {
	name := filepath.Join(path, resumeHoldName)
	if set {
		return vfs.WriteFile(vfs.OS{}, name, nil)
	}
	return os.RemoveAll(name)
}
