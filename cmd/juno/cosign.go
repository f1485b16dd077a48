package main

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"strings"
	"time"

	"juno"
	"juno/datadir"
	"juno/internal/admin/cosign"
	"juno/internal/cli"
	"juno/internal/command/cost"
	"juno/internal/command/deal"
	"juno/internal/command/journal"
	"juno/internal/serve/backend"
)

// terms holds the flags of juno shell that concern cosigners, deals and the gas limit. Cosigners
// are the clients who sign a command besides its sender. The sender writes the command to a file
// with --sign-only, each cosigner signs that file with --with, and the sender submits it with
// --with.
type terms struct {
	cosign.Sender
	signOnly string // write the command to this file
	// with is the file of a command that is to be signed or submitted.
	with     string
	until    string // the deadline of a deal
	withdraw string // the file of a deal to withdraw
	readDeal string // the file of a deal to show
	cancel   string // the file of a deal to cancel
	// ending is the content of the file that withdraw or cancel names.
	ending []byte
}

func (t *terms) flags(set *flag.FlagSet) {
	set.Func("cosign", "cosign the commands as these clients, `a,b` (names or key ids)",
		func(list string) error {
			t.Cosigners = append(t.Cosigners, words(list)...)
			return nil
		})
	set.Uint64Var(&t.Gas, "gas", 0, "gas limit of a program; 0 is the ledger's default")
	set.StringVar(&t.signOnly, "sign-only", "",
		"write the signed command to this `file` for the cosigners, without submitting it")
	set.StringVar(&t.with, "with", "",
		"sign the command in this `file`, or submit it if it is yours and complete")
	set.StringVar(&t.until, "until", "",
		"`deadline` of a deal, such as 2027-01-08T12:00:00Z or '3 days' (default: none)")
	set.StringVar(&t.withdraw, "withdraw", "", "withdraw the deal in this `file`")
	set.StringVar(&t.cancel, "cancel", "",
		"end every proposal with the id of the deal in this `file`")
	set.StringVar(&t.readDeal, "read-deal", "",
		"show the terms and the state of the deal in this `file`")
}

// write implements --sign-only: it signs one command, and writes it to a file for the cosigners.
func (t *terms) write(
	ctx context.Context, c cli.Console, l cosign.Ledger, request juno.RequestID, texts []string,
) error {
	if len(texts) != 1 {
		return cli.Usagef("--sign-only: %d commands, want one, with -c", len(texts))
	}
	text := texts[0]
	// The ledger signs commands, not SQL. If the text is an INSERT or a CALL, w has the commands
	// that it stands for, one for each row, or none if a query has to compute the rows.
	w, err := backend.Languages{}.ParseWrite(text, nil)
	switch {
	case err != nil:
		return err
	case w != nil && len(w.Texts) != 1:
		return cli.Usagef("--sign-only: want an INSERT of one row")
	case w != nil:
		text = w.Texts[0]
	}
	command, missing, err := t.sign(ctx, c, l, request, text)
	if err != nil {
		return err
	}
	return t.save(c, command.Payload(), missing)
}

// sign signs a command as its sender, and returns the cosigners whose signatures are missing. The
// command is a deal if it has cosigners and no request number, and the ledger's rules allow a deal
// with this text. Otherwise it is an ordinary command with a request number, or an error if --until
// is given.
func (t *terms) sign(
	ctx context.Context, c cli.Console, l cosign.Ledger, request juno.RequestID, text string,
) (_ *juno.Command, missing []string, _ error) {
	if request != 0 || len(t.Cosigners) == 0 {
		if t.until != "" {
			return nil, nil, cli.Usagef("--until: a deal has --cosign, and no --request")
		}
		return t.Begin(ctx, l, request, text)
	}
	deadline, err := t.deadline()
	if err != nil {
		return nil, nil, err
	}
	err = t.CheckDeal(ctx, l, text)
	// The ledger does not accept this text as a deal. Unless --until asks for a deal, fall back to
	// an ordinary command.
	if refusal, ok := errors.AsType[*juno.RefusalError](err); ok && t.until == "" {
		fmt.Fprintf(c.Err, "note: this file cannot wait while %s sends other commands, because it "+
			"is no deal: %s\n", t.Name, refusal.Message)
		return t.Begin(ctx, l, request, text)
	} else if err != nil {
		return nil, nil, err
	}
	return t.Propose(ctx, l, deadline, text, c.Err)
}

