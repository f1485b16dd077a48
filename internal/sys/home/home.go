// Package home expands ~ in the paths that no Unix shell has seen, such as those in SQL.
//
// The shell and read_csv use it for every file that a user names. It does not know the form ~name
// for another user's directory, nor variables. Where the environment names no home directory, a
// path stays as it is.
package home

import (
	"os"
	"strings"
)

// Expand replaces the ~ of a path that begins with ~/ by the user's home directory.
func Expand(path string) string {
	dir, err := os.UserHomeDir()
	if err != nil || !strings.HasPrefix(path, "~/") {
		return path
	}
	return dir + path[1:]
}
