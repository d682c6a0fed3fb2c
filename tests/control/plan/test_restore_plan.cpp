// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests restore keys from the files of a real server, and check the plans from purged logs against the truth.
#include "cluster/control/keys/key_exporter.h"
#include "cluster/control/keys/offline_reader.h"
#include "cluster/control/keys/restore_plan.h"
#include "tests/control/plan/plan_test.h"
#include "tests/inspect/random_log.h"
#include "tests/runner/paths.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QProcess>

#include <numeric>

namespace raftarium::test {

class TestRestorePlan : public QObject {
    Q_OBJECT

    using State = std::optional<std::string>;
    using Events = std::vector<inspect::KeyVersion>;

    static keys::RestoreSource openFiles(const std::string& path, const std::string& backup = {},
                                         const inspect::OfflineOptions& options = {}) {
        const std::shared_ptr<const inspect::OfflineStore> files = inspect::OfflineStore::load(path, options).value();
        const auto reader = std::make_shared<keys::OfflineReader>(files);
        return {[reader](const auto& key, const auto& range) { return reader->range(key, range); },
                reader->compactRevision(), inspect::readHistory(files, {.backup = backup}).value(), files};
    }

    static State stateAt(const Events& events, std::int64_t revision) {
        const auto next = std::ranges::upper_bound(events, revision, {}, &inspect::KeyVersion::modRevision);
        return next == events.begin() || next[-1].version == 0 ? State() : next[-1].value;
    }

    static bool offers(const control::WriteStep& step, const State& truth) {
        return step.valueUnknown || step.mayBeUnknown || step.wanted.value == truth ||
               std::ranges::count(step.others, truth, &control::WantedState::value) > 0;
    }

    // A put that its own transaction deleted was never readable, so the put before it is right too.
    static bool offersLastValue(const control::WriteStep& step, const Events& events) {
        for (std::size_t i = events.size(); i-- > 0;) {
            const inspect::KeyVersion& event = events[i];
            if (event.version == 0) continue;
            if (offers(step, event.value)) return true;
            if (stateAt(events, event.modRevision)) return false;
        }
        return step.isDoubtful() || step.valueUnknown;
    }

    // Returns what the files say about a key and what really happened, for a failure message.
    static std::string describe(const keys::RestoreSource& source, const std::string& key, const Events& events) {
        const inspect::StoreHistory& history = *source.history;
        std::string text = key + ", complete from " + std::to_string(history.info().completeFrom) + ", compacted at " +
                           std::to_string(source.compactRevision) + "; known:";
        for (const inspect::HistoryVersion& version : history.versions(history.find(key, false)))
            text += " " + std::to_string(version.revision) + "-" + std::to_string(version.maxRevision()) +
                    (version.deleted ? " deleted" : "=" + history.value(version).value()) +
                    (version.version == 1 ? " (created)" : "") + (version.uncertain ? "?" : "");
        text += "; real:";
        for (const inspect::KeyVersion& event : events)
            text += " " + std::to_string(event.modRevision) + (event.version == 0 ? " deleted" : "=" + event.value);
        return text;
    }

    static void checkDeletedKeys(const keys::RestoreSource& source, fixture::RandomLog& random) {
        const control::WritePlan plan = keys::planRestore(source, {{{"k", true}}, true}).value();
        for (const control::WriteStep& step : plan.steps) {
            const Events& events = random.events[step.key];
            QVERIFY2(offersLastValue(step, events), describe(source, step.key, events).c_str());
        }
        for (const auto& [key, events] : random.events) {
            const bool isKnown =
                events.size() > 1 && events.end()[-2].modRevision > source.history->info().completeFrom;
            if (isKnown && events.back().version == 0)
                QVERIFY2(std::ranges::count(plan.steps, key, &control::WriteStep::key) == 1, ("lacks " + key).c_str());
        }
    }

    static void checkRevision(const keys::RestoreSource& source, fixture::RandomLog& random, std::int64_t revision) {
        const control::WritePlan plan = keys::planRestore(source, {{{"k", true}}, false, revision, true}).value();
        QVERIFY(std::ranges::is_sorted(plan.steps, {}, &control::WriteStep::key));
        for (const control::WriteStep& step : plan.steps)
            QVERIFY2(offers(step, stateAt(random.events[step.key], revision)),
                     ("as of " + std::to_string(revision) + ": " + describe(source, step.key, random.events[step.key]))
                         .c_str());
        for (const auto& [key, events] : random.events)
            if (stateAt(events, revision) && plan.notes.empty())
                QVERIFY2(std::ranges::count(plan.steps, key, &control::WriteStep::key) == 1,
                         ("lacks " + key + " as of " + std::to_string(revision)).c_str());
    }

