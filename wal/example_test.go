package wal_test

import (
	"fmt"
	"log"
	"os"

	"juno"
	"juno/internal/sys/vfs"
	"juno/wal"
)

// Write two entries as one batch, and read them from the disk again.
func Example() {
	dir, err := os.MkdirTemp("", "example")
	if err != nil {
		log.Fatal(err)
	}
	defer os.RemoveAll(dir)
	cluster := juno.ClusterID{1}
	o := wal.Options{FS: vfs.OS{}, Dir: dir, Cluster: cluster}
	l, err := wal.Create(o, juno.Pos{Hash: cluster})
	if err != nil {
		log.Fatal(err)
	}
	batch := wal.Batch{Entries: []juno.Entry{
		{Index: 1, Type: juno.EntryNoop},
		{Index: 2, Type: juno.EntryCommand, Payload: []byte("pay")},
	}}
	if err := l.AppendSync(&batch); err != nil { // one write, one sync
		log.Fatal(err)
	}
	if err := l.Close(); err != nil {
		log.Fatal(err)
	}

	if l, err = wal.Open(o); err != nil {
		log.Fatal(err) // wal.CorruptError: something that was synced is damaged
	}
	defer l.Close()
	for e, err := range l.Entries(1, l.Tip().Index+1) {
		if err != nil {
			log.Fatal(err)
		}
		fmt.Printf("%d %s %q\n", e.Index, e.Type, e.Payload)
	}
	fmt.Println("tip", l.Tip())
	// Output:
	// 1 noop ""
	// 2 command "pay"
	// tip 2/16adc888
}
