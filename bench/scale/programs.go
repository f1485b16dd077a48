package main

import (
	"bytes"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"time"
)

// root is the repository, seen from this module's directory, in which the program runs.
const root = "../.."

// output runs a program in a directory and returns what it prints.
func output(dir, program string, args ...string) (string, error) {
	cmd := exec.Command(program, args...)
	var complaints bytes.Buffer
	cmd.Dir, cmd.Stderr = dir, &complaints
	out, err := cmd.Output()
	if err != nil {
		return "", fmt.Errorf("%s: %w: %s", cmd, err, &complaints)
	}
	return strings.TrimSpace(string(out)), nil
}

// buildBaseline builds this program with the Juno of an earlier commit.
func (s *settings) buildBaseline() (program, name string, err error) {
	if name, err = output(root, "git", "rev-parse", "--short", s.baseline); err != nil {
		return "", "", err
	}
	tree := filepath.Join(s.data, "baseline-"+name)
	modules, program := filepath.Join(tree, "scale.mod"), filepath.Join(tree, "scale")
	err = once(tree, func() error {
		if err := os.Mkdir(tree, 0o755); err != nil {
			return err
		}
		return runAll([][]string{
			{"git", "-C", root, "archive", "-o", tree + "/source.tar", name},
			{"tar", "-C", tree, "-xf", tree + "/source.tar"},
		})
	})
	if err != nil {
		return "", "", err
	}
	return program, name, runAll([][]string{
		// It may lack these packages.
		{"mkdir", "-p", tree + "/internal/test", tree + "/internal/bench"},
		{"cp", "-r", root + "/internal/test/pgserver", tree + "/internal/test"},
		{"cp", "-r", root + "/internal/bench/stats", tree + "/internal/bench"},
		{"cp", "go.mod", modules},
		{"cp", "go.sum", filepath.Join(tree, "scale.sum")},
		{"go", "mod", "edit", "-replace", "juno=" + tree, modules},
		{"go", "build", "-mod=mod", "-modfile", modules, "-o", program, "."},
	})
}

func runAll(commands [][]string) error {
	for _, words := range commands {
		if _, err := output("", words[0], words[1:]...); err != nil {
			return err
		}
	}
	return nil
}

var tigerBeetleRate = regexp.MustCompile(`load accepted = ([1-9]\d*) tx/s`)

// runTigerBeetle runs one round with TigerBeetle's own load generator, which formats a data file
// in its working directory and starts one replica on a loopback port. Its ids are time-ordered by
// default.
func (s *settings) runTigerBeetle(shape shape, r *results) (err error) {
	if r.Versions["tigerbeetle"], err = output("", s.tigerBeetle, "version"); err != nil {
		return err
	}
	args := []string{
		"benchmark", "--query-count=0",
		fmt.Sprint("--account-count=", shape.Accounts),
		fmt.Sprint("--transfer-count=", shape.transfers),
		fmt.Sprint("--transfer-batch-count=", batchSize),
		fmt.Sprint("--clients=", shape.Callers),
	}
	if shape.References == randomReferences {
		args = append(args, "--id-order=random")
	}
	if shape.Skewed {
		args = append(args, "--account-count-hot=1",
			fmt.Sprint("--transfer-hot-percent=", hotPercent))
	}
	text, err := output(s.data, s.tigerBeetle, args...)
	if err != nil {
		return err
	}
	found := tigerBeetleRate.FindStringSubmatch(text)
	if found == nil {
		return fmt.Errorf("TigerBeetle printed no rate: %s", text)
	}
	rate, err := strconv.ParseFloat(found[1], 64)
	say("%s: TigerBeetle %.0f/s", shape.id, rate)
	r.add(shape.id+"/tigerbeetle", 1e6/rate)
	return err
}

// timeVerify times juno verify on a closed ledger, with and without state/.
func (s *settings) timeVerify(dir string, r *results, round int) error {
	for _, state := range inTurns([]string{"true", "false"}, round) {
		start := time.Now()
		if _, err := output("", s.juno, "verify", "--state="+state, dir); err != nil {
			return err
		}
		r.add("verify/"+state, time.Since(start).Seconds())
	}
	return nil
}
