package main

import (
	"fmt"
	"juno/internal/sql/builtin"
)

func main() {
	m := map[string]bool{}
	for _, s := range builtin.Signatures() {
		if s.Native != "" && !m[s.Native] {
			m[s.Native] = true
			fmt.Print(s.Native, " ")
		}
	}
}
