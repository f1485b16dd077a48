// Package storefault lets a test fail single calls to an archive in a folder.
//
// Subcommands open their archives by address, so a test cannot hand them a store. It sets a hook
// for the folder instead, which concerns no other test in the process. The product sets none, and
// buckets have none: their tests use a server that fails.
package storefault

import "sync"

// Hook is called before each "list", "open", "create" or "remove". Its error fails that call.
type Hook func(call, name string) error

var hooks sync.Map // by path

// Set installs the hook of a folder, until remove is called.
func Set(path string, hook Hook) (remove func()) {
	hooks.Store(path, hook)
	return func() { hooks.Delete(path) }
}

// Before calls the hook of a folder, if it has one.
func Before(path, call, name string) error {
	if hook, ok := hooks.Load(path); ok {
		return hook.(Hook)(call, name)
	}
	return nil
}
