// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests cover what is said about a WAL's fields and entries. test_ctl_history lets real etcd judge the effects.
#include "cluster/common/base/protobuf_fields.h"
#include "cluster/inspect/listing/wal_dump.h"
#include "cluster/inspect/listing/wal_field_help.h"
#include "cluster/inspect/listing/wal_filter.h"
#include "cluster/inspect/listing/wal_tree.h"
#include "cluster/inspect/wal/member_log.h"
#include "cluster/inspect/wal/wal_files.h"
#include "cluster/inspect/wal/wal_overview.h"
#include "proto/etcd/etcdserver.pb.h"
#include "proto/etcd/raft.pb.h"
#include "proto/etcd/raft_internal.pb.h"
#include "proto/etcd/wal.pb.h"
#include "tests/inspect/effect_check.h"
#include "tests/inspect/random_log.h"
#include "tests/runner/test_class.h"

#include <QTemporaryDir>

#include <random>

namespace raftarium::inspect {

class TestWalExplanations : public QObject {
    Q_OBJECT

    using Descriptor = google::protobuf::Descriptor;

    static void addEntries(WalOverview& overview, std::vector<WalMark>& marks, std::uint64_t term, std::uint64_t first,
                           std::uint64_t last) {
        for (std::uint64_t index = first; index <= last; ++index)
            add(overview, marks, WalRecordKind::entry, term, index);
    }
    static void add(WalOverview& overview, std::vector<WalMark>& marks, WalRecordKind kind, std::uint64_t term,
                    std::uint64_t index) {
        overview.add(
            marks.emplace_back(WalMark{.offset = 8 * marks.size(), .term = term, .index = index, .kind = kind}));
    }

    // Every request has every field set, and awkward bytes wherever they fit.
    static void fill(const google::protobuf::FieldDescriptor& field, std::string& bytes, int depth) {
        std::string inner;
        for (int i = 0; field.message_type() != nullptr && depth < 3 && i < field.message_type()->field_count(); ++i)
            fill(*field.message_type()->field(i), inner, depth + 1);
        const auto number = static_cast<std::uint32_t>(field.number());
        if (field.message_type() != nullptr)
            base::putBytesField(bytes, number, inner);
        else if (field.cpp_type() == google::protobuf::FieldDescriptor::CPPTYPE_STRING)
            base::putBytesField(bytes, number, "a \"b\" \\ OR,=\xff");
        else
            base::putVarintField(bytes, number, 1);
    }

    static std::vector<WalRecordInfo> recordsOfEveryRequest(const QTemporaryDir& folder) {
        fixture::FakeLog log;
        etcdserverpb::InternalRaftRequest request;
        for (int i = 0; i < request.GetDescriptor()->field_count(); ++i) {
            std::string bytes;
            fill(*request.GetDescriptor()->field(i), bytes, 0);
            log.add(bytes);
        }
        const std::string wal = folder.path().toStdString() + '/';
        fixture::FakeMember{.log = log, .commit = 4}.writeWal(wal);
        return readWalRecords(storage::posixFileSystem(), wal, {}, 1000)->records;
    }

private slots:
    void everyFieldOfTheSchemaIsExplained() {
        std::vector<const Descriptor*> types{
            etcdserverpb::Metadata::descriptor(), raftpb::Entry::descriptor(),
            raftpb::HardState::descriptor(),      walpb::Snapshot::descriptor(),
            raftpb::ConfChange::descriptor(),     raftpb::ConfChangeV2::descriptor(),
            etcdserverpb::Request::descriptor(),  etcdserverpb::InternalRaftRequest::descriptor()};
        QStringList names;
        for (const Descriptor* type : types) names << QString::fromStdString(std::string(type->name()));
        for (std::size_t next = 0; next < types.size(); ++next) {
            for (int i = 0; i < types[next]->field_count(); ++i) {
                const auto* field = types[next]->field(i);
                names << QString::fromStdString(std::string(types[next]->name()) + '.' + std::string(field->name()));
                if (field->message_type() != nullptr && std::ranges::count(types, field->message_type()) == 0)
                    types.push_back(field->message_type());
            }
        }
        QVERIFY(names.contains("Permission.range_end") && !findFieldHelp("PutRequest.color"));
        names.removeIf([](const QString& name) { return findFieldHelp(name.toStdString()).has_value(); });
        QCOMPARE(names, QStringList());
    }

