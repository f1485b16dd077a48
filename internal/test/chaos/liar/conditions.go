package main

import (
	"encoding/json"
	"os"
	"time"

	"juno"
	"juno/internal/sys/vfs"
)

// conditions are a clock and a disk that are as bad as a file says. The file holds JSON, for
// instance
//
//	{"ClockMillis": -3600000, "SyncMillis": 300}
//
// It is read again every time, so that a test can change it while the node runs. Without it both
// are good.
type conditions struct{ path string }

// ill is what the file holds.
type ill struct {
	ClockMillis int64 // how far the clock is ahead
	SyncMillis  int64 // how much longer every sync takes
}

func (c conditions) now() (i ill) {
	text, err := os.ReadFile(c.path)
	if err != nil || json.Unmarshal(text, &i) != nil {
		return ill{} // there is none, or it is being written
	}
	return i
}

// clock tells the time of the node.
func (c conditions) clock() juno.Millis {
	return juno.Millis(time.Now().UnixMilli() + c.now().ClockMillis)
}

// disk is the machine's disk, slower. A sync holds up everything else, as on a disk that hangs.
func (c conditions) disk() vfs.FS {
	slow := vfs.NewFault(vfs.OS{})
	slow.Before(func(op vfs.Op) error {
		if op.Kind == vfs.OpSync || op.Kind == vfs.OpSyncDir {
			time.Sleep(time.Duration(c.now().SyncMillis) * time.Millisecond)
		}
		return nil
	})
	return slow
}
