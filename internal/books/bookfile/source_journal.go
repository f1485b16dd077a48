package bookfile

import (
	"encoding/hex"
	"errors"
	"io"
	"io/fs"
	"maps"
	"math/big"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"juno"
	"juno/internal/books/bookfile/plaintext"
	"juno/internal/text/lazy"
)

// journalFields are the columns of hledger print -O csv, so that a journal gives the same
// references as that table. The last field holds the reference of an entry that juno export wrote.
var journalFields = []field{
	{"entry", roleEntry},
	{"date", roleDate},
	{"account", roleAccount},
	{"amount", roleAmount},
	{"commodity", roleCurrency},
	{"code", roleCode},
	{"description", roleMemo},
	{"comment", roleNote},
	{"posting-comment", roleNote},
	{"ref", roleReference},
}

// readJournal fills the spool from the text of a Ledger or hledger journal. *left is the number of
// bytes that included files may still have.
func (f *File) readJournal(text string, left *int64) error {
	if f.options.account != "" {
		return errors.New("the file is a journal, which names its accounts: leave out --account")
	}
	options := plaintext.Options{Decimal: f.options.decimal, Name: filepath.Base(f.options.path)}
	options.SkipVirtual = f.options.skipVirtual
	if f.options.roundCosts {
		options.Places = f.placesOf
	}
	if f.options.path != "" {
		// os.Root refuses paths and symbolic links that lead out of the journal's folder.
		root, err := os.OpenRoot(filepath.Dir(f.options.path))
		if err != nil {
			return err
		}
		defer root.Close()
		options.Folder = root.FS()
		options.Load = func(name string) (string, error) { return f.loadIncluded(root, name, left) }
	}
	j, err := plaintext.Read(text, options)
	if err != nil {
		return err
	}
	f.Notes, f.ComputesCosts = append(f.Notes, j.Notes...), j.ComputesCosts
	if j.Assertions > 0 {
		f.checked = append(f.checked, "balance assertions")
	}
	exported := slices.ContainsFunc(j.Transactions, isExported)
	if exported {
		f.adoptCurrencies(j)
	}
	f.addPrices(j.Prices)
	f.noteMergedCommodities(j)
	// An entry's reference is the last field, which only an export has.
	t, err := f.newTable(journalFields, func(i int) bool {
		return exported || i < len(journalFields)-1
	})
	if f.source.exported = exported; err != nil {
		return err
	}
	places := map[string]int{}
	for i := range j.Transactions {
		if err := t.addTransaction(j, i, places); err != nil {
			return err
		}
	}
	return nil
}

// loadIncluded returns the text of a file that the journal includes from its own folder, root.
func (f *File) loadIncluded(root *os.Root, name string, left *int64) (string, error) {
	// Opening a named pipe would wait for its writer.
	info, err := root.Stat(name)
	if err == nil && !info.Mode().IsRegular() {
		return "", errors.New("it is no regular file")
	}
	var file *os.File
	if err == nil {
		file, err = root.Open(name)
	}
	if fault, ok := errors.AsType[*fs.PathError](err); ok {
		return "", errors.New(fault.Err.Error() + "; it must be in the journal's folder")
	}
	if err != nil {
		return "", err
	}
	defer file.Close()
	text, err := f.loadText(io.NewSectionReader(file, 0, info.Size()), "", left)
	return text, err
}

// adoptCurrencies makes the codes of an export, such as KR, stand for themselves, so that they are
// not taken for symbols. It also records the decimal places that the export declares.
func (f *File) adoptCurrencies(j *plaintext.Journal) {
	codes := map[string]string{}
	for symbol := range symbols() {
		if juno.ValidCurrency(symbol) {
			codes[symbol] = symbol
		}
	}
	maps.Copy(codes, f.options.symbols)
	f.options.symbols, f.source.scales = codes, j.Scales
}

