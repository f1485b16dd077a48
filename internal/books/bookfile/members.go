package bookfile

import (
	"archive/zip"
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"os"
	"path"
	"slices"
	"strings"
	"unicode"

	"juno/internal/books/bookfile/bankfile"
)

// These limit an import of several files or of a zip archive, because all its files are held in
// memory.
const (
	membersMax      = 2000 // five years of daily statements
	membersBytesMax = 64 << 20
)

// member is one of the files of an import, with its contents.
type member struct {
	name string
	path string // empty for a file in an archive
	data []byte
}

func (m *member) open() *io.SectionReader {
	return io.NewSectionReader(bytes.NewReader(m.data), 0, int64(len(m.data)))
}

// members collects the files of one import.
type members struct {
	all         []member
	digests     []string // the SHA-256 of each member of all
	count, size int      // the number and bytes of all files read, even if left out
	notes       []string
}

// OpenAll is [Open] for one or more files, each of which can be a zip archive. The result has every
// entry once, with the reference that the entry has in its own file. The files of one chained bank
// format, such as MT940, count as one file.
func OpenAll(ctx context.Context, paths []string, options Options) (*File, error) {
	if len(paths) == 1 {
		return Open(ctx, paths[0], options)
	}
	var all members
	for _, name := range paths {
		if err := all.addPath(name); err != nil {
			return nil, err
		}
	}
	return all.read(ctx, options)
}

func (s *members) addPath(name string) error {
	file, err := os.Open(name)
	if err != nil {
		return err
	}
	defer file.Close()
	info, err := file.Stat()
	if err != nil {
		return err
	}
	if archive := openArchive(io.NewSectionReader(file, 0, info.Size())); archive != nil {
		return s.addArchive(archive, name+"/")
	}
	return s.add(member{name: name, path: name}, file)
}

// openArchive returns a reader if data is a zip archive of files within the limits fileBytesMax and
// directoryMax, and otherwise nil. Documents of office programs are zip archives too; they and
// damaged archives are left to readWorkbook.
func openArchive(data *io.SectionReader) *zip.Reader {
	var mark [2]byte
	if data.Size() > fileBytesMax {
		return nil
	}
	if _, err := data.ReadAt(mark[:], 0); err != nil || string(mark[:]) != "PK" {
		return nil
	}
	// The budget limits only the reading of the list of files, and is lifted afterwards.
	budget := &readBudget{data, directoryMax}
	archive, err := zip.NewReader(budget, data.Size())
	if err != nil || slices.ContainsFunc(archive.File, func(part *zip.File) bool {
		name := partName(part)
		return name == "xl/workbook.xml" || name == "[content_types].xml" || name == "mimetype"
	}) {
		return nil
	}
	budget.left = 1 << 62
	return archive
}

// addArchive adds the files of an archive. It unpacks them into memory, so no name in an archive is
// ever used as a path.
func (s *members) addArchive(archive *zip.Reader, prefix string) error {
	const encrypted = 1 // a bit of the flags
	for _, part := range archive.File {
		lower := partName(part)
		// Skip folders, and the hidden files that macOS and Windows add to an archive.
		if base := path.Base(lower); strings.HasSuffix(lower, "/") || base[0] == '.' ||
			base == "thumbs.db" || base == "desktop.ini" {
			continue
		}
		// The name appears in messages, so it is shortened and made safe to print.
		name := prefix + strings.Map(func(r rune) rune {
			if !unicode.IsGraphic(r) {
				return '?'
			}
			return r
		}, fmt.Sprintf("%.200s", part.Name))
		if part.Flags&encrypted != 0 {
			return fmt.Errorf("%s has a password: unpack the archive, and import its files", name)
		}
		r, err := part.Open()
		if err != nil {
			return fmt.Errorf("%s: %w: unpack the archive, and import its files", name, err)
		}
		if err := errors.Join(s.add(member{name: name}, r), r.Close()); err != nil {
			return err
		}
	}
	return nil
}

