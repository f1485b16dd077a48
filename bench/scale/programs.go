package main

import (
	"bytes"
	"fmt"
	"os/exec"
	"regexp"
	"strconv"
	"strings"
)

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

var tigerBeetleRate = regexp.MustCompile(`load accepted = ([1-9]\d*) tx/s`)

// runTigerBeetle runs one round with TigerBeetle's own load generator, which formats a data file
// in its working directory and starts one replica on a loopback port. Its ids are time-ordered by
// default.
func (s *settings) runTigerBeetle(shape shape) error {
	version, err := output("", s.tigerBeetle, "version")
	if err != nil {
		return err
	}
	args := []string{
		"benchmark", "--query-count=0",
		fmt.Sprint("--account-count=", shape.Accounts),
		fmt.Sprint("--transfer-count=", shape.transfers),
		fmt.Sprint("--transfer-batch-count=", batchSize),
		fmt.Sprint("--clients=", batchClients),
	}
	if shape.References == randomReferences {
		args = append(args, "--id-order=random")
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
	s.results.Add("tigerbeetle/"+shape.id, "payments/s", rate).Note = version
	return err
}
