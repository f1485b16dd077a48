package system

import (
	_ "embed" // for the list
	"strconv"
	"strings"
)

// One function or operator a line: its name, and the numbers of arguments that it takes. A number
// before + is the least. Those that only PostgreSQL itself calls are left out.
//
//go:embed functions.txt
var functionsText string

// HasFunction reports whether PostgreSQL has a function or operator with so many arguments.
func HasFunction(name string, args int) bool {
	for line := range strings.Lines(functionsText) {
		own, counts, _ := strings.Cut(line, " ")
		if own != name {
			continue
		}
		for count := range strings.FieldsSeq(counts) {
			least, variadic := strings.CutSuffix(count, "+")
			if n, _ := strconv.Atoi(least); n == args || variadic && n < args {
				return true
			}
		}
	}
	return false
}

// IsUnlistedType reports whether PostgreSQL has a type that Types leaves out.
func IsUnlistedType(name string) bool {
	switch name {
	case "xid8", "regcollation", "txid_snapshot", "pg_snapshot", "int4multirange", "int8multirange",
		"nummultirange", "tsmultirange", "tstzmultirange", "datemultirange":
		return true
	}
	return false
}
