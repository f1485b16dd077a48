package backend

import "juno/datadir"

var _, _ Disk = (*Local)(nil), (*Standby)(nil)

// Disk is a ledger that has files, such as a *node.Ledger.
type Disk interface {
	// DiskBytes returns the sizes of the log, the state and the snapshots, in bytes.
	DiskBytes() (log, state, snapshots int64)
	// Directory returns the directory of those files, which also has the settings.
	Directory() *datadir.Directory
}

// DiskBytes implements Disk.
func (s *Standby) DiskBytes() (log, state, snapshots int64) { return s.current.Load().DiskBytes() }

// Directory implements Disk.
func (s *Standby) Directory() *datadir.Directory { return s.dir }

// IsFull reports whether a ledger exceeds a value of the setting size_bytes_max, and returns its
// size. The value 0 is no limit, and then nothing is measured.
func IsFull(ledger Disk, bytesMax int64) (bytes int64, full bool) {
	if bytesMax == 0 {
		return 0, false
	}
	log, state, snapshots := ledger.DiskBytes()
	bytes = log + state + snapshots
	return bytes, bytes > bytesMax
}