// add reads a member from r. It leaves out, with a note, a PDF document and a copy of an earlier
// member.
func (s *members) add(m member, r io.Reader) (err error) {
	m.data, err = io.ReadAll(io.LimitReader(r, int64(membersBytesMax-s.size+1)))
	s.count, s.size = s.count+1, s.size+len(m.data)
	digest := fmt.Sprintf("%x", sha256.Sum256(m.data))
	switch twin := slices.Index(s.digests, digest); {
	case err != nil && m.path == "":
		return fmt.Errorf("%s is damaged (%w): download the archive again", m.name, err)
	case err != nil:
		return err
	case s.count > membersMax || s.size > membersBytesMax:
		return fmt.Errorf("%s: one import takes at most %d files, of %d MiB together when they "+
			"are unpacked: import fewer at a time", m.name, membersMax, membersBytesMax>>20)
	case openArchive(m.open()) != nil:
		return fmt.Errorf("%s is an archive within an archive: unpack the outer one", m.name)
	case twin >= 0:
		s.notes = append(s.notes, m.name+" is left out: it is a copy of "+s.all[twin].name)
	case bytes.HasPrefix(m.data, []byte("%PDF")):
		s.notes = append(s.notes, m.name+" is left out: it is a PDF document")
	default:
		s.all, s.digests = append(s.all, m), append(s.digests, digest)
	}
	return nil
}

// read opens the members, and returns them as one File. They are sorted by name, and the digests
// too, so that the order of the arguments does not matter.
func (s *members) read(ctx context.Context, options Options) (f *File, err error) {
	slices.SortStableFunc(s.all, func(a, b member) int { return cmp.Compare(a.name, b.name) })
	each := options
	each.balance, each.balanceOn = nil, 0 // unite gives these options to the newest file only
	files, err := s.readEach(ctx, each)
	if err == nil {
		f, err = unite(files, options)
	}
	if err != nil {
		for _, file := range files {
			err = errors.Join(err, file.Close())
		}
		return nil, err
	}
	f.Notes, f.Digest = append(s.notes, f.Notes...), s.digests[0]
	if len(s.digests) > 1 {
		slices.Sort(s.digests)
		f.Digest = fmt.Sprintf("%x", sha256.Sum256([]byte(strings.Join(s.digests, "\n"))))
	}
	return f, nil
}

// readEach returns a File for each member, but a single File for all members in a bank format whose
// statements continue each other. It leaves out a file of another account than --bank-account. Even
// with an error it returns the files that it has opened, for the caller to close.
func (s *members) readEach(ctx context.Context, options Options) (files []*File, err error) {
	groups, err := s.groups(&options)
	if err != nil {
		return nil, err
	}
	// none is the error if no file remains.
	none := errors.New("there is no table, bank statement or journal among the files")
	for _, group := range groups {
		var f *File
		name := group[0].name
		if len(group) > 1 {
			name = fmt.Sprintf("%s and %d more", name, len(group)-1)
			f, err = openStored(ctx, options, func(f *File) error { return f.joinBank(group) })
		} else {
			options.path = group[0].path
			f, err = readOne(ctx, group[0].open(), options)
			err = inFile(name, err)
		}
		// A file of another account than --bank-account is left out, and is no error unless all
		// are.
		switch _, other := errors.AsType[bankfile.OtherAccountError](err); {
		case other:
			none, s.notes = err, append(s.notes, name+" is left out: it is of another account")
		case err != nil:
			return files, err
		default:
			f.name, files = name, append(files, f)
		}
	}
	if len(files) == 0 {
		return nil, none
	}
	return files, nil
}

// groups puts the members of each chained bank format, whose statements continue each other, into
// one group. Every other member is a group by itself.
func (s *members) groups(o *Options) (groups [][]member, err error) {
	places := map[string]int{}
	for _, m := range s.all {
		head, err := o.sniff(m.open())
		if err != nil {
			return nil, inFile(m.name, err)
		}
		format, _ := bankfile.Detect(head)
		if at, ok := places[format.Name]; ok && format.Chained {
			groups[at] = append(groups[at], m)
		} else {
			places[format.Name], groups = len(groups), append(groups, []member{m})
		}
	}
	return groups, nil
}

// joinBank fills the spool from several files in one bank format whose statements continue each
// other.
func (f *File) joinBank(group []member) error {
	all := new(bankfile.File)
	for _, m := range group {
		head, err := f.options.sniff(m.open())
		if err != nil {
			return inFile(m.name, err)
		}
		format, _ := bankfile.Detect(head)
		file, err := f.parseBank(format, m.open(), head)
		if err == nil {
			err = bankFault(all.Join(m.name, file))
		}
		if err != nil {
			return inFile(m.name, err)
		}
	}
	return f.readBank(all)
}

// inFile adds the name of a file to err. It returns nil if err is nil.
func inFile(name string, err error) error {
	if fault, ok := errors.AsType[*Error](err); ok {
		fault.File = cmp.Or(fault.File, name)
	} else if err != nil {
		err = fmt.Errorf("%s: %w", name, err)
	}
	return err
}
