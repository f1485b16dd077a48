package consensus

import (
	"reflect"
	"strings"
	"testing"
)

func TestLimitsErrorNamesTheField(t *testing.T) {
	for field := range reflect.TypeFor[Limits]().Fields() {
		if field.Type.Kind() != reflect.Int {
			continue
		}
		l := DefaultLimits()
		reflect.ValueOf(&l).Elem().FieldByIndex(field.Index).SetInt(-1)
		if err := l.Check(); err != nil && !strings.Contains(err.Error(), field.Name) {
			t.Errorf("%s is -1: %v", field.Name, err)
		}
	}
}