// addTransaction adds the rows of the nth transaction. The rows share a label in the entry column:
// the transaction's number, or in an export its log index and its position within that log entry,
// such as 12.0. places counts the transactions of each log index so far.
func (t *sourceTable) addTransaction(j *plaintext.Journal, n int, places map[string]int) error {
	x := &j.Transactions[n]
	if x.Exchange && t.options.conversionAccount == "" {
		return &plaintext.Error{Place: x.Place, Cause: "the transaction exchanges commodities: " +
			"give --conversion-account, such as equity:conversion"}
	}
	label, reference, r := strconv.Itoa(n+1), "", record{file: x.File}
	r.assignments = t.assignmentsOf(x)
	exported := isExported(*x)
	if exported {
		var index string
		index, reference, r.tags = decodeExported(x)
		label = index + "." + strconv.Itoa(places[index])
		places[index]++
	} else if t.source.exported {
		// Somebody has added this transaction to an export. Its label is its place in the file,
		// because a number would be taken for a log index.
		label = x.Place.String()
	}
	comment := strings.Join(x.Comments, "\n")
	for i, p := range x.Postings {
		t.noteKind(j.Types, p.Account, exported)
		if exported {
			decodeExportedPosting(&p)
		}
		line := p.Line
		if i > 0 { // the first row stands for the transaction
			r.tags, comment = nil, ""
		} else {
			line = x.Line
		}
		// postTo removes one pair of brackets, which mark a virtual posting. The reader has already
		// done that, so a name that still has brackets gets another pair.
		if strings.HasPrefix(p.Account, "[") && strings.HasSuffix(p.Account, "]") {
			p.Account = "[" + p.Account + "]"
		}
		if err := t.add(line, []string{
			label, x.Date, p.Account, exactCell(p.Quantity), p.Commodity, x.Code, x.Description,
			comment, p.Comment, reference,
		}, r); err != nil {
			return err
		}
	}
	return nil
}

// accountTypes are the kinds of account by hledger's names for them.
var accountTypes = map[string]string{
	"a": "asset", "asset": "asset", "c": "asset", "cash": "asset", "l": "liability",
	"liability": "liability", "e": "equity", "equity": "equity", "v": "equity",
	"conversion": "equity", "r": "income", "revenue": "income", "g": "income", "gain": "income",
	"x": "expense", "expense": "expense",
}

// noteKind records the kind that the journal declares for an account. An account inherits the type
// of its parents, except in an export.
func (f *File) noteKind(types map[string]string, account string, exported bool) {
	kind := types[account]
	for end := len(account); kind == "" && end > 0 && !exported; {
		kind, end = types[account[:end]], strings.LastIndex(account[:end], ":")
	}
	if exported {
		account = unescape(account)
	}
	if kind = accountTypes[strings.ToLower(kind)]; kind != "" {
		f.accountKinds[strings.Clone(accountName(cleanCell(account)))] = kind
	}
}

// isExported reports whether juno export wrote a transaction.
func isExported(x plaintext.Transaction) bool {
	return slices.ContainsFunc(x.Comments, func(line string) bool {
		index, found := strings.CutPrefix(line, "log_index: ")
		return found && allDigits(index)
	})
}

// decodeExported reads the comments of a transaction that juno export wrote. It restores the memo,
// of which the comments may have further parts, and removes the comments that it has read. It
// returns the entry's log index, its reference and its tags.
func decodeExported(x *plaintext.Transaction) (index, reference string, tags []Tag) {
	memo := []string{x.Description}
	x.Comments = slices.DeleteFunc(x.Comments, func(line string) bool {
		key, value, found := strings.Cut(line, ":")
		if !found || key == "" || strings.Contains(key, " ") {
			return false
		}
		switch value = strings.TrimSpace(value); key {
		case "memo":
			memo = append(memo, value)
		case "log_index":
			index = value
		case "ref":
			reference = unescape(value)
		case "actor", "called_by":
			// The importing client signs the entry, and cannot vouch for the caller of another
			// ledger's command.
		default:
			tags = append(tags, Tag{strings.Clone(unescape(key)), strings.Clone(unescape(value))})
		}
		return true
	})
	x.Description = unescape(strings.Join(memo, ""))
	return index, reference, tags
}

// decodeExportedPosting restores the account's name, and an amount such as 1/3, which the export
// has in a comment because no decimal number equals it.
func decodeExportedPosting(p *plaintext.Posting) {
	p.Account = unescape(p.Account)
	if ratio, found := strings.CutPrefix(p.Comment, "exact: "); found {
		// The export rounded the decimal to 18 places. If it is 1e-17 or more away from the exact
		// ratio, somebody has edited it, and the edit counts.
		exact, err := juno.ParseAmount(strings.Replace(ratio, "/", "%", 1))
		off := new(big.Rat).Sub(exact.Rat(), p.Quantity.Rat())
		if err == nil && off.Abs(off).Cmp(big.NewRat(1, 1e17)) < 0 {
			p.Quantity, p.Comment = exact, ""
		}
	}
}

var escaped = lazy.Regexp(`%[[:xdigit:]]{2}`)

// unescape decodes the percent escapes with which an export writes characters that the journal
// format cannot hold.
func unescape(text string) string {
	if !strings.Contains(text, "%") {
		return text
	}
	return escaped().ReplaceAllStringFunc(text, func(code string) string {
		b, _ := hex.DecodeString(code[1:])
		return string(b)
	})
}
