// Package owner transfers the files that root creates in a data directory to the owner of that
// directory.
//
// A node usually runs as a service user, and an operator runs subcommands on its directory with
// sudo. Files are private, so one that belongs to root would lock the node out. Package vfs calls
// [Inherit] for everything that it creates, and so must whoever lets a library create files.
//
// Nothing changes for other users, outside a data directory or the folders of an archive, or
// on Windows. A new data directory belongs to its creator: its keys must not go to whoever owns the
// directory above it. A root of books is itself a data directory, because its owner serves every
// book in it. So a new book belongs to that owner.
package owner
