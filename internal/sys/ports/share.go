package ports

import (
	"fmt"
	"os"
	"runtime"
)

// processorsVariable is the variable that limits how many cores a Go program uses at a time.
const processorsVariable = "GOMAXPROCS"

// Share returns the environment for one of several nodes on this machine. It sets GOMAXPROCS to an
// equal share of the cores, at least one, unless the variable is set already. The scheduler of an
// idle node looks for work on every core that it may use, and with more nodes than cores that
// search would take most of the CPU time.
func Share(nodes int) []string {
	all := os.Environ()
	if os.Getenv(processorsVariable) == "" {
		all = append(all, fmt.Sprintf("%s=%d", processorsVariable, max(1, runtime.NumCPU()/nodes)))
	}
	return all
}
