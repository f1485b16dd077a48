package datadir

import (
	"errors"
	"fmt"
	"io/fs"
	"net/url"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"juno"
	"juno/internal/access/budget"
	"juno/internal/sys/vfs"
	"juno/internal/text/redact"
	"juno/internal/text/textfile"
	"juno/verify"
)

// Settings are the options that an operator can set for one node. They never change the contents of
// the ledger.
type Settings struct {
	// SnapshotsKept is how many snapshots stay on disk; older ones are removed after a new one.
	SnapshotsKept int
	// QueryTime is how long one SQL statement may run.
	QueryTime time.Duration
	// QueryRowsMax is how many rows one SQL statement may return.
	QueryRowsMax int
	// CacheBytes is the memory for recently used accounts. Unless it is set, it is a share of
	// MemoryBytes.
	CacheBytes int64
	// LogKept selects the entries that the node keeps. It can read the others only from Archive.
	LogKept LogKept
	// Addresses override the nodes' addresses in the membership. They reconnect a cluster in which
	// so many addresses have changed that the nodes cannot agree on the new ones.
	Addresses map[juno.NodeID]string
	// Transport is the protocol by which the nodes of the cluster are reached.
	Transport juno.Transport
	// Engine is the name of the consensus engine.
	Engine string
	// Witnesses are asked to cosign the ledger's history.
	Witnesses []Witness
	// MemoryBytes bounds the memory of the node; 0 stands for the limit of the process.
	MemoryBytes int64
	// Archive is the directory or s3://BUCKET/PREFIX from which the node reads the entries that its
	// log does not have; empty for none. A relative directory is below the node's.
	Archive string
	// ArchiveCacheBytes is the disk space for entries that were read from Archive.
	ArchiveCacheBytes int64
	// ScrubPeriod is the time in which the node rereads all its files once; 0: only on request.
	ScrubPeriod time.Duration
	// SizeBytesMax is the size of the log, the state and the snapshots above which the HTTP and
	// PostgreSQL ports refuse new writes; 0: no limit.
	SizeBytesMax int64
	// ClockTrustedUntil is the last day, in UTC, to which the clock of a single node may leap.
	ClockTrustedUntil time.Time
}

// Witness is the key and the URL of a third party that checks that the ledger has only one history.
type Witness struct {
	Key *verify.NoteKey
	URL string
}

// LogKept says which entries of the log a node keeps.
type LogKept string

// These are the values of the setting log_kept.
const (
	KeepAll LogKept = "all"
	// KeepUncertified drops the entries that a certified snapshot, which is one whose state a
	// quorum has signed, has made unnecessary.
	KeepUncertified LogKept = "certified"
	// KeepUnarchived drops such entries only once they have been read back from an archive; see
	// [Archived].
	KeepUnarchived LogKept = "archived"
)

// OwnEngine is the name of Juno's own consensus engine, which is package cluster.
const OwnEngine = "juno"

// These are the upper limits of settings. A larger value is probably a typing mistake, and could
// let one statement exhaust the machine.
const (
	snapshotsKeptMax = 1000
	queryTimeMax     = 24 * time.Hour
	queryRowsMax     = 1_000_000_000
)

// These are the limits of archive_cache_bytes. The smallest cache still holds a few chunks of the
// archive.
const archiveCacheBytesMin, archiveCacheBytesMax = 16 << 20, 1 << 40

// These are the limits of size_bytes_max. The files of an empty ledger take about 10 MiB, because
// they are allocated in advance.
const sizeBytesMin, sizeBytesMax = 16 << 20, 1 << 46

// defaultSettings returns the settings that an empty file gives, except that such a file gives a
// smaller cache in a process with little memory.
func defaultSettings() Settings {
	return Settings{
		SnapshotsKept: 3,
		QueryTime:     5 * time.Minute,
		QueryRowsMax:  50_000_000,
		CacheBytes:    budget.CacheBytesDefault,
		LogKept:       KeepAll,
		Transport:     juno.TransportZeroMQ,
		Engine:        OwnEngine,

		ArchiveCacheBytes: 1 << 30,
		ScrubPeriod:       24 * time.Hour,
	}
}

