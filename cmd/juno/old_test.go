package main

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"juno/datadir"
	"juno/internal/admin/diagnosis"
	"juno/internal/cli"
	"juno/internal/test/testenv"
)

// oldArchives is where the artefacts of 5d3b088 are. Its README.md says how each was made.
const oldArchives = "../../verify/testdata/5d3b088"

// unpackOld unpacks one archive into a folder of the test's own.
func unpackOld(t *testing.T, name string) string {
	t.Helper()
	f, err := os.Open(filepath.Join(filepath.FromSlash(oldArchives), name+".tar.gz"))
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	z, err := gzip.NewReader(f)
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	for r := tar.NewReader(z); ; {
		h, err := r.Next()
		if errors.Is(err, io.EOF) {
			return dir
		}
		if err != nil {
			t.Fatal(err)
		}
		path := filepath.Join(dir, filepath.FromSlash(h.Name))
		if h.Typeflag == tar.TypeDir {
			err = os.MkdirAll(path, 0o700)
		} else {
			var b []byte
			if b, err = io.ReadAll(r); err == nil {
				err = os.WriteFile(path, b, 0o600)
			}
		}
		if err != nil {
			t.Fatal(err)
		}
	}
}

// runOld runs the program in this process.
func runOld(args ...string) (code cli.ExitCode, out, says string) {
	var stdout, stderr bytes.Buffer
	c := cli.Console{In: strings.NewReader(""), Out: &stdout, Err: &stderr}
	code = program().Run(context.Background(), c, args)
	return code, stdout.String(), stderr.String()
}

// wantOld runs the program, and wants an exit code and a text in what it prints.
func wantOld(t *testing.T, code cli.ExitCode, text string, args ...string) {
	t.Helper()
	got, out, says := runOld(args...)
	if got != code || !strings.Contains(out+says, text) {
		t.Errorf("juno %s: exit code %d, want %d and %q:\n%s%s", strings.Join(args, " "), got, code,
			text, out, says)
	}
}

