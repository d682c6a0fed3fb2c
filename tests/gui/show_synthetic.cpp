// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The main window on a model cluster, for looking at and for timing the drawing:
//   show_synthetic [--nodes N] [--puts PER_SECOND] [--classroom] [--at SECONDS] [--pause] + the options of raftarium
// Saves a picture with --screenshot, then says the state and what a frame cost (FrameStats). With --measure SECONDS it
// only says the latter, in a line; with --pause, of a view that stands still. --keys N and --watchers N add the events
// that the storage views draw. --etcd, --mixed, --connected and --joined show only what is known of such a cluster.
#include "gui/app/startup/options.h"
#include "gui/app/window/frame_stats.h"
#include "gui/kit/theme/theme.h"
#include "gui/session/models/state_json.h"
#include "gui/session/models/text/language.h"
#include "tests/bench/resident_memory.h"
#include "tests/gui/session_window.h"
#include "tests/observe/synthetic_cluster.h"
#include "tests/observe/synthetic_evidence.h"
#include "tests/observe/synthetic_storage.h"

#include <QDir>
#include <QElapsedTimer>
#include <QGuiApplication>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTimer>

#include <chrono>
#include <cstdio>
#include <iterator>
#include <optional>
#include <thread>

using namespace raftarium;

namespace {
constexpr double kLookS = 8, kPauseS = 1.5;  // shown before the picture; after --pause

void say(const gui::FrameStats& stats, double memoryBeforeMb) {
    const QJsonObject all = QJsonDocument::fromJson(stats.toJson()).object();
    const auto ms = [&all](const char* part, const char* which) {
        return all[QLatin1String(part)].toObject()[QLatin1String(which)].toDouble();
    };
    std::printf(
        "%4d frames; median and p99 of the GUI thread %.1f and %.1f ms, of the render thread %.1f and %.1f ms; %.2f "
        "cores busy; memory %+.0f MB\n",
        all[QLatin1String("frames")].toInt(), ms("gui", "median"), ms("gui", "p99"),
        ms("sync", "median") + ms("render", "median"), ms("sync", "p99") + ms("render", "p99"),
        all[QLatin1String("cores")].toDouble(), testing::residentMb() - memoryBeforeMb);
    std::fflush(stdout);
}

testing::SyntheticEvidence takeEvidence(QStringList& arguments) {
    using enum testing::SyntheticNode;
    const auto take = [&arguments](const char* flag) { return arguments.removeAll(QLatin1String(flag)) > 0; };
    if (take("--etcd")) return {.nodes = {9, proxied}};
    if (take("--mixed")) return {.nodes = {proxied, own, proxied, own, proxied}};
    if (take("--connected")) return {.nodes = {polled, polled, silent, polled, polled}, .aged = true};
    if (take("--joined")) return {.nodes = {polled, polled, silent, own, polled}, .aged = true};
    return {};
}

}  // namespace

