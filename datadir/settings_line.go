package datadir

import (
	"errors"
	"fmt"
	"regexp"
	"strings"
)

// A line of the settings file is written as in postgresql.conf: a name in either case, an equals
// sign, a value that may be quoted, and perhaps a comment.

var (
	// quotedValue matches a value in quotation marks, within which that mark is doubled, and the
	// comment after it. A backslash escapes nothing, because Windows has it in paths.
	quotedValue = regexp.MustCompile(`^("(?:[^"]|"")*"|'(?:[^']|'')*')\s*(?:#.*)?$`)
	// lateComment matches the comment after a value without quotation marks. A # within a word,
	// as in a URL, begins no comment.
	lateComment = regexp.MustCompile(`(?:^|\s)#(\S?)`)
)

// settingName returns the name that a line sets, in lower case, or "" if it has no equals sign.
func settingName(line string) string {
	name, _, found := strings.Cut(line, "=")
	if !found {
		return ""
	}
	return strings.ToLower(strings.TrimSpace(name))
}

// parseSetting splits a line that is neither blank nor a comment. Its errors do not quote the
// value, which may contain a secret.
func parseSetting(line string) (name, value string, err error) {
	name = settingName(line)
	if name == "" {
		return "", "", fmt.Errorf("want name = value, got %.80q", line)
	}
	_, value, _ = strings.Cut(line, "=")
	value = strings.TrimSpace(value)
	if beginsQuoted(value) {
		m := quotedValue.FindStringSubmatch(value)
		if m == nil {
			return "", "", fmt.Errorf("%.80s: end the value with its quotation mark, and double "+
				"that mark inside it", name)
		}
		mark := value[:1]
		return name, strings.ReplaceAll(m[1][1:len(m[1])-1], mark+mark, mark), nil
	}
	m := lateComment.FindStringSubmatchIndex(value)
	if m == nil {
		return name, value, nil
	}
	// A folder can have a name such as "vault #2", and a shortened name would be another archive.
	if name == "archive" && m[2] < m[3] {
		return "", "", errors.New("archive: if the # is part of the name, put the value in " +
			"quotation marks; if it begins a comment, write a blank after it")
	}
	return name, strings.TrimSpace(value[:m[0]]), nil
}

// formatSetting returns the line that parseSetting reads as name and value.
func formatSetting(name, value string) string {
	if beginsQuoted(value) || lateComment.MatchString(value) {
		value = `"` + strings.ReplaceAll(value, `"`, `""`) + `"`
	}
	return name + " = " + value
}

func beginsQuoted(value string) bool { return strings.IndexAny(value, `"'`) == 0 }
