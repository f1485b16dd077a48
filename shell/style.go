package shell

// style colours text. The zero style leaves it as it is.
type style struct {
	colored bool
}

// SGR parameters (ECMA-48 §8.3.117) of what the shell prints.
const (
	sgrBold   = "1"
	sgrDim    = "2"
	sgrRed    = "31"
	sgrGreen  = "32"
	sgrYellow = "33"
)

func (s style) paint(sgr, text string) string {
	if !s.colored || text == "" {
		return text
	}
	return "\x1b[" + sgr + "m" + text + "\x1b[0m"
}

func (s style) bold(text string) string { return s.paint(sgrBold, text) }
func (s style) dim(text string) string  { return s.paint(sgrDim, text) }
func (s style) good(text string) string { return s.paint(sgrGreen, text) }
func (s style) bad(text string) string  { return s.paint(sgrRed, text) }
func (s style) hint(text string) string { return s.paint(sgrYellow, text) }

// colorWanted reports whether a terminal may get colours. https://no-color.org forbids them if
// NO_COLOR is not empty, and a dumb terminal would show the raw codes.
func colorWanted(getenv func(string) string) bool {
	return getenv("NO_COLOR") == "" && getenv("TERM") != "dumb" && getenv("TERM") != ""
}
