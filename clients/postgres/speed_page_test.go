//go:build linux

package postgres

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	"juno/internal/bench/stats"
)

const speedHead = `One Juno node and one PostgreSQL server (%s) run alternately on one machine,
with the same tables and %d transfers between 1,000 accounts. The client runs there too.

Each figure is the median of %d runs; the spread is the range of the runs divided by the median.
CPU is the server's CPU time per query or row, in µs, which other load on the machine affects less
than elapsed time.

`

const speedColumns = `
| what | unit | PostgreSQL | spread | CPU | Juno | spread | CPU | ratio | goal | reached |
|---|---|---:|---:|---:|---:|---:|---:|---:|---|---|
`

// speedPage returns the page for what was measured: PostgreSQL's numbers, then Juno's.
func speedPage(all [][2][]sample, rows int) string {
	version, _ := exec.Command("psql", "--version").Output()
	return fmt.Sprintf(speedHead, strings.TrimSpace(string(version)), rows, *runsFlag) +
		speedTable(measures, all)
}

func speedTable(measures []measure, all [][2][]sample) string {
	var text strings.Builder
	text.WriteString(speedColumns[1:])
	for i, m := range measures {
		there, used := columnsOf(all[i][0])
		here, uses := columnsOf(all[i][1])
		theirs, ours := stats.Median(there), stats.Median(here)
		goal, reached := m.judge(theirs, ours)
		fmt.Fprintf(&text, "| %s | %s | %s | %s | %s | %s | %s | %s | %.2f | %s | %s |\n",
			m.name, m.unit, stats.Figure(theirs), spread(there), stats.Figure(stats.Median(used)),
			stats.Figure(ours), spread(here), stats.Figure(stats.Median(uses)), ours/theirs, goal,
			reached)
	}
	return text.String()
}

// judge returns the goal in words, and whether it is reached.
func (m *measure) judge(theirs, ours float64) (goal, reached string) {
	yes := false
	switch {
	case m.most > 0:
		goal, yes = fmt.Sprintf("at most %.1f × PostgreSQL's", m.most), ours <= m.most*theirs
	case m.least > 0:
		goal, yes = fmt.Sprintf("at least %.2f × PostgreSQL's", m.least), ours >= m.least*theirs
	case m.unit == "MB":
		goal, yes = fmt.Sprintf("at most %.0f MB", m.limit), ours <= m.limit
	default:
		goal, yes = fmt.Sprintf("at least %.0f/s", m.limit), ours >= m.limit
	}
	return goal, stats.Reached(yes)
}

// spread returns a share in words; there is none of a number that is too small to be measured.
func spread(runs []float64) string {
	if stats.Median(runs) <= 0 {
		return stats.Missing
	}
	return fmt.Sprintf("%.0f %%", 100*stats.Spread(runs))
}

func columnsOf(samples []sample) (values, processor []float64) {
	for _, s := range samples {
		values, processor = append(values, s.value), append(processor, s.processor)
	}
	return values, processor
}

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
		if len(words) > 14 && (id == main || words[1] == main) {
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

// memory returns how many bytes a server and its children take that nobody shares with them.
func (s *speedServer) memory() (bytes float64, err error) {
	all, err := s.processes()
	for id := range all {
		value := stats.Field("/proc/"+id+"/smaps_rollup", "Pss")
		kilobytes, err := strconv.Atoi(strings.TrimSuffix(value, " kB"))
		if err != nil {
			return 0, fmt.Errorf("process %s: %w", id, err)
		}
		bytes += float64(kilobytes) * 1024
	}
	return bytes, err
}
