package restore

import (
	"bufio"
	"fmt"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"juno"
	"juno/datadir"
	"juno/internal/admin/backup"
	"juno/internal/directory/interim"
	"juno/internal/node"
	"juno/internal/sys/vfs"
	"juno/internal/test/testenv"
)

// These variables make TestKilledProcess the process that is killed.
const killSource, killPath = "JUNO_TEST_KILL_SOURCE", "JUNO_TEST_KILL_PATH"

// TestKilledProcess is no test by itself. It restores a backup unless that is done, takes over, and
// pays until the history is built. It prints the position of each acknowledged payment.
func TestKilledProcess(t *testing.T) {
	path := os.Getenv(killPath)
	if path == "" {
		return
	}
	fmt.Println("started")
	if _, err := datadir.Open(path); err != nil {
		o := from(os.Getenv(killSource), 0)
		o.Import.Resumable = true
		must(Run(t.Context(), path, o))
	}
	b := openBooks(t, path)
	client := must(b.Client("operator"))
	for more := true; more; more = interim.IsSet(vfs.OS{}, path) {
		o := must(client.SubmitEach(t.Context(), []string{"transfer(a->b, 1%1)"}, juno.Single, nil))
		fmt.Println("acknowledged", o[0].Index, must(b.Position(o[0].Index)).Hash)
	}
}

// runKilled runs TestKilledProcess, and kills it after a time. It reports whether it ended before.
func runKilled(
	t *testing.T, source, path string, after time.Duration, acknowledged map[juno.Index]string,
) (ended bool) {
	child := exec.Command(os.Args[0], "-test.run", "^TestKilledProcess$")
	child.Env = append(os.Environ(), killSource+"="+source, killPath+"="+path)
	lines, said := bufio.NewScanner(must(child.StdoutPipe())), new(strings.Builder)
	child.Stderr = said
	must(0, child.Start())
	for lines.Scan() {
		var index juno.Index
		var hash string
		if lines.Text() == "started" {
			defer time.AfterFunc(after, func() { _ = child.Process.Kill() }).Stop()
		} else if n, _ := fmt.Sscanf(lines.Text(), "acknowledged %d %s", &index, &hash); n == 2 {
			acknowledged[index] = hash
		}
	}
	err := child.Wait()
	if err != nil && child.ProcessState.Exited() {
		t.Fatalf("after a kill: %v\n%s", err, said)
	}
	return err == nil
}

// The time until the kill grows until a process gets to its end, so the kills fall into every
// phase, however fast the machine is.
func TestKillsOfARestoreAndItsBackfill(t *testing.T) {
	testenv.Long(t)
	original := filepath.Join(t.TempDir(), "books")
	must(datadir.Create(original, datadir.Options{Open: true, CheckpointEvery: 3000}))
	b := openBooks(t, original)
	b.mustSend("CreateAccount a", "CreateAccount b", "AdjustAccount a 1000000%1")
	b.mustSend(slices.Repeat([]string{"transfer(a->b, 1%1)"}, 3*interim.EntriesMin)...)
	source := filepath.Join(t.TempDir(), "backup")
	_, _, err := backup.Run(t.Context(), original, source, nil, func(text string) { t.Error(text) })
	must(0, err)
	random, interrupted := rand.New(rand.NewPCG(1, 0)), 0
	for range 4 {
		path, acknowledged := filepath.Join(t.TempDir(), "copy"), map[juno.Index]string{}
		for after := 5 * time.Millisecond; !runKilled(t, source, path, after, acknowledged); {
			after += time.Duration(random.Int64N(int64(after) / 3))
			if _, err := datadir.Open(path); err == nil && interim.IsSet(vfs.OS{}, path) {
				interrupted++
			}
		}
		verified(t, path)
		l := must(node.OpenReader(path, node.Options{}))
		for index, want := range acknowledged {
			if got := must(l.Position(index)).Hash.String(); got != want {
				t.Errorf("entry %d was acknowledged as %s, and is %s", index, want, got)
			}
		}
		for _, text := range []string{
			fmt.Sprintf(balancesAsOf, 5000),
			"SELECT (SELECT count(*) FROM transfers WHERE target = 'b') = balance FROM accounts " +
				"WHERE name = 'b'",
		} {
			q := juno.Query{Text: text}
			if got, want := rowsOf(t, l, q), rowsOf(t, b.Ledger, q); got != want {
				t.Errorf("%s: got %s, want %s", text, got, want)
			}
		}
		must(0, l.Close())
	}
	if interrupted == 0 {
		t.Error("no kill has interrupted a backfill")
	}
}
