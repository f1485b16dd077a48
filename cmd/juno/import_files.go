package main

import (
	"fmt"
	"slices"

	"juno/internal/cli"
)

// placeFiles is like place, but accepts several files after the directory, and stores them in
// i.files. name describes all of them for messages, such as "a.csv and 2 more".
func (i *importCall) placeFiles(words []string, word string) (path, name string, err error) {
	// fixed is the number of words in a call with one file: DIR FILE, or FILE alone with --connect.
	fixed := 2
	if i.connect != "" {
		fixed = 1
	}
	if word == "" || len(words) <= fixed {
		path, name, err = place(words, i.connect, word)
		i.files = []string{name}
		return path, name, err
	}
	i.files = words[fixed-1:]
	if slices.Contains(i.files, "-") {
		return "", "", cli.Usagef("standard input cannot be one of several files")
	}
	path, name, err = place(words[:fixed], i.connect, word)
	return path, fmt.Sprintf("%s and %d more", name, len(i.files)-1), err
}
