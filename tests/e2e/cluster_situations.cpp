// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests save situations, and open sound and damaged ones.
#include "cluster/common/archive/zip_reader.h"
#include "cluster/common/archive/zip_writer.h"
#include "cluster/control/rewind/run_files.h"
#include "cluster/control/rewind/situation_file.h"
#include "cluster/control/spec/paths.h"
#include "cluster/observe/trace/trace_file.h"
#include "tests/e2e/rewindable_cluster.h"
#include "tests/runner/paths.h"
#include "tests/runner/test_class.h"

#include <absl/strings/str_replace.h>

#include <filesystem>
#include <fstream>

namespace cluster_situations_test {

using namespace raftarium;
using e2e::RewindableCluster;
using Files = std::vector<archive::ZipSource>;

Files unzip(const std::string& path) {
    Files files;
    archive::ZipReader zip(path);
    while (const auto entry = zip.next()) files.push_back({entry->path, {}, zip.read(entry->size).value_or("")});
    return files;
}

std::string& contentOf(Files& files, const std::string& path) {
    return std::ranges::find(files, path, &archive::ZipSource::path)->content;
}

base::Status openSituation(RewindableCluster& fixture, const std::string& path, const std::string& name) {
    if (auto imported = control::importSituation(path, name); !imported) return imported;
    auto opened = control::openCluster(name, fixture.program);
    if (!opened) return opened.error();
    if (fixture.cluster) control::killNodes(*fixture.cluster);
    fixture.cluster = std::move(*opened);
    return {};
}

class TestClusterSituations : public QObject {
    Q_OBJECT

    QTemporaryDir m_folder;
    std::string m_saved = m_folder.filePath("saved 1.situation").toStdString();
    std::string m_changed = m_folder.filePath("changed").toStdString();
    std::string m_moment;

    void changeRun(const std::function<void(control::Run&)>& change) {
        Files files = unzip(m_saved);
        std::ofstream(m_changed, std::ios::binary) << contentOf(files, "run");
        control::Run run = *control::readRun(m_changed);
        change(run);
        contentOf(files, "run") = control::encodeRun(run);
        VERIFY_OK(archive::writeZip(m_changed, files));
    }

private slots:
    void initTestCase() {
        RewindableCluster fixture;
        QVERIFY(fixture.begin());
        QVERIFY(fixture.apply(control::KillNode{"n3"}) && fixture.apply(control::DelayLink{"n1", "n2", 50, 10}));
        QVERIFY(fixture.write("2") && fixture.awaitEverywhere("2"));
        QVERIFY(fixture.stepUntil([&] { return !fixture.cluster->held()->empty(); }));
        m_moment = fixture.describe();
        VERIFY_OK(fixture.cluster->saveSituation(m_saved));
        QCOMPARE(fixture.describe(), m_moment);
        std::ofstream(m_changed) << "notes";
        for (const std::string& taken : {m_changed, m_folder.path().toStdString()})
            QVERIFY(fixture.cluster->saveSituation(taken).error().text.ends_with("choose another name"));
        QVERIFY(std::filesystem::file_size(m_changed) == 5 && std::filesystem::remove(m_changed));
        QVERIFY(fixture.cluster->saveSituation(m_changed + "/a").error().text.ends_with("folder does not exist"));
    }

    void itReopensPausedAtTheSameMomentElsewhere() {
        RewindableCluster fixture;
        VERIFY_OK(openSituation(fixture, m_saved, "other"));
        QVERIFY(fixture.cluster->clock()->isPaused());
        QCOMPARE(fixture.describe(), m_moment);
        const control::Past past = fixture.past();
        QCOMPARE(past.restart, control::Past::Restart::none);
        QVERIFY(observe::readTrace(past.recording)->events.size() > 100);
        QCOMPARE(control::importSituation(m_saved, "other").error().code, base::Errc::exists);
        QVERIFY(fixture.apply(control::StartAll{}) && fixture.write("3") && fixture.awaitEverywhere("3"));
        VERIFY_OK(fixture.cluster->rewind({past.originNs + base::kSecond}));
        QCOMPARE(fixture.valueAt("n3"), "");
    }

    void branchesAreSavedWithTheirTitlesAndTheirOwnNodes() {
        RewindableCluster fixture;
        QVERIFY(fixture.begin());
        const base::Nanoseconds forkNs = fixture.now();
        QVERIFY(fixture.apply(control::KillNode{"n3"}) && fixture.write("2"));
        const std::string killed = fixture.describe();
        VERIFY_OK(fixture.cluster->rewind({forkNs}));
        QVERIFY(fixture.apply(control::SetClockSpeed{4}) && fixture.apply(control::RunClock{}));
        QVERIFY(fixture.apply(control::AddNode{true}));
        QVERIFY(e2e::waitUntil([&] { return fixture.running() == 4 && fixture.valueAt("n4") == "1"; }));
        VERIFY_OK(fixture.cluster->rewind({forkNs}));
        VERIFY_OK(fixture.cluster->renameBranch(2, "With a learner"));
        QVERIFY(fixture.apply(control::KillNode{"n2"}));
        const std::string current = fixture.describe();
        VERIFY_OK(fixture.cluster->saveSituation(m_changed));

        VERIFY_OK(openSituation(fixture, m_changed, "endings"));
        const std::string url = fixture.nodeOf("n1").clientUrl();
        QCOMPARE(control::titleOf(fixture.past().branches.at(0)).english(), "n3 was killed");
        VERIFY_OK(fixture.cluster->rewind({0, 1}));
        QCOMPARE(fixture.describe(), killed);
        VERIFY_OK(fixture.cluster->rewind({0, 2}));
        QCOMPARE(fixture.past().customTitle, "With a learner");
        QCOMPARE(fixture.nodeOf("n1").clientUrl(), url);
        QVERIFY(fixture.running() == 4 && fixture.write("4") && fixture.awaitEverywhere("4"));
        VERIFY_OK(fixture.cluster->rewind({0, 3}));
        QCOMPARE(fixture.describe(), current);

        Files files = unzip(m_changed);
        absl::StrReplaceAll({{"\"name\": \"n1\"", "\"name\": \"n1\", \"program\": \"/bin/sh\""}},
                            &contentOf(files, "branches/1/start/cluster.json"));
        VERIFY_OK(archive::writeZip(m_changed, files));
        QCOMPARE(control::importSituation(m_changed, "bad").error().code, base::Errc::corruption);
    }

