package bookroot

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"
)

// tokenFile is the token file of a book without a ledger.
type tokenFile struct {
	*testing.T
	book, path string
}

func newTokenFile(t *testing.T, text string) tokenFile {
	book := t.TempDir()
	f := tokenFile{t, book, filepath.Join(book, TokensName)}
	f.must(f.write(text))
	return f
}

func (f tokenFile) must(err error) {
	f.Helper()
	if err != nil {
		f.Fatal(err)
	}
}

func (f tokenFile) write(text string) error { return os.WriteFile(f.path, []byte(text), 0o600) }

func (f tokenFile) want(text string) {
	f.Helper()
	if got, err := os.ReadFile(f.path); string(got) != text {
		f.Errorf("the file has %q, %v; want %q", got, err, text)
	}
}

// replaceDuring replaces the token b by c. The shell runs after Juno has read the file under its
// lock.
func (f tokenFile) replaceDuring(shell func() error) error {
	pass := 0
	return EditTokens(f.book, func(tokens []byte) ([]byte, error) {
		if pass++; pass == 2 {
			f.must(shell())
		}
		tokens, _ = Replace(tokens, "b", "c 3\n")
		return tokens, nil
	})
}

func TestEditInAShellIsKept(t *testing.T) {
	for name, c := range map[string]struct {
		shell func(tokenFile) error
		want  string
	}{
		"revoked in place": {func(f tokenFile) error { return f.write("b 2\n") }, "c 3\n"},
		"revoked by sed -i": {func(f tokenFile) error {
			return errors.Join(os.WriteFile(f.path+"~", []byte("b 2\n"), 0o600),
				os.Rename(f.path+"~", f.path))
		}, "c 3\n"},
		"added": {func(f tokenFile) error { return f.write("a 1\nb 2\nd 4") }, "a 1\nc 3\nd 4\n"},
	} {
		t.Run(name, func(t *testing.T) {
			f := newTokenFile(t, "a 1\nb 2\n")
			f.must(f.replaceDuring(func() error { return c.shell(f) }))
			f.want(c.want)
		})
	}
}

func TestBookThatIsClosedDuringAnEditStaysClosed(t *testing.T) {
	f := newTokenFile(t, "a 1\nb 2\n")
	err := f.replaceDuring(func() error { return os.Remove(f.path) })
	if _, errFile := os.Stat(f.path); !errors.Is(err, fs.ErrNotExist) || errFile == nil {
		t.Errorf("the edit ends with %v, and the file with %v", err, errFile)
	}
}

// A shell opens the file for >> before the command runs, which then writes to a displaced file.
func TestLateAppendIsKept(t *testing.T) {
	if runtime.GOOS != "linux" {
		t.Skip("only Linux tells whether a file is open for writing")
	}
	f, appended := newTokenFile(t, "a 1\nb 2\n"), make(chan error, 1)
	f.must(f.replaceDuring(func() error {
		file, err := os.OpenFile(f.path, os.O_WRONLY|os.O_APPEND, 0)
		go func() {
			for text := []byte{}; !strings.Contains(string(text), "c 3"); runtime.Gosched() {
				text, _ = os.ReadFile(f.path)
			}
			_, err := file.WriteString("d 4\n")
			appended <- errors.Join(err, file.Close())
		}()
		return err
	}))
	f.must(<-appended)
	f.want("a 1\nc 3\nd 4\n")
}