// TestOldVerify verifies what 5d3b088 has made.
func TestOldVerify(t *testing.T) {
	testenv.Slow(t)
	const verified, proven = ": verified, ledger ", "proven: entry "
	const unsigned = "signatures that it needs; the entry itself is proven\nproven: entry "
	tests := []struct {
		archive, path string
		want          string // in what is printed
		claimed       string // instead, with exit code 3: what is somebody's word only
		more          bool   // it verifies more than 5d3b088 did
	}{
		{archive: "alone", path: "books", want: verified},
		{archive: "alone", path: "moved", want: verified},
		{archive: "alone", path: "reader", want: verified},
		{archive: "alone", path: "killed", want: verified},
		{archive: "alone", path: "whole.juno", want: verified},
		{archive: "alone", path: "part.juno", want: verified},
		{archive: "alone", path: "busy.juno", want: verified},
		{archive: "alone", path: "books/snapshots/00000000000000000021.manifest", want: verified},
		{archive: "alone", path: "reader/snapshots/00000000000000000053.manifest", want: verified},
		{archive: "alone", path: "single.json", want: proven + "5 (command)"},
		{archive: "alone", path: "batched.json", want: proven + "12 (command)"},
		{archive: "alone", path: "refused.json", want: "proven: its result is refused E-FUNDS"},
		{archive: "alone", path: "key.json", want: proven + "23 (change of a key)"},
		{archive: "alone", path: "head.json", want: proven + "10 (head of a batch)"},
		{archive: "alone", path: "term.json", want: proven + "4 (start of a leader's term)"},

		{archive: "cluster", path: "node2", want: verified},
		{archive: "cluster", path: "node4", want: verified},
		{archive: "cluster", path: "whole.juno", want: verified},
		{archive: "cluster", path: "part.juno", claimed: "signed only by node1"},
		{archive: "cluster", path: "reader", claimed: "signed only by node1"},
		{
			archive: "cluster", path: "loose/00000000000000000384.manifest",
			claimed: "signed only by node1",
		},
		// Signed with a key that a change of the membership introduced, which neither file carries.
		{
			archive: "cluster", path: "rotated.juno", claimed: "signed only by node2",
		},
		{
			archive: "cluster", path: "loose-rotated/00000000000000000384.manifest",
			claimed: "signed only by node2",
		},
		{archive: "cluster", path: "first-single.json", want: proven + "6 (command)"},
		{archive: "cluster", path: "first-batched.json", want: proven + "11 (command)"},
		{archive: "cluster", path: "first-refused.json", want: "its result is refused E-FUNDS"},
		{archive: "cluster", path: "last-single.json", want: proven + "330 (command)"},
		{archive: "cluster", path: "last-batched.json", want: proven + "303 (command)"},
		{archive: "cluster", path: "last-refused.json", want: "its result is refused E-AUTH"},
		{archive: "cluster", path: "last-key.json", want: proven + "298 (change of a key)"},
		// Entries are proven; no voter, or one, has signed the results.
		{archive: "cluster", path: "old-single.json", claimed: unsigned},
		{archive: "cluster", path: "old-batched.json", claimed: unsigned},
		{archive: "cluster", path: "dir-first-single.json", claimed: unsigned},
		{archive: "cluster", path: "dir-last-single.json", claimed: unsigned},

		{archive: "certified", path: "node3", want: verified, more: true},
		{archive: "certified", path: "part.juno", claimed: "signed only by node1"},
		{archive: "certified", path: "newest.json", want: proven + "1387 (command)"},
		{archive: "certified", path: "dir-newest.json", claimed: unsigned + "1387 (command)"},
		{archive: "certified", path: "held.json", claimed: unsigned + "1200 (command)"},
		{archive: "certified", path: "dir-held.json", claimed: unsigned + "1200 (command)"},
	}
	unpacked := make(map[string]string)
	for _, name := range []string{"alone", "cluster", "certified"} {
		unpacked[name] = unpackOld(t, name)
	}
	for _, test := range tests {
		t.Run(test.archive+"/"+test.path, func(t *testing.T) {
			top := unpacked[test.archive]
			path := filepath.Join(top, filepath.FromSlash(test.path))
			args := []string{"verify", path, "--unpinned"}
			if strings.HasSuffix(path, "refused.json") {
				wantOld(t, cli.ExitVerify, "it was refused with", args...)
				args = append(args, "--any-result")
			}
			if test.claimed != "" {
				wantOld(t, cli.ExitVerify, test.claimed, args...)
				return
			}
			wantOld(t, cli.ExitOK, test.want, args...)
			if !test.more {
				wantOld(t, cli.ExitOK, oldHash(t, top, test.path), args...)
			}
		})
	}
}

// oldHash returns the beginning of the chain hash that 5d3b088 verified an artefact up to: a later
// verdict has to be about the same history. It is empty for a log whose end is not proven.
func oldHash(t *testing.T, top, path string) string {
	t.Helper()
	file := path + ".txt"
	switch filepath.Ext(path) {
	case ".juno":
		file = "exports.txt"
	case ".json":
		file = "receipts.txt"
	case ".manifest":
		file = "snapshots.txt"
	}
	said := transcript(t, filepath.Join(top, file), "verify "+path)
	if strings.Contains(said, "not proven final yet") {
		return ""
	}
	m := regexp.MustCompile(`(?: to \d+/|its chain hash is )([0-9a-f]{8})`).FindStringSubmatch(said)
	if m == nil {
		t.Fatalf("%s names no chain hash of %s", file, path)
	}
	return m[1]
}

