// Package inodes reports how many more files a file system can hold.
//
// A file system that has run out of inodes is full, however many bytes are free. Ext4, XFS and
// tmpfs have such a limit; Btrfs and NTFS report none. The store stops before the limit is reached,
// and a node warns long before that.
package inodes

// Few is the number of free inodes below which a node warns.
const Few = 10_000

// Low reports whether the file system of dir will soon run out of inodes.
func Low(dir string) bool {
	n, limited := Free(dir)
	return limited && n < Few
}
