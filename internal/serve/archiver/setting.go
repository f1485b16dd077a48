package archiver

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"juno/datadir"
	"juno/internal/archive/archivefile"
	"juno/internal/text/redact"
)

// CheckSetting reports whether the setting archive of a directory names the given address. It
// returns false if the setting is absent. It fails if the setting names another archive, or if
// JUNO_ARCHIVE is set to anything else, even to an empty value.
func CheckSetting(dir *datadir.Directory, address string) (configured bool, _ error) {
	settings, err := dir.Settings(os.LookupEnv)
	if err != nil || archivefile.Same(settings.Archive, address) {
		return err == nil, err
	}
	wanted, has := redact.Location(address), redact.Location(settings.Archive)
	if _, overridden := os.LookupEnv("JUNO_ARCHIVE"); overridden {
		return false, fmt.Errorf("the archive %s contradicts JUNO_ARCHIVE=%s, and a directory has "+
			"only one archive: name the same one, or unset the variable", wanted, has)
	}
	if settings.Archive == "" {
		return false, nil
	}
	return false, fmt.Errorf("the archive %s contradicts the setting archive = %s, and a "+
		"directory has only one archive: name the same one, or edit %s", wanted, has,
		filepath.Join(dir.Path, "juno.conf"))
}

// WriteSetting makes an address the setting archive in juno.conf, unless that file has one. It does
// so even if JUNO_ARCHIVE names the address, because an operator's shell may lack the variable.
func WriteSetting(dir *datadir.Directory, address string) error {
	written, err := dir.Settings(func(string) (string, bool) { return "", false })
	if err != nil || written.Archive != "" {
		return err
	}
	return dir.SetArchive(archivefile.Absolute(address))
}

// FitsSetting reports whether juno.conf can hold an address without changing it.
func FitsSetting(address string) bool {
	return address == strings.TrimSpace(address) && !strings.ContainsAny(address, "\r\n")
}
