# Reads, inserts and rolls back with ActiveRecord, and prints what it sees.
require "active_record"

ActiveRecord::Base.establish_connection(adapter: "postgresql", database: ENV.fetch("PGDATABASE"))
# As in a new application of Rails 7, an INSERT names every column.
if ActiveRecord::VERSION::MAJOR >= 7
  ActiveRecord::Base.partial_inserts = false
else
  ActiveRecord::Base.partial_writes = false
end

class Transfer < ActiveRecord::Base; end

class Account < ActiveRecord::Base
  self.primary_key = "name"
end

def payment(amount, reference)
  { source: "alice", target: "bob", amount: amount, currency: "USD", reference: reference }
end

def balance = Account.find_by!(name: "bob", currency: "USD").balance.to_s("F")

paid = Transfer.create!(payment(12.5, "first"))
puts "created: #{paid.reload.reference} #{paid.date.class} #{balance}"

Transfer.transaction do
  Transfer.create!(payment(1, "undone"))
  puts "in the transaction: #{balance}"
  raise ActiveRecord::Rollback
end
puts "rolled back: #{balance}"

[payment(1000, "large"), payment(1, "first")].each do |second|
  Transfer.transaction { Transfer.create!([payment(1, "undone"), second]) }
rescue ActiveRecord::StatementInvalid => e
  puts "#{e.cause.class}: #{balance}"
end

added = Transfer.insert_all([payment(1, "first"), payment(2, "second")], unique_by: :reference)
puts "skipped one: #{added.length} #{balance}"
added = Transfer.insert_all([payment(2, "second"), payment(3, "third")])
puts "without a target: #{added.length} #{balance}"
added = Transfer.insert_all([payment(3, "third"), payment(1, nil)])
puts "without a reference: #{added.length} #{balance}"
puts "opened: #{Account.create!(name: 'dave', kind: 'liability').reload.kind}"
puts "interval: #{Transfer.select("interval '3 days' AS term").take.term.inspect}"
