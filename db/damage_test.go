package db

import (
	"bytes"
	"errors"
	"fmt"
	"path/filepath"
	"testing"

	"juno/db/internal/store"
)

func TestLateDamageStopsLedger(t *testing.T) {
	o := newWriter().options(t.TempDir())
	o.memTableBytes = 128 << 10
	l := mustOpen(t, o)
	var records []store.Record
	for i := range 3000 { // too many to be verified while opening
		value := append(fmt.Appendf(nil, "value %05d", i), make([]byte, 200)...)
		records = append(records, store.RecordAt(fmt.Appendf(nil, "g%05d", i), value, 0))
	}
	if err := errors.Join(l.store.Write(records), l.Close()); err != nil {
		t.Fatal(err)
	}
	tables, _ := filepath.Glob(filepath.Join(o.Dir, "*.sst"))
	for _, name := range tables {
		writeFile(t, name,
			bytes.Replace(readFile(t, name), []byte("ue 01500"), []byte("ue 01501"), 1))
	}
	l, err := Open(o)
	if err != nil {
		t.Fatal(err)
	}
	<-l.stopped
	if err := l.Close(); !errors.Is(err, ErrDamaged) {
		t.Errorf("closing: got %v, want ErrDamaged", err)
	}
	if _, err := Open(o); !errors.Is(err, ErrDamaged) {
		t.Errorf("opening: got %v, want ErrDamaged", err)
	}
}
