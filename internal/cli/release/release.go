// Package release names the version of the programs.
//
// The file VERSION holds the number of the release that this source is or will become, so that a
// build needs neither Git nor make. The installation packages get the same number from the script
// deploy/version. The client libraries, the rules and the stored formats have versions of their
// own.
package release

import (
	_ "embed"
	"runtime/debug"
	"strings"
)

//go:embed VERSION
var number string

// commitDigits is the length of an abbreviated commit, as in deploy/version.
const commitDigits = 8

// Number returns the release number, such as "0.6.0".
func Number() string { return strings.TrimSpace(number) }

// Version returns the release number, with the commit if the go command recorded one, such as
// "0.6.0+1a2b3c4d". It is one word, because scripts read the second word of juno version.
func Version() string {
	info, ok := debug.ReadBuildInfo()
	if !ok {
		return Number()
	}
	return Number() + commitSuffix(info.Settings)
}

func commitSuffix(settings []debug.BuildSetting) string {
	values := make(map[string]string)
	for _, s := range settings {
		values[s.Key] = s.Value
	}
	commit := values["vcs.revision"]
	if commit == "" {
		return ""
	}
	suffix := "+" + commit[:min(len(commit), commitDigits)]
	if values["vcs.modified"] == "true" {
		suffix += "-dirty"
	}
	return suffix
}