// settingsText is the file that Create writes: every setting at its default, commented out. The
// table of settings in docs/reference/REFERENCE.md is generated from it.
const settingsText = `# Settings of this Juno node: lines "name = value".
# A line that begins with # does nothing.
# JUNO_SNAPSHOTS_KEPT and so on in the environment override the file, flags override both.

# The number of snapshots that are retained.
# snapshots_kept = 3

# The time limit of one SQL statement.
# query_time = 5m

# The row limit of one SQL result.
# query_rows_max = 50000000

# The memory of the node, in bytes without a unit. 0 stands for the limit of the cgroup or the
# machine.
# memory_bytes = 0

# The size of the account cache, in bytes. Unless it is set, it follows the node's memory.
# cache_bytes = 201326592

# The size of the log, the state and the snapshots, in bytes, above which the HTTP and PostgreSQL
# ports refuse new writes. 0 stands for no limit.
# size_bytes_max = 0

# Log retention. "all" keeps every entry. "certified" drops those before the second-newest
# checkpoint that a quorum has signed. "archived" drops them only once they are in an archive.
# log_kept = all

# The directory or s3://BUCKET/PREFIX from which the node reads entries that its log does not have.
# archive =

# The disk space for entries that were read from the archive, in bytes.
# archive_cache_bytes = 1073741824

# The time in which the node rereads and repairs all its files: at least 1s, or 0 for only on
# request.
# scrub_period = 24h

# The last day, such as 2027-03-31, on which a single node accepts that its clock has leapt forward.
# clock_trusted_until =

# Addresses that override those in the membership: node1=HOST:PORT, node2=HOST:PORT
# addresses =

# "zmq" or "tls". All nodes and clients of a cluster must use the same transport.
# transport = zmq

# The consensus engine. Only juno-comet changes it, to "cometbft".
# engine = juno

# The witnesses that are asked for cosignatures: KEY URL, KEY URL
# witnesses =
`

const settingsBytesMax = 64 << 10

// Settings returns the settings of the directory. The settings file overrides the defaults, and
// environment variables such as JUNO_CACHE_BYTES, which lookup reads, override the file. A missing
// file is no error.
func (d *Directory) Settings(lookup func(string) (string, bool)) (Settings, error) {
	s, err := d.writtenSettings(lookup)
	if err != nil {
		return s, err
	}
	// The setting names a folder, and not a bucket.
	if s.Archive != "" && !strings.Contains(s.Archive, "://") {
		s.Archive = d.archiveFolder(s.Archive)
	}
	// If cache_bytes is not set, the cache gets a share of the node's memory.
	shares, err := budget.Divide(s.MemoryBytes, s.CacheBytes)
	s.CacheBytes = shares.Cache
	return s, err
}

// writtenSettings returns the settings as the file and the environment spell them.
func (d *Directory) writtenSettings(lookup func(string) (string, bool)) (Settings, error) {
	s := defaultSettings()
	s.CacheBytes = 0 // not set
	file := filepath.Join(d.Path, settingsName)
	b, err := vfs.ReadFile(d.fsys, file, settingsBytesMax)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return s, fmt.Errorf("read settings: %w", err)
	}
	lines, err := textfile.Lines(b)
	if err != nil {
		return s, fmt.Errorf("%s: %w", file, err)
	}
	given := make(map[string]string)
	for i, line := range lines {
		line = strings.TrimSpace(line)
		if line == "" || line[0] == '#' {
			continue
		}
		name, value, err := parseSetting(line)
		if err != nil {
			return s, fmt.Errorf("%s:%d: %w", file, i+1, err)
		}
		if before, twice := given[name]; twice && before != value {
			return s, fmt.Errorf("%s:%d: %s has another value on an earlier line: keep one line",
				file, i+1, name)
		}
		given[name] = value
		if err := s.set(name, value); err != nil {
			return s, fmt.Errorf("%s:%d: %w", file, i+1, err)
		}
	}
	for _, name := range settingNames {
		if value, ok := lookup("JUNO_" + strings.ToUpper(name)); ok {
			if err := s.set(name, value); err != nil {
				return s, fmt.Errorf("environment JUNO_%s: %w", strings.ToUpper(name), err)
			}
		}
	}
	return s, nil
}

