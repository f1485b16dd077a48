package typist

import (
	"bufio"
	"fmt"
	"io"
	"os"
	"os/exec"
	"regexp"
	"strconv"
	"strings"
	"testing"
)

// shell is one that commands are typed into, one after the other.
type shell struct {
	t      *testing.T
	input  io.Writer
	output *bufio.Reader
}

// newShell starts a shell in an empty folder, which ends, with its background jobs, with the test.
func newShell(t *testing.T, bin string) *shell {
	t.Helper()
	cmd := exec.Command("bash")
	cmd.Dir = t.TempDir()
	cmd.Env = append(os.Environ(), "PATH="+bin+":"+os.Getenv("PATH"), "NO_COLOR=1", "COLUMNS=200")
	return startShell(t, cmd)
}

// startShell starts cmd, which is a shell.
func startShell(t *testing.T, cmd *exec.Cmd) *shell {
	t.Helper()
	input, err := cmd.StdinPipe()
	if err != nil {
		t.Fatal(err)
	}
	reading, writing, err := os.Pipe()
	if err != nil {
		t.Fatal(err)
	}
	cmd.Stdout, cmd.Stderr = writing, writing
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	writing.Close()
	t.Cleanup(func() {
		// A suspended job handles its signal only after it continues.
		fmt.Fprintln(input, "{ kill -CONT $(jobs -p); kill $(jobs -p); } 2>/dev/null; wait; exit 0")
		go io.Copy(io.Discard, reading)
		if err := cmd.Wait(); err != nil {
			t.Errorf("the shell ended: %v", err)
		}
		reading.Close()
	})
	return &shell{t, input, bufio.NewReader(reading)}
}

// typed ends what a command has printed; the exit code follows.
const typed = "--- typed "

func (s *shell) run(command string) (out string, code int) {
	s.t.Helper()
	fmt.Fprintf(s.input, "%s\nprintf '\\n%s%%d\\n' $?\n", command, typed)
	var all strings.Builder
	for {
		line, err := s.output.ReadString('\n')
		if err != nil {
			s.t.Fatalf("$ %s: the shell has ended: %v\n%s", command, err, all.String())
		}
		if rest, ok := strings.CutPrefix(line, typed); ok {
			code, err = strconv.Atoi(strings.TrimSpace(rest))
			if err != nil {
				s.t.Fatal(err)
			}
			return all.String(), code
		}
		if !notice.MatchString(line) {
			all.WriteString(line)
		}
	}
}

// notice is what a shell says of a job that was killed, at a moment that nobody can foresee.
var notice = regexp.MustCompile(`^bash: line \d+: +\d+ (Killed|Terminated) `)
