package cli

import (
	"regexp"
	"strings"
)

// remoteName matches a destination that other tools would send elsewhere, such as user@host:vault,
// host:/backup or "-". It does not match a name with a time of day, such as T17:00.
var remoteName = regexp.MustCompile(`^(-$|[\w.-]+@[\w.-]+:|[\w.-]{2,}:(\D|$))`)

// RefuseRemote refuses a destination such as host:/backup, which would be a folder on this machine.
// It leaves a URL to the caller.
func RefuseRemote(path string) error {
	if !remoteName.MatchString(path) || strings.Contains(path, "://") {
		return nil
	}
	return Usagef("%s would be a folder on this machine; to copy to another, mount it, run rsync "+
		"afterwards, or use an archive with s3://. For a folder of that name, write ./%[1]s", path)
}
