package uptime

import "golang.org/x/sys/unix"

// bootClock is the system's clock that goes on during a suspension.
const bootClock = unix.CLOCK_BOOTTIME
