// Package postgres runs the PostgreSQL clients that people use against Juno and, beside it, against
// a PostgreSQL server that holds the same tables with the same rows. It holds tests only:
//
//	make test-clients                                               # installs what is missing
//	go test ./clients/postgres -clients -run 'TestClients/JDBC'     # one client
//	go test ./clients/postgres -clients -run 'TestClients' -write   # writes the table anew
//
// This package is not for applications (docs/develop/GO.md#go-packages).
//
// # Concepts
//
// For each client there is a program, usually in the client's own language, that runs some checks.
// For example, it lists tables, passes parameters and cancels a statement. A check prints the
// names, types and values that the client received as one line of JSON. The same program runs on
// both servers, and the lines have to be equal, except for the differences that
// differences_test.go lists with their reasons. The table in docs/internals/TESTING.md is
// generated from the results and that list.
//
// The data that pg_dump writes has to restore into PostgreSQL with the same rows, and Django's
// inspectdb has to make the same models of both servers. ActiveRecord and postgres_fdw write to
// Juno alone, and have to print a fixed text (writers_test.go).
//
// make test-psql runs all describing commands of the newest psql against Juno alone.
//
// The directory "programs" has programs that write, in transactions. Each runs those scenarios of
// transactions_test.go that its library supports: against PostgreSQL with testdata/shop.sql, and
// against Juno. Balances and exceptions have to be equal, except for the deviations in
// differences_test.go.
//
// generated_test.go sends random transactions through psycopg, pgx and node-postgres to both
// servers, and compares the committed rows after every step. The flag -scripts sets their number.
//
// # What it does not do
//
// It does not look at the bytes between client and server. That is for the tests of
// juno/internal/serve/postgres.
package postgres