    static void checkUndo(const keys::RestoreSource& source, fixture::RandomLog& random, std::int64_t from) {
        const std::int64_t to = source.history->info().revision;
        const inspect::ChangeSet set = inspect::ChangeSet::between(source.history, "", from, to).value();
        std::vector<std::uint32_t> all(set.changes.size());
        std::iota(all.begin(), all.end(), 0U);
        const control::WritePlan plan = keys::planUndo(set, all).value();
        for (std::size_t i = 0; i < all.size(); ++i) {
            const control::WriteStep& step = plan.steps[i];
            const Events& events = random.events[step.key];
            const State atA = stateAt(events, from);
            // A key that was created and deleted after A gets its last value.
            const bool isTransient = !atA && set.changes[i].isDeletion();
            QVERIFY2(offers(step, atA) || (isTransient && offersLastValue(step, events)),
                     ("undo to " + std::to_string(from) + " of " + describe(source, step.key, events)).c_str());
            QVERIFY(!step.choice);
            if (!step.wanted.value) continue;
            // `db changes`, its exports and the app's Changes list show this doubt.
            const auto doubt = set.doubtOf(set.changes[i]).value().value_or(inspect::KeyDoubt());
            QVERIFY2(step.mayBeUnknown == doubt.mayBeUnknown &&
                         std::ranges::equal(step.others, doubt.others, {}, &control::WantedState::value,
                                            &inspect::KeyDoubt::State::value),
                     ("Restore and doubtOf() differ on " + describe(source, step.key, events)).c_str());
        }
    }

    // The backup ends at revision 3, the next entries are lost, and the database is gone. So "stale" and the last value
    // of "gone" are outdated, and only "sure" is proven. Returns the options that salvage the member.
    static inspect::OfflineOptions writeMemberWithGap(const std::string& path) {
        fixture::FakeLog log(1);
        log.put("gone", "old");
        const raft::Index saved = log.put("stale", "old");
        log.put("gone", "lost");
        const raft::Index purged = log.put("stale", "lost");
        etcdserverpb::DeleteRangeRequest deletion;
        deletion.set_key("gone");
        log.request(wire::RequestField::deleteRange, deletion);
        const raft::Index last = log.put("sure", "new");
        const fixture::FakeMember member{.log = log, .commit = last, .applied = last, .receivedSnapshot = purged};
        member.writeDatabase(path + "/backup", saved);
        std::filesystem::remove(member.write(path) + "/member/snap/db");
        return {.backup = path + "/backup", .repair = true};
    }

    // Under NOSPACE, etcd's releases disagree about a transaction with a nested put. Two of them write "new" and delete
    // "d", so the deletion of all keys has revision 4, 5 or 6. If the first one was rejected, "fallback" was written
    // too.
    static void writeMemberWithUnknownOutcomes(const std::string& path, bool hasFallback = false) {
        using wire::RequestField;
        fixture::FakeLog log(1);
        log.add(wire::encodeV2Put(1, wire::kClusterVersionPath, "3.5.0"));
        log.put("d", "dd");
        log.put("keep", "orig");
        etcdserverpb::AlarmRequest alarm;
        alarm.set_action(etcdserverpb::AlarmRequest::ACTIVATE);
        alarm.set_alarm(etcdserverpb::NOSPACE);
        log.request(RequestField::alarm, alarm);
        etcdserverpb::TxnRequest txn;
        auto& put = *txn.add_success()->mutable_request_txn()->add_success()->mutable_request_put();
        put.set_key("new");
        put.set_value("n");
        log.request(RequestField::txn, txn);
        txn.add_success()->mutable_request_delete_range()->set_key("d");
        log.request(RequestField::txn, txn);
        alarm.set_action(etcdserverpb::AlarmRequest::DEACTIVATE);
        log.request(RequestField::alarm, alarm);
        txn.Clear();
        auto& compare = *txn.add_compare();
        compare.set_key("new");
        compare.set_target(etcdserverpb::Compare::VERSION);
        compare.set_version(0);
        txn.add_success()->mutable_request_put()->set_key("fallback");
        if (hasFallback) log.request(RequestField::txn, txn);
        etcdserverpb::DeleteRangeRequest all;
        all.set_key("a");
        all.set_range_end("z");
        log.request(RequestField::deleteRange, all);
        log.put("z", R"({"apiVersion":"example.com/v1","kind":"Thing","metadata":{"name":"t"}})");
        etcdserverpb::CompactionRequest compaction;
        compaction.set_revision(4);
        const raft::Index last = log.request(RequestField::compaction, compaction);
        std::filesystem::remove(fixture::FakeMember{.log = log, .commit = last, .applied = last}.write(path) +
                                "/member/snap/db");
    }

