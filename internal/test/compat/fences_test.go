package compat

import (
	"os"
	"path/filepath"
	"testing"
)

// withFences are the releases that stored fence files in an archive.
var withFences = []release{"dc40885", "7b9665f"}

// In both parts of the fixture, "new" has taken over from "old", which has not seen that yet. In
// "lost", the archive has lost the entries of the takeover. In "late", it could not take them.
func TestFenceFiles(t *testing.T) {
	eachOf(t, withFences, func(t *testing.T, r release) {
		now, top := current(t), r.unpackInPlace(t, "fences")
		at := func(name string) string { return filepath.Join(top, name) }
		ledger := filepath.Base(filepath.Dir(onlyFile(t, top, "lost/vault/*/fence-*-resumed-*")))
		onlyFile(t, top, "late/vault/*/fence-*-resumed")
		for _, original := range []string{"lost/old", "late/old"} {
			now.refuses(t, "taken over", "shell", at(original), "-c", sitePayment)
		}
		// A fence file does not stop the directory that has written it.
		now.shell(t, []string{at("lost/new")}, sitePayment)
		now.run(t, "archive", at("lost/new"), "--to", at("lost/vault"))
		verifies(t, at("lost/vault"), ledger, "")
	})
}

// Without their archives, only archive.known tells these directories that they must not write.
func TestRememberedFences(t *testing.T) {
	eachOf(t, withFences, func(t *testing.T, r release) {
		now, top := current(t), r.unpackInPlace(t, "fences")
		at := func(name string) string { return filepath.Join(top, name) }
		check(t, os.RemoveAll(at("late/vault")))
		now.refuses(t, "taken over", "shell", at("late/told"), "-c", sitePayment)

		// The original was resumed after the backup was made, and is still the writer.
		now.refuses(t, "is a copy", "shell", at("routine/backup"), "-c", sitePayment)
		hasBalance(t, at("routine/backup"), "shop", "1")
		now.shell(t, []string{at("routine/old")}, sitePayment)
	})
}
