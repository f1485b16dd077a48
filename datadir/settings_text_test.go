package datadir

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestSettingsAreReadOrRefused(t *testing.T) {
	d, err := Create(t.TempDir(), Options{Clients: []string{"alice"}})
	if err != nil {
		t.Fatal(err)
	}
	read := func(text string) (Settings, error) {
		file := filepath.Join(d.Path, settingsName)
		if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		return d.Settings(func(string) (string, bool) { return "", false })
	}
	for _, text := range []string{"# a\rsnapshots_kept = 7\r", "\ufeffsnapshots_kept = 7\r\n"} {
		if s, err := read(text); err != nil || s.SnapshotsKept != 7 {
			t.Errorf("%q: %d, %v", text, s.SnapshotsKept, err)
		}
	}
	for text, want := range map[string]string{
		"LOG_KEPT = Certified # see the runbook\nEngine = 'JUNO'": "certified juno ",
		`log_kept = "archived"# a "b"`:                            "archived juno ",
		"archive = s3://b/A#1\t# the bucket":                      "all juno s3://b/A#1",
		"archive = 's3://b/Ann''s #2' # the bucket":               "all juno s3://b/Ann's #2",
		"archive = # none":                                        "all juno ",

		"archive = s3://b/vault #2": ":1: archive: if the # is part of the name",
		`archive = "s3://b/vault`:   ":1: archive: end the value with its quotation mark",
	} {
		s, err := read(text)
		got := fmt.Sprint(s.LogKept, " ", s.Engine, " ", s.Archive)
		if err == nil && got != want || err != nil && !strings.Contains(err.Error(), want) {
			t.Errorf("%q: got %q, %v, want %q", text, got, err, want)
		}
	}
	for _, address := range []string{"s3://b/vault #2", `s3://b/"a" # 'b'`, `s3://b/a\b#`} {
		_, _ = read("ARCHIVE = 'old' # replaced")
		err := d.SetArchive(address)
		s, errRead := d.Settings(func(string) (string, bool) { return "", false })
		if s.Archive != address || err != nil || errRead != nil {
			t.Errorf("%q is read back as %q, %v, %v", address, s.Archive, err, errRead)
		}
	}
	if _, err := read("#\x00 \x00"); err == nil || !strings.Contains(err.Error(), "UTF-16") {
		t.Errorf("UTF-16: %v", err)
	}
}

func TestEditedFiles(t *testing.T) {
	d, err := Create(t.TempDir(), Options{Clients: []string{"alice"}})
	if err != nil {
		t.Fatal(err)
	}
	write := func(name, text string) {
		if err := os.WriteFile(filepath.Join(d.Path, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	wide := func(text string) string {
		return "\xff\xfe" + strings.Join(strings.Split(text, ""), "\x00") + "\x00"
	}
	none := func(string) (string, bool) { return "", false }
	const settings = "# engine = juno\rsnapshots_kept = 7\rengine = juno\rengine = juno"
	for _, text := range []string{settings, wide(settings), "# Gr\xf6\xdfe\r\n" + settings} {
		write(settingsName, text)
		if err := d.SetEngine("other"); err != nil {
			t.Fatal(err)
		}
		if s, err := d.Settings(none); err != nil || s.SnapshotsKept != 7 || s.Engine != "other" {
			t.Errorf("%q: %+v, %v", text, s, err)
		}
	}
	write(settingsName, "log_kept = all\nlog_kept = certified\n")
	if _, err := d.Settings(none); err == nil || !strings.Contains(err.Error(), ":2: log_kept") {
		t.Errorf("a setting with two values: %v", err)
	}
	key, err := os.ReadFile(keyPath(d.Path, "alice", keySuffix))
	if err != nil {
		t.Fatal(err)
	}
	crlf := strings.ReplaceAll(string(key), "\n", "\r\n")
	for i, text := range []string{crlf, wide(crlf), "\ufeff" + strings.TrimSpace(string(key))} {
		write("keys/alice.key", text)
		k, err := d.ClientKey("alice")
		if err != nil || !strings.Contains(crlf, k.Public().String()) {
			t.Errorf("key in form %d: %v", i, err)
		}
	}
	write(nodeFileName, "\ufeffjuno node 1\r\nid 1")
	if id, err := d.NodeID(); id != 1 || err != nil {
		t.Errorf("node %d, %v", id, err)
	}
}
