package conformance

import (
	"encoding/json"
	"reflect"
	"strings"
	"testing"
	"time"

	"juno"
	"juno/client"
	"juno/client/api"
	"juno/internal/node"
)

// dataTypes adds the types that a function takes, returns or yields.
func dataTypes(t reflect.Type, found map[reflect.Type]bool) {
	switch t.Kind() {
	case reflect.Func:
		for in := range t.Ins() {
			dataTypes(in, found)
		}
		for out := range t.Outs() {
			dataTypes(out, found)
		}
	case reflect.Pointer, reflect.Slice:
		dataTypes(t.Elem(), found)
	default:
		found[t] = true
	}
}

// populate gives every field except errors a value that is not zero.
func populate(t *testing.T, v reflect.Value) {
	switch at := v.Addr().Interface().(type) {
	case *juno.Amount:
		*at, _ = juno.NewRatio(-25, 3)
		return
	case *time.Time:
		*at = time.Date(2026, 3, 31, 12, 0, 0, 0, time.UTC)
		return
	case *api.Command:
		*at = api.Text(`Open "cash"`)
		return
	case *juno.KeyOp:
		var request juno.KeyRequest
		populate(t, reflect.ValueOf(&request).Elem())
		*at = juno.NewKeyOp(&request, juno.KeyID{7})
		at.Approve(juno.NewPrivateKey([juno.SeedBytes]byte{7}), juno.ClusterID{7})
		return
	}
	switch v.Kind() {
	case reflect.Interface:
	case reflect.Bool:
		v.SetBool(true)
	case reflect.String:
		v.SetString("Zoë")
	case reflect.Pointer:
		v.Set(reflect.New(v.Type().Elem()))
		populate(t, v.Elem())
	case reflect.Slice:
		v.Set(reflect.MakeSlice(v.Type(), 2, 2))
		fallthrough
	case reflect.Array:
		for i := range v.Len() {
			populate(t, v.Index(i))
		}
	case reflect.Map:
		element := reflect.New(v.Type().Elem()).Elem()
		populate(t, element)
		v.Set(reflect.MakeMap(v.Type()))
		v.SetMapIndex(reflect.ValueOf("EUR"), element)
	case reflect.Struct:
		for field, value := range v.Fields() {
			if !field.IsExported() {
				t.Fatalf("JSON omits the field %s of %s", field.Name, v.Type())
			}
			populate(t, value)
		}
	default:
		v.Set(reflect.ValueOf(7).Convert(v.Type()))
	}
}

func TestArgumentsAndResultsSurviveJSON(t *testing.T) {
	types := map[reflect.Type]bool{}
	handles := []any{&client.Keys{}, &client.Client{}, &client.Rows{}, &node.Client{}}
	for _, handle := range handles {
		for method := range reflect.TypeOf(handle).Methods() {
			dataTypes(method.Type, types)
		}
		delete(types, reflect.TypeOf(handle).Elem())
	}
	delete(types, reflect.TypeFor[juno.PrivateKey]()) // a secret must not be written
	for typ := range types {
		t.Run(typ.String(), func(t *testing.T) {
			want := reflect.New(typ)
			populate(t, want.Elem())
			// A value is encoded without the methods of its pointer.
			for _, given := range []any{want.Interface(), want.Elem().Interface()} {
				got := reflect.New(typ).Interface()
				text, err := json.Marshal(given)
				if err == nil {
					err = json.Unmarshal(text, got)
				}
				if err != nil || !reflect.DeepEqual(got, want.Interface()) {
					t.Errorf("%s decodes as %+v, %v", text, got, err)
				}
			}
		})
	}
}

func TestJSONNeverHidesAFailure(t *testing.T) {
	if text, err := json.Marshal(api.Post(juno.JournalEntry{})); err == nil {
		t.Errorf("an invalid command is encoded as %s", text)
	}
	for _, text := range []string{`{}`, `""`, `"Post debit"`} {
		if json.Unmarshal([]byte(text), new(api.Command)) == nil {
			t.Errorf("%s decodes as a command", text)
		}
	}
	text, err := json.Marshal(juno.Outcome{Err: juno.ErrUnknown})
	if err != nil || json.Unmarshal(text, new(juno.Outcome)) == nil {
		t.Errorf("%s, %v: want an outcome that does not decode without its error", text, err)
	}
}

func TestJSONOfEarlierReleases(t *testing.T) {
	const result = `{"Status":1,"Code":"","Value":"3","Message":"","Gas":9,"At":"","Effects":` +
		`[0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0],"Program":"\u0001",` +
		`"Order":17}`
	var r struct {
		juno.Result
		Order int
	}
	err := json.Unmarshal([]byte(result), &r)
	if again, _ := json.Marshal(r); err != nil || string(again) != result {
		t.Errorf("got %s, %v, want %s", again, err, result)
	}
	const posting = `{"Account":"cash","Side":"debit","Amount":{},"Currency":"EUR"}`
	err = json.Unmarshal([]byte(posting), new(juno.Posting))
	if err == nil || !strings.Contains(err.Error(), "lost when it was written") {
		t.Errorf("a posting without its amount: %v", err)
	}
}
