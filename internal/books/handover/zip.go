package handover

import (
	"archive/zip"
	"cmp"
	"errors"
	"fmt"
	"io"
	"maps"
	"math"
	"os"
	"path"
	"slices"
	"strings"

	"juno"
	"juno/internal/command/journal"
)

// A zip file is never unpacked, so none of its names is used as a path. Its files are read with the
// same bounds as the files of a folder: a receipt or the manifest up to its size limit, and any
// other file only as long as it has the expected bytes.

const (
	// zipListBytesMax bounds the zip file's list of files, which is held in memory. It is enough
	// for 100,000 files.
	zipListBytesMax = 16 << 20
	// zipEncrypted is the bit in a file's flags that says that the file is encrypted.
	zipEncrypted = 1
)

var errZipList = errors.New("it has too many files")

func isZip(name string) bool {
	// Only a regular file is opened, because opening a pipe may block for ever.
	if info, err := os.Stat(name); err != nil || !info.Mode().IsRegular() {
		return false
	}
	f, err := os.Open(name)
	if err != nil {
		return false
	}
	defer f.Close()
	var mark [2]byte
	_, err = io.ReadFull(f, mark[:])
	return err == nil && string(mark[:]) == "PK"
}

func unreadableZip(err error) error {
	return fmt.Errorf("the zip file cannot be read (%v); get it again, or unpack it and verify "+
		"the folder", err)
}

// openZip returns a checker for each package in a zip file, and a function that closes the file.
func openZip(name string) (all []*checker, release func(), _ error) {
	f, err := os.Open(name)
	if err != nil {
		return nil, nil, err
	}
	files, err := listZip(f)
	if err == nil {
		all, err = zippedPackages(name, files)
	}
	if err != nil {
		return nil, nil, errors.Join(err, f.Close())
	}
	return all, func() { _ = f.Close() }, nil
}

// listZip returns the zip file's members other than folders, with forward slashes in their names.
func listZip(f *os.File) (files []*zip.File, _ error) {
	info, err := f.Stat()
	if err != nil {
		return nil, err
	}
	limited := &limitedFile{f, zipListBytesMax}
	archive, err := zip.NewReader(limited, info.Size())
	if err != nil && !errors.Is(err, zip.ErrInsecurePath) {
		return nil, unreadableZip(err)
	}
	// The list has been read, and the members have their own bounds.
	limited.left = math.MaxInt64
	for _, file := range archive.File {
		// PowerShell 5 writes backslashes, and tar a leading dot.
		file.Name = strings.TrimPrefix(strings.ReplaceAll(file.Name, `\`, "/"), "./")
		if file.Name != "" && !strings.HasSuffix(file.Name, "/") {
			files = append(files, file)
		}
	}
	return files, nil
}

// zippedPackages returns a checker for each package among files, in the order of their periods.
// Every file without one of incidentalNames must belong to a package, because the verdict is about
// the whole zip file.
func zippedPackages(name string, files []*zip.File) ([]*checker, error) {
	folders := packageFolders(name, files)
	if len(folders) == 0 {
		return nil, errors.New("the zip file holds no audit package; unpack it, and verify what " +
			"it holds")
	}
	all := slices.SortedFunc(maps.Values(folders),
		func(a, b *checker) int { return cmp.Compare(a.path, b.path) })
	for _, f := range files {
		folder, _ := path.Split(f.Name)
		if folders[folder] == nil {
			folder = strings.TrimSuffix(folder, receiptsName+"/")
		}
		c := folders[folder]
		if c == nil && !isIncidental(f.Name) {
			return nil, fmt.Errorf("the zip file also holds %.200q, which nothing proves; unpack "+
				"it, and verify the package's folder", f.Name)
		} else if c == nil {
			// A file manager's file outside all packages is reported with the first one.
			c, folder = all[0], ""
		}
		open := func() (io.ReadCloser, error) { return openZipped(f) }
		if err := c.add(f.Name[len(folder):], f.Mode(), open); err != nil {
			return nil, err
		}
	}
	begins := map[*checker]journal.Date{}
	for _, c := range all {
		claim, _ := c.claim() // an error is reported when the package is verified
		begins[c] = claim.From
	}
	slices.SortStableFunc(all, func(a, b *checker) int { return cmp.Compare(begins[a], begins[b]) })
	return all, nil
}

// packageFolders returns an empty checker for each package, by the prefix of its files' names.
func packageFolders(name string, files []*zip.File) map[string]*checker {
	names, folders := map[string]bool{}, map[string]*checker{}
	for _, f := range files {
		names[f.Name] = true
	}
	for _, f := range files {
		folder, _ := path.Split(f.Name)
		has := func(name string) bool { return names[folder+name] }
		if folders[folder] == nil && looksLikePackage(has) {
			folders[folder] = newChecker(strings.TrimSuffix(name+"/"+juno.Clean(folder), "/"))
		}
	}
	return folders
}

func openZipped(f *zip.File) (io.ReadCloser, error) {
	if f.Flags&zipEncrypted != 0 {
		return nil, errors.New("the zip file has a password; unpack it, and verify the folder")
	}
	r, err := f.Open()
	if err != nil {
		return nil, unreadableZip(err)
	}
	return zipped{r}, nil
}

// zipped reads a member of a zip file. It reports a read error as damage of the zip file, so that
// the damage is not mistaken for a file that somebody has shortened.
type zipped struct{ io.ReadCloser }

// Read implements io.Reader.
func (z zipped) Read(b []byte) (int, error) {
	n, err := z.ReadCloser.Read(b)
	if err != nil && !errors.Is(err, io.EOF) {
		return 0, unreadableZip(err)
	}
	return n, err
}

// limitedFile is a reader that fails with errZipList once more than left bytes were asked for.
type limitedFile struct {
	file io.ReaderAt
	left int64
}

// ReadAt implements io.ReaderAt.
func (l *limitedFile) ReadAt(b []byte, offset int64) (int, error) {
	l.left -= int64(len(b))
	if l.left < 0 {
		return 0, errZipList
	}
	return l.file.ReadAt(b, offset)
}