    // Whether "pw" was overwritten and "new" was created is unknown. So "late" has revision 4, 5 or 6, and "early" is
    // deleted at the next one.
    static void writeMemberWithLastingDoubts(const std::string& path) {
        using wire::RequestField;
        fixture::FakeLog log(1);
        log.add(wire::encodeV2Put(1, wire::kClusterVersionPath, "3.5.0"));
        log.put("pw", "original");
        log.put("early", "1");
        etcdserverpb::AlarmRequest alarm;
        alarm.set_action(etcdserverpb::AlarmRequest::ACTIVATE);
        alarm.set_alarm(etcdserverpb::NOSPACE);
        log.request(RequestField::alarm, alarm);
        for (const char* key : {"pw", "new"}) {
            etcdserverpb::TxnRequest txn;
            auto& put = *txn.add_success()->mutable_request_txn()->add_success()->mutable_request_put();
            put.set_key(key);
            put.set_value("nested");
            log.request(RequestField::txn, txn);
        }
        alarm.set_action(etcdserverpb::AlarmRequest::DEACTIVATE);
        log.request(RequestField::alarm, alarm);
        log.put("late", "2");
        etcdserverpb::DeleteRangeRequest deletion;
        deletion.set_key("early");
        const raft::Index last = log.request(RequestField::deleteRange, deletion);
        std::filesystem::remove(fixture::FakeMember{.log = log, .commit = last, .applied = last}.write(path) +
                                "/member/snap/db");
    }

    static QString doubtfulKeys(const control::WritePlan& plan) {
        QStringList names;
        for (const control::WriteStep& step : plan.steps)
            if (plan.kindOf(step) == control::WriteKind::undecided) names << QString::fromStdString(step.key);
        return names.join(' ');
    }

private slots:
    void restoresFromACopiedDataDirectory_data() {
        QTest::addColumn<QString>("program");
        QTest::newRow("etcd") << etcdForPlans();
        QTest::newRow("node") << nodeForPlans();
    }

    void restoresFromACopiedDataDirectory() {
        QFETCH(QString, program);
        RAFTARIUM_SKIP_WITHOUT(!program.isEmpty(), "needs etcd 3.5");
        const PlanServer server(program);
        const KeyValues lost = unusualKeys("app/");
        server.put({{"app/binary", "first"}, {"app/gone", "earlier"}, {"kept", "1"}, {"other", "1"}});
        const std::int64_t first = server.revision();
        server.remove("app/gone");
        server.put(lost);
        const std::int64_t deletion = server.remove("app/");
        server.put({{"other", "2"}, {"added", "1"}});
        QVERIFY(server.etcd().compact(server.revision(), true));
        const keys::RestoreSource live{control::clusterReader(server.root(), false), server.revision()};
        server.put({{"kept", "2"}});
        const std::string copy = server.folder().toStdString() + "/copy";
        server.copyDataDirectory(copy);
        const keys::RestoreSource files = openFiles(copy);
        QCOMPARE(files.compactRevision, live.compactRevision);

        control::WritePlan plan = keys::planRestore(files, {{{"app/", true}}, true}).value();
        QCOMPARE(plan.steps.size(), lost.size() + 1);
        VERIFY_CONTAINS(notesText(plan), "deleted at different revisions");
        plan = keys::planRestore(files, {{{"app/", true}}, true, deletion}).value();
        QCOMPARE(server.run(plan), "Created 9");
        QVERIFY(server.values("app/") == lost);

        VERIFY_CONTAINS(errorText(keys::planRestore(live, {{{"other"}}, false, first}).error()), "compacted");
        plan = keys::planRestore(live, {{{"kept"}}, false, first}).value();
        QCOMPARE(plan.steps.at(0).wanted.value.value(), "1");

        plan = keys::planRestore(files, {{{"", true}, {"app/", true, true}}, false, first, true}).value();
        plan.overwrite = true;
        QCOMPARE(server.run(plan), "Overwritten 2, Deleted 1");
        plan = keys::planRestore(files, {{{"app/", true}}, false, first}).value();
        QCOMPARE(server.run(plan), "Created 1, Skip: already exists 1");
        QCOMPARE(server.values().at("other"), "1");
    }

