package metamorphic

import (
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"regexp"
	"runtime"
	"strconv"
	"strings"
	"testing"
	"time"

	"juno"
	"juno/datadir"
	"juno/internal/bench/audit"
	"juno/internal/bench/stats"
	"juno/internal/directory/copymark"
	"juno/internal/node"
	"juno/internal/sys/launch"
	"juno/internal/sys/ports"
	"juno/internal/test/testenv"
)

// agedDays make about 22,000 entries. Below that, bounded work still grows with the history: the
// end of the log that a start reads, and the column block that is not full.
const agedDays = 100

// It reads the counters of its process, so it is not parallel.
func TestGrowth(t *testing.T) {
	testenv.Long(t)
	failed := inWorld(t.Context(), reference(testenv.Juno(t), juno.RulesVersion()), func(w *world) {
		run := func(uses []use, factor int, young, old agedBooks) {
			for _, u := range uses {
				t.Run(u.name, func(t *testing.T) {
					before, after := u.measure(t, young), u.measure(t, old)
					t.Logf("%+v, and %+v", before, after)
					if !after.within(factor, before) {
						t.Errorf("ten times the history takes over %d times the work", factor)
					}
				})
			}
		}
		middle := w.writeAged(agedDays)
		run(wholeHistory, 12, w.writeAged(agedDays/10), middle)
		old := w.writeAged(10 * agedDays)
		run(withSnapshot, 12, middle, old)
		run(recentHistory, 2, middle, old)
	})
	if failed != nil {
		t.Fatal(failed)
	}
}

// work is what a use takes, in KiB. Reads of mapped files show in the allocations of decoding them.
type work struct{ read, written, allocated int }

// slack is for buffers that fill, the headers of small segments, and the resolution of the counts.
var slack = work{read: 1024, written: 64, allocated: 8 << 10}

func (w work) within(factor int, of work) bool {
	return w.read <= factor*of.read+slack.read && w.written <= factor*of.written+slack.written &&
		w.allocated <= factor*of.allocated+slack.allocated
}

// workSoFar is that of this process. Linux adds the reads and writes of children that have ended.
func workSoFar() work {
	var m runtime.MemStats
	runtime.ReadMemStats(&m)
	count := func(name string) int { return must(strconv.Atoi(stats.Field("/proc/self/io", name))) }
	return work{count("rchar") >> 10, count("wchar") >> 10, int(m.TotalAlloc >> 10)}
}

// agedBooks are two directories of a ledger with one voter, of which the first lacks the last day.
type agedBooks struct{ yesterday, today string }

func (w *world) writeAged(days int) agedBooks {
	b := agedBooks{w.newPath("yesterday"), w.newPath("today")}
	// No deadline passes within five hours from now.
	start := time.Now().Add(5*time.Hour - time.Duration(days)*audit.Day)
	books := audit.Aged{Wallets: 100, Shops: 10, PerDay: 200, Start: start}
	w.paused.Store(start.UnixMilli())
	must(datadir.CreateCluster([]datadir.Place{{Path: b.today, Address: must(ports.Free(1))}},
		datadir.Options{Clients: []string{operator}, Admins: []string{"admin"}, Created: w.now()}))
	check(os.WriteFile(b.today+"/juno.conf", []byte("scrub_period = 0\n"), 0o600))
	write := func(from, to int) {
		l := must(node.Open(b.today, node.Options{Clock: w.now, SegmentBytes: 256 << 10}))
		w.nodes = []*instance{{Ledger: l, close: l.Close}}
		for at, texts := range books.Batches(from, to) {
			w.paused.Store(at.UnixMilli())
			check(w.submit(operator, texts, juno.Batch))
		}
		w.ask("SELECT sum(amount) FROM postings") // which waits for the column blocks
		w.certify()
		w.stop(w.nodes[0])
	}
	write(0, days-1)
	must(w.execute("cp", "-Rp", b.today, b.yesterday))
	write(days-1, days)
	return b
}

// measure runs a use on a copy of the books, and returns the work of its last call.
func (u use) measure(t *testing.T, b agedBooks) (used work) {
	failed := inWorld(t.Context(), reference(testenv.Juno(t), juno.RulesVersion()), func(w *world) {
		w.home = w.newPath("books")
		must(w.execute("cp", "-Rp", b.today, w.home))
		// The copy stands for the books themselves, which need no promotion.
		check(os.RemoveAll(w.home + "/" + copymark.StartedName))
		hook := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) {}))
		defer hook.Close()
		day := time.Now().UTC().Add(-2 * audit.Day).Format(time.DateOnly)
		statement := w.writeStatement("date,description,amount,balance\n" + day + ",x,1,1\n")[0]
		values := strings.NewReplacer("DIR", w.home, "LIVE", w.home, "YESTERDAY", b.yesterday,
			"DAY", day, "NEW", w.newPath("new"), "HOOK", hook.URL, "PORT", must(ports.Free(1)),
			"STATEMENT", statement)
		if strings.Contains(u.calls, "LIVE") {
			w.nodes = []*instance{{path: w.home}}
			w.start(w.nodes[0])
		}
		if strings.Contains(u.calls, "SERVED") {
			// Its work does not count, because it writes snapshots in the background.
			p := must(launch.Start(exec.Command(w.program, "server", w.home), ""))
			defer p.Kill()
			check(p.Ready())
		}
		for line := range strings.SplitSeq(strings.ReplaceAll(u.calls, "SERVED", "DIR"), "; ") {
			args := shellWord.FindAllString(line, -1)
			for i := range args {
				args[i] = values.Replace(strings.Trim(args[i], "«»"))
			}
			used = w.workOf(args)
		}
	})
	if failed != nil {
		t.Fatal(failed)
	}
	return used
}

var (
	shellWord = regexp.MustCompile(`«.*?»|\S+`)
	// collection has the MiB of the heap at the end of a garbage collection, and what survives it.
	collection = regexp.MustCompile(`(?m)gc \d+ @.*->(\d+)->(\d+) MB.*$`)
)

// workOf returns the work of a subcommand or a request, with that of the node in this process.
func (w *world) workOf(args []string) work {
	var output []byte
	before := workSoFar()
	if args[0] == http.MethodGet {
		w.request(operator, http.MethodGet, strings.TrimPrefix(args[1], w.home), nil)
	} else {
		output = w.traceCollections(args)
	}
	after := workSoFar()
	allocated, live := 0, 0
	for _, match := range collection.FindAllSubmatch(output, -1) {
		allocated += must(strconv.Atoi(string(match[1]))) - live
		live = must(strconv.Atoi(string(match[2])))
	}
	return work{
		after.read - before.read, after.written - before.written,
		after.allocated - before.allocated + allocated<<10,
	}
}

// traceCollections runs a subcommand, or starts and stops a service. It returns the output with a
// line for each garbage collection.
func (w *world) traceCollections(args []string) []byte {
	cmd := exec.Command(w.program, args...)
	cmd.Env = append(os.Environ(), "GODEBUG=gctrace=1", "GOGC=25", "GOMAXPROCS=2")
	log := w.newPath("output")
	p := must(launch.Start(cmd, log))
	defer p.Kill()
	if args[0] == "server" || args[0] == "gateway" {
		check(p.Ready())
		check(p.Stop())
	}
	check(p.Wait())
	return must(os.ReadFile(log))
}
