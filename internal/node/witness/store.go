package witness

import (
	"crypto/sha256"
	"encoding/base64"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"path/filepath"
	"strings"
	"sync"
	"time"

	"juno"
	"juno/internal/sys/vfs"
	"juno/internal/text/textfile"
	"juno/verify"
)

// The directory of a witness:
//
//	key         its secret key: "PRIVATE+KEY+" name "+" hash "+" base64 of type and seed
//	logs        the keys of the logs that it knows, one a line
//	logs.lock/  locked while a key is added to logs
//	heads/      for each log the checkpoint that it cosigned last, with both signatures
//	LOCK
const (
	keyName      = "key"
	logsName     = "logs"
	logsLockName = "logs.lock"
	headsName    = "heads"
	keyPrefix    = "PRIVATE+KEY+"
	fileMax      = 1 << 20 // the most bytes that are read of a key, list or checkpoint file
	originsMax   = 10_000  // logs that one witness knows
)

// Witness cosigns the heads of logs. Its methods may be called from many goroutines at once.
type Witness struct {
	fsys vfs.FS
	dir  string
	lock io.Closer
	sign signFunc
	name *verify.NoteKey // the witness's public key, which includes its name
	now  func() juno.Millis

	mu     sync.Mutex // held from reading a log's head until the next head is durable
	failed error      // set by Close, or by a failed write, after which the disk's state is unknown
	// done is closed when a write has failed; see Done.
	done chan struct{}
}

// Create makes the directory of a witness with a key derived from seed, and returns the public key.
// kind is verify.NoteByWitness for an Ed25519 key, or verify.NoteByWitnessMLDSA.
func Create(
	fsys vfs.FS, dir, name string, kind verify.NoteKind, seed [juno.SeedBytes]byte,
) (*verify.NoteKey, error) {
	_, key, err := newSigner(name, kind, seed)
	if err != nil {
		return nil, err
	}
	file := filepath.Join(dir, keyName)
	if _, err := fsys.Stat(file); !errors.Is(err, fs.ErrNotExist) {
		return nil, errors.Join(err, fmt.Errorf("%s: there is a witness already", dir))
	}
	if err := vfs.MkdirAllSync(fsys, filepath.Join(dir, headsName)); err != nil {
		return nil, err
	}
	text := fmt.Sprintf("%s%s+%08x+%s\n", keyPrefix, name, key.KeyHash(),
		base64.StdEncoding.EncodeToString(append([]byte{byte(kind)}, seed[:]...)))
	return key, vfs.WriteFile(fsys, file, []byte(text))
}

// IsWitness reports whether a directory belongs to a witness.
func IsWitness(fsys vfs.FS, dir string) bool {
	_, err := fsys.Stat(filepath.Join(dir, headsName))
	return err == nil
}

// ReadKey returns the public key of the witness in a directory.
func ReadKey(fsys vfs.FS, dir string) (*verify.NoteKey, error) {
	_, key, err := readKey(fsys, dir)
	return key, err
}

// readKey reads the witness's secret key. Its errors never quote the file's contents.
func readKey(fsys vfs.FS, dir string) (signFunc, *verify.NoteKey, error) {
	file := filepath.Join(dir, keyName)
	b, err := vfs.ReadFile(fsys, file, fileMax)
	if err != nil {
		return nil, nil, fmt.Errorf("key of a witness: %w", err)
	}
	damaged := fmt.Errorf("%s: this is not the key of a witness", file)
	text, err := textfile.Compact(b)
	if err != nil {
		return nil, nil, fmt.Errorf("%w: %w", damaged, err)
	}
	text, ok := strings.CutPrefix(strings.TrimSuffix(text, "\n"), keyPrefix)
	parts := strings.SplitN(text, "+", 3)
	if !ok || len(parts) != 3 {
		return nil, nil, damaged
	}
	seed, err := base64.StdEncoding.Strict().DecodeString(parts[2])
	if err != nil || len(seed) != 1+juno.SeedBytes {
		return nil, nil, damaged
	}
	sign, key, err := newSigner(parts[0], verify.NoteKind(seed[0]), [juno.SeedBytes]byte(seed[1:]))
	if err != nil || fmt.Sprintf("%08x", key.KeyHash()) != parts[1] {
		return nil, nil, damaged
	}
	return sign, key, nil
}

// Open opens a witness and locks its directory, because two processes could cosign two histories.
func Open(fsys vfs.FS, dir string, now func() juno.Millis) (*Witness, error) {
	sign, key, err := readKey(fsys, dir)
	if err != nil {
		return nil, err
	}
	lock, err := fsys.Lock(dir)
	if err != nil {
		return nil, fmt.Errorf("witness in %s: %w", dir, err)
	}
	// The last process may have left a head whose name is not durable.
	err = errors.Join(fsys.SyncDir(filepath.Join(dir, headsName)), fsys.SyncDir(dir))
	if err != nil {
		return nil, errors.Join(err, lock.Close())
	}
	return &Witness{
		fsys: fsys, dir: dir, lock: lock, sign: sign, name: key, now: now,
		done: make(chan struct{}),
	}, nil
}

// Close lets others open the witness. It waits for what is being cosigned.
func (w *Witness) Close() error {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.failed = errors.Join(w.failed, errors.New("the witness is closed"))
	return w.lock.Close()
}

