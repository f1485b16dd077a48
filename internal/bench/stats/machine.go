package stats

import (
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"time"
)

// Machine describes the machine on which results were measured.
type Machine struct {
	Processor string
	Cores     int
	Memory    string
	Kernel    string
	Files     string // the file system that held the ledgers
	Load      string // load average before the first measure
	Go        string
	Date      time.Time
}

// ThisMachine describes the machine. Anything that the system does not report is "unknown".
func ThisMachine(dir string) Machine {
	return Machine{
		Processor: Field("/proc/cpuinfo", "model name"),
		Cores:     runtime.NumCPU(),
		Memory:    Field("/proc/meminfo", "MemTotal"),
		Kernel:    runtime.GOOS + " " + line("/proc/sys/kernel/osrelease") + " " + runtime.GOARCH,
		Files:     fileSystem("/proc/mounts", dir),
		Load:      line("/proc/loadavg"),
		Go:        runtime.Version(),
		Date:      time.Now().UTC(),
	}
}

// line returns the first line of a file.
func line(file string) string {
	text, err := os.ReadFile(file)
	if err != nil {
		return "unknown"
	}
	first, _, _ := strings.Cut(string(text), "\n")
	return first
}

// Field returns the value after "name:" in a file of such lines.
func Field(file, name string) string {
	text, err := os.ReadFile(file)
	if err != nil {
		return "unknown"
	}
	for _, line := range strings.Split(string(text), "\n") {
		key, value, found := strings.Cut(line, ":")
		if found && strings.TrimSpace(key) == name {
			return strings.TrimSpace(value)
		}
	}
	return "unknown"
}

// fileSystem returns the type of the file system that a directory lies on: the mount whose
// directory is the longest prefix.
func fileSystem(mounts, dir string) string {
	text, err := os.ReadFile(mounts)
	if err != nil {
		return "unknown"
	}
	dir, err = filepath.Abs(dir)
	if err != nil {
		return "unknown"
	}
	best, kind := "", "unknown"
	for _, line := range strings.Split(string(text), "\n") {
		words := strings.Fields(line)
		if len(words) < 3 || len(words[1]) < len(best) {
			continue
		}
		at := strings.TrimSuffix(words[1], "/")
		if dir == at || strings.HasPrefix(dir, at+"/") {
			best, kind = words[1], words[2]
		}
	}
	return kind
}

// String describes the machine in a phrase.
func (m Machine) String() string {
	return fmt.Sprintf("%s, %d cores, memory %s, %s, %s, %s", m.Processor, m.Cores, m.Memory,
		m.Kernel, m.Files, m.Go)
}
