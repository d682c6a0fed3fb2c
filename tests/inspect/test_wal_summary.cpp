// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests cover what the WAL workspace and `wal dump` say about records: summaries, filters, trees and the index.
#include "cluster/common/base/protobuf_fields.h"
#include "cluster/common/base/rng.h"
#include "cluster/inspect/listing/wal_bits.h"
#include "cluster/inspect/listing/wal_dump.h"
#include "cluster/inspect/listing/wal_filter.h"
#include "cluster/inspect/wal/wal_files.h"
#include "cluster/inspect/wal/wal_mark_list.h"
#include "cluster/inspect/wal/wal_overview.h"
#include "tests/inspect/fake_member.h"
#include "tests/runner/test_class.h"

#include <QTemporaryDir>
#include <QTest>

using namespace raftarium;
using namespace raftarium::inspect;

namespace wal_summary_test {

std::string field(std::uint32_t number, const std::string& bytes) {
    std::string out;
    base::putBytesField(out, number, bytes);
    return out;
}

const std::string kSecret = std::string("k8s\0", 4) + field(1, field(1, "v1") + field(2, "Secret")) +
                            field(2, field(1, field(1, "db")) + field(2, field(1, "pw") + field(2, "topsecret")));

// Entries 1 to 3 add the members, and entry 4 starts term 2.
fixture::FakeLog sampleLog() {
    fixture::FakeLog log;
    log.put("/a/one", "Hello World");
    for (int i = 0; i < 2; ++i) {
        etcdserverpb::TxnRequest txn;
        etcdserverpb::Compare* compare = txn.add_compare();
        compare->set_key("/a/one");
        compare->set_target(etcdserverpb::Compare::MOD);
        compare->set_mod_revision(2);
        txn.add_success()->mutable_request_put()->set_key("/a/one");
        txn.add_success()->mutable_request_delete_range()->set_key("/b");
        txn.add_failure()->mutable_request_range()->set_key("/a/one");
        log.request(wire::RequestField::txn, txn);
    }
    log.elect(3);
    log.put("/" + std::string(200, 'x') + "middle" + std::string(200, 'y'), kSecret);
    log.add(field(1012, field(1, "root") + field(2, "hunter2")));
    log.add(field(5, field(1, "/a/") + field(2, "/a0")));
    log.change(raft::ConfChangeType::removeNode, 3);
    return log;
}

QString text(const std::string& bytes) { return QString::fromStdString(bytes); }

}  // namespace wal_summary_test

class TestWalSummary : public QObject {
    Q_OBJECT

    QTemporaryDir m_folder;
    std::string m_directory;
    std::vector<WalRecordInfo> m_records;

    QString summaries(const std::string& filter) const { return dump({.filter = filter, .summary = true}); }
    QString dump(const WalDumpOptions& options) const {
        std::string out;
        const auto dumped = dumpWal(m_directory, options, [&out](std::string_view piece) {
            out += piece;
            return base::Status();
        });
        return wal_summary_test::text(dumped ? out : dumped.error().text);
    }
    const WalRecordInfo& entry(std::uint64_t index) const {
        return *std::find_if(m_records.rbegin(), m_records.rend(), [index](const WalRecordInfo& record) {
            return record.kind == WalRecordKind::entry && record.index == index;
        });
    }

private slots:
    void initTestCase() {
        fixture::FakeMember member{.log = wal_summary_test::sampleLog(), .commit = 10, .applied = 6};
        fixture::FakeLog lost = member.log.upTo(7);
        lost.put("lost", "1");
        member.overwritten = {lost.entries.back()};
        m_directory = member.write(m_folder.path().toStdString());
        m_records = readWalRecords(storage::posixFileSystem(), m_directory + "/member/wal", {}, 100)->records;
    }

    void summariesNameKeysMembersAndResults() {
        const QString out = summaries("");
        for (const char* line :
             {"node m1, cluster c1", "add voter m2", "/a/one = Hello World  => rev 2",
              "/a/one  if mod = 2 then put; delete /b, else range  => success, rev 3",
              "else range  => failure, no change", "lost = 1  => overwritten", "xxx…yyy",
              "= Kubernetes Secret, v1  => rev 4", "authenticate root  => authentication is not enabled",
              "/a/ (prefix)  => 1 key, rev 5 if committed", "remove m3"})
            QVERIFY2(out.contains(QString::fromUtf8(line)), qPrintable(line + (" is not in\n" + out)));
        QVERIFY(!out.contains("hunter2") && !out.contains("topsecret") && !out.contains("HardState"));
        QCOMPARE(resultText(WalType::put, std::nullopt, RecordFate::committed)->english(), std::string("unknown"));
    }