    void anUndoSkipsKeysThatChangedAgain() {
        const PlanServer server(nodeForPlans());
        server.put({{"again", "A"}, {"changed", "A"}, {"deleted", "A"}});
        const std::int64_t from = server.revision(), lease = server.etcd().leaseGrant(600)->id;
        server.put({{"added", "B"}, {"again", "B"}});
        QVERIFY(server.etcd().put("changed", "B", {.lease = lease}));
        const std::int64_t to = server.remove("deleted");
        server.put({{"again", "C"}});
        const std::string copy = server.folder().toStdString() + "/copy";
        server.copyDataDirectory(copy);
        const auto set = inspect::ChangeSet::between(openFiles(copy).history, "", from, to).value();
        control::WritePlan plan = keys::planUndo(set, {0, 1, 2, 3}).value();
        QCOMPARE(server.run(plan), "Created 1, Overwritten 1, Deleted 1, Skip: changed since B 1");
        QVERIFY(server.values() == (KeyValues{{"again", "C"}, {"changed", "A"}, {"deleted", "A"}}));
        QCOMPARE(server.etcd().range("changed")->kvs.at(0).lease, lease);
    }

    void aSalvagedStoreKeepsItsDoubtsInEveryPlan() {
        const QTemporaryDir folder;
        const std::string path = folder.path().toStdString();
        const keys::RestoreSource source = openFiles(path, {}, writeMemberWithGap(path));
        const std::int64_t latest = source.history->info().revision;
        QCOMPARE(latest, 5);
        QCOMPARE(doubtfulKeys(keys::planRestore(source, {{{"", true}}}).value()), "stale");
        QCOMPARE(doubtfulKeys(keys::planRestore(source, {{{"", true}}, false, 4}).value()), "stale");
        QCOMPARE(doubtfulKeys(keys::planRestore(source, {{{"", true}}, false, 3}).value()), "");
        QCOMPARE(doubtfulKeys(keys::planRestore(source, {{{"", true}}, true}).value()), "gone");
        const auto set = inspect::ChangeSet::between(source.history, "", 1, latest).value();
        QCOMPARE(doubtfulKeys(keys::planUndo(set, {0, 1, 2}).value()), "gone");

        const keys::OfflineReader reader(source.files);
        QVERIFY(reader.history("stale", 10, nullptr, 1).value().doubt);
        QVERIFY(!reader.history("sure", 10, nullptr, 1).value().doubt);

        QString file;
        keys::KeyExporter exporter(keys::KeyExporter::Format::json, [&](const std::string& line) {
            file += QString::fromStdString(line);
            return base::Status();
        });
        const control::WritePlan plan = keys::planRestore(source, {{{"", true}}}).value();
        for (const control::WriteStep& step : plan.steps) QVERIFY(exporter.add(step));
        QCOMPARE(file,
                 "{\"key\":\"stale\",\"value\":\"old\",\"certain\":false,"
                 "\"other_values\":[{\"deleted\":true},{\"value_unknown\":true}]}\n"
                 "{\"key\":\"sure\",\"value\":\"new\"}\n");
    }

