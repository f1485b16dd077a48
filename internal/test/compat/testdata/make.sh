#!/bin/bash
# make.sh BINARY DIR: writes the data of a set of fixtures into DIR, which must not exist.
# README.md has the next step. The keys in the fixtures are for tests only.
# Nine loopback ports from PORT (24501) on are used.
set -euo pipefail
juno=$(realpath "$1"); mkdir "$2"; out=$(realpath "$2"); port=${PORT:-24501}
work=$(mktemp -d); cd "$work"
trap 'kill $(jobs -p) 2>/dev/null || true; wait; rm -rf "$work"' EXIT
has() { "$juno" help "$1" &>/dev/null; }
as() { local who=$1 a=(); shift; for t; do a+=(-c "$t"); done; "$juno" shell "${at[@]}" --as "$who" "${a[@]}"; }
refused() { if as "$@"; then exit 1; fi; }
history() {
	as bank 'CreateCurrency USD 2' 'CreateCurrency JPY 0' 'CreateCurrency GOLD any' 'CreateAccount Zürich Tax Office'
	as alice 'CreateAccount alice' 'CreateAccount savings'
	as bob 'CreateAccount bob'
	as bank 'AdjustAccount alice 1000 USD' 'AdjustAccount bob 5000 JPY' 'AdjustAccount alice 7%3 GOLD' 'AdjustAccount alice 100%1'
	as alice 'invoice 4711, "May" 請求##CODEtransfer(alice->Zürich Tax Office, 20.05 USD)' \
		'transfer(alice->savings->bob, 1%3 GOLD)' '(#transfer "alice" "bob" (% 25 2) "label")' \
		'batch test:12 transfer(alice->bob, 0.01 USD)' 'ObserveAccount alice'
	refused alice 'transfer(alice->bob, 99999 USD)'
	refused bob 'transfer(alice->bob, 1 USD)'
	refused bob 'transfer(bob->alice, 0.5 JPY)'
	refused bob 'transfer(bob->nobody, 1 JPY)'
	as alice 'transfer(alice->bob, 1%101)' || true # allowed in ledgers without contracts
	"$juno" key rotate "${at[@]}" --as alice
	"$juno" key new "${at[@]}" carol --as bank
	"$juno" shell "${at[@]}" --as carol --request 1001 -c 'CreateAccount carol'
	if has hopper; then
		"$juno" hopper deploy "${at[@]}" hold --as bank
		as alice '(hold.place! "h1" "alice" "bob" @2099-01-01 (withdraw! "alice" "USD" 50))' \
			'(hold.place! "open" "alice" "bob" @2099-01-01 (withdraw! "alice" "USD" 5))'
		as bob '(hold.capture! "h1" 30 (as-owner "bob"))'
		refused alice '(do (transfer! "alice" "bob" "USD" 5) (transfer! "alice" "bob" "USD" 9000))'
	fi
}
pack() { tar --owner=0 --group=0 --sparse -czf "$out/$1.tar.gz" "$1"; }

at=(single)
"$juno" init single --clients bank,alice,bob
history
"$juno" snapshot create single
if has archive; then "$juno" archive single --to archive; fi
as alice 'after the snapshot##CODEtransfer(alice->carol, 1.50 USD)'
"$juno" receipt single 17 -o "$out/receipt.json"
"$juno" snapshot export single "$out/tail.juno"
"$juno" snapshot export single "$out/whole.juno" --whole
if has archive; then "$juno" archive single --to archive; pack archive; fi
if has dataset; then "$juno" dataset single --to dataset; pack dataset; fi
pack single