    // Programs read the plain JSON, which must stay a single pass over the files.
    void jsonHasResultsOnlyOnRequest() {
        const QString plain = dump({.json = true}), full = dump({.json = true, .summary = true});
        for (const char* key : {"\"summary\"", "\"result\"", "\"overwritten\": true", "\"revision\": 3"})
            QVERIFY2(!plain.contains(key) && full.contains(key), key);
    }

    void filters_data() {
        QTest::addColumn<QString>("indexes");
        for (const auto& [filter, indexes] : std::initializer_list<std::pair<const char*, const char*>>{
                 {"\"hello w\"", "5"},
                 {"key:/a/one", "5 6 7 11"},
                 {"key:/b -index:6", "7"},
                 {"key:middle", "9"},
                 {"type:txn,DELETE", "6 7 11"},
                 {"term:3 type:entry -type:auth,noop", "9 11 12"},
                 {"index:7-8,12", "7 8 8 12"},
                 {"index:>10", "11 12"},
                 {"index:<=2 type:entry", "1 2"},
                 {"index:11..", "11 12"},
                 {"m3", "3 12"},
                 {"type:hardstate", "10"},
                 {"result:overwritten", "8"},
                 {"result:\"not enabled\"", "10"},
                 {"result:rejected,failure", "7 10"},
                 {"result:uncommitted", "11 12"},
                 {"result:committed index:>8", "9 10"},
                 {"type:put -result:applied", "8"},
                 {"size:>400", "9"},
                 {"size:0.4KiB-1KiB", "9"},
                 {"field:mod_revision=2", "6 7"},
                 {"field:ConfChange.type=ConfChangeRemoveNode", "12"},
                 {"field:HardState.commit=10", "10"},
                 {"field:password=hunter2", ""},
                 {"key:/b index:6 OR type:delete OR result:overwritten", "6 8 11"},
                 {"\"OR\"", "5"},
                 {"hello or", "5"},
                 {"hunter2", ""},
                 {"\"-key:x\"", ""}})
            QTest::newRow(filter) << indexes;
    }
    void filters() {
        QFETCH(QString, indexes);
        const QStringList lines = summaries(QTest::currentDataTag()).split('\n', Qt::SkipEmptyParts);
        QVERIFY2(lines.front().startsWith("term "), qPrintable(lines.front()));
        QStringList found;
        for (const QString& line : lines.mid(1)) found << line.simplified().section(' ', 1, 1);
        QCOMPARE(found.join(' '), indexes);
    }
    void invalidFiltersAreExplained() {
        for (const char* filter :
             {"term:x", "rev:x", "index:9-2", "index:1,", "index:-", "key:", "-", "\"open", "a\\q", "type:,"})
            QVERIFY2(!WalFilter::parse(filter), filter);
        for (const auto& [filter, start, column] :
             std::initializer_list<std::tuple<const char*, const char*, int>>{{"OR a", "OR needs", 1},
                                                                              {"a OR OR b", "OR needs", 6},
                                                                              {"键 OR", "OR needs", 3},
                                                                              {"a (b OR c)", "parentheses", 3},
                                                                              {"a lease:xyz", "\"lease:\" needs", 3},
                                                                              {"a  size:big", "\"size:\" needs", 4},
                                                                              {"field:color=1", "no record has", 1},
                                                                              {"a \"b c", "a quote", 3}})
            QVERIFY2(summaries(filter).startsWith(start) &&
                         summaries(filter).endsWith(QString("(at character %1 of the filter)").arg(column)),
                     qPrintable(summaries(filter)));
        QVERIFY(summaries("type:get").contains("unknown type \"get\"; use one of Entry, Put"));
        QVERIFY(summaries("color:3").contains("unknown filter \"color:\""));
    }

    void aLowercaseOrIsPointedOutOnlyIfNothingMatches() {
        std::string advice;
        const auto note = [&advice](const std::string& text) { advice = text; };
        dump({.filter = "hello or", .onAdvice = note});
        QVERIFY(advice.empty());
        dump({.filter = "type:txn or type:auth", .onAdvice = note});
        QVERIFY(advice.ends_with("write OR."));
        for (const auto& [filter, end] :
             {std::pair("size>100", "size:>100"), std::pair("key==x", "key:x"), std::pair("lease:4", "in hex."),
              std::pair("result:failed", "and unknown.")}) {
            dump({.filter = filter, .onAdvice = note});
            QVERIFY2(advice.ends_with(end), advice.c_str());
        }
    }
    void anEntryThatTheDatabaseHasIsCommitted() {
        const QTemporaryDir folder;
        const fixture::FakeMember member{.log = wal_summary_test::sampleLog(), .commit = 4, .applied = 5};
        const std::string own = std::exchange(m_directory, member.write(folder.path().toStdString()));
        const QString out = summaries("index:5-6");
        m_directory = own;
        QVERIFY2(out.contains("=> rev 2\n") && out.contains("rev 3 if committed"), qPrintable(out));
    }
    void aConditionIsAddedToEachAlternative() {
        QCOMPARE(WalFilter::narrowed("a  OR \"b OR c\"", "-term:2"), std::string("a -term:2 OR \"b OR c\" -term:2"));
        QCOMPARE(WalFilter::narrowed("", "term:2"), std::string("term:2"));
    }

