package cli

import (
	"cmp"
	"context"
	"flag"
	"fmt"
	"io"
	"strings"
)

// ManualVerb returns the verb that prints the manual page: the help of all verbs in one.
func (p *Program) ManualVerb() Verb {
	return Verb{
		Name:    "manual",
		Summary: "print the man page",
		Help: fmt.Sprintf(`  %[1]s manual | man -l -
  %[1]s manual >/usr/local/share/man/man1/%[1]s.1
`, p.Name),
		Setup: NoFlags(func(_ context.Context, c Console, _ []string) error {
			return p.manual(c.Out)
		}),
	}
}

// roff escapes what troff would read as a request.
var roff = strings.NewReplacer(`\`, `\e`, "-", `\-`, "\n.", "\n\\&.", "\n'", "\n\\&'")

// roffText escapes a text for troff. The added line break makes roff escape the first line too.
func roffText(s string) string { return strings.TrimPrefix(roff.Replace("\n"+s), "\n") }

// manual writes the page in troff's man macros.
func (p *Program) manual(w io.Writer) error {
	var b strings.Builder
	fmt.Fprintf(&b, ".TH %s 1\n.SH NAME\n%s \\- %s\n", strings.ToUpper(p.Name), p.Name,
		roffText(p.About))
	fmt.Fprintf(&b, ".SH SYNOPSIS\n.B %s\n.I subcommand\n.RI [ flags ]\n.RI [ arguments ]\n",
		p.Name)
	for i := range p.Verbs {
		if p.beginsGroup(i) {
			heading := strings.ToUpper(cmp.Or(p.Verbs[i].group, "Subcommands"))
			fmt.Fprintf(&b, ".SH %s\n", roffText(heading))
		}
		p.Verbs[i].manual(&b, p.Name+" "+p.Verbs[i].Name)
	}
	b.WriteString(".SH EXIT STATUS\n")
	for _, code := range []struct {
		code ExitCode
		text string
	}{
		{ExitOK, "Success."},
		{ExitFailed, "Failure, or a refused command."},
		{ExitUsage, "Usage error."},
		{ExitVerify, "Verification failed."},
		{ExitUnknown, "The outcome of a command is unknown; retry with the same reference."},
		{ExitInterrupted, "Interrupted."},
	} {
		fmt.Fprintf(&b, ".TP\n.B %d\n%s\n", code.code, code.text)
	}
	_, err := io.WriteString(w, b.String()+p.Notes)
	return err
}

// manual writes the section of a verb and of those below it.
func (v *Verb) manual(b *strings.Builder, path string) {
	set, _ := v.flags()
	title := path + " ACTION"
	if len(v.Verbs) == 0 {
		title = v.calls(path, set)[0]
	}
	fmt.Fprintf(b, ".SS \"%s\"\n%s.\n", roffText(title), roffText(v.Summary))
	if v.Help != "" {
		fmt.Fprintf(b, ".PP\n.nf\n%s.fi\n", roffText(v.Help))
	}
	if len(v.Verbs) > 0 {
		for i := range v.Verbs {
			v.Verbs[i].manual(b, path+" "+v.Verbs[i].Name)
		}
		return
	}
	set.VisitAll(func(f *flag.Flag) {
		kind, usage := describe(f)
		fmt.Fprintf(b, ".TP\n.BR \\-\\-%s \" %s\"\n%s\n", roffText(f.Name), roffText(kind),
			roffText(usage))
	})
}