var settingNames = []string{
	"snapshots_kept",
	"query_time",
	"query_rows_max",
	"cache_bytes",
	"log_kept",
	"addresses",
	"transport",
	"engine",
	"witnesses",
	"memory_bytes",
	"archive",
	"archive_cache_bytes",
	"scrub_period",
	"size_bytes_max",
	"clock_trusted_until",
}

// set parses and checks the value of one setting, and stores it in s.
func (s *Settings) set(name, value string) (err error) {
	// Only paths, keys and addresses depend on the case of their letters.
	if name != "archive" && name != "witnesses" && name != "addresses" {
		value = strings.ToLower(value)
	}
	switch name {
	case "snapshots_kept":
		s.SnapshotsKept, err = number(value, 1, snapshotsKeptMax)
	case "query_time":
		s.QueryTime, err = time.ParseDuration(value)
		if err != nil || s.QueryTime <= 0 || s.QueryTime > queryTimeMax {
			err = fmt.Errorf("want a duration above zero and up to %s, as 90s or 5m", queryTimeMax)
		}
	case "query_rows_max":
		s.QueryRowsMax, err = number(value, 1, queryRowsMax)
	case "cache_bytes":
		s.CacheBytes, err = byteCount(value, budget.CacheBytesMin, budget.CacheBytesMax)
	case "memory_bytes":
		if s.MemoryBytes = 0; value != "0" {
			s.MemoryBytes, err = byteCount(value, budget.MemoryBytesMin, budget.MemoryBytesMax)
		}
	case "size_bytes_max":
		s.SizeBytesMax = 0
		if value != "0" {
			s.SizeBytesMax, err = byteCount(value, sizeBytesMin, sizeBytesMax)
		}
	case "log_kept":
		s.LogKept = LogKept(value)
		if !slices.Contains([]LogKept{KeepAll, KeepUncertified, KeepUnarchived}, s.LogKept) {
			err = errors.New("want all, certified or archived")
		}
	case "archive":
		s.Archive = value
		scheme, rest, found := strings.Cut(value, "://")
		bucket, _, _ := strings.Cut(rest, "/")
		if found && (scheme != "s3" || bucket == "" || strings.ContainsAny(bucket, "@:")) {
			// The value may have a password.
			return errors.New("archive: want a directory or s3://BUCKET/PREFIX")
		}
	case "archive_cache_bytes":
		s.ArchiveCacheBytes, err = byteCount(value, archiveCacheBytesMin, archiveCacheBytesMax)
	case "scrub_period":
		s.ScrubPeriod, err = parseScrubPeriod(value)
	case "clock_trusted_until":
		s.ClockTrustedUntil, err = parseDay(value)
	case "addresses":
		s.Addresses, err = parseAddresses(value)
	case "transport":
		s.Transport, err = juno.ParseTransport(value)
	case "engine":
		if s.Engine = value; value == "" {
			err = errors.New("want a name, as juno")
		}
	case "witnesses":
		if s.Witnesses, err = parseWitnesses(value); err != nil {
			return fmt.Errorf("%s: %w", name, err) // its URLs may contain secrets
		}
	default:
		return fmt.Errorf("no setting %.80q; there are: %s", name, strings.Join(settingNames, ", "))
	}
	if err != nil {
		return fmt.Errorf("%s = %.80q: %w", name, value, err)
	}
	return nil
}

// parseDay returns the start of a day in UTC, or the zero time for an empty text.
func parseDay(text string) (time.Time, error) {
	day, err := time.Parse(time.DateOnly, text)
	if err != nil && text != "" {
		return day, errors.New("want a day, as 2027-03-31")
	}
	return day, nil
}

// SetTransport writes the setting "transport" into the settings file, and leaves the others alone.
func (d *Directory) SetTransport(t juno.Transport) error { return d.put("transport", string(t)) }

// SetEngine writes the setting "engine" into the settings file, and leaves the others alone.
func (d *Directory) SetEngine(name string) error { return d.put("engine", name) }

// SetArchive writes the setting "archive" into the settings file, and leaves the others alone.
func (d *Directory) SetArchive(location string) error {
	if err := new(Settings).set("archive", location); err != nil {
		return err
	}
	return d.put("archive", location)
}