// Key returns the public key of the witness.
func (w *Witness) Key() *verify.NoteKey { return w.name }

// ReadLogs returns the keys of the logs that the witness in a directory knows.
func ReadLogs(fsys vfs.FS, dir string) ([]*verify.NoteKey, error) { return readLogs(fsys, dir, "") }

// readLogs returns the keys of logs from the lines that begin with prefix.
func readLogs(fsys vfs.FS, dir, prefix string) ([]*verify.NoteKey, error) {
	file := filepath.Join(dir, logsName)
	b, err := vfs.ReadFile(fsys, file, fileMax)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	lines, err := textfile.Lines(b)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", file, err)
	}
	var all []*verify.NoteKey
	for n, line := range lines {
		if line = strings.TrimSpace(line); line == "" || !strings.HasPrefix(line, prefix) {
			continue
		}
		k, err := verify.ParseNoteKey(line)
		if err == nil && k.Kind() != verify.NoteByLog {
			err = fmt.Errorf("%s is the key of a witness, want that of a log", k.Name())
		}
		if err != nil {
			return nil, fmt.Errorf("%s:%d: %w", file, n+1, err)
		}
		all = append(all, k)
	}
	return all, nil
}

// AddLog lets a witness know one more key of a log, and does nothing if it knows the key already.
// The witness may be open elsewhere. Concurrent calls wait up to a minute for each other, also in
// other processes.
func AddLog(fsys vfs.FS, dir string, key *verify.NoteKey) (err error) {
	if key.Kind() != verify.NoteByLog {
		return fmt.Errorf("%s is the key of a witness, want that of a ledger", key.Name())
	}
	lock, err := lockLogs(fsys, dir)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, lock.Close()) }()
	all, err := ReadLogs(fsys, dir)
	if err != nil {
		return err
	}
	var text strings.Builder
	for _, k := range all {
		if k.String() == key.String() {
			return nil
		}
		fmt.Fprintln(&text, k)
	}
	fmt.Fprintln(&text, key)
	// readLogs refuses a file beyond fileMax, and the witness would then cosign for no log at all.
	if len(all) >= originsMax || text.Len() > fileMax {
		return fmt.Errorf("%s: the list is full at %d keys; delete the lines of unused keys",
			filepath.Join(dir, logsName), len(all))
	}
	return vfs.WriteFile(fsys, filepath.Join(dir, logsName), []byte(text.String()))
}

// lockLogs takes the lock for rewriting the list of logs, and waits up to a minute for it. The lock
// has a directory of its own, because a running witness holds the lock on dir.
func lockLogs(fsys vfs.FS, dir string) (io.Closer, error) {
	if _, err := fsys.Stat(dir); err != nil { // so that a mistyped directory is not created
		return nil, err
	}
	name := filepath.Join(dir, logsLockName)
	if err := vfs.MkdirAllSync(fsys, name); err != nil {
		return nil, err
	}
	for end := time.Now().Add(time.Minute); ; time.Sleep(10 * time.Millisecond) {
		lock, err := fsys.Lock(name)
		if !errors.Is(err, vfs.ErrLocked) || time.Now().After(end) {
			return lock, err
		}
	}
}

// keysOf returns the keys that may sign for a log. The text of a key begins with its name and a
// plus sign, and the name of a log's key is the log's origin.
func (w *Witness) keysOf(origin string) ([]*verify.NoteKey, error) {
	return readLogs(w.fsys, w.dir, origin+"+")
}

// originHash returns the name of a log in the route /ORIGINHASH/checkpoint and in the directory
// heads.
func originHash(origin string) juno.Hash { return sha256.Sum256([]byte(origin)) }

func (w *Witness) headPath(log juno.Hash) string {
	return filepath.Join(w.dir, headsName, hex.EncodeToString(log[:]))
}

// signedHead returns the checkpoint of a log that was cosigned last, with its signatures, or "" if
// there is none. A damaged checkpoint remains an error until its file is restored, because starting
// afresh would let the witness cosign another history.
func (w *Witness) signedHead(log juno.Hash) (string, error) {
	w.mu.Lock() // so that no head is shown while it is being stored
	defer w.mu.Unlock()
	signed, _, err := w.head(log)
	return signed, err
}

// head reads and verifies the stored checkpoint of a log. If there is none, signed is "" and head
// describes the empty tree. The caller holds mu.
func (w *Witness) head(log juno.Hash) (signed string, head verify.TreeHead, err error) {
	file := w.headPath(log)
	b, err := vfs.ReadFile(w.fsys, file, fileMax)
	if errors.Is(err, fs.ErrNotExist) {
		return "", verify.TreeHead{Root: sha256.Sum256(nil)}, nil // the empty tree of RFC 6962
	}
	if err != nil {
		return "", head, err
	}
	c, err := verify.OpenCheckpoint(b, w.name)
	if err != nil || originHash(c.Origin) != log || len(c.By) != 1 { // rule: witness-head
		return "", head, fmt.Errorf("%s: want a checkpoint of this log with this witness's own "+
			"signature; put it back from a copy that is not older: %w", file,
			errors.Join(ErrHead, err))
	}
	return string(b), c.TreeHead, nil
}

// ErrHead means that a stored checkpoint is damaged.
var ErrHead = errors.New("damaged head")
