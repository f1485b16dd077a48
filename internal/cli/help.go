package cli

import (
	"flag"
	"fmt"
	"io"
	"slices"
	"strings"
	"text/tabwriter"
)

// help prints the help of a subcommand. path is its full name, such as "juno snapshot export".
func (v *Verb) help(w io.Writer, path string) {
	fmt.Fprintf(w, "%s: %s\n\n", path, v.Summary)
	set, _ := v.flags()
	for _, line := range v.calls(path, set) {
		fmt.Fprintf(w, "  %s\n", line)
	}
	if v.Help != "" {
		fmt.Fprintf(w, "\nExample:\n%s", v.Help)
	}
	if len(v.Verbs) > 0 {
		program, rest, _ := strings.Cut(path, " ")
		fmt.Fprintf(w, "\n%s help %s ACTION shows the flags of an action.\n", program, rest)
		return
	}
	printFlags(w, set)
}

// calls returns the usage lines of a subcommand: one, or one for each of its actions.
func (v *Verb) calls(path string, set *flag.FlagSet) []string {
	if len(v.Verbs) > 0 {
		var text strings.Builder
		columns := tabwriter.NewWriter(&text, 0, 0, 3, ' ', 0)
		for i := range v.Verbs {
			inner := &v.Verbs[i]
			fmt.Fprintf(columns, "%s %s %s\t%s\n", path, inner.Name, inner.Args, inner.Summary)
		}
		_ = columns.Flush() // a strings.Builder takes everything
		return strings.Split(strings.TrimSuffix(text.String(), "\n"), "\n")
	}
	words := []string{path}
	// The line has "[flags]" once if there is any flag: Compact removes the repetitions.
	set.VisitAll(func(*flag.Flag) { words = append(words, "[flags]") })
	words = append(slices.Compact(words), strings.Fields(v.Args)...)
	return []string{strings.Join(words, " ")}
}

// describe returns the name of a flag's value, and its description with the default.
func describe(f *flag.Flag) (kind, usage string) {
	kind, usage = flag.UnquoteUsage(f)
	if f.DefValue != "" && f.DefValue != "0" && f.DefValue != "false" && f.DefValue != "0s" {
		usage += fmt.Sprintf(" (default %s)", f.DefValue)
	}
	return kind, usage
}

// printFlags prints the flags of a subcommand, with their defaults.
func printFlags(w io.Writer, set *flag.FlagSet) {
	head := "\nFlags:\n"
	set.VisitAll(func(f *flag.Flag) {
		kind, usage := describe(f)
		line := "  --" + f.Name
		if kind != "" {
			line += " " + kind
		}
		fmt.Fprintf(w, "%s%s\n        %s\n", head, line, usage)
		head = ""
	})
}
