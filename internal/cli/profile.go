package cli

import (
	"errors"
	"fmt"
	"io"
	"os"
	"runtime/pprof"
)

// ProfileVariable is the environment variable that names a file for the CPU profile of any
// subcommand. The profile is written when the subcommand returns, which a node does at SIGINT or
// SIGTERM.
const ProfileVariable = "JUNO_CPUPROFILE"

// profiling is the file of the running profile, or nil.
var profiling *os.File

// Profiled runs a program, with a profile if the environment asks for one.
func Profiled(c Console, run func() ExitCode) ExitCode {
	stop, err := StartProfile(os.Getenv(ProfileVariable))
	if err != nil {
		fmt.Fprintf(c.Err, "%s: %v\n", ProfileVariable, err)
		return ExitFailed
	}
	code := run()
	if err := stop(); err != nil {
		fmt.Fprintf(c.Err, "%s: %v\n", ProfileVariable, err)
		return max(code, ExitFailed)
	}
	return code
}

// StartProfile starts a CPU profile unless file is empty; the function it returns ends it.
func StartProfile(file string) (stop func() error, err error) {
	if file == "" {
		return func() error { return nil }, nil
	}
	f, err := os.Create(file)
	if err != nil {
		return nil, err
	}
	if err := pprof.StartCPUProfile(f); err != nil {
		return nil, errors.Join(err, f.Close())
	}
	profiling = f
	return func() error {
		pprof.StopCPUProfile()
		profiling = nil
		return f.Close()
	}, nil
}

// RestartProfile discards what the running profile has recorded so far. A node calls it once it is
// ready, so that the profile shows its load and not its start.
func RestartProfile() error {
	if profiling == nil {
		return nil
	}
	pprof.StopCPUProfile()
	if err := profiling.Truncate(0); err != nil {
		return err
	}
	if _, err := profiling.Seek(0, io.SeekStart); err != nil {
		return err
	}
	return pprof.StartCPUProfile(profiling)
}
