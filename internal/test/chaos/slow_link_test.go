//go:build linux

package chaos

import (
	"crypto/rand"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"juno"
	"juno/internal/sys/launch"
	"juno/internal/test/testcluster"
	"juno/internal/test/testcluster/servers"
	"juno/internal/test/testenv"
)

// farTown is a cluster with three nodes at the near site of a wan, and node 4 at the far one.
type farTown struct {
	*wan
	near, far  namespace
	juno, home string
	nodes      *servers.Processes // the near ones
}

// newFarTown starts the near nodes, and opens the accounts a and b. Node 4 has never run.
func newFarTown(t testing.TB, settings string) *farTown {
	w := &farTown{wan: newWAN(t, 2), juno: testenv.Juno(t)}
	w.near, w.far, w.home = w.sites[0], w.sites[1], filepath.Join(t.TempDir(), "books")
	listen := fmt.Sprintf("%s:7001,%[1]s:7002,%[1]s:7003,%s:7004", hostOf(0), hostOf(1))
	words := []string{
		"init", w.home, "--nodes", "4", "--clients", "bank", "--checkpoint-every", "500",
		"--listen", listen,
	}
	if *over != "" {
		words = append(words, "--transport", *over)
	}
	w.must(output(exec.Command(w.juno, words...)))
	for id := 1; id <= 4; id++ {
		conf := filepath.Join(w.path(id), "juno.conf")
		w.must(nil, os.WriteFile(conf, append(w.must(os.ReadFile(conf)), settings...), 0o600))
	}
	w.nodes = servers.NewProcesses(t, w.home, []string{w.path(1), w.path(2), w.path(3)},
		func(id juno.NodeID, path string) *exec.Cmd { return w.server(w.near, path, int(id)) })
	t.Cleanup(func() { servers.KillAll(w.nodes) })
	w.nodes.StartAll()
	w.write("CreateCurrency USD 2", `Open "a" kind asset floor none`,
		`Open "b" kind asset floor none`)
	return w
}

func (w *farTown) path(id int) string { return filepath.Join(w.home, fmt.Sprint("node", id)) }

// received returns the bytes that have reached the far site.
func (w *farTown) received() int {
	_, received := w.traffic(1)
	return received
}

// noise returns a random text, which compression shortens by a quarter at most.
func noise(bytes int) string {
	random := make([]byte, bytes)
	_, _ = rand.Read(random) // it never fails
	return base64.StdEncoding.EncodeToString(random)[:bytes]
}

func (w *farTown) server(site namespace, path string, id int) *exec.Cmd {
	return site.command(w.juno, "server", path, "--gateway", fmt.Sprint("127.0.0.1:710", id))
}

// startFar runs node 4 on a new copy of its empty directory.
func (w *farTown) startFar() (p *launch.Process, log string) {
	path := filepath.Join(w.t.TempDir(), "node4")
	w.must(output(exec.Command("cp", "-a", w.path(4), path)))
	return testcluster.Serve(w.t, w.server(w.far, path, 4), path+".log"), path + ".log"
}

// write runs lines in the shell.
func (w *farTown) write(lines ...string) {
	cmd := w.near.command(w.juno, "shell", "--connect", w.home, "--as", "bank")
	cmd.Stdin = strings.NewReader(strings.Join(lines, "\n") + "\n")
	w.must(output(cmd))
}

// post commits journal entries with memos of a size.
func (w *farTown) post(entries, memoBytes int) {
	w.write(fmt.Sprintf(`batch test:%d Post memo "%s" debit "a" 1 USD, credit "b" 1 USD`, entries,
		strings.Repeat("m", memoBytes)))
}

// committed returns the commit index of a node.
func (w *farTown) committed(site namespace, id int) (int, error) {
	c := http.Client{Transport: &http.Transport{DialContext: site.dial, DisableKeepAlives: true}}
	answer, err := c.Get(fmt.Sprintf("http://127.0.0.1:710%d/v1/status", id))
	if err != nil {
		return 0, err
	}
	defer answer.Body.Close()
	var status struct {
		Node struct {
			Index int `json:"commit_index"`
		}
	}
	err = json.NewDecoder(answer.Body).Decode(&status)
	return status.Node.Index, err
}

