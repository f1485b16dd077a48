package main

import (
	"flag"
	"fmt"
	"os"
	"strings"

	"juno/internal/cli"
	"juno/vfs"
)

// signing says who signs a change, and what becomes of it.
type signing struct {
	by       *string // administrators; empty: as many as it takes, of those whose keys are here
	signOnly *string // write it to this file
	with     *string // go on with what is in this file
}

func signingFlags(set *flag.FlagSet) *signing {
	return &signing{
		by: set.String("by", "", "sign as these administrators, `a,b`"),
		signOnly: set.String("sign-only", "",
			"write the signed change to this `file`, without submitting it; works offline"),
		with: set.String("with", "",
			"sign the change in this `file`, and submit it if it is complete"),
	}
}

// write writes a signed change to the file that was asked for.
func (s *signing) write(c cli.Console, payload []byte) error {
	file := *s.signOnly
	if file == "" {
		file = *s.with
	}
	if file == "-" {
		_, err := c.Out.Write(payload)
		return err
	}
	if err := os.WriteFile(file, payload, 0o644); err != nil {
		return err
	}
	fmt.Fprintf(c.Out, "signed, and written to %s; the next administrator adds --with %s\n", file,
		file)
	return nil
}

// unfinished keeps a change that more administrators have to sign.
func (s *signing) unfinished(c cli.Console, payload []byte, have, missing int) error {
	if *s.with == "" {
		return fmt.Errorf("%d of %d signatures: --sign-only FILE writes the change to a file for "+
			"the other administrators", have, have+missing)
	}
	return s.write(c, payload)
}

// words splits a list with commas; an empty text is an empty list.
func words(text string) []string {
	if text == "" {
		return nil
	}
	return strings.Split(text, ",")
}

// readChange reads a change that was begun elsewhere.
func readChange(file string) ([]byte, error) { return vfs.ReadFile(vfs.OS{}, file, changeBytesMax) }

// changeBytesMax bounds the file of a change: what nodes take.
const changeBytesMax = 1 << 20
