package shell

import (
	"bufio"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"

	"juno"
	"juno/internal/query"
	"juno/internal/sys/home"
	"juno/internal/text/spreadsheet"
	"juno/shell/expand"
)

// copyCommand is \copy, which is COPY on one line.
func (s *session) copyCommand(ctx context.Context, args []string) error {
	text, err := s.interpolate("COPY " + trimSemicolon(args[0]))
	if err != nil {
		return err
	}
	return s.copyTo(ctx, text)
}

// copyTo runs COPY … TO. Its query becomes the session's last query, which \g repeats and \receipt
// proves.
func (s *session) copyTo(ctx context.Context, text string) error {
	c, err := readCopy(text, s.sql.Dialect, s.bindings)
	if err != nil {
		return &failedStatement{text, err}
	}
	s.lastQuery = c.query
	return s.expanded(ctx, c.query, func(e *expand.Statement) error {
		text, args := s.bound(e.Text)
		folded, err := s.withSettings(text)
		if err != nil {
			return err
		}
		rows, err := s.read(ctx, juno.Query{Text: folded.Text, Args: args})
		if err == nil {
			defer rows.Close()
			err = s.copyRows(c, rows)
		}
		s.provable.keep(rows, err)
		if err != nil {
			return &failedStatement{text, folded.Locate(err)}
		}
		return nil
	})
}

// copyRows writes a result for COPY, and prints notes on anything that a reader of the file could
// not see, such as escaped cells.
func (s *session) copyRows(c *copyStatement, rows juno.Rows) error {
	var n shown
	write := func(out *output) error {
		if c.raw {
			out.look.escaper = nil
		}
		p := newPrinter(c.format, out, out.look)
		if csv, ok := p.(*csvPrinter); ok {
			csv.csvLayout = c.layout
		}
		err := s.rows(rows, p, out, noBar(), &n)
		err = errors.Join(err, out.Flush())
		if err == nil {
			s.noteEscaped(out)
		}
		return err
	}
	if err := s.writeTo(c.path, write); err != nil {
		return err
	}
	for _, note := range query.Wrap(rows).Notes() {
		s.note(note.String())
	}
	if n.fractions > 0 {
		s.note("note: " + count(n.fractions, "row has", "rows have") + " an exact fraction, such " +
			"as 1%3 for a third; round(x, 2) writes a decimal")
	}
	if c.path == "" {
		return nil
	}
	return s.tag(fmt.Sprint("COPY ", n.rows))
}

// writeTo calls write with a file, or for an empty path with the usual output.
func (s *session) writeTo(path string, write func(*output) error) error {
	if path != "" {
		return replaceFile(home.Expand(path), func(w io.Writer) error {
			l := look{now: s.now, escaper: new(spreadsheet.Escaper)}
			return write(&output{Writer: bufio.NewWriter(w), look: l})
		})
	}
	out, err := s.output()
	if err != nil {
		return err
	}
	err = write(out)
	return errors.Join(err, out.close())
}

// replaceFile writes a file under another name and then renames it, so that a failed query leaves
// no partial result, and an earlier file stays intact. A pipe, a device or a link is written to
// directly.
func replaceFile(path string, write func(io.Writer) error) error {
	name, mode := filepath.Join(filepath.Dir(path), ".juno-"+rand.Text()), os.FileMode(0o666)
	if old, err := os.Lstat(path); err == nil && old.Mode().IsRegular() {
		mode = old.Mode().Perm()
	} else if err == nil {
		name = path
	}
	f, err := os.OpenFile(name, os.O_WRONLY|os.O_CREATE|os.O_TRUNC, mode)
	if err != nil {
		return fmt.Errorf("create %s: %w", path, errors.Unwrap(err))
	}
	err = write(f)
	err = errors.Join(err, f.Close())
	if name == path {
		return err
	}
	if err == nil {
		err = os.Rename(name, path)
	}
	if err != nil {
		return errors.Join(err, os.Remove(name))
	}
	return nil
}
