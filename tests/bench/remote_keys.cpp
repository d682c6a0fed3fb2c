// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ./dev bench keys measures, on real etcd, how much a connected window delays writes to a store of 50 MB, and how long
// it takes to select an old version of a key that has 100,000. etcdctl checks each value that the window shows.
#include "cluster/common/base/rng.h"
#include "cluster/control/load/load.h"
#include "gui/app/startup/application.h"
#include "gui/workspaces/keys/history/key_history.h"
#include "gui/workspaces/keys/value/value_lines.h"
#include "tests/bench/server_process.h"
#include "tests/bench/window_timing.h"

#include <QGuiApplication>
#include <QProcess>

#include <thread>

using namespace raftarium;
using namespace raftarium::bench;

namespace {

constexpr int kVersions = 100'000, kSelections = 100, kLimitMs = 200;
using Versions = std::vector<std::pair<double, QByteArray>>;

bool succeeded(const std::string& error) {
    if (!error.empty()) std::fprintf(stderr, "The benchmark failed: %s\n", error.c_str());
    return error.empty();
}

// Returns the milliseconds of the slowest put in ten seconds.
double slowestPut(client::EtcdClient& client) {
    double slowest = 0;
    for (const QDeadlineTimer end(10'000); !end.hasExpired();
         std::this_thread::sleep_for(std::chrono::milliseconds(5))) {
        QElapsedTimer since;
        since.start();
        slowest =
            client.put("probe", "1") ? std::max(slowest, static_cast<double>(since.nsecsElapsed()) / 1e6) : kTimeoutMs;
    }
    return slowest;
}

bool measureStalls(const QString& programs, const QString& folder) {
    ServerGroup group;
    if (!succeeded(ServerGroup::start(programs.toStdString() + "/etcd", 3, folder.toStdString(), {}, group)))
        return false;
    load::LoadSpec fill;
    fill.kind = load::LoadKind::txn;
    fill.endpoints = group.endpoints();
    fill.keyBytes = 32;
    fill.valueBytes = 180;
    fill.txnOps = 100;
    fill.total = 1900;
    fill.keySpace = 190'000;
    fill.sequentialKeys = true;
    const auto report = load::runLoad(fill, {});
    if (!succeeded(report ? report->firstError : report.error().text)) return false;
    const auto client = client::EtcdClient::create({group.endpoints()});
    std::vector<double> alone, watched;
    for (int round = 0; round < 5; ++round) {
        alone.push_back(slowestPut(*client));
        QProcess app;  // it has a low priority, because it would normally run on another machine
        app.start("nice", {"-n19", qEnvironmentVariable("RAFTARIUM_BIN") + "/raftarium", "--connect",
                           QString::fromStdString(group.endpoints().front())});
        watched.push_back(slowestPut(*client));
        if (!succeeded(app.waitForFinished(0) ? "the app exited: " + app.readAllStandardError().toStdString() : ""))
            return false;
        app.kill();
        app.waitForFinished();
    }
    std::ranges::sort(alone);
    std::ranges::sort(watched);
    std::printf(
        "The slowest put in 10 s on %.0f MB (median of 5): %.1f ms alone, %.1f ms while the app connects and idles; "
        "ratio %.2f (limit: 2)\n",
        static_cast<double>(client->status().value().dbSize) / 1e6, alone[2], watched[2], watched[2] / alone[2]);
    return true;
}

bool measureWindow(const QStringList& source, const Versions& versions) {
    gui::Language language;
    const auto options =
        gui::parseOptions(QStringList{"raftarium", "--workspace", "keys", "--size", "1600x1000"} + source);
    gui::Application application(*options, language);
    if (application.window() == nullptr || !application.open()) return false;
    QElapsedTimer since;
    since.start();
    QQuickItem* keys = nullptr;
    if (timeUntil(since, [&] {
            return (keys = itemNamed(application.window()->contentItem(), "keysWorkspace")) != nullptr;
        }) < 0)
        return false;
    auto& history = *keys->findChild<gui::KeyHistory*>();
    timeUntil(since, [&] { return history.source()->ready(); });
    history.choose("busy");
    timeUntil(since, [&] { return history.written() && !keys->property("busy").toBool(); });
    const auto panes = keys->findChildren<gui::ValueLines*>();
    std::size_t next = 0;
    const auto isShown = [&] {
        return std::ranges::any_of(panes, [&](const gui::ValueLines* pane) {
            return pane->b() == versions[next - 1].first && pane->value() == versions[next - 1].second;
        });
    };
    const auto pin = [&](int) { history.source()->setPinnedRevision(versions[next++].first); };
    const auto follow = [&](int) {
        history.source()->session()->selection()->selectRevision(static_cast<qint64>(versions[next++].first), 0);
    };
    bool measured = measureSelections("As of:", kSelections, kLimitMs, pin, isShown);
    history.source()->setPinnedRevision(0);
    timeUntil(since, [&] { return history.b() == history.newest(); });
    next = 0;
    measured = measured && measureSelections("a link:", kSelections, kLimitMs, follow, isShown);
    return application.close() && succeeded(measured ? "" : "the window did not show the value that etcdctl read");
}

bool measureHistory(const QString& programs, const QString& folder) {
    ServerGroup group;
    if (!succeeded(ServerGroup::start(programs.toStdString() + "/etcd", 1, folder.toStdString(), {}, group)))
        return false;
    const auto client = client::EtcdClient::create({group.endpoints()});
    std::atomic<int> written = 0;
    std::vector<std::jthread> writers(200);
    for (std::jthread& writer : writers)
        writer = std::jthread([&] {
            for (int number = written++; number < kVersions; number = written++)
                (void)client->put("busy", "value-" + std::to_string(number));
        });
    writers.clear();
    const QString endpoint = QString::fromStdString(group.endpoints().front());
    Versions versions;
    for (base::Rng rng(1); versions.size() < kSelections;) {
        const auto revision = 2 + rng.below(kVersions - 1);
        QProcess get;
        get.start(programs + "/etcdctl",
                  {"--endpoints", endpoint, "get", "busy", "--print-value-only", "--rev", QString::number(revision)});
        if (!get.waitForFinished() || get.exitCode() != 0) return succeeded("etcdctl cannot read the key");
        versions.emplace_back(revision, get.readAllStandardOutput().trimmed());
    }
    std::printf("A key with %d versions, on a remote cluster:\n", kVersions);
    if (!measureWindow({"--connect", endpoint}, versions)) return false;
    group.stop();
    std::printf("The same from files:\n");
    return measureWindow({folder + "/n1"}, versions);
}

}  // namespace

int main(int argc, char** argv) {
    const BenchmarkHome home;
    gui::chooseRenderer();
    const QGuiApplication app(argc, argv);
    QTimer wakeUp;  // lets timeUntil() see its time limit
    wakeUp.start(1000);
    const QString programs = QFileInfo(QGuiApplication::arguments().value(1)).path();
    return measureHistory(programs, home.folder + "/history") && measureStalls(programs, home.folder + "/stalls") ? 0
                                                                                                                  : 1;
}
