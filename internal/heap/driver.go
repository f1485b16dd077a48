package heap

import (
	"fmt"
	"reflect"

	"modernc.org/libc"
)

// ThreadOf returns the thread of a connection of the database/sql driver modernc.org/sqlite, for
// Open and Close. The driver does not export it.
func ThreadOf(conn any) (*libc.TLS, error) {
	if v := reflect.Indirect(reflect.ValueOf(conn)); v.Kind() == reflect.Struct {
		if f := v.FieldByName("tls"); f.IsValid() && f.Type() == reflect.TypeFor[*libc.TLS]() {
			return (*libc.TLS)(f.UnsafePointer()), nil
		}
	}
	return nil, fmt.Errorf("sql: the memory of a %T cannot be counted", conn)
}
