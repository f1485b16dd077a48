// Package inodes says how many more files a file system can hold.
//
// One that has run out of inodes is full, however many bytes are free. Ext4, XFS and tmpfs have
// such a limit; Btrfs and NTFS report none. The store stops before the limit is reached, and a node
// warns long before that.
package inodes

// Low is how few free inodes are worth a warning.
const Low = 10_000