// oldQueries are the statements whose answers 5d3b088 wrote beside each directory, see lib.sh.
var oldQueries = []string{
	"SELECT name, currency, balance FROM accounts ORDER BY name, currency",
	"SELECT log_index, client, request_id, body, status, error_code FROM commands " +
		"ORDER BY log_index DESC LIMIT 12",
	"SELECT log_index, kind, payload_hash, hash FROM log WHERE bytes > 32 " +
		"ORDER BY log_index DESC LIMIT 12",
}

// transcript returns what 5d3b088 printed for a command that ended with exit code 0, with plain
// line ends.
func transcript(t *testing.T, file, command string) string {
	t.Helper()
	b, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	_, rest, found := strings.Cut("\n"+string(b), "\n$ juno "+command+"\n")
	out, _, ended := strings.Cut(plainLines(rest), "? 0\n")
	if !found || !ended || out == "" || strings.Contains(out, "\n$ ") {
		t.Fatalf("%s does not say what juno %s printed", file, command)
	}
	return out
}

// oldStatus are the lines of juno status that do not change when a directory is opened.
var oldStatus = []string{"ledger", "created", "rules", "node", "voters"}

// TestOldDirectories opens the directories of 5d3b088, whose computed state was left out, and
// compares the answers with those that it gave. What opened them leaves directories that verify.
func TestOldDirectories(t *testing.T) {
	testenv.Slow(t)
	tests := []struct{ archive, dir string }{
		{archive: "alone", dir: "books"},
		{archive: "alone", dir: "moved"},
		{archive: "alone", dir: "reader"},
		{archive: "alone", dir: "killed"},
		{archive: "cluster", dir: "node2"},
		{archive: "cluster", dir: "node4"},
		{archive: "certified", dir: "node3"},
	}
	for _, test := range tests {
		t.Run(test.archive+"/"+test.dir, func(t *testing.T) {
			t.Parallel()
			top := unpackOld(t, test.archive)
			dir := filepath.Join(top, test.dir)
			args, want := []string{"shell", dir, "--read", "local", "--format", "csv"}, ""
			for _, query := range oldQueries {
				args = append(args, "-c", query)
				want += transcript(t, dir+".txt", "shell "+test.dir+" --format csv -c '"+query+"'")
			}
			// It invented a currency for accounts that had none.
			want = strings.ReplaceAll(want, "sys:issuance,XXX,0\n", "sys:issuance,,0\n")
			code, out, says := runOld(args...)
			if code != cli.ExitOK || plainLines(out) != want {
				t.Errorf("shell: exit code %d, %s\ngot:\n%s\nwant:\n%s", code, says, out, want)
			}
			code, out, says = runOld("status", dir)
			if code != diagnosis.ExitOldRules || !strings.Contains(says, "juno upgrade") {
				t.Errorf("status: exit code %d, %s", code, says)
			}
			for _, name := range oldStatus {
				want := field(transcript(t, dir+".txt", "status "+test.dir), name)
				if got := field(out, name); want == "" || got != want {
					t.Errorf("status: %s is %q, want %q", name, got, want)
				}
			}
			wantOld(t, cli.ExitOK, ": verified, ledger ", "verify", dir, "--unpinned")
		})
	}
}

// plainLines ends lines with a line feed: csv ends them with a carriage return besides.
func plainLines(s string) string { return strings.ReplaceAll(s, "\r\n", "\n") }

// field returns what stands after a name at the beginning of a line.
func field(text, name string) string {
	for line := range strings.Lines(text) {
		if rest, ok := strings.CutPrefix(line, name+" "); ok {
			return strings.TrimSpace(rest)
		}
	}
	return ""
}

