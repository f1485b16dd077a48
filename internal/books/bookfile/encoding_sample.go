package bookfile

import (
	"bufio"
	"fmt"
	"io"
	"strings"
	"unicode"
)

// sampleWordsMax is how many words the warning about an encoding shows.
const sampleWordsMax = 8

// guessedWords returns words that a wrong guess of the encoding would have changed, or "" if it is
// no guess. Each has a character that the earlier ones lack, as encodings may differ in only a few.
func (t *textFile) guessedWords() (string, error) {
	if t == nil || !t.guessed {
		return "", nil
	}
	var sample []string
	shown := ""
	isNew := func(r rune) bool { return r > unicode.MaxASCII && !strings.ContainsRune(shown, r) }
	endsWord := func(r rune) bool { return r <= unicode.MaxASCII && !unicode.IsLetter(r) }
	for in := bufio.NewReader(t.open()); ; {
		line, err := in.ReadString('\n')
		if err != nil && err != io.EOF {
			return "", err
		}
		for word := range strings.FieldsFuncSeq(line, endsWord) {
			if len(sample) < sampleWordsMax && strings.ContainsFunc(word, isNew) {
				sample = append(sample, fmt.Sprintf("%.40q", word))
				shown += sample[len(sample)-1]
			}
		}
		if err == io.EOF || len(sample) == sampleWordsMax {
			return strings.Join(sample, ", "), nil
		}
	}
}

// noteEncoding shows what a guessed encoding gives, because memos cannot be changed later.
func (f *File) noteEncoding(t *textFile) error {
	sample, err := t.guessedWords()
	if sample != "" && len(f.Notes) < notesMax {
		f.note("the file is not Unicode, and is read as %s, which gives %s; confirm that with "+
			"--encoding %s, or give another, such as macintosh or windows-1250", t.name, sample,
			strings.ToLower(t.name))
	}
	return err
}
