//go:build linux

package postgres

import (
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"
)

// processes returns what /proc says of a server and its children: the fields of stat from the
// third on, by their numbers.
func (s *speedServer) processes() (map[string][]string, error) {
	paths, err := filepath.Glob("/proc/[0-9]*/stat")
	if err != nil {
		return nil, err
	}
	all, main := make(map[string][]string), strconv.Itoa(s.process.Pid)
	for _, path := range paths {
		text, _ := os.ReadFile(path) // the process may be gone
		_, rest, _ := strings.Cut(string(text), ") ")
		words, id := strings.Fields(rest), filepath.Base(filepath.Dir(path))
		if len(words) > 14 && (id == main || words[1] == main || slices.Contains(s.nodes, id)) {
			all[id] = words
		}
	}
	return all, nil
}

// processor returns the processor time of a server, of processes that have ended, too.
func (s *speedServer) processor() (time.Duration, error) {
	all, err := s.processes()
	ticks := 0
	for _, words := range all {
		for _, word := range words[11:15] { // user and system; and that of ended children
			n, err := strconv.Atoi(word)
			if err != nil {
				return 0, err
			}
			ticks += n
		}
	}
	return time.Duration(ticks) * time.Second / ticksPerSecond, err
}

// ticksPerSecond is the unit of /proc, on every architecture that Linux still has.
const ticksPerSecond = 100