// TestOldReceipts makes receipts of entries that 5d3b088 has written, and verifies them.
func TestOldReceipts(t *testing.T) {
	testenv.Slow(t)
	tests := []struct {
		archive, dir string
		index        int
		want         string // "": there is no receipt, and no says why
		no           string
	}{
		{archive: "alone", dir: "books", index: 5, want: "proven: its result is ok"},
		{archive: "alone", dir: "books", index: 12, want: "in a batch of 5"},
		{archive: "alone", dir: "books", index: 17, want: "proven: its result is refused E-FUNDS"},
		{archive: "alone", dir: "books", index: 23, want: "proven: entry 23 (change of a key)"},
		{archive: "alone", dir: "moved", index: 58, want: "in a batch of 3"},
		{archive: "alone", dir: "moved", index: 53, no: "entry 53"},
		{archive: "alone", dir: "killed", index: 21, want: "proven: its result is ok"},
		{archive: "cluster", dir: "node2", index: 6, want: "proven: entry 6 (command)"},
		{archive: "cluster", dir: "node2", index: 303, want: "in a batch of 30"},
		{archive: "cluster", dir: "node2", index: 298, want: "proven: entry 298 (change of a key)"},
		{archive: "cluster", dir: "node4", index: 11, want: "in a batch of 40"},
		{archive: "certified", dir: "node3", index: 1387, want: "proven: entry 1387 (command)"},
		{archive: "certified", dir: "node3", index: 3, no: "entry 3"},
	}
	unpacked := make(map[string]string)
	for _, test := range tests {
		if unpacked[test.archive] == "" {
			unpacked[test.archive] = unpackOld(t, test.archive)
		}
		top, number := unpacked[test.archive], strconv.Itoa(test.index)
		t.Run(test.archive+"/"+test.dir+"/"+number, func(t *testing.T) {
			file := filepath.Join(top, test.dir+"-"+number+".json")
			args := []string{"receipt", filepath.Join(top, test.dir), number, "-o", file}
			if test.want == "" {
				wantOld(t, cli.ExitFailed, test.no, args...)
				return
			}
			wantOld(t, cli.ExitOK, "", args...)
			wantOld(t, cli.ExitOK, test.want, "verify", file, "--unpinned", "--any-result")
		})
	}
}

// TestOldImports imports the exports of 5d3b088.
func TestOldImports(t *testing.T) {
	testenv.Slow(t)
	tests := []struct {
		archive, file string
		refused       bool // the state is one node's word
	}{
		{archive: "alone", file: "whole.juno"},
		{archive: "alone", file: "part.juno"},
		{archive: "alone", file: "busy.juno"},
		{archive: "cluster", file: "whole.juno"},
		{archive: "cluster", file: "part.juno", refused: true},
		{archive: "certified", file: "part.juno", refused: true},
	}
	for _, test := range tests {
		t.Run(test.archive+"/"+test.file, func(t *testing.T) {
			top := unpackOld(t, test.archive)
			file, dir := filepath.Join(top, test.file), filepath.Join(top, "imported")
			if !test.refused {
				wantOld(t, cli.ExitOK, "up to ", "snapshot", "import", file, dir)
				wantOld(t, cli.ExitOK, ": verified, ledger ", "verify", dir, "--unpinned")
				return
			}
			code, out, says := runOld("snapshot", "import", file, dir)
			if code == cli.ExitOK || !strings.Contains(out+says, "signed only by node1") {
				t.Errorf("exit code %d, want a refusal: %s%s", code, out, says)
			}
			if _, err := os.Stat(dir); !errors.Is(err, os.ErrNotExist) {
				t.Errorf("there is a directory: %v", err)
			}
		})
	}
}

// TestOldClients reads a clients' directory of 5d3b088: its keys, and its proofs of four changes
// of the membership.
func TestOldClients(t *testing.T) {
	top := unpackOld(t, "cluster")
	town := filepath.Join(top, "town")
	_, out, _ := runOld("key", "show", town)
	if want := transcript(t, town+".txt", "key show town"); out != want {
		t.Errorf("key show: got\n%s\nwant\n%s", out, want)
	}
	dir, err := datadir.Open(town)
	if err != nil {
		t.Fatal(err)
	}
	if all, err := dir.Epochs(); err != nil || len(all) != 4 {
		t.Errorf("proofs of %d epochs, %v; want 4", len(all), err)
	}
}