    // Each record is also checked with each of its data bytes damaged.
    void everyByteHasAnInnermostField() {
        for (WalRecordInfo record : m_records) {
            for (std::uint32_t damaged = record.data.offset; damaged <= record.data.end(); ++damaged) {
                const std::string original = record.raw;
                if (damaged < record.data.end()) record.raw[damaged] ^= 0x12;
                const WalTree tree = walTree(record, {});
                for (std::uint32_t byte = 0; byte < record.raw.size(); ++byte) {
                    const WalNode& node = tree.nodes[static_cast<std::size_t>(tree.owners[byte])];
                    QVERIFY(node.span.offset <= byte && byte < node.span.end());
                }
                std::string bits;
                for (const BitGroup& group : explainBits(record.raw, tree, damaged - 1 + (damaged == 0)).groups)
                    bits += group.bits;
                QVERIFY(bits.size() == 8 || tree.hidden[damaged - 1]);
                record.raw = original;
            }
        }
    }
    void aByteLeadsToItsField() {
        const WalRecordInfo& record = entry(6);
        const WalTree tree = walTree(record, {});
        const auto tag = static_cast<std::uint32_t>(record.raw.find("\x0a\x02/b"));
        std::string path;
        for (int at = tree.owners[tag + 3]; at >= 0; at = tree.nodes[static_cast<std::size_t>(at)].parent)
            path.insert(0, "/" + tree.nodes[static_cast<std::size_t>(at)].name);
        QCOMPARE(wal_summary_test::text(path), "/Record/Entry/InternalRaftRequest/Txn/success/delete_range/key");
        QVERIFY((tree.nodes[static_cast<std::size_t>(tree.owners[tag])].span == ByteSpan{tag, 4}));
        const ByteExplanation bits = explainBits(record.raw, tree, tag);
        QCOMPARE(bits.groups[1].bits, std::string("0001"));
        QCOMPARE(bits.groups[1].detail.english(), std::string("DeleteRangeRequest.key"));
    }
    void secretsAreHidden() {
        const auto shows = [](const WalRecordInfo& record, const std::string& secret, bool revealed) {
            const WalTree tree = walTree(record, {}, revealed);
            return !tree.hidden[record.raw.find(secret)] ||
                   std::any_of(tree.nodes.begin(), tree.nodes.end(), [&](const WalNode& node) {
                       return (node.value.english() + node.fullValue).find(secret) != std::string::npos;
                   });
        };
        QVERIFY(!shows(entry(9), "topsecret", false));
        QVERIFY(shows(entry(9), "topsecret", true));
        QVERIFY(!shows(entry(10), "hunter2", true));
        QVERIFY(shows(entry(10), "root", false));
    }

    void theIndexReturnsWhatWasAdded() {
        base::Rng rng(3);
        std::vector<WalMark> marks;
        WalMarkList list;
        WalOverview overview;
        WalMark mark;
        for (int i = 0; i < 2000; ++i) {
            const bool cut = rng.chance(0.01);
            mark.offset = cut ? 0 : mark.end();
            mark.segment += cut ? 1 : 0;
            mark.bytes = 8 * static_cast<std::uint32_t>(2 + rng.below(5000));
            mark.crc = static_cast<std::uint32_t>(rng.below(1ULL << 32));
            mark.kind = rng.chance(0.7) ? WalRecordKind::entry : WalRecordKind::state;
            mark.term += rng.chance(0.02) ? 1 : 0;
            mark.vote = rng.below(2) << 63;
            mark.index = rng.chance(0.02) ? rng.below(mark.index + 1) : mark.index + 1;
            mark.crcOk = rng.chance(0.99);
            marks.push_back(mark);
            list.append(mark);
            overview.add(mark);
        }
        std::map<std::uint64_t, std::size_t> newest;
        for (std::size_t at = 0; at < marks.size(); ++at) {
            QVERIFY(list[at] == marks[at]);
            QCOMPARE(list.countBefore(marks[at].segment, marks[at].offset), at);
            if (marks[at].kind == WalRecordKind::entry) newest[marks[at].index] = at;
        }
        for (const auto& [index, record] : newest) QVERIFY(overview.recordOfEntry(index, 0) == record);
        QVERIFY(!overview.recordOfEntry(1'000'000, 0));
    }
};

RAFTARIUM_TEST_CLASS(TestWalSummary)
#include "test_wal_summary.moc"
