// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ./dev bench wal opens a WAL of 200,000 keys and 200 MB that real etcd wrote. It compares the time until the WAL
// workspace has indexed it with `wal dump --summary`, and then measures how long a selection takes.
#include "cluster/common/base/rng.h"
#include "cluster/control/load/load.h"
#include "gui/app/startup/application.h"
#include "gui/workspaces/keys/history/key_history.h"
#include "gui/workspaces/wal/workspace/record_effect.h"
#include "gui/workspaces/wal/workspace/record_list.h"
#include "tests/bench/resident_memory.h"
#include "tests/bench/server_process.h"
#include "tests/bench/window_timing.h"

#include <QElapsedTimer>
#include <QGuiApplication>
#include <QProcess>
#include <QQuickItem>

#include <algorithm>
#include <cstdio>

using namespace raftarium;
using namespace raftarium::bench;

namespace {

constexpr std::uint64_t kKeys = 200'000;
constexpr int kSelections = 40, kLimitMs = 100;

std::string fill(const std::string& etcd, const std::string& directory, bench::ServerGroup& group) {
    if (std::string error = bench::ServerGroup::start(etcd, 1, directory, {"--max-wals=0"}, group); !error.empty())
        return error;
    load::LoadSpec puts;
    puts.endpoints = group.endpoints();
    puts.clients = 1000;
    puts.connections = 10;
    puts.keyBytes = 48;
    puts.valueBytes = 910;
    puts.total = puts.keySpace = kKeys;
    puts.sequentialKeys = true;
    const auto report = load::runLoad(puts, {});
    group.stop();
    return report ? report->firstError : report.error().text;
}

bool measureWindow(const QString& data, double dumpMs) {
    QElapsedTimer since;
    since.start();
    gui::Language language;
    gui::Options options;
    options.offlinePaths = {data};
    options.workspace = QStringLiteral("wal");
    options.size = {1600, 1000};
    gui::Application application(options, language);
    if (application.window() == nullptr || !application.open()) return false;
    QQuickItem* const root = application.window()->contentItem();
    const auto isIdle = [root](const char* name) {
        const QQuickItem* const workspace = itemNamed(root, QString::fromLatin1(name));
        return workspace != nullptr && !workspace->property("busy").toBool();
    };
    if (timeUntil(since, [root] { return itemNamed(root, QStringLiteral("walWorkspace")) != nullptr; }) < 0)
        return false;
    const QQuickItem* const wal = itemNamed(root, QStringLiteral("walWorkspace"));
    auto& list = *wal->findChild<gui::RecordList*>();
    auto& effect = *wal->findChild<gui::RecordEffect*>();
    gui::Session& session = *list.log()->session();
    timeUntil(since, [&] { return list.goToIndex(QString::number(kKeys / 2)).isEmpty(); });
    const auto showsEntry = [&] { return !wal->property("busy").toBool() && effect.keys()->count() == 1; };
    const double indexMs = timeUntil(since, [&] { return showsEntry() && !list.log()->outcomes()->loading(); });
    std::printf("  indexed in %.2f s, %.2f times wal dump --summary (limit: 2); %.0f MB resident\n", indexMs / 1000,
                indexMs / dumpMs, testing::residentMb());

    base::Rng rng(1);
    const auto selectEntry = [&](int) { list.goToIndex(QString::number(100 + rng.below(kKeys - 100))); };
    bool measured = indexMs >= 0 && measureSelections("an entry:", kSelections, kLimitMs, selectEntry, showsEntry);
    QByteArrayList keys;
    const inspect::KeyPage page = session.offline()->store()->range(inspect::RangeQuery::allKeys()).value();
    for (const inspect::KeyVersion& version : page.versions) keys << QByteArray::fromStdString(version.key);
    effect.openKey(0);
    since.start();
    std::printf("  opening Keys: %.0f ms\n", timeUntil(since, [&] { return isIdle("keysWorkspace"); }));
    auto& history = *itemNamed(root, QStringLiteral("keysWorkspace"))->findChild<gui::KeyHistory*>();
    measured =
        measured && measureSelections(
                        "a key:", kSelections, kLimitMs, [&](int i) { history.choose(keys[20 * i]); },
                        [&] { return history.written() && session.links()->entry() && isIdle("keysWorkspace"); });
    return application.close() && measured;
}

}  // namespace

int main(int argc, char** argv) {
    const BenchmarkHome home;
    const QString& folder = home.folder;
    gui::chooseRenderer();
    const QGuiApplication app(argc, argv);
    bench::ServerGroup group;  // it owns the data directory
    if (const std::string error =
            fill(QGuiApplication::arguments().value(1).toStdString(), folder.toStdString() + "/etcd", group);
        !error.empty()) {
        std::fprintf(stderr, "The benchmark failed: %s\n", error.c_str());
        return 1;
    }
    const QString data = folder + QStringLiteral("/etcd/n1");
    QProcess dump;
    dump.setStandardOutputFile(QProcess::nullDevice());
    QElapsedTimer since;
    since.start();
    dump.start(qEnvironmentVariable("RAFTARIUM_BIN") + QStringLiteral("/raftariumctl"),
               {QStringLiteral("wal"), QStringLiteral("dump"), data, QStringLiteral("--summary")});
    if (!dump.waitForFinished(kTimeoutMs) || dump.exitCode() != 0) {
        std::fprintf(stderr, "wal dump failed: %s\n", dump.readAllStandardError().constData());
        return 1;
    }
    const auto dumpMs = static_cast<double>(since.elapsed());
    std::printf("A WAL of %s keys: wal dump --summary takes %.2f s\n", std::to_string(kKeys).c_str(), dumpMs / 1000);
    QTimer wakeUp;  // lets timeUntil() see its time limit
    wakeUp.start(1000);
    return measureWindow(data, dumpMs) ? 0 : 1;
}
