package main

import (
	"cmp"
	"context"
	"flag"
	"fmt"
	"regexp"
	"strings"

	"juno/internal/admin/cosign"
	"juno/internal/admin/enrol"
	"juno/internal/cli"
	"juno/internal/serve/backend"
	"juno/internal/sys/vfs"
)

// signing holds the flags with which administrators sign a change.
type signing struct {
	// by names the administrators who sign. If it is empty, as many of the directory's keys sign as
	// are needed.
	by *string
	// signOnly is the file to which the change is written, instead of being submitted.
	signOnly *string
	// with is the file of a change that another party has begun.
	with *string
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

// shared reports whether the change passes between parties in a file.
func (s *signing) shared() bool { return *s.signOnly != "" || *s.with != "" }

// open reads the signer's directory, and updates its membership if the cluster can be reached.
func (s *signing) open(ctx context.Context, c cli.Console, path string) (*cosign.Party, error) {
	party, err := cosign.Open(path, words(*s.by))
	if err != nil {
		return nil, err
	}
	return party, party.Refresh(ctx, backend.ClientOptions(backendOptions(c), ""))
}

// openUpdated is open for a subcommand that signs nothing, and so needs no private key. It warns if
// the membership could not be updated.
func openUpdated(ctx context.Context, c cli.Console, path string) (*cosign.Party, error) {
	party, err := cosign.Open(path, nil)
	if err != nil {
		return nil, err
	}
	if err := party.Refresh(ctx, backend.ClientOptions(backendOptions(c), "")); err != nil {
		fmt.Fprintf(c.Err, "warning: %v\n", err)
	}
	warnUnreached(c, party)
	return party, nil
}

func warnUnreached(c cli.Console, party *cosign.Party) {
	if !party.Reached() {
		fmt.Fprintf(c.Err, "note: the cluster was not reached; assuming that epoch %d, which %s "+
			"knows, is the newest\n", party.Members().Epoch, party.Dir.Path)
	}
}

// show prints the change that is about to be signed.
func (s *signing) show(c cli.Console, description string) {
	fmt.Fprintf(c.Err, "%s: %s\n", cmp.Or(*s.with, "change"), description)
}

// handOn writes a change that is not submitted to its file, and prints who must run which command
// next. command is the command line for the other parties, without --with. DIR in it stands for
// their own directory.
func (s *signing) handOn(c cli.Console, payload []byte, p cosign.Progress, command string) error {
	return s.handOnTo(c, payload, p, command, "an administrator")
}

// handOnTo is like handOn, but submitter names who can submit the complete change.
func (s *signing) handOnTo(
	c cli.Console, payload []byte, p cosign.Progress, command, submitter string,
) error {
	file, out := cmp.Or(*s.signOnly, *s.with), c.Out
	var err error
	switch file {
	case "":
		return fmt.Errorf("%d of %d signatures: --sign-only FILE writes the change to a file for "+
			"the others; still to sign: %s", len(p.Approved), len(p.Approved)+p.Missing,
			cmp.Or(p.Waiting(), "nobody"))
	case "-":
		_, err = c.Out.Write(payload)
		file, out = "FILE", c.Err
	default:
		if err = enrol.WriteForCosigners(file, payload); err == nil {
			fmt.Fprintf(out, "signed, and written to %s; ", file)
		}
	}
	if err != nil {
		return err
	}
	fmt.Fprintf(out, "approvals: %s\n", cmp.Or(strings.Join(p.Approved, ", "), "none yet"))
	who := "a remaining signer"
	if p.Complete() {
		who = submitter
		fmt.Fprintln(out, "approved, but not submitted; nobody else has to sign")
	} else {
		fmt.Fprintf(out, "still to sign: %s\n", p.Waiting())
	}
	fmt.Fprintf(out, "next, %s, with their own directory as DIR:\n  juno %s --with %s\n", who,
		command, shellWord(file))
	return nil
}

var plainWord = regexp.MustCompile(`^[\w@%+=:,./-]+$`)

// shellWord quotes a word for a POSIX shell, if it needs that.
func shellWord(word string) string {
	if plainWord.MatchString(word) {
		return word
	}
	return "'" + strings.ReplaceAll(word, "'", `'\''`) + "'"
}

// connectParty connects with the party's administrator key, and waits as await does.
func connectParty(
	ctx context.Context, c cli.Console, party *cosign.Party,
	await func(*backend.Remote, context.Context) error,
) (*backend.Remote, error) {
	key, err := party.ConnectionKey()
	if err != nil {
		return nil, err
	}
	k, err := backend.ConnectAdmin(ctx, backendOptions(c), party.Dir.Path, key)
	if err != nil {
		return nil, err
	}
	if err := await(k, ctx); err != nil {
		k.Close()
		return nil, err
	}
	return k, nil
}

// disconnectParty closes a connection, and passes the proofs of memberships that were received over
// it to the party.
func disconnectParty(party *cosign.Party, k *backend.Remote) error {
	k.Close()
	return party.Learn(k.Client.Epochs(0))
}

// words splits a list with commas; an empty text is an empty list.
func words(text string) []string {
	if text == "" {
		return nil
	}
	return strings.Split(text, ",")
}

// readChange reads the file of a change or a command that another party has begun.
func readChange(file string) ([]byte, error) { return vfs.ReadFile(vfs.OS{}, file, changeBytesMax) }

// changeBytesMax limits the size of the file that readChange reads.
const changeBytesMax = 1 << 20