    void everyRowOfATreeIsExplainedAndFindsItsRecord() {
        const QTemporaryDir folder;
        int conditions = 0;
        for (const WalRecordInfo& record : recordsOfEveryRequest(folder)) {
            const WalTree tree = walTree(record, {});
            const WalMark mark{.term = record.term,
                               .index = record.index,
                               .bytes = static_cast<std::uint32_t>(record.raw.size()),
                               .kind = record.kind};
            for (int node = 0; node < std::ssize(tree.nodes); ++node) {
                const WalNode& row = tree.nodes[static_cast<std::size_t>(node)];
                QVERIFY2(explainField(tree, node).english().find("damaged") == std::string::npos, row.name.c_str());
                const auto condition = WalFilter::conditionFor(record, tree, node);
                QVERIFY2(condition || row.schemaName.empty() || row.name == "crc", row.schemaName.c_str());
                if (!condition) continue;
                ++conditions;
                QVERIFY2(!row.hidden || condition->find('=') == std::string::npos, condition->c_str());
                QVERIFY2(WalFilter::parse(*condition).ok(), condition->c_str());
                QVERIFY2(WalFilter::parse(*condition)->matches({mark, record.dataBytes()}, {}), condition->c_str());
                QVERIFY(!WalFilter::parse('-' + *condition)->matches({mark, record.dataBytes()}, {}));
            }
        }
        QVERIFY(conditions > 500);
    }

    void effectsClaimOnlyWhatHappened() {
        std::size_t exact = 0, inexact = 0;
        for (unsigned seed = 0; seed < (qEnvironmentVariableIsSet("RAFTARIUM_LONG") ? 3000U : 15U); ++seed) {
            fixture::RandomLog random(seed);
            for (int i = 40 + random.below(200); i > 0; --i) random.addAnyRequest();
            random.compact(random.revision() - random.below(1 + random.revision() / 2));
            const raft::Index last = random.log.entries.size();
            const QTemporaryDir folder;
            fixture::FakeMember member{.log = random.log, .commit = last, .applied = last};
            const std::string whole = member.write(folder.filePath("whole").toStdString());
            fixture::EffectCheck replayed(random.events), inferred(random.events);
            replayed.verify(whole);
            QCOMPARE(std::pair(replayed.complete, replayed.incomplete),
                     std::pair(replayed.revisions(), std::size_t{0}));
            // No entry is recorded as committed here, which must not make what they do uncertain.
            fixture::EffectCheck uncommitted(random.events);
            uncommitted.verify(fixture::FakeMember{.log = random.log, .commit = 2, .applied = 2}.write(
                folder.filePath("uncommitted").toStdString()));
            QCOMPARE(uncommitted.complete, replayed.complete);
            inferred.verify(whole, true);
            member.receivedSnapshot = 4 + static_cast<raft::Index>(random.below(static_cast<std::int64_t>(last) / 2));
            inferred.verify(member.write(folder.filePath("purged").toStdString()));
            QVERIFY2(!QTest::currentTestFailed(), qPrintable(QStringLiteral("seed %1").arg(seed)));
            exact += inferred.complete;
            inexact += inferred.incomplete;
        }
        qInfo("%zu exact, %zu inexact", exact, inexact);
        QVERIFY(exact > 0 && inexact > 0);
    }

    void aSummarySaysThatAPutKeepsItsLease() {
        const QTemporaryDir folder;
        const auto keepsLease = [](const WalRecordInfo& record) {
            return summarizeRecord(record.kind, record.dataBytes(), {}).text.english().ends_with("keeps its lease");
        };
        QCOMPARE(std::ranges::count_if(recordsOfEveryRequest(folder), keepsLease), 1);
    }

    void aFailedTransactionShowsWhatItFound() {
        fixture::FakeLog log(1);
        log.put("x", "3");
        etcdserverpb::TxnRequest txn;
        for (const char* key : {"x", "absent", "x"}) {
            auto& compare = *txn.add_compare();
            compare.set_key(key);
            compare.set_version(7);
        }
        txn.add_success()->mutable_request_put()->set_key("x");
        const raft::Index index = log.request(wire::RequestField::txn, txn);
        log.put("x", "4");
        const QTemporaryDir folder;
        fixture::FakeMember{.log = log, .commit = index + 1}.writeWal(folder.path().toStdString() + '/');
        const std::shared_ptr<const OfflineStore> store = OfflineStore::loadWal(folder.path().toStdString()).value();
        const EntryEffect effect(readHistory(store, {}).value(), store->outcome(index).value(),
                                 requestKeys({raft::EntryType::normal, log.entries[index - 1].data.view()}));
        QVERIFY(effect.size() == 2 && effect.writes() == 0 && effect.isComplete());
        QVERIFY(effect.at(0)->key == "x" && effect.at(0)->before == "3" && effect.at(0)->revision == 2);
        QVERIFY(effect.at(1)->key == "absent" && !effect.at(1)->before);
    }