// deadline parses --until.
func (t *terms) deadline() (juno.Millis, error) {
	if t.until == "" {
		return deal.Never, nil
	}
	now := juno.Millis(time.Now().Unix() * 1000)
	if duration, err := journal.ParseDuration(t.until); err == nil {
		return now + duration, nil
	}
	at, err := journal.ParseTime(t.until)
	if err != nil {
		return 0, cli.Usagef("--until: %v, and no duration, such as '3 days'", err)
	}
	if at <= now {
		return 0, cli.Usagef("--until: %s has passed", t.until)
	}
	return at, nil
}

// save writes a command to the file of --sign-only or --with, and prints who must act next.
func (t *terms) save(c cli.Console, payload []byte, missing []string) error {
	file := t.signOnly
	if file == "" {
		file = t.with
	}
	if err := os.WriteFile(file, payload, 0o644); err != nil {
		return err
	}
	next := "its sender submits it with --with " + file
	if len(missing) > 0 {
		next = "not signed yet by " + strings.Join(missing, ", ")
	}
	fmt.Fprintf(c.Out, "signed by %s, and written to %s; %s\n", t.Name, file, next)
	return nil
}

// begin checks the flags before the shell starts, and determines the signer if they need one. For
// --withdraw, --cancel and --with, it puts the command that the shell is to submit into texts. done
// is true if the shell has nothing left to do.
func (t *terms) begin(
	ctx context.Context, c cli.Console, path, name string, texts *texts,
) (done bool, err error) {
	// This is only a warning, because the ledger lowers such a limit to the maximum.
	if t.Gas > cost.ProgramMax {
		fmt.Fprintf(c.Err, "warning: --gas %d is above the maximum; the limit is %d\n", t.Gas,
			cost.ProgramMax)
	}
	// signs is true if the flags ask for a command with cosigners, a gas limit or a file. ends is
	// true if they ask to end a deal.
	signs := t.Needed() || t.signOnly != "" || t.with != ""
	ends := t.withdraw != "" || t.cancel != ""
	switch {
	case t.until != "" && (t.signOnly == "" || t.with != ""):
		return false, cli.Usagef("--until: the sender gives the deadline, with --sign-only")
	case t.withdraw != "" && (signs || len(*texts) > 0):
		return false, cli.Usagef("--withdraw takes no command and no further signature")
	case t.cancel != "" && (signs || len(*texts) > 0 || t.withdraw != ""):
		return false, cli.Usagef("--cancel takes no command, further signature or --withdraw")
	case t.readDeal != "" && (signs || len(*texts) > 0 || ends):
		return false, cli.Usagef("--read-deal takes no command, and signs nothing")
	case t.readDeal != "":
		t.Dir, err = datadir.Open(path)
		return false, err
	case !ends && !signs:
		return false, nil
	}
	if t.Dir, err = datadir.Open(path); err == nil {
		t.Name, err = backend.SignerName(t.Dir, name)
	}
	switch {
	case err == nil && ends:
		return false, t.withdrawal(ctx, texts)
	case err == nil && t.with != "":
		return t.resume(ctx, c, texts)
	}
	return false, err
}

// noteOpenDeal tells the user that a refused deal is still valid. The refusal's own message cannot
// be extended to say this, because receipts and audit packages contain that message.
func (t *terms) noteOpenDeal(c cli.Console) {
	if t.RefusedDealIsOpen() {
		fmt.Fprintf(c.Err, "note: the deal in %s stays valid until it expires or is withdrawn, "+
			"and may execute if you submit it again; --withdraw %[1]s ends it\n", t.with)
	}
}

// withdrawal adds the command that withdraws or cancels a deal to texts, for the shell to submit.
func (t *terms) withdrawal(ctx context.Context, texts *texts) error {
	path := cmp.Or(t.withdraw, t.cancel)
	file, err := readChange(path)
	if err != nil {
		return err
	}
	t.ending = file
	text, err := t.Withdrawal(ctx, file, t.cancel != "")
	if err != nil {
		return fmt.Errorf("%s: %w", path, err)
	}
	return texts.Set(text)
}

// resume continues with the command in the file of --with. If the signer is its sender, resume
// fails while a signature is missing. Otherwise it puts the command into texts for the shell to
// submit, and done is false. For a cosigner, resume signs the command and writes it back to the
// file, or to the file of --sign-only if that is given.
func (t *terms) resume(ctx context.Context, c cli.Console, texts *texts) (done bool, err error) {
	payload, err := readChange(t.with)
	if err != nil {
		return false, err
	}
	command, err := juno.ParseCommand(payload)
	if err != nil {
		return false, fmt.Errorf("%s: %w", t.with, err)
	}
	complete, missing, err := t.Resume(ctx, t.with, &command, *texts, c.Err)
	if err != nil {
		return false, err
	}
	if complete {
		*texts = []string{command.Text}
		return false, nil
	}
	return true, t.save(c, command.Payload(), missing)
}
