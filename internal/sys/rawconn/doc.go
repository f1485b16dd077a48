// Package rawconn reads and writes TCP sockets without waking the system monitor (sysmon), a thread
// of Go's runtime.
//
// Every ordinary system call wakes that thread if it sleeps. In a server that gets one short
// request at a time, the wake-up costs more than the request. A raw call (syscall.RawSyscall) does
// not wake it. The sockets are non-blocking, so a raw call never waits; waiting and deadlines
// remain with the network poller. On systems other than Linux, connections stay as they are.
package rawconn
