package times

import (
	"archive/tar"
	"compress/gzip"
	_ "embed"
	"io"
	"slices"
	"strings"
	"sync"
)

// zoneArchive is the IANA time zone database, which is in the public domain. refresh-zones.sh
// rebuilds it.
//
//go:embed zoneinfo.tar.gz
var zoneArchive string

type zoneFile struct {
	name string
	data []byte
}

type zoneDatabase struct {
	version string
	names   []string
	files   map[string]zoneFile // by name in lower case
}

var database = sync.OnceValue(func() *zoneDatabase {
	d, err := readZoneArchive()
	if err != nil {
		panic("the embedded time zone database is corrupt: " + err.Error())
	}
	return d
})

func readZoneArchive() (*zoneDatabase, error) {
	unzipped, err := gzip.NewReader(strings.NewReader(zoneArchive))
	if err != nil {
		return nil, err
	}
	d := &zoneDatabase{files: map[string]zoneFile{}}
	for archive := tar.NewReader(unzipped); ; {
		header, err := archive.Next()
		if err == io.EOF {
			slices.Sort(d.names)
			return d, nil
		} else if err != nil {
			return nil, err
		}
		f := zoneFile{strings.TrimPrefix(header.Name, "./"), make([]byte, header.Size)}
		if _, err := io.ReadFull(archive, f.data); err != nil {
			return nil, err
		}
		if header.Typeflag == tar.TypeLink {
			f.data = d.files[strings.ToLower(strings.TrimPrefix(header.Linkname, "./"))].data
		}
		if f.name == "+VERSION" {
			d.version = strings.TrimSpace(string(f.data))
		} else if header.Typeflag != tar.TypeDir {
			d.files[strings.ToLower(f.name)] = f
			d.names = append(d.names, f.name)
		}
	}
}

// ZoneVersion returns the version of the embedded IANA time zone database, such as "2026c".
func ZoneVersion() string { return database().version }

// ZoneNames returns the names of the embedded zones, sorted.
func ZoneNames() []string { return slices.Clone(database().names) }
