package columns

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"math/rand"
	"slices"
	"testing"

	"juno"
	"juno/internal/sys/vfs"
)

func TestIntsRoundTrip(t *testing.T) {
	rng := rand.New(rand.NewSource(1))
	var e intEncoder
	var scratch []int64
	used := map[byte]bool{}
	for i := range 65 * 12 {
		values, base := make([]int64, rng.Intn(100)), int64(rng.Uint64())
		for n := range values {
			values[n] = base + int64(rng.Uint64()>>(i%65))
			if n > 0 && i%3 == 1 {
				values[n] += values[n-1]
			} else if n > 0 && i%3 == 2 && rng.Intn(20) > 0 {
				values[n] = values[n-1]
			}
		}
		b := e.append(nil, values)
		used[b[0]] = true
		got := make([]int64, len(values))
		if rest, err := decodeInts(got, b, &scratch); err != nil || len(rest) > 0 ||
			!slices.Equal(got, values) {
			t.Fatalf("%d became %d: %v", values, got, err)
		}
		if _, err := decodeInts(got, b[:len(b)-1], &scratch); err == nil {
			t.Fatalf("%x is read without its last byte", b)
		}
	}
	if len(used) != 3 {
		t.Errorf("encodings: %v", used)
	}
}

func TestAmountsKeepTheirValue(t *testing.T) {
	for _, c := range []struct {
		amounts      []string
		scale, exact int
	}{
		{[]string{"1", "2.5", "-0.04", "0"}, 2, 0},
		{[]string{"1%3", "0.125", "123456789012345678901234567890"}, 3, 2},
		{[]string{"0.000000000000000001", "1000", "2000"}, 0, 1},
		{[]string{"0.000000000000000001", "0.25"}, 18, 0},
		{[]string{"4611686018427387903", "-4611686018427387903", "4611686018427387904"}, 0, 1},
		{[]string{"1%524288", "9223372036854775807%2"}, 0, 2},
	} {
		var l amountList
		for _, text := range c.amounts {
			a, _ := juno.ParseAmount(text)
			l.add(a)
		}
		var scaled, got Amounts
		l.scaled(&scaled, bestScale(&l))
		b := new(intEncoder).appendAmounts(nil, &scaled)
		err := got.decode(b, len(c.amounts), scaled.Scale, new([]int64))
		if err != nil || got.Scale != c.scale || len(got.Exact) != c.exact {
			t.Fatalf("%s: %+v, %v", c.amounts, got, err)
		}
		for i, text := range c.amounts {
			if want, _ := juno.ParseAmount(text); !got.At(i).Equal(want) {
				t.Errorf("%s became %s", text, got.At(i))
			}
		}
	}
}

func TestDictionarySnapshots(t *testing.T) {
	d := newDictionary("")
	var snapshots []dictionary
	for i := 1; i < 70; i++ {
		snapshots = append(snapshots, *d)
		d.add(fmt.Sprint(i))
	}
	for _, s := range snapshots {
		for code := range uint32(d.Len()) {
			if got, ok := s.Code(d.Text(code)); ok != (int(code) < s.Len()) || ok && got != code {
				t.Fatalf("text %d of %d has the code %d, %t", code, s.Len(), got, ok)
			}
		}
	}
	if d.push("7"); d.index() {
		t.Error("a text has two codes")
	}
}

// TestGoldenBytes holds the format of the files: these bytes are on disks.
func TestGoldenBytes(t *testing.T) {
	fsys := vfs.NewMem()
	built(t, fsys, &testLog{first: 1, end: 3}, 2)
	files := filesOf(t, fsys)
	var e intEncoder
	runs := append(make([]int64, 200), slices.Repeat([]int64{1 << 20}, 200)...)
	steps := []int64{0, 1 << 20, 2 << 20, 3 << 20, 4<<20 + 1}
	segment := sha256.Sum256([]byte(files["/00000000000000000001.col"]))
	for name, c := range map[string]struct{ got, want string }{
		"packed": {string(e.append(nil, []int64{5, 12, 6})), "000500000000000000037800"},
		"delta":  {string(e.append(nil, steps)), "01000000000000000000001000000000000108"},
		"runs": {
			string(e.append(nil, runs)),
			"0202000000000000000000000015000000000002c80000000000000000",
		},
		"names": {
			files["/COLUMNS.dict"],
			"106130203008623110613120300862320d5553440d45555216616c696365",
		},
		"segment": {
			string(segment[:]),
			"74220fdea7125ee28875cee31beab39da05921decd7cde429495a1af9cee588e",
		},
	} {
		if got := hex.EncodeToString([]byte(c.got)); got != c.want {
			t.Errorf("%s: %s, want %s", name, got, c.want)
		}
	}
}

// FuzzBlock: whatever bytes have valid checksums, they give rows that can be used, or an error.
func FuzzBlock(f *testing.F) {
	var n *names
	for _, entries := range []int{1, 7, 60} {
		fsys := vfs.NewMem()
		s := built(f, fsys, &testLog{first: 1, end: juno.Index(entries) + 1}, entries)
		files := filesOf(f, fsys)
		f.Add([]byte(files[s.blocks[0].file][:s.blocks[0].size]))
		f.Add([]byte(files["/"+namesFile]))
		n = s.names
	}
	f.Fuzz(func(_ *testing.T, data []byte) {
		if read := new(names); read.push(data) == nil {
			read.index()
		}
		readForged(data, n)
	})
}

// readForged reads all rows of what some bytes are with valid checksums, and returns their number.
func readForged(data []byte, n *names) (rows int) {
	data = withChecksums(slices.Clone(data))
	b, _, err := parseHeader(data)
	if err != nil || int(b.size) > len(data) ||
		max(b.statements, b.transfers, b.postings, b.storedPostings) > 1000 {
		return 0
	}
	b.data = data
	for _, table := range []Table{Transfers, Postings} {
		if d := (decoder{names: n, table: table}); d.decode(b, allColumns) == nil {
			rows += len(appendRows(nil, &d.batch, func(c Column) Dictionary {
				return n.dictionary(c)
			}))
		}
	}
	return rows
}

func TestForgedBlocksAreReadOrRefused(t *testing.T) {
	fsys := vfs.NewMem()
	s := built(t, fsys, &testLog{first: 1, end: 8}, 7)
	data := []byte(filesOf(t, fsys)[s.blocks[0].file])
	whole, refused := readForged(data, s.names), 0
	for i := range data {
		for _, bit := range []byte{1, 128} {
			if data[i] ^= bit; readForged(data, s.names) < whole {
				refused++
			}
			data[i] ^= bit
		}
	}
	if whole != 18 || refused < len(data)/2 {
		t.Errorf("%d rows; %d of %d forgeries were refused", whole, refused, 2*len(data))
	}
}

// withChecksums corrects the checksums of a block, as far as it is one.
func withChecksums(data []byte) []byte {
	if len(data) < fieldsAt {
		return data
	}
	n := int64(little.Uint32(data[len(blockMagic):]))
	if n < int64(fieldsAt) || n > int64(len(data)) {
		return data
	}
	for s := range sections {
		if p := locate(data[:n], s); p.offset+p.size <= int64(len(data)) {
			little.PutUint32(data[directoryAt+8*int(s)+4:], checksum(data[p.offset:][:p.size]))
		}
	}
	little.PutUint32(data[n-4:], checksum(data[:n-4]))
	return data
}
