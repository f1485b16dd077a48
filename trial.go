package juno

import "strings"

// CutTrial takes the statement "EXPLAIN CALL command [AS client, …]" apart, which says what a
// command would do. Of other statements ok is false. The command is no SQL: nothing in it is read.
func CutTrial(statement string) (command string, clients []string, ok bool) {
	rest := statement
	for _, word := range []string{"EXPLAIN", "CALL"} {
		rest = strings.TrimSpace(rest)
		if len(rest) <= len(word) || !strings.EqualFold(rest[:len(word)], word) ||
			!strings.ContainsRune(Blanks+"(", rune(rest[len(word)])) {
			return "", nil, false
		}
		rest = rest[len(word):]
	}
	command = strings.TrimRight(strings.TrimSpace(rest), ";"+Blanks)
	i := len(command) - len(" AS ")
	for i > 0 && !beginsWithAs(command[i:]) {
		i--
	}
	if i <= 0 || strings.ContainsAny(command[i:], `")}`) {
		return command, nil, true
	}
	for name := range strings.SplitSeq(command[i+len(" AS "):], ",") {
		clients = append(clients, strings.TrimSpace(name))
	}
	return strings.TrimSpace(command[:i]), clients, true
}

// beginsWithAs reports whether four or more bytes begin with the word AS between blanks.
func beginsWithAs(text string) bool {
	return strings.EqualFold(text[1:3], "AS") && strings.Trim(text[:1]+text[3:4], Blanks) == ""
}