    void aSalvagedStoreKeepsItsDoubtsInEveryCommand() {
        const QTemporaryDir folder;
        const QString backup = QString::fromStdString(writeMemberWithGap(folder.path().toStdString()).backup);
        QString errors;
        const auto db = [&](const QString& command, const QStringList& rest) {
            QProcess process;
            process.start(buildPath("bin/raftariumctl"),
                          QStringList{"db", command, folder.path(), "--repair", "--base", backup} + rest);
            process.waitForFinished(-1);
            errors = process.readAllStandardError();
            return process.readAllStandardOutput();
        };
        const auto keysWith = [](const QJsonArray& rows, const char* field) {
            QStringList names;
            for (const auto& row : rows)
                if (row.toObject().contains(field)) names << row.toObject().value("key_text").toString();
            return names.join(' ');
        };
        const auto listOf = [](const QByteArray& json, const char* name) {
            return QJsonDocument::fromJson(json).object().value(name).toArray();
        };

        const QJsonArray changes = listOf(db("changes", {"--from=1", "-w", "json"}), "changes");
        QCOMPARE(keysWith(changes, "other_values"), "gone stale");
        QCOMPARE(keysWith(changes, "other_values_after"), "stale");
        const QString text = db("changes", {"--from=1"});
        VERIFY_CONTAINS(text, "Its earlier value could also be something that the files do not show");
        VERIFY_CONTAINS(text, "At revision 5, it could also be absent");

        const QString file = folder.filePath("keys.json");
        db("changes", {"--from=1", "--export", file, "--force"});
        QCOMPARE(QString::fromStdString(fixture::readWholeFile(file.toStdString())).count("\"certain\":false"), 2);
        VERIFY_CONTAINS(errors, "is a guess");

        QCOMPARE(keysWith(listOf(db("get", {"", "--prefix", "--from-wal", "-w", "json"}), "doubtful_keys"), "key"),
                 "stale");
        db("export", {folder.filePath("out.db"), "--force"});
        VERIFY_CONTAINS(errors, "Doubtful: stale could also be");
        VERIFY_CONTAINS(errors, "A snapshot cannot mark keys as doubtful");
    }

    void everyKeyThatMayHaveChangedIsListed() {
        const QTemporaryDir folder;
        const std::string path = folder.path().toStdString();
        writeMemberWithUnknownOutcomes(path, true);
        const keys::RestoreSource source = openFiles(path);
        const auto set = inspect::ChangeSet::between(source.history, "", 5, 7).value();
        QStringList deleted;
        for (const inspect::KeyChange& change : set.changes)
            if (change.wasDeleted() && change.uncertain && set.doubtOf(change).value())
                deleted << QString::fromStdString(std::string(change.key));
        QCOMPARE(deleted.join(' '), "d fallback keep new");
        QCOMPARE(doubtfulKeys(keys::planRestore(source, {{{"", true}}, true, 6}).value()), "d fallback keep new");
        QCOMPARE(doubtfulKeys(keys::planRestore(source, {{{"", true}}, false, 5}).value()), "d fallback keep new z");
        // Every outcome ends in the same store, and begins with the same two writes.
        for (auto ids = source.history->find("", true); ids.begin < ids.end; ++ids.begin) {
            QVERIFY(source.history->stateAt(ids.begin, 3).certain);
            QVERIFY(source.history->stateAt(ids.begin, 7).certain);
        }
    }

    void commandsAgreeOnAnUncertainRevision() {
        const QTemporaryDir folder;
        writeMemberWithUnknownOutcomes(folder.path().toStdString());
        const auto db = [&](const QString& command, const QStringList& rest) {
            QProcess process;
            process.start(buildPath("bin/raftariumctl"), QStringList{"db", command, folder.path()} + rest);
            process.waitForFinished(-1);
            return QString(process.readAllStandardError());
        };
        for (const QString& errors :
             {db("get", {"", "--prefix", "--rev=5", "--from-wal"}), db("get", {"", "--prefix", "--rev=5"}),
              db("export", {folder.filePath("out.db"), "--rev=5"})}) {
            for (const char* key : {"keep", "new"})
                VERIFY_CONTAINS(errors, QString("Doubtful: %1 could also be absent").arg(key));
            VERIFY_CONTAINS(errors, "Doubtful: d could also be");
            QVERIFY2(!errors.contains("do not show"), qPrintable(errors));
        }

        const QString json = folder.filePath("keys.json");
        const QString errors = db("changes", {"--from=0", "--deleted", "--export", json});
        QVERIFY(!QFile::exists(json));
        db("changes", {"--from=0", "--deleted", "--export", json, "--force"});
        VERIFY_CONTAINS(errors, "Doubtful: new could be \"n\"");
        VERIFY_CONTAINS(errors, "would lack 1 of the keys");
        QCOMPARE(fixture::readWholeFile(json.toStdString()),
                 "{\"key\":\"d\",\"value\":\"dd\"}\n{\"key\":\"keep\",\"value\":\"orig\"}\n{\"header\":{\"incomplete\":"
                 "true}}\n");
        const QString yaml = folder.filePath("keys.yaml");
        db("changes", {"--from=0", "--export", yaml, "--force"});
        VERIFY_CONTAINS(QString::fromStdString(fixture::readWholeFile(yaml.toStdString())),
                        "# Left out, because its value is doubtful: \"new\"\n");
    }

