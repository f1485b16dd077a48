package main

import (
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"juno/internal/sys/launch"
	"juno/internal/test/testenv"
)

// unitList returns the words of all lines of a unit in deploy that set a key.
func unitList(t testing.TB, unit, key string) (words []string) {
	t.Helper()
	text, err := os.ReadFile(filepath.Join("..", "..", "deploy", unit+"@.service"))
	if err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(string(text)) {
		if value, ok := strings.CutPrefix(line, key+"="); ok {
			words = append(words, strings.Fields(value)...)
		}
	}
	return words
}

// unitCommand returns the command of a unit for the instance name and the given JUNO_ARGS.
func (s site) unitCommand(unit, name, args string) *exec.Cmd {
	line := strings.NewReplacer("$JUNO_ARGS", args, "/var/lib/juno/%i", name).
		Replace(strings.Join(unitList(s.t, unit, "ExecStart")[1:], " "))
	return s.command(strings.Fields(line)...)
}

// TestArchiverStopsLast checks that the archiver's final round follows the last acknowledged write.
// systemd stops units in the reverse of their start order, so the archiver must start before every
// unit that writes to its directory, and after the network.
func TestArchiverStopsLast(t *testing.T) {
	before, after := unitList(t, "juno-archive", "Before"), unitList(t, "juno-archive", "After")
	for _, writer := range []string{"juno", "juno-comet", "juno-gateway"} {
		name := writer + "@%i.service"
		if !slices.Contains(before, name) || slices.Contains(after, name) {
			t.Errorf("the archiver has Before=%s and After=%s, so it may stop while %s writes",
				before, after, name)
		}
	}
	if !slices.Contains(after, "network-online.target") {
		t.Errorf("the archiver has After=%s, so its final round may find no network", after)
	}
}

// TestGatewayUnitRunsAStandby runs the command of the gateway's unit with the flags that the manual
// gives it. The process must outlast its promotion.
func TestGatewayUnitRunsAStandby(t *testing.T) {
	testenv.Slow(t)
	s := newSite(t)
	s.create("east")
	s.must(s.serve("gateway", "east", "--archive", "vault").Stop())
	s.run("restore", "vault", "west", "--keys", "east")
	standby, err := launch.Start(s.unitCommand("juno-gateway", "west",
		"--archive vault --standby --promote-after 15s --listen 127.0.0.1:0"), "")
	s.must(err)
	t.Cleanup(standby.Kill)
	s.must(standby.Ready())
	s.run("promote", "west")
	s.run("shell", "west", "-c", `Open "new"`)
	s.must(standby.Stop())
}
