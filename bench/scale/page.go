package main

import (
	"fmt"
	"strings"
)

func (all report) markdown() string {
	var b strings.Builder
	for _, s := range shapes {
		r := all["writes"].Series
		fmt.Fprintf(&b, "%s: %.1f µs, %.0f bytes\n", s.id, r[s.id+"/cpu"], r[s.id+"/disk"])
	}
	return b.String()
}
