//go:build unix

package shell

import (
	"os"
	"os/signal"
	"syscall"
	"time"
)

// notifyResize sends to a channel whenever the size of the terminal changes.
func notifyResize(to chan os.Signal) { signal.Notify(to, syscall.SIGWINCH) }

// suspendTimeMax is how long stopJob waits for the system to stop the job. It does not limit how
// long the job then stays stopped.
const suspendTimeMax = 200 * time.Millisecond

// stopJob suspends all processes of the job, and returns when the job is resumed.
func stopJob() {
	goesOn := make(chan os.Signal, 1)
	signal.Notify(goesOn, syscall.SIGCONT)
	if err := syscall.Kill(0, syscall.SIGTSTP); err == nil {
		// Another thread may handle the signal a moment later, so wait for SIGCONT. If nobody could
		// resume the job (in a login shell or a container), the system ignores the signal, and no
		// SIGCONT comes.
		select {
		case <-goesOn:
		case <-time.After(suspendTimeMax):
		}
	}
	signal.Stop(goesOn)
}