    void aRunThatCannotBeRepeatedStartsFromItsDisks() {
        RewindableCluster fixture;
        changeRun([](control::Run& run) { ++run.seed; });
        VERIFY_OK(openSituation(fixture, m_changed, "mismatch"));
        QCOMPARE(fixture.past().restart, control::Past::Restart::mismatch);
        QVERIFY(fixture.cluster->clock()->isPaused());
        QCOMPARE(fixture.up(), (std::vector<std::string>{"n1", "n2"}));
        QCOMPARE(fixture.cluster->status().faults.size(), 1U);
        QVERIFY(fixture.awaitEverywhere("2"));
        QCOMPARE(fixture.cluster->rewind({fixture.past().originNs + base::kSecond}).error().code,
                 base::Errc::outOfRange);

        // An action that names a file is never performed.
        changeRun([](control::Run& run) { run.inputs.front().action = control::RestoreCluster{"/etc/passwd"}; });
        VERIFY_OK(openSituation(fixture, m_changed, "foreign"));
        QCOMPARE(fixture.past().restart, control::Past::Restart::notRepeatable);
    }

    void anOrdinaryClusterIsSavedAsItsDisks() {
        RewindableCluster fixture;
        fixture.rewindable = false;
        QVERIFY(fixture.begin());
        QCOMPARE(fixture.cluster->rewind({fixture.now()}).error().code, base::Errc::unimplemented);
        QVERIFY(fixture.apply(control::Partition{{{"n1"}}}));
        VERIFY_OK(fixture.cluster->saveSituation(m_changed));
        VERIFY_OK(openSituation(fixture, m_changed, "copy"));
        QCOMPARE(fixture.past().restart, control::Past::Restart::notRepeatable);
        QCOMPARE(fixture.cluster->status().faults.size(), 4U);
        QVERIFY(fixture.apply(control::HealAll{}) && fixture.awaitEverywhere("1"));
    }

    // A later version may not repeat this run exactly, but it must open the data.
    void formatVersion1Opens() {
        RewindableCluster fixture;
        VERIFY_OK(
            openSituation(fixture, test::sourcePath("tests/e2e/testdata/format1.situation").toStdString(), "old"));
        QCOMPARE(fixture.up(), (std::vector<std::string>{"n1", "n2"}));
        QVERIFY(fixture.awaitEverywhere("1"));
    }

    void badFilesAreRejectedAndLeaveNothing() {
        const RewindableCluster fixture;
        const auto errorOf = [](const std::string& path) {
            const base::Status imported = control::importSituation(path, "bad");
            return QString::fromStdString(imported ? "it was opened" : imported.error().text);
        };
        const auto errorAfter = [&](const std::function<void(Files&)>& change) {
            Files files = unzip(m_saved);
            change(files);
            return archive::writeZip(m_changed, files) ? errorOf(m_changed) : QString();
        };
        const auto errorWithSpec = [&](const char* before, const char* after) {
            return errorAfter(
                [&](Files& files) { absl::StrReplaceAll({{before, after}}, &contentOf(files, "disks/cluster.json")); });
        };
        QVERIFY(errorOf(m_changed + ".missing").endsWith("No such file or directory"));
        QVERIFY(errorOf(m_folder.path().toStdString()).contains("not a situation"));
        QVERIFY(errorAfter([](Files& files) {
                    files[0].content = R"({"format":"raftarium-situation","formatVersion":3})";
                }).contains("newer version"));
        QVERIFY(errorAfter([](Files& files) {
                    files.push_back({"disks/n1/member/../../../../escaped", {}, "x"});
                }).contains("damaged"));
        QVERIFY(errorAfter([](Files& files) { contentOf(files, "run") = "nonsense"; }).contains("damaged"));
        QVERIFY(errorAfter([](Files& files) {
                    for (int i = 0; i < 10'000; ++i) files.push_back({"disks/n1/member/" + std::to_string(i), {}});
                }).contains("at most 1 GiB in 10000 files"));
        QVERIFY(errorWithSpec(R"("name": "n1")", R"("name": "n1", "program": "/bin/sh")").contains("damaged"));
        QVERIFY(errorWithSpec(R"("name": "n1")", R"("name": "n1", "engine": "etcd")").contains("only a local cluster"));
        QVERIFY(errorWithSpec(R"("name": "n1")", R"("name": "logs")").contains("damaged"));
        std::filesystem::copy_file(m_saved, m_changed, std::filesystem::copy_options::overwrite_existing);
        std::filesystem::resize_file(m_changed, std::filesystem::file_size(m_changed) / 2);
        QVERIFY(errorOf(m_changed).contains("damaged or incomplete"));
        for (const auto& entry : std::filesystem::directory_iterator(control::clustersDirectory()))
            QVERIFY2(!entry.is_directory(), entry.path().c_str());
    }
};

}  // namespace cluster_situations_test

using cluster_situations_test::TestClusterSituations;
RAFTARIUM_TEST_CLASS(TestClusterSituations)
#include "cluster_situations.moc"