// put writes one setting into the settings file.
func (d *Directory) put(name, value string) error {
	file := filepath.Join(d.Path, settingsName)
	b, err := vfs.ReadFile(d.fsys, file, settingsBytesMax)
	if errors.Is(err, fs.ErrNotExist) {
		b, err = []byte(settingsText), nil
	}
	var lines []string
	if err == nil {
		lines, err = textfile.Lines(b)
	}
	if err != nil {
		return fmt.Errorf("set the %s: %w", name, err)
	}
	sets := func(line string) bool { return settingName(line) == name }
	at := slices.IndexFunc(lines, sets)
	if at < 0 { // replace the commented default
		at = slices.IndexFunc(lines, func(s string) bool { return sets(strings.TrimLeft(s, "# ")) })
	}
	if at < 0 {
		at, lines = len(lines), append(lines, "")
	}
	lines[at] = formatSetting(name, value)
	// Remove any later lines that set the same name, because two different values are an error.
	lines = append(lines[:at+1], slices.DeleteFunc(lines[at+1:], sets)...)
	return vfs.WriteFile(d.fsys, file, []byte(strings.Join(lines, "\n")+"\n"))
}

// parseWitnesses reads a list such as "w1.example+5ad3c7f2+BO… https://w1.example, …".
func parseWitnesses(text string) ([]Witness, error) {
	var all []Witness
	for _, part := range strings.Split(text, ",") {
		words := strings.Fields(part)
		if len(words) == 0 {
			continue
		}
		// The error of ParseNoteKey may quote its input. A URL in the place of the key may contain
		// a secret, so it is refused here.
		if len(words) != 2 || strings.Contains(words[0], "://") && !isNoteKey(words[0]) {
			return nil, errors.New("want KEY URL, KEY URL, …; a witness's operator says both")
		}
		key, err := verify.ParseNoteKey(words[0])
		if err == nil && key.Kind() == verify.NoteByLog {
			err = fmt.Errorf("%s is the key of a log, want that of a witness", key.Name())
		}
		if err != nil {
			return nil, err
		}
		at, err := url.Parse(words[1])
		if err != nil || at.Scheme != "http" && at.Scheme != "https" || at.Host == "" {
			return nil, fmt.Errorf("%s: want http://HOST:PORT or https://HOST",
				redact.URL(words[1]))
		}
		all = append(all, Witness{key, words[1]})
	}
	// Check the keys as a set, in the way that a verifier would.
	w := verify.Witnesses{Least: 1}
	for _, each := range all {
		w.Keys = append(w.Keys, each.Key)
	}
	if len(all) == 0 {
		return nil, nil
	}
	return all, w.Check()
}

func parseScrubPeriod(text string) (time.Duration, error) {
	d, err := time.ParseDuration(text)
	if err != nil || d != 0 && d < time.Second {
		return 0, errors.New("want a duration of at least 1s, as 24h or 168h, or 0 for never")
	}
	return d, nil
}

func isNoteKey(text string) bool {
	_, err := verify.ParseNoteKey(text)
	return err == nil
}

// parseAddresses reads a list such as "node1=10.0.0.1:7101, node2=10.0.0.2:7101".
func parseAddresses(text string) (map[juno.NodeID]string, error) {
	all := make(map[juno.NodeID]string)
	for _, part := range strings.Split(text, ",") {
		if part = strings.TrimSpace(part); part == "" {
			continue
		}
		name, address, _ := strings.Cut(part, "=")
		id, err := juno.ParseNodeID(strings.ToLower(strings.TrimSpace(name)))
		if err == nil {
			address = strings.TrimSpace(address)
			err = juno.CheckAddress(address)
		}
		if err == nil && all[id] != "" {
			err = fmt.Errorf("%s has two addresses", id)
		}
		if err != nil {
			return nil, fmt.Errorf("want node1=HOST:PORT, node2=HOST:PORT, …: %w", err)
		}
		all[id] = address
	}
	return all, nil
}

func number[T int | int64](s string, least, most T) (T, error) {
	n, err := strconv.ParseInt(s, 10, 64)
	if err != nil || n < int64(least) || n > int64(most) {
		return 0, fmt.Errorf("want a whole number from %d to %d", least, most)
	}
	return T(n), nil
}

func byteCount(s string, least, most int64) (int64, error) {
	n, err := number(s, least, most)
	if err != nil {
		return 0, fmt.Errorf("%w, in bytes and without a unit: 1073741824 for 1 GiB", err)
	}
	return n, nil
}
