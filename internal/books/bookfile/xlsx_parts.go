package bookfile

import (
	"archive/zip"
	"encoding/xml"
	"errors"
	"fmt"
	"io"
	"os"
	"path"
	"strings"
)

// cellParts are the parts of a workbook that hold its cells. A workbook is a zip archive, and a
// part is one of the XML files in it.
type cellParts struct {
	all    map[string]*zip.File // by name in lower case
	needed []*zip.File          // the parts to copy
	sheets map[string]*zip.File // by name of the sheet
	small  uint64               // bytes of the parts that are parsed whole
	total  uint64               // the unpacked bytes of all needed parts
	// stale says that the workbook asks to be recalculated when it is opened, so the stored results
	// of its formulas may be placeholders.
	stale bool
}

// copyCellParts checks a workbook against the limits, and writes to the file target a copy with
// only the parts that are needed to read the cells. The copy is needed because excelize loads every
// part that it finds: pictures, styles, pivot caches.
func copyCellParts(data *io.SectionReader, target string) (_ *cellParts, err error) {
	if data.Size() > workbookBytesMax {
		return nil, fmt.Errorf("a workbook has at most %d MiB", workbookBytesMax>>20)
	}
	// The budget limits only the reading of the list of parts, and is lifted afterwards.
	budget := &readBudget{data, directoryMax}
	archive, err := zip.NewReader(budget, data.Size())
	if budget.left < 0 {
		return nil, fmt.Errorf("a workbook's list of parts has at most %d MiB", directoryMax>>20)
	}
	if err != nil {
		return nil, fmt.Errorf("the zip archive or workbook is damaged (%w): download it again",
			err)
	}
	budget.left = 1 << 62
	p := &cellParts{all: map[string]*zip.File{}, sheets: map[string]*zip.File{}}
	for _, part := range archive.File {
		p.all[partName(part)] = part
	}
	if err := p.find(); err != nil {
		return nil, err
	}
	file, err := os.Create(target)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, file.Close()) }()
	out := zip.NewWriter(file)
	for _, part := range p.needed {
		if err := out.Copy(part); err != nil {
			return nil, damaged(err)
		}
	}
	return p, out.Close()
}

func partName(part *zip.File) string {
	return strings.ToLower(strings.ReplaceAll(part.Name, `\`, "/"))
}

// find fills in p.needed and p.sheets. The part workbook.xml lists the sheets by id, and the
// workbook's relationships map each id to a part.
func (p *cellParts) find() error {
	const shared = "xl/sharedstrings.xml"
	if p.all["xl/workbook.xml"] == nil {
		return errors.New("the file is a document but no xlsx workbook: save it as CSV or xlsx")
	}
	var book struct {
		Sheets []struct {
			Name string `xml:"name,attr"`
			ID   string `xml:"id,attr"`
		} `xml:"sheets>sheet"`
		Calculation struct {
			OnLoad string `xml:"fullCalcOnLoad,attr"`
		} `xml:"calcPr"`
	}
	var links struct {
		All []struct {
			ID     string `xml:"Id,attr"`
			Target string `xml:"Target,attr"`
		} `xml:"Relationship"`
	}
	// Of these parts, only the shared strings, the workbook's table of texts, are streamed.
	err := errors.Join(p.need("[content_types].xml", false), p.need("_rels/.rels", false),
		p.need(shared, true), p.parse("xl/workbook.xml", &book),
		p.parse("xl/_rels/workbook.xml.rels", &links))
	if err != nil {
		return err
	}
	if len(book.Sheets) > sheetsMax {
		return fmt.Errorf("a workbook has at most %d sheets", sheetsMax)
	}
	p.stale = book.Calculation.OnLoad == "1" || book.Calculation.OnLoad == "true"
	targets := map[string]string{}
	for _, link := range links.All {
		name := strings.ToLower(strings.ReplaceAll(link.Target, `\`, "/"))
		if !strings.HasPrefix(name, "/") {
			name = "/xl/" + name
		}
		targets[link.ID] = path.Clean(name)[1:]
	}
	for _, sheet := range book.Sheets {
		name := targets[sheet.ID]
		if p.all[name] == nil || strings.Contains(name, "chartsheets/") {
			continue
		}
		p.sheets[sheet.Name] = p.all[name]
		// excelize streams only the sheets that have the usual name.
		if err := p.need(name, strings.HasPrefix(name, "xl/worksheets/sheet")); err != nil {
			return err
		}
	}
	if part := p.all[shared]; part != nil {
		_, err = scanPart(part, "si", 2*cellBytesMax, nil)
	}
	return err
}

// need adds a part to the copy, if the workbook has it. It fails if the part's declared size
// exceeds the limits; package zip fails where a part is longer than declared. streamed says that
// the part is not loaded whole, so it does not count against smallPartsMax.
func (p *cellParts) need(name string, streamed bool) error {
	part := p.all[name]
	if part == nil {
		return nil
	}
	size := min(part.UncompressedSize64, fileBytesMax+1)
	if p.total += size; !streamed {
		p.small += size
	}
	switch {
	case p.total > fileBytesMax:
		return fmt.Errorf("a workbook unpacks to at most %d GiB", fileBytesMax>>30)
	case p.small > smallPartsMax:
		return fmt.Errorf("part %q: the parts that describe a workbook have at most %d MiB",
			part.Name, smallPartsMax>>20)
	case size > smallPartsMax && size/ratioMax > part.CompressedSize64:
		return fmt.Errorf("part %q: a workbook's part unpacks to at most %d times its size",
			part.Name, ratioMax)
	}
	p.needed = append(p.needed, part)
	return nil
}

// parse decodes the XML of a part that must exist, and adds the part to p.needed.
func (p *cellParts) parse(name string, into any) error {
	if p.all[name] == nil {
		return damaged(fmt.Errorf("part %q is missing", name))
	}
	if err := p.need(name, false); err != nil {
		return err
	}
	r, err := p.all[name].Open()
	if err != nil {
		return damaged(err)
	}
	defer r.Close()
	if err := xml.NewDecoder(r).Decode(into); err != nil {
		return damaged(err)
	}
	return nil
}

// readBudget is a reader that fails once more than left bytes were asked for.
type readBudget struct {
	r    io.ReaderAt
	left int64
}

func (b *readBudget) ReadAt(p []byte, offset int64) (int, error) {
	if b.left -= int64(len(p)); b.left < 0 {
		return 0, io.ErrShortBuffer
	}
	return b.r.ReadAt(p, offset)
}
