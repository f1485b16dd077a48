package datadir

import (
	"errors"
	"fmt"
	"io/fs"
	"path/filepath"
	"strings"

	"juno/internal/sys/vfs"
)

// CopySettings replaces the settings file by the one of another directory, if that has one. The
// setting engine is reset to Juno's own, because another engine's files are not in this directory.
func (d *Directory) CopySettings(from *Directory) error {
	settings, err := from.Settings(func(string) (string, bool) { return "", false })
	if err != nil {
		return err
	}
	b, err := vfs.ReadFile(from.fsys, filepath.Join(from.Path, settingsName), settingsBytesMax)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err == nil {
		err = vfs.WriteFile(d.fsys, filepath.Join(d.Path, settingsName), b)
	}
	if err == nil && settings.Engine != OwnEngine {
		err = d.SetEngine(OwnEngine)
	}
	if err != nil {
		return fmt.Errorf("copy the settings: %w", err)
	}
	return nil
}

// SettingVariables returns the names of the environment variables that override settings.
func SettingVariables() []string {
	names := make([]string, len(settingNames))
	for i, name := range settingNames {
		names[i] = "JUNO_" + strings.ToUpper(name)
	}
	return names
}
