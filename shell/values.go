package shell

import (
	"errors"
	"fmt"
	"strings"

	"juno"
	"juno/internal/text/lazy"
)

// valuePart matches the next part of an argument of \set or \echo, as psql reads it: a string, a
// text in double quotes, a variable, or else one character or a cast.
var valuePart = lazy.Regexp(`^(?s:'(?:[^'\\]|''|\\.)*'|"[^"]*"|:'\w+'|:"\w+"|:\w+|::|.)`)

// splitValues splits the arguments of \set or \echo as psql does. Adjacent parts form one argument,
// double quotes stay in it, and :'name' adds a value with its quotes. stored is true for \set.
func (b *bindings) splitValues(text string, stored bool) (values []string, _ error) {
	for last := " "; text != ""; {
		part := valuePart().FindString(text)
		text = text[len(part):]
		if strings.TrimSpace(part) == "" {
			last = " "
			continue
		}
		if last == " " {
			values = append(values, "")
		}
		value, err := b.valueOf(part, isNameByte(last[len(last)-1]) && last[0] != ':', stored)
		if err != nil {
			return nil, err
		}
		values[len(values)-1] += value
		last = part
	}
	return values, nil
}

// valueOf returns the value of one match of valuePart. inWord is true if it follows a letter or a
// digit.
func (b *bindings) valueOf(part string, inWord, stored bool) (string, error) {
	switch {
	case part == "`":
		return "", errBackquotes
	case part == `\`:
		return "", errors.New("a backslash begins another command in psql; write one command " +
			`per line, or '\\' for a backslash`)
	case part == "'", part == `"`:
		return "", fmt.Errorf("the quote %s is not closed", part)
	case part[0] == '\'':
		return unescaped(part[1 : len(part)-1])
	case part[0] != ':':
		return part, nil
	}
	name := strings.Trim(part[1:], `'"`)
	v, isSet := b.named[name]
	isBare := name == part[1:]
	switch {
	case name == "" || juno.CheckArgName(name) != nil, isBare && inWord && !(isSet && stored):
		return part, nil
	case !isSet:
		return "", noVariable(name)
	// psql would turn the account assets:bank into another name if a variable is called bank.
	case isBare && inWord:
		return "", fmt.Errorf("%s follows a word; put the word in quotes to add the variable's "+
			"value to it, or put both in quotes for the text itself", part)
	}
	delete(b.unused, name)
	if isBare {
		return v.text(), nil
	}
	return quoted(v.text(), part[1]), nil
}

var (
	escape = lazy.Regexp(`''|\\(?s:.)`)
	// escapedTexts has the values of the matches of escape that the shell accepts.
	escapedTexts = map[string]string{
		`''`: "'", `\'`: "'", `\\`: `\`, `\n`: "\n", `\t`: "\t", `\r`: "\r",
	}
)

// unescaped returns the value of a string, which is given without its quotes. It refuses psql's
// rarer escapes, which are more likely a part of a path.
func unescaped(text string) (value string, err error) {
	value = escape().ReplaceAllStringFunc(text, func(found string) string {
		if escapedTexts[found] == "" {
			err = fmt.Errorf(`psql would read %s as an escape; write \\ for a backslash`, found)
		}
		return escapedTexts[found]
	})
	return value, err
}
