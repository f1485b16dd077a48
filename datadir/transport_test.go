package datadir

import (
	"strings"
	"testing"

	"juno"
	"juno/internal/sys/vfs"
)

// The transport is written in the place of the line that is there, and of no other.
func TestSetTransport(t *testing.T) {
	mem := vfs.NewMem()
	d := create(t, mem)
	file := d.Path + "/" + settingsName
	none := func(string) (string, bool) { return "", false }
	for _, text := range []string{
		settingsText, "cache_bytes = 1048576\n", "",
		"cache_bytes = 1048576\n transport=zmq\n# last",
	} {
		if err := vfs.WriteFile(mem, file, []byte(text)); err != nil {
			t.Fatal(err)
		}
		before, err := d.Settings(none)
		if err != nil || before.Transport != juno.TransportZeroMQ {
			t.Fatalf("%q: %+v, %v", text, before, err)
		}
		for _, want := range []juno.Transport{juno.TransportTLS, juno.TransportTLS, "zmq"} {
			if err := d.SetTransport(want); err != nil {
				t.Fatal(err)
			}
			got, err := d.Settings(none)
			if err != nil || got.Transport != want || got.CacheBytes != before.CacheBytes {
				t.Errorf("%q, %s: %+v, %v", text, want, got, err)
			}
			b, err := vfs.ReadFile(mem, file, settingsBytesMax)
			if n := strings.Count(string(b), "transport ="); err != nil || n != 1 {
				t.Errorf("%q, %s: %d lines name it, %v", text, want, n, err)
			}
		}
	}
}
