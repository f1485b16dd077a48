//go:build linux

package postgres

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"time"
)

const speedHead = `# Benchmarks against PostgreSQL

Written by "make bench-postgres"; do not edit. One Juno node and one PostgreSQL server run
alternately on one machine, with the same tables and %d transfers between 1,000 accounts.
The client runs there too.

%s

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
	return fmt.Sprintf(speedHead, rows, machine(), *runsFlag) + speedTable(measures, all)
}

// machine says where and when it was measured.
func machine() string {
	version, _ := exec.Command("psql", "--version").Output()
	return fmt.Sprintf("%s, %d cores, %s/%s, %s, %s, %s. Load average at the start: %s.",
		textOf("/proc/cpuinfo", "model name"), runtime.NumCPU(), runtime.GOOS, runtime.GOARCH,
		runtime.Version(), strings.TrimSpace(string(version)),
		time.Now().UTC().Format("2006-01-02"), strings.TrimSpace(load))
}

func speedTable(measures []measure, all [][2][]sample) string {
	var text strings.Builder
	text.WriteString(speedColumns[1:])
	for i, m := range measures {
		there, used := columnsOf(all[i][0])
		here, uses := columnsOf(all[i][1])
		theirs, ours := median(there), median(here)
		goal, reached := m.judge(theirs, ours)
		fmt.Fprintf(&text, "| %s | %s | %s | %s | %s | %s | %s | %s | %.2f | %s | %s |\n",
			m.name, m.unit, digits(theirs), spread(there), digits(median(used)), digits(ours),
			spread(here), digits(median(uses)), ours/theirs, goal, reached)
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
	if yes {
		return goal, "yes"
	}
	return goal, "**no**"
}

// load is what it was before anything ran.
var load = func() string {
	text, _ := os.ReadFile("/proc/loadavg")
	return strings.Join(strings.Fields(string(text))[:3], ", ")
}()

func median(runs []float64) float64 { return slices.Sorted(slices.Values(runs))[len(runs)/2] }

// spread returns a share in words; there is none of a number that is too small to be measured.
func spread(runs []float64) string {
	if median(runs) <= 0 {
		return "–"
	}
	return fmt.Sprintf("%.0f %%", 100*(slices.Max(runs)-slices.Min(runs))/median(runs))
}

// digits prints three significant ones.
func digits(x float64) string {
	text := strconv.FormatFloat(x, 'g', 3, 64)
	exact, _ := strconv.ParseFloat(text, 64)
	return strconv.FormatFloat(exact, 'f', -1, 64)
}

// textOf returns the value behind "name:" in a file of such lines.
func textOf(file, name string) string {
	text, _ := os.ReadFile(file)
	for line := range strings.Lines(string(text)) {
		if key, value, _ := strings.Cut(line, ":"); strings.TrimSpace(key) == name {
			return strings.TrimSpace(value)
		}
	}
	return "unknown"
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
		value := textOf("/proc/"+id+"/smaps_rollup", "Pss")
		kilobytes, err := strconv.Atoi(strings.TrimSuffix(value, " kB"))
		if err != nil {
			return 0, fmt.Errorf("process %s: %w", id, err)
		}
		bytes += float64(kilobytes) * 1024
	}
	return bytes, err
}