    // The store is the judge: a transaction with only one of the comparisons succeeds if that one is true.
    void eachComparisonIsMarkedAsTheStoreEvaluatesIt() {
        using etcdserverpb::Compare;
        fixture::FakeLog log(1);
        for (const char* key : {"a", "b", "a", "c"}) log.put(key, key);
        std::mt19937 random(1);
        etcdserverpb::TxnRequest all;
        for (int i = 0; i < 200; ++i) {
            etcdserverpb::TxnRequest single;
            Compare& compare = *single.add_compare();
            compare.set_key(std::string(1, "abcd"[random() % 4]));
            if (random() % 3 == 0) compare.set_range_end(std::string(1, "ce"[random() % 3]));
            compare.set_result(static_cast<Compare::CompareResult>(random() % 4));
            compare.set_target(static_cast<Compare::CompareTarget>(random() % 5));
            const auto number = static_cast<std::int64_t>(random() % 5);
            if (compare.target() == Compare::VERSION) compare.set_version(number);
            if (compare.target() == Compare::CREATE) compare.set_create_revision(number);
            if (compare.target() == Compare::MOD) compare.set_mod_revision(number);
            if (compare.target() == Compare::VALUE) compare.set_value("b");
            if (compare.target() == Compare::LEASE) compare.set_lease(number);
            log.request(wire::RequestField::txn, single);
            *all.add_compare() = compare;
        }
        const QTemporaryDir folder;
        fixture::FakeMember{.log = log, .commit = log.entries.size()}.writeWal(folder.path().toStdString() + '/');
        const std::shared_ptr<const OfflineStore> store = OfflineStore::loadWal(folder.path().toStdString()).value();
        const SharedHistory history = readHistory(store, {}).value();
        raft::Index index = log.entries.size() - 200;
        for (const Compare& compare : all.compare())
            QVERIFY2(evaluateComparison(*history, compare.SerializeAsString(), 5).holds ==
                         (store->outcome(++index).value().branch == TxnBranch::success),
                     compare.DebugString().c_str());
    }

    void aWalWithoutMetadataIsSound() {
        storage::WalEncoder start, rest;
        start.addCrc();
        rest.addSnapshotMark({});
        rest.addEntry({2, 1, raft::EntryType::normal, {}});
        const std::string metadata("\4\0\0\0\0\0\0\x84\x08\1\x10\0\0\0\0\0", 16);
        const QTemporaryDir folder;
        fixture::writeWholeFile(folder.path().toStdString() + '/' + storage::walSegmentName({0, 0}),
                                start.buffer() + metadata + rest.buffer());
        const MemberLog log = MemberLog::read(folder.path().toStdString(), 0, {}).value();
        QVERIFY(!log.damage && !log.tornTail && log.lastIndex == 1);
        QCOMPARE(dumpWal(folder.path().toStdString(), {.json = true, .summary = true},
                         [](std::string_view) { return base::Status(); })
                     .value(),
                 0U);
    }

    // As in Figure 8 of the Raft paper, an entry that one node has overwritten can still commit.
    void anOverwrittenEntryCanComeBack() {
        using telemetry::EntryFate;
        WalOverview overview;
        std::vector<WalMark> marks;
        addEntries(overview, marks, 2, 1, 3);
        const auto fate = [&](std::size_t record, std::optional<EntryFate> reported = std::nullopt) {
            return recordFate(overview.evidenceOf(marks[record]), reported);
        };
        QCOMPARE(fate(1), RecordFate::open);
        QCOMPARE(fate(1, EntryFate::committed), RecordFate::committed);
        QCOMPARE(fate(1, EntryFate::superseded), RecordFate::lost);
        addEntries(overview, marks, 3, 2, 2);
        QCOMPARE(fate(1), RecordFate::overwritten);
        QCOMPARE(fate(1, EntryFate::open), RecordFate::overwrittenHere);
        QVERIFY(overview.overwriterOf(2, 3) == 3 && overview.termAt(3) == 0 && !overview.overwriterOf(0, 1));
        addEntries(overview, marks, 2, 2, 2);
        add(overview, marks, WalRecordKind::state, 4, 2);
        QCOMPARE((QList{fate(1), fate(2), fate(3), fate(4)}), (QList{RecordFate::writtenAgain, RecordFate::overwritten,
                                                                     RecordFate::overwritten, RecordFate::committed}));
    }

    void aLeadersSnapshotDoesNotCommitTheEntriesThatItReplaces() {
        WalOverview overview;
        std::vector<WalMark> marks;
        addEntries(overview, marks, 2, 1, 3);
        add(overview, marks, WalRecordKind::state, 2, 2);
        add(overview, marks, WalRecordKind::snapshot, 2, 2);  // the node's own
        add(overview, marks, WalRecordKind::snapshot, 3, 9);
        addEntries(overview, marks, 3, 10, 10);
        add(overview, marks, WalRecordKind::state, 3, 10);
        QVERIFY(overview.evidenceOf(marks[1]).isCommitted && overview.evidenceOf(marks[6]).isCommitted);
        QCOMPARE(recordFate(overview.evidenceOf(marks[2])), RecordFate::open);
        QVERIFY(overview.termAt(2) == 2 && overview.termAt(3) == 0 && overview.isInSnapshot(3));
        QVERIFY(overview.skippedEntries() == (std::vector<std::pair<std::uint64_t, std::uint64_t>>{{4, 9}}));
        QVERIFY(overview.termAt(10) == 3 && !overview.isInSnapshot(11));
    }
};

}  // namespace raftarium::inspect

using raftarium::inspect::TestWalExplanations;
RAFTARIUM_TEST_CLASS(TestWalExplanations)
#include "test_wal_explanations.moc"
