// Package sysfault fails the file system calls of a process one at a time. It is for tests only.
//
// Badger and bbolt open their files themselves, so package vfs cannot fail them. Here a test starts
// its own binary again. That process calls [Attach], and the kernel then hands each of its calls to
// the test (seccomp_unotify(2)), which lets it pass or returns an error. This needs Linux 5.7, and
// no privilege.
package sysfault
