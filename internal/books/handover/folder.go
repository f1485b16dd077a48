package handover

import (
	"fmt"
	"io"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
)

// Is reports whether a path is a zip file, or a folder that looks like a package, also one that has
// lost its manifest.
func Is(folder string) bool {
	return isZip(folder) || looksLikePackage(func(name string) bool {
		_, err := os.Lstat(filepath.Join(folder, name))
		return err == nil
	})
}

func looksLikePackage(has func(name string) bool) bool {
	return has(manifestName) || has(totalsFile.name) && has(receiptName(1))
}

// opener opens one file of a package.
type opener func() (io.ReadCloser, error)

// openPackages lists the package in a folder, or the packages in a zip file. They can be read until
// release is called.
func openPackages(name string) (all []*checker, release func(), _ error) {
	if isZip(name) {
		return openZip(name)
	}
	c := newChecker(name)
	return []*checker{c}, func() {}, c.list(".")
}

func newChecker(name string) *checker { return &checker{path: name, unread: map[string]opener{}} }

// list records the files of a folder within the package. It descends only into the expected
// folders; add refuses any other.
func (c *checker) list(folder string) error {
	all, err := os.ReadDir(filepath.Join(c.path, folder))
	for i := 0; i < len(all) && err == nil; i++ {
		name := path.Join(folder, all[i].Name())
		// Unpacked elsewhere, a zip file of macOS leaves a folder with the files' attributes.
		isAttributes := strings.HasPrefix(name+"/", "__MACOSX/")
		if all[i].IsDir() && (name == receiptsName || isAttributes) {
			err = c.list(name)
			continue
		}
		err = c.add(name, all[i].Type(),
			func() (io.ReadCloser, error) { return os.Open(filepath.Join(c.path, name)) })
	}
	return err
}

// add records a file of the package. It refuses a link, a pipe or a second file of the same name,
// which could show the next reader something else.
func (c *checker) add(name string, mode fs.FileMode, open opener) error {
	switch {
	case !mode.IsRegular():
		return c.wrong(fmt.Errorf("%.200q is not a regular file", name))
	case isIncidental(name):
		c.ignored = append(c.ignored, name)
	case c.unread[name] != nil:
		return c.wrong(fmt.Errorf("two files have the name %.200q", name))
	default:
		c.unread[name] = open
	}
	return nil
}

// incidentalNames are the patterns of what file managers and spreadsheets leave in a folder that
// somebody has only looked at.
var incidentalNames = []string{
	".ds_store", "._*", ".localized", "icon\r", // macOS
	"thumbs.db", "desktop.ini", "*:zone.identifier", // Windows
	".directory",       // KDE
	"~$*", ".~lock.*#", // Excel, LibreOffice
}

func isIncidental(name string) bool {
	base := strings.ToLower(path.Base(name))
	return slices.ContainsFunc(incidentalNames, func(pattern string) bool {
		matches, _ := path.Match(pattern, base) // the patterns are well formed
		return matches
	})
}