// awaitFar waits until node 4 has committed what the near nodes have now.
func (w *farTown) awaitFar(far *launch.Process) {
	want := 0
	for id := 1; id <= 3; id++ {
		index, err := w.committed(w.near, id)
		w.must(nil, err)
		want = max(want, index)
	}
	if err := testcluster.Poll(w.t.Context(), func() error {
		index, err := w.committed(w.far, 4)
		if err == nil && index < want {
			err = fmt.Errorf("node4 has committed %d of %d", index, want)
		}
		return err
	}); err != nil {
		w.t.Fatalf("%v; it wrote:\n%s", err, far.Tail())
	}
}

// dropLog writes until the near nodes have dropped their first segment, and restarts them, because
// they would serve its entries from memory.
func (w *farTown) dropLog() {
	var first []string
	for id := 1; id <= 3; id++ {
		segments, err := filepath.Glob(filepath.Join(w.path(id), "log", "*.wal"))
		if err != nil || len(segments) == 0 {
			w.t.Fatalf("segments of node%d: %v, %v", id, segments, err)
		}
		first = append(first, segments[0])
	}
	w.post(1200, 30_000)
	w.must(nil, testcluster.Poll(w.t.Context(), func() error {
		w.post(1000, 1)
		for _, segment := range first {
			if _, err := os.Stat(segment); err == nil {
				return fmt.Errorf("%s is not dropped", segment)
			}
		}
		return nil
	}))
	servers.KillAll(w.nodes)
	w.nodes.StartAll()
	w.post(1, 1)
}

// TestTransferOverRealLinks has a new node fetch a state of 2 MB over TCP, while the others write.
// No attempt may fail, and the node may receive three times the state at most, entries included.
func TestTransferOverRealLinks(t *testing.T) {
	testenv.Long(t)
	const accounts, tags, tagBytes = 64, 32, 1000
	w := newFarTown(t, "log_kept = certified\n")
	lines := make([]string, accounts)
	for i := range lines {
		lines[i] = fmt.Sprintf(`Open "tagged%d" kind asset`, i)
		for k := range tags {
			lines[i] += fmt.Sprintf(` tag "k%d" "%s"`, k, noise(tagBytes))
		}
	}
	w.write(lines...)
	w.dropLog()
	for _, link := range []struct {
		megabits, loss int
		delay          time.Duration
	}{{3, 0, 0}, {100, 2, 40 * time.Millisecond}} {
		w.shape(link.megabits, link.delay, link.loss)
		began, before := time.Now(), w.received()
		far, log := w.startFar()
		w.post(1100, 1) // two more checkpoints are certified meanwhile
		w.awaitFar(far)
		received := w.received() - before
		t.Logf("%+v: %d bytes in %v", link, received, time.Since(began))
		var said string
		w.must(nil, testcluster.Poll(t.Context(), func() error {
			if said = string(w.must(os.ReadFile(log))); !strings.Contains(said, "transfer_done") {
				return fmt.Errorf("no transfer is done:\n%s", said)
			}
			return nil
		}))
		if strings.Contains(said, "Y5:") || received > 3*(accounts*tags*tagBytes*3/4) {
			t.Errorf("%+v: node4 received %d bytes, and wrote:\n%s", link, received, said)
		}
		far.Kill()
	}
}

// BenchmarkCatchUp has a new node fetch 20 MB of log over 8 Mbit/s with 40 ms of delay each way.
// The time runs from when it listens. Only the random bits of memos count as needed, and all
// headers as received.
func BenchmarkCatchUp(b *testing.B) {
	const megabits, entries, memoBytes = 8, 2000, 10_000
	w := newFarTown(b, "")
	for range entries / 100 {
		lines := make([]string, 100)
		for i := range lines {
			lines[i] = fmt.Sprintf(`Post memo "%s" debit "a" 1 USD, credit "b" 1 USD`,
				noise(memoBytes*4/3))
		}
		w.write(lines...)
	}
	w.shape(megabits, 40*time.Millisecond, 0)
	var took time.Duration
	needed, before := 0, w.received()
	for b.Loop() {
		far, _ := w.startFar()
		began := time.Now()
		w.awaitFar(far)
		took, needed = took+time.Since(began), needed+entries*memoBytes
		far.Kill()
	}
	b.ReportMetric(100*float64(needed)*8/(megabits*1e6)/took.Seconds(), "%link")
	b.ReportMetric(float64(w.received()-before)/float64(needed), "received/needed")
}
