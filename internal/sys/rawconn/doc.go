// Package rawconn reads and writes TCP sockets without waking the system monitor of Go's runtime.
//
// Every ordinary system call wakes that thread if it sleeps, which costs a server with one short
// request at a time more than the request does. The sockets are non-blocking, so a raw call never
// waits; waiting and deadlines remain with the network poller. On systems other than Linux,
// connections stay as they are.
package rawconn