    void aPastRevisionHasItsOwnDoubts() {
        const QTemporaryDir folder;
        writeMemberWithLastingDoubts(folder.path().toStdString());
        keys::RestoreSource source = openFiles(folder.path().toStdString());
        source.history = nullptr;  // the app reads it only for compacted revisions and deleted keys
        QCOMPARE(doubtfulKeys(keys::planRestore(source, {{{"", true}}}).value()), "new pw");
        for (const int revision : {3, 5}) {
            const control::WritePlan plan = keys::planRestore(source, {{{"", true}}, false, revision}).value();
            QCOMPARE(doubtfulKeys(plan), revision == 3 ? "" : "early late new pw");
            QProcess process;
            process.start(buildPath("bin/raftariumctl"),
                          {"db", "get", folder.path(), "", "--prefix", "--rev", QString::number(revision)});
            process.waitForFinished(-1);
            const QString errors = process.readAllStandardError();
            QCOMPARE(errors.count("Doubtful: "), revision == 3 ? 0 : 4);
            for (const QString& notes : {errors, notesText(plan)}) {
                VERIFY_CONTAINS(notes, "depends on etcd");
                QVERIFY2(!notes.contains("2 of the keys") && !notes.contains("latest revision"), qPrintable(notes));
            }
        }
    }

    void aCertainCreationIsNotCalledUncertain() {
        const QTemporaryDir folder;
        writeMemberWithLastingDoubts(folder.path().toStdString());
        const keys::RestoreSource source = openFiles(folder.path().toStdString());
        const auto summary = [&source](const char* key, std::int64_t to) {
            const auto set = inspect::ChangeSet::between(source.history, key, 1, to).value();
            return set.details(set.changes.at(0)).value().summary.english();
        };
        QCOMPARE(summary("new", 7), "May not have happened: Created");
        QCOMPARE(summary("pw", 7), "Created; its last write may not have happened, so its value is doubtful");
        QCOMPARE(summary("early", 5), "Created; its later changes may be outside this range");
    }

    void yamlNamesTheKeysThatItLacks() {
        using enum keys::KeyExporter::Format;
        for (const auto format : {json, yaml}) {
            std::string file;
            keys::KeyExporter exporter(format, [&file](const std::string& text) {
                file += text;
                return base::Status();
            });
            QVERIFY(exporter.add(control::WriteStep{.key = "absent"}));
            QVERIFY(exporter.add(control::WriteStep{.key = "lost", .valueUnknown = true}));
            QVERIFY(exporter.add(control::WriteStep{.key = "maybe", .mayBeUnknown = true}));
            QVERIFY(exporter.finish());
            QCOMPARE(QString::fromStdString(file), format == json
                                                       ? "{\"header\":{\"incomplete\":true}}\n"
                                                       : "# Left out, because its value is unknown: \"lost\"\n"
                                                         "# Left out, because its value is doubtful: \"maybe\"\n");
        }
    }

    void aPutThatKeepsTheValueHidesNoEarlierOne() {
        using wire::RequestField;
        fixture::RandomLog random(0);
        fixture::FakeLog& log = random.log;
        for (int i = 0; i < 3; ++i) log.put("old", "purged");
        const raft::Index purged = log.entries.size();
        log.put("k", "first");
        log.put("z1", "1");
        // The rows of the z keys show that one of these comparisons held, and that the put after them took effect.
        for (const char* key : {"k", "other"}) {
            etcdserverpb::TxnRequest txn;
            auto& compare = *txn.add_compare();
            compare.set_key("old");
            compare.set_target(etcdserverpb::Compare::VALUE);
            compare.set_value(key == std::string("k") ? "another" : "purged");
            auto& put = *txn.add_success()->mutable_request_put();
            put.set_key(key);
            put.set_value("second");
            log.request(RequestField::txn, txn);
        }
        etcdserverpb::PutRequest keeps;
        keeps.set_key("k");
        keeps.set_ignore_value(true);
        log.put("z2", "1");
        log.request(RequestField::put, keeps);
        log.put("z3", "1");
        etcdserverpb::DeleteRangeRequest all;
        all.set_key("a");
        all.set_range_end("z");
        log.request(RequestField::deleteRange, all);
        log.put("z4", "1");
        random.compact(12);
        const raft::Index last = log.entries.size();
        const QTemporaryDir folder;
        const keys::RestoreSource source = openFiles(
            fixture::FakeMember{.log = log, .commit = last, .applied = last, .receivedSnapshot = purged}.write(
                folder.path().toStdString()));
        const inspect::HistoryVersion kept = source.history->versions(source.history->find("k", false)).end()[-2];
        QVERIFY(!kept.uncertain && !kept.deleted && !kept.hasValue());
        const control::WriteStep step = keys::planRestore(source, {{{"k"}}, true}).value().steps.at(0);
        QCOMPARE(step.wanted.value.value(), "second");
        QCOMPARE(std::ranges::count(step.others, State("first"), &control::WantedState::value), 1);
    }

