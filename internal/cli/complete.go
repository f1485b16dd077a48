package cli

import (
	"context"
	"flag"
	"fmt"
	"strings"
)

// Candidate is a possible completion of the last word of a line, with its description.
type Candidate struct{ Word, Help string }

// Complete returns the completions of the last word of a line: subcommands, actions or flags. It
// returns none for a file name or the value of a flag.
func (p *Program) Complete(line string) []Candidate {
	words := strings.Fields(line)
	last := ""
	if len(words) > 0 && !strings.HasSuffix(line, " ") {
		last, words = words[len(words)-1], words[:len(words)-1]
	}
	at := Verb{Verbs: p.Verbs}
	value := false // the next word is the value of a flag
	for i, word := range words {
		switch {
		// Skip the program's name, the value of a flag, and "help", which takes the same
		// subcommands.
		case i == 0, value, i == 1 && word == "help":
			value = false
		case strings.HasPrefix(word, "-"):
			value = at.wantsValue(word)
		default:
			if v := find(at.Verbs, word); v != nil {
				at = *v
			}
		}
	}
	if value {
		return nil
	}
	var all []Candidate
	for _, c := range at.candidates(strings.HasPrefix(last, "-")) {
		if strings.HasPrefix(c.Word, last) {
			all = append(all, c)
		}
	}
	return all
}

// candidates returns the verb's flags, or the verbs below it.
func (v *Verb) candidates(flags bool) (all []Candidate) {
	if flags && v.Name != "" {
		set, _ := v.flags()
		set.VisitAll(func(f *flag.Flag) {
			_, usage := flag.UnquoteUsage(f)
			all = append(all, Candidate{"--" + f.Name, usage})
		})
		return all
	}
	for i := range v.Verbs {
		all = append(all, Candidate{v.Verbs[i].Name, v.Verbs[i].Summary})
	}
	return all
}

// wantsValue reports whether a flag takes the word after it.
func (v *Verb) wantsValue(word string) bool {
	if v.Name == "" || strings.Contains(word, "=") {
		return false
	}
	set, _ := v.flags()
	f := set.Lookup(strings.TrimLeft(word, "-"))
	if f == nil {
		return false
	}
	b, is := f.Value.(interface{ IsBoolFlag() bool })
	return !is || !b.IsBoolFlag()
}

// completionScripts has a script for each shell, which calls the program itself for the
// completions. NAME stands for the name of the program.
var completionScripts = map[string]string{
	"bash": `_NAME() {
	local IFS=$'\n'
	COMPREPLY=($(NAME completion words "${COMP_LINE:0:COMP_POINT}" | cut -f 1))
}
complete -o default -F _NAME NAME
`,
	"zsh": `#compdef NAME
_NAME() {
	local -a all
	all=(${(f)"$(NAME completion words "${(j: :)words[1,CURRENT]}" | tr '\t' ':')"})
	if (( $#all )); then _describe NAME all; else _files; fi
}
compdef _NAME NAME
`,
	"fish": `complete -c NAME -a '(NAME completion words (commandline -cp | string collect))'
`,
}

// CompletionVerb returns the subcommand that prints the completion script for a shell. The scripts
// call the same subcommand with "words" and the line so far, to get the completions.
func (p *Program) CompletionVerb() Verb {
	return Verb{
		Name:    "completion",
		Summary: "print a completion script for bash, zsh or fish",
		Help: fmt.Sprintf(`  %[1]s completion bash >~/.local/share/bash-completion/completions/%[1]s
  source <(%[1]s completion zsh)
  %[1]s completion fish >~/.config/fish/completions/%[1]s.fish
`, p.Name),
		Args: "SHELL [LINE]",
		Setup: NoFlags(func(_ context.Context, c Console, words []string) error {
			if words[0] == "words" && len(words) == 2 {
				for _, w := range p.Complete(words[1]) {
					fmt.Fprintf(c.Out, "%s\t%s\n", w.Word, w.Help)
				}
				return nil
			}
			script := completionScripts[words[0]]
			if script == "" || len(words) > 1 {
				return Usagef("%q: want bash, zsh or fish", strings.Join(words, " "))
			}
			_, err := fmt.Fprint(c.Out, strings.ReplaceAll(script, "NAME", p.Name))
			return err
		}),
	}
}
