//go:build !unix

package owner

// Inherit does nothing: a new file gets the access rights of its directory.
func Inherit(string) error { return nil }

// InheritAll does nothing, as Inherit.
func InheritAll(string) error { return nil }

// InheritInArchive does nothing, as Inherit.
func InheritInArchive(string) error { return nil }
