// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/common/telemetry/operation_codec.h"
#include "cluster/observe/trace/without_values.h"
#include "proto/raftarium/telemetry.pb.h"
#include "tests/runner/test_class.h"

#include <QtTest>

#include <memory>
#include <string>

using namespace raftarium;
using namespace raftarium::observe;

namespace {

class LastBatchWriter final : public TraceWriter {
public:
    explicit LastBatchWriter(telemetry::v1::EventBatch& last) : m_last(last) {}
    base::Status add(NodeId, const telemetry::v1::EventBatch& batch) override {
        m_last = batch;
        return {};
    }
    base::Status add(const Event&) override { return {}; }
    base::Status addMark(TimeNs, const std::string&) override { return {}; }
    base::Status flush() override { return {}; }

private:
    telemetry::v1::EventBatch& m_last;
};

struct RedactedEntry {
    bool leaks = true;
    std::string summary;
    Operation operation;
};

// Redacts a batch that has the entry's operation in each of the three possible places.
RedactedEntry redactEntry(const telemetry::v1::EntrySummary& entry) {
    telemetry::v1::EventBatch batch, out;
    *batch.mutable_full_state()->add_tail() = entry;
    *batch.add_events()->mutable_log_appended()->add_entries() = entry;
    telemetry::v1::ClientRequest& request = *batch.add_events()->mutable_client_request();
    request.set_text(entry.text());
    if (entry.has_operation()) *request.mutable_operation() = entry.operation();
    if (!withoutValues(std::make_unique<LastBatchWriter>(out))->add(1, batch)) return {};
    const telemetry::v1::EntrySummary& result = out.full_state().tail(0);
    return {out.SerializeAsString().find("5ec2e7") != std::string::npos, result.text(), *decodeOperation(result)};
}

RedactedEntry redactFields(const Operation& operation) {
    telemetry::v1::EntrySummary entry;
    encodeOperation(operation, entry);
    return redactEntry(entry);
}

RedactedEntry redactSummary(const std::string& summary) {
    telemetry::v1::EntrySummary entry;
    entry.set_text(summary);
    return redactEntry(entry);
}

}  // namespace

// The secret is "5ec2e7", which is also a valid lease ID.
class TestWithoutValues : public QObject {
    Q_OBJECT
private slots:
    void awkwardKeysAndValuesLeakNothing() {
        const std::string pieces[] = {"x",        " = ",      "a = b", " =", "\"q\" '", "a\nb\r",
                                      "\xff\xfe", "a lease ", "\\",    "…",  "",        std::string(300, 'k')};
        for (const std::string& key : pieces) {
            for (const std::string& piece : pieces) {
                for (const std::string& value : {piece + "5ec2e7", "5ec2e7" + piece}) {
                    const Operation put(BasicOperation{.kind = OperationKind::put,
                                                       .valueSize = static_cast<std::uint32_t>(value.size()),
                                                       .key = keyPreview(key),
                                                       .value = valuePreview(value)});
                    const RedactedEntry typed = redactFields(put);
                    QVERIFY2(!typed.leaks, summaryOf(put).c_str());
                    QCOMPARE(typed.operation.key, put.key);
                    QCOMPARE(typed.operation.valueSize, put.valueSize);
                    QVERIFY(typed.operation.redacted && typed.summary.ends_with(" = …"));
                    QVERIFY2(!redactSummary(summaryOf(put)).leaks, summaryOf(put).c_str());
                }
            }
        }
    }

    void transactionsLoseTheirValues() {
        Transaction transaction;
        transaction.compares = {{.target = CompareTarget::value, .key = "a", .value = "5ec2e7"},
                                {.target = CompareTarget::modRevision, .key = "b", .number = 7}};
        transaction.success = {{.kind = OperationKind::put, .key = "c", .value = "5ec2e7"}};
        transaction.failure = transaction.success;
        Operation txn;
        txn.kind = OperationKind::txn;
        txn.number = 2;
        txn.transaction = transaction;
        const RedactedEntry result = redactFields(txn);
        QVERIFY(!result.leaks);
        QCOMPARE(result.summary, std::string("txn 2 ops"));
        const Transaction& kept = *result.operation.transaction;
        QVERIFY(kept.compares.at(0).redacted && kept.compares.at(0).key == "a");
        QVERIFY(kept.compares.at(1) == transaction.compares.at(1));
        QVERIFY(kept.success.at(0).redacted && kept.failure.at(0).key == "c");
    }

    void summariesThatCannotBeParsedAreRemoved() {
        for (const char* summary : {"set x to 5ec2e7", "txn put x = 5ec2e7", "noop 5ec2e7", "Put x = 5ec2e7"}) {
            const RedactedEntry result = redactSummary(summary);
            QVERIFY2(!result.leaks, summary);
            QCOMPARE(result.summary, std::string("…"));
        }
        QCOMPARE(redactSummary("put x = \\q5ec2e7").summary, std::string("put x = …"));
    }

    void readsChangesAndWalRecordsLoseTheirValues() {
        const std::string frameStart("\x20\0\0\0\0\0\0\0\x08\x02", 10);
        telemetry::v1::WalRecord record;
        record.set_size(40);
        record.set_head(frameStart +
                        "\x10"
                        "CRC!\x1a"
                        "5ec2e7");
        telemetry::v1::EventBatch batch, out;
        batch.add_events()->mutable_key_read()->set_value("5ec2e7");
        *batch.add_events()->mutable_wal_written()->add_records() = record;
        telemetry::v1::FullState& state = *batch.mutable_full_state();
        *state.mutable_wal()->mutable_written()->add_records() = record;
        *state.mutable_wal()->mutable_snapshot() = record;
        telemetry::v1::KeyChanged& change = *state.mutable_recent_changes()->add_changes();
        change.set_value("5ec2e7");
        change.set_value_size(6);
        QVERIFY(withoutValues(std::make_unique<LastBatchWriter>(out))->add(1, batch).ok());
        for (const char* secret : {"5ec2e7", "CRC!"}) QCOMPARE(out.SerializeAsString().find(secret), std::string::npos);
        QCOMPARE(out.events(1).wal_written().records(0).head(), frameStart);
        QCOMPARE(out.full_state().recent_changes().changes(0).value_size(), 6U);

        // An old recording does not gain the new fields.
        state.Clear();
        QVERIFY(withoutValues(std::make_unique<LastBatchWriter>(out))->add(1, batch).ok());
        QVERIFY(!out.full_state().has_wal() && !out.full_state().has_recent_changes());
    }

    void summariesWithoutValuesStay() {
        for (const std::string summary : {"", "noop", "delete a..b", "lease revoke 1f", "remove 2", "put x = …"})
            QCOMPARE(redactSummary(summary).summary, summary);
    }
};

RAFTARIUM_TEST_CLASS(TestWithoutValues)
#include "test_without_values.moc"
