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

// guessedWords returns a sample of the words that would read differently if the guessed encoding is
// wrong, or "" if the encoding was not guessed. Each word has a character that the earlier ones
// lack, because two encodings may differ in only a few characters.
func (t *textFile) guessedWords() (string, error) {
	if t == nil || !t.guessed {
		return "", nil
	}
	var sample []string
	// shown has all characters of the sample so far.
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

// noteEncoding warns of a guessed encoding and shows a sample of the text, because a memo cannot be
// corrected once it is posted.
func (f *File) noteEncoding(t *textFile) error {
	sample, err := t.guessedWords()
	if sample != "" && len(f.Notes) < notesMax {
		f.note("the file is not Unicode, and is read as %s, which gives %s; confirm that with "+
			"--encoding %s, or give another, such as macintosh or windows-1250", t.name, sample,
			strings.ToLower(t.name))
	}
	return err
}