int main(int argc, char** argv) {
    gui::chooseRenderer();
    QGuiApplication app(argc, argv);
    QStringList arguments = QGuiApplication::arguments();
    if (arguments.contains(QStringLiteral("--help"))) {
        std::puts(
            "show_synthetic [--nodes N] [--puts PER_SECOND] [--classroom] [--at SECONDS] [--pause] [--measure SECONDS] "
            "[--keys N] [--watchers N] [--reduce-motion] [--etcd|--mixed|--connected|--joined] + the options of "
            "raftarium");
        return 0;
    }
    const auto takeFlag = [&](const QString& name) { return arguments.removeAll(name) > 0; };
    const auto takeValue = [&](const QString& name, double fallback) {
        const auto at = arguments.indexOf(name);
        if (at < 0 || at + 1 >= arguments.size()) return fallback;
        const double value = arguments[at + 1].toDouble();
        arguments.remove(at, 2);
        return value;
    };
    testing::SyntheticOptions model;
    model.putsPerSecond = takeValue(QStringLiteral("--puts"), 1);
    model.durationNs = 60'000'000'000;
    if (takeFlag(QStringLiteral("--classroom"))) {
        model.heartbeatNs = 1'000'000'000;
        model.electionNs = 3'000'000'000;
        model.linkNs = 300'000'000;
        model.killLeaderNs = 12'000'000'000;
        model.restartNs = 40'000'000'000;
        model.partitionNs = 22'000'000'000;
        model.healNs = 36'000'000'000;
    }
    if (model.putsPerSecond <= 0)  // idle means that nothing happens at all
        model.killLeaderNs = model.restartNs = model.partitionNs = model.healNs = 0;
    const double measureS = takeValue(QStringLiteral("--measure"), 0);
    if (measureS > 0) model.durationNs = static_cast<observe::TimeNs>((measureS + 4) * 1e9);
    const testing::SyntheticStorage storage{static_cast<std::uint64_t>(takeValue(QStringLiteral("--keys"), 0)),
                                            static_cast<std::uint64_t>(takeValue(QStringLiteral("--watchers"), 0))};
    const testing::SyntheticEvidence evidence = takeEvidence(arguments);
    const bool pause = takeFlag(QStringLiteral("--pause"));
    const bool reduceMotion = takeFlag(QStringLiteral("--reduce-motion"));
    const auto options = gui::parseOptions(arguments);
    if (!options.ok()) {
        std::fprintf(stderr, "%s\n", options.error().text.c_str());
        return 2;
    }
    model.nodes = options->nodes;
    gui::Language language;
    language.use(options->language);
    if (options->theme == QLatin1String("projector")) gui::Theme::instance()->setName(gui::Theme::Projector);
    if (options->scale > 0) gui::Theme::instance()->setScale(options->scale);

    const double startS = options->screenshot.isEmpty() ? 0 : std::max(0.0, options->atSeconds - kLookS);
    if (!options->screenshot.isEmpty())
        model.durationNs = static_cast<observe::TimeNs>((startS + kLookS + kPauseS + 1) * 1e9);
    std::vector<observe::Event> events = testing::synthesize(model);
    if (storage.keys > 0) events = testing::withStorageEvents(std::move(events), storage);
    if (!evidence.nodes.empty()) events = testing::withEvidence(events, testing::syntheticIds(model), evidence);
    QElapsedTimer wall;
    wall.start();
    // The model runs ahead of the clock until some seconds before the picture.
    const auto now = [&] { return model.startNs + static_cast<observe::TimeNs>(startS * 1e9) + wall.nsecsElapsed(); };
    gui::Session session(now);
    gui::ClusterOpener opener;
    session.setHistoryFolder(QDir::tempPath().toStdString());  // as in the app, older events go into a file
    session.opening(QStringLiteral("model"), {});              // makes the folder take effect
    session.startLive(QStringLiteral("model"), nullptr);
    auto given = events.begin();
    const auto give = [&] {
        const auto first = given;
        while (given != events.end() && given->atNs <= now() - 2'000'000) ++given;
        session.post({std::make_move_iterator(first), std::make_move_iterator(given)});
    };
    give();
    const gui::SessionWindow window(&session, &opener, options->size);
    if (!window.window()) return 1;
    if (measureS > 0) gui::Theme::instance()->setReducedMotion(reduceMotion);
    window.window()->setProperty("picture", options->view);
    // As in the app, events come from another thread.
    std::jthread giver([&give](const std::stop_token& stop) {
        while (!stop.stop_requested()) {
            give();
            std::this_thread::sleep_for(std::chrono::milliseconds(5));
        }
    });
    std::optional<gui::FrameStats> stats;
    // The first frames load what all others use, and take in what the model ran ahead.
    if (measureS > 0 && pause) QTimer::singleShot(1000, &app, [&] { session.player()->pause(); });
    double memoryBeforeMb = 0;
    QTimer::singleShot(2000, &app, [&] {
        memoryBeforeMb = testing::residentMb();
        stats.emplace(window.window());
    });
    if (measureS > 0)
        QTimer::singleShot(2000 + static_cast<int>(measureS * 1000), &app, [&] {
            say(*stats, memoryBeforeMb);
            std::_Exit(0);
        });
    if (!options->screenshot.isEmpty()) {
        QTimer::singleShot(static_cast<int>(kLookS * 1000), &app, [&] {
            if (pause) session.player()->pause();
            QTimer::singleShot(pause ? static_cast<int>(kPauseS * 1000) : 50, &app, [&] {
                const base::Status saved = window.save(options->screenshot);
                if (stats) std::fprintf(stderr, "%s\n", stats->toJson().constData());
                std::printf("%s\n", gui::stateJson(session).constData());
                std::fflush(stdout);
                std::_Exit(saved.ok() ? 0 : 1);
            });
        });
    }
    return QGuiApplication::exec();
}