# Four voters at the end: node5 has taken the place of node4, and node2 has another key.
at=(--connect cluster)
"$juno" init cluster --nodes 4 --clients bank,alice,bob --checkpoint-every 20 --listen "127.0.0.1:$port"
for n in 1 2 3 4; do "$juno" server cluster/node$n &>node$n.log & done
history
"$juno" node add cluster cluster/node5 --address "127.0.0.1:$((port + 4))"
"$juno" server cluster/node5 --listen "127.0.0.1:$((port + 4))" &>node5.log &
sleep 8
"$juno" node promote cluster 5
"$juno" node rotate cluster/node2 --connect cluster
sleep 5
"$juno" node remove cluster 4
as alice 'batch test:20 transfer(alice->carol, 0.10 USD)'
last=$(as alice 'last epoch##CODEtransfer(alice->carol, 1.50 USD)' | sed -E 's/ok, entry ([0-9]+).*/\1/')
"$juno" receipt --connect cluster "$last" -o "$out/cluster-receipt.json"
sleep 4
kill $(jobs -p); wait
rm -r cluster/node4
pack cluster
"$juno" snapshot export cluster/node1 "$out/cluster-whole.juno" --whole
"$juno" snapshot export cluster/node1 "$out/cluster-tail.juno"

# Rules version 3: journal entries, an idempotency key, column blocks, protected keys, a query receipt.
books() {
	at=(books)
	"$juno" init books --clients bank,alice,dora --with hold
	echo 'fixture passphrase' >books/passphrase
	local -x JUNO_PASSPHRASE_FILE=books/passphrase
	"$juno" key encrypt books/keys/dora.key
	as bank 'CreateCurrency USD 2' 'Open "assets:bank" kind asset floor none tag "iban" "CH93"' \
		'Open "income:sales" kind income' 'Open "alice" kind liability owner "alice" ceiling 5000 USD' \
		'Open "dora" kind liability owner "dora" floor -50 USD' 'Open "cold"' 'SetAccount "cold" status frozen' \
		'Post ref "inv-17" date 2026-01-31 memo "Repairs; 請求" tag "order" "17" debit "assets:bank" 1108 USD, credit "income:sales" 108 USD, credit "alice" 1000 USD' \
		'Post ref "inv-18" date 2026-01-15 debit "assets:bank" 5 USD, credit "income:sales" 5 USD' \
		'Reverse "inv-18" ref "inv-18-r" date 2026-02-01' 'CloseBooks 2026-01-31' \
		'SetQuota "dora" 1 MiB' 'SetScope "dora" "dora"'
	refused bank 'Post date 2026-01-30 debit "assets:bank" 1 USD, credit "income:sales" 1 USD'
	refused bank 'Post ref "inv-17" debit "assets:bank" 1 USD, credit "income:sales" 1 USD'
	as alice 'Group ref "trip" { Do "CreateAccount trip"; Do "deposit##CODEtransfer(alice->trip, 1 USD)" }' \
		'Post ref "h1" run (hold.place! "h1" "alice" "dora" @2099-01-01 (withdraw! "alice" "USD" 50))'
	as dora 'transfer(dora->alice, 10 USD)'
	printf 'Date,Description,Amount\n2026-02-05,Dues,1200.00\n2026-02-09,Rent,-450.00\n' >books/statement.csv
	"$juno" import books books/statement.csv --as bank --account assets:bank --currency USD --create
	"$juno" gateway books --listen "127.0.0.1:$port" --sign-as alice &>gateway.log &
	keyed() {
		curl -sS --retry 60 --retry-delay 1 --retry-connrefused -H "Idempotency-Key: $1" \
			--json "{\"text\":\"transfer(alice->trip, $2 USD)\"}" "http://127.0.0.1:$port/v1/commands"
	}
	keyed paid 2 | grep '"applied"'
	keyed refused 99999 | grep E-FUNDS
	kill $!; wait
	"$juno" snapshot create books
	# A block has 8,192 entries. It is written in the background, by a process that stays.
	as alice 'batch test:4000 transfer(alice->trip, 0.01 USD)' 'batch test:4000 transfer(trip->alice, 0.01 USD)' \
		'batch test:300 transfer(alice->dora, 0.01 USD)' >/dev/null
	"$juno" gateway books --listen "127.0.0.1:$port" &>gateway.log &
	for _ in {1..60}; do ls books/state/*.col &>/dev/null && break; sleep 1; done
	kill $!; wait
	ls books/state/*.col
	"$juno" receipt books -o "$out/query-receipt.json" --arg who=alice --timezone Europe/Berlin \
		--query "SELECT currency, balance, now()::date AS day FROM accounts WHERE name = :who"
	"$juno" snapshot export books "$out/books-whole.juno" --whole
	pack books
}

# A genesis made from the keys of its members, then a recovery of that ledger onto new nodes.
consortium() {
	local p i=0 old=() new=() admins=() hash
	hash_of() { "$juno" genesis "$1" | grep -oE -m1 '[0-9a-f]{64}'; }
	start() { for p in ann ben cem dan; do "$juno" server "$1/$p" &>"$1-$p.log" & done; }
	for p in ann ben cem dan; do
		"$juno" key generate $p.node --name $p --role node --address "127.0.0.1:$((port + 5 + i))"
		"$juno" key generate ${p}2.node --name $p --role node --address "127.0.0.1:$((port + 5 + i++))"
		"$juno" key generate $p.admin --name $p --role admin
		old+=(--member $p.node.pub --member $p.admin.pub) new+=(--member ${p}2.node.pub) admins+=(--key $p.admin)
	done
	"$juno" key generate bank.key --name bank --role operator
	"$juno" key generate eve.key --name eve --role client
	mkdir founded recovered
	"$juno" init founding --threshold 3 "${old[@]}" --member bank.key.pub
	hash=$(hash_of founding)
	for p in ann ben cem dan; do "$juno" join founded/$p founding --ledger "$hash" --key $p.node; done
	"$juno" join recovered/clients founding --ledger "$hash" "${admins[@]}" --key bank.key
	start founded
	at=(--connect recovered/clients)
	"$juno" status "${at[@]}" --wait 1m
	"$juno" key enrol recovered/clients eve.key.pub --as bank
	"$juno" join recovered/clients --key eve.key
	as bank 'CreateCurrency USD 2' 'Open "cash" kind asset floor none' 'Open "eve" kind liability owner "eve"'
	last=$(as bank 'Post ref "before" debit "cash" 100 USD, credit "eve" 100 USD' | sed -E 's/ok, entry ([0-9]+).*/\1/')
	"$juno" receipt "${at[@]}" --as bank "$last" -o "$out/founded-receipt.json"
	"$juno" receipt "${at[@]}" --as bank -o "$out/founded-query-receipt.json" \
		--query "SELECT name, balance FROM accounts WHERE currency = 'USD' ORDER BY name"
	sleep 3
	kill $(jobs -p); wait
	cp founding/genesis "$out/founded.genesis"
	"$juno" snapshot export founded/ann "$out/founded-whole.juno" --whole
	"$juno" recover approve recovered/clients genesis2 --from founded/ann --from founded/ben "${new[@]}"
	hash=$(hash_of genesis2)
	"$juno" recover adopt recovered/clients genesis2 --ledger "$hash"
	for p in ann ben cem dan; do "$juno" join recovered/$p genesis2 --ledger "$hash" --key ${p}2.node; done
	"$juno" recover seed recovered/ann founded/ann || "$juno" recover seed recovered/ann founded/ben
	start recovered
	"$juno" status "${at[@]}" --as bank --wait 1m
	last=$(as eve 'Post ref "after" debit "eve" 30 USD, credit "cash" 30 USD' | sed -E 's/ok, entry ([0-9]+).*/\1/')
	"$juno" receipt "${at[@]}" --as bank "$last" -o "$out/recovered-receipt.json"
	sleep 3
	kill $(jobs -p); wait
	cp recovered/clients/genesis "$out/recovered.genesis"
	"$juno" snapshot export recovered/ann "$out/recovered-whole.juno" --whole
	pack recovered
}

if has import; then books; fi
if has recover; then consortium; fi
chmod 644 "$out"/*