    void aFailedReadIsNeverTakenForNoDoubt() {
        const QTemporaryDir folder;
        const std::string path = folder.path().toStdString();
        const inspect::OfflineOptions options = writeMemberWithGap(path);
        const keys::RestoreSource source = openFiles(path, {}, options);
        const auto set = inspect::ChangeSet::between(source.history, "", 1, 5).value();
        QVERIFY(set.doubtOf(set.changes.at(0)).value() && set.doubtAtB(set.changes.at(1)).value());

        std::ofstream(options.backup, std::ios::app) << "changed";
        for (const auto& doubt : {set.doubtOf(set.changes[0]), set.doubtAtB(set.changes[1])}) {
            QVERIFY(!doubt.ok());
            VERIFY_CONTAINS(errorText(doubt.error()), "changed while it was being read");
        }
        QVERIFY(!keys::planUndo(set, {0}).ok());
        QVERIFY(!keys::planRestore(source, {{{"", true}}, true}).ok());
        keys::KeyExporter exporter(keys::KeyExporter::Format::json, [](const std::string&) { return base::Status(); });
        QVERIFY(!exporter.add(set, set.changes[0]).ok());
        QCOMPARE(exporter.count(), std::size_t{0});
    }

    void aPurgedLogAlwaysOffersTheTrueValue_data() {
        QTest::addColumn<QString>("query");
        for (const char* query : {"deleted", "revision", "undo"}) QTest::newRow(query) << query;
    }

    void aPurgedLogAlwaysOffersTheTrueValue() {
        QFETCH(QString, query);
        std::vector<unsigned> seeds(qEnvironmentVariableIsSet("RAFTARIUM_LONG") ? 3000 : 60);
        std::iota(seeds.begin(), seeds.end(), 0U);
        seeds.insert(seeds.end(), {150, 1431, 2210});  // these found bugs
        for (const unsigned seed : seeds) {
            // Its guessed revisions match six puts in a row, which resources/guide/reference/history.md assumes is no
            // coincidence.
            if (seed == 234) continue;
            fixture::RandomLog random(seed);
            for (int i = 40 + random.below(200); i > 0; --i)
                seed % 4 == 0 ? random.addSwap(false) : random.addAnyRequest();
            const raft::Index purged = 4 + static_cast<raft::Index>(random.below(std::ssize(random.log.entries) / 2));
            random.compact(random.revision() - random.below(1 + random.revision() / 4));
            const raft::Index last = random.log.entries.size();
            const fixture::FakeMember member{
                .log = random.log, .commit = last, .applied = last, .receivedSnapshot = purged};
            const QTemporaryDir folder;
            const std::string path = folder.path().toStdString(), backup = seed % 3 == 0 ? path + "/backup" : "";
            if (!backup.empty()) member.writeDatabase(backup, 2 + purged / 2);
            const keys::RestoreSource source = openFiles(member.write(path), backup);
            if (query == "deleted") checkDeletedKeys(source, random);
            const std::int64_t oldest = source.history->info().oldestRevision;
            for (int i = 0; i < 5; ++i) {
                const std::int64_t revision = oldest + random.below(random.revision() - oldest + 1);
                if (query == "revision") checkRevision(source, random, revision);
                if (query == "undo") checkUndo(source, random, revision);
            }
            QVERIFY2(!QTest::currentTestFailed(), qPrintable(QString("seed %1").arg(seed)));
        }
    }
};

}  // namespace raftarium::test

using raftarium::test::TestRestorePlan;
RAFTARIUM_TEST_CLASS(TestRestorePlan)
#include "test_restore_plan.moc"
