// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This benchmark measures the time from a command in the window to its effect on a real cluster. A second thread sees
// the effect in the cluster's clock file, so neither telemetry nor drawing is included.
#include "tests/gui/free_play.h"
#include "tests/gui/modes/mode_user.h"

#include <QGuiApplication>

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <cstdio>
#include <functional>
#include <future>
#include <map>
#include <print>
#include <string>
#include <thread>
#include <vector>

using namespace raftarium;

namespace {

using Steady = std::chrono::steady_clock;

constexpr int kRounds = 15;
constexpr int kRestMs = 300;  // so that no click has to wait for the previous one

std::uint64_t eventCount(const clock::ClockFile& file) {
    std::uint64_t count = 0;
    for (const clock::ClockFile::Slot& slot : file.nodeSlots) count += slot.visibleEvents + slot.messageEvents;
    return count;
}

std::uint64_t runningNodes(const clock::ClockFile& file) {
    return static_cast<std::uint64_t>(std::ranges::count_if(file.pids, [](const auto& pid) { return pid != 0; }));
}

// Returns the milliseconds from the command until `observed` changes.
double measure(const test::ModeUser& user, const char* command, const std::function<std::uint64_t()>& observed) {
    QTest::qWait(kRestMs);
    auto changed = std::async(std::launch::async, [&observed, before = observed()] {
        const auto deadline = Steady::now() + std::chrono::seconds(10);
        while (observed() == before && Steady::now() < deadline)
            std::this_thread::sleep_for(std::chrono::microseconds(50));
        return Steady::now();
    });
    const auto clicked = Steady::now();
    user.run(command);
    (void)test::eventually([&] { return changed.wait_for(std::chrono::seconds(0)) == std::future_status::ready; });
    return std::chrono::duration<double, std::milli>(changed.get() - clicked).count();
}

bool measureAtPace(const char* pace) {
    test::ModeUser user;
    if (!user.start({"--open", "clicks", "--pace", pace})) return false;
    emit user.session().actions()->requested();  // there are no sample writes after this
    std::map<std::string, std::vector<double>> times;
    for (int round = 0; round < kRounds; ++round) {
        if (!test::eventually([&] { return test::isSettled(user); })) return false;
        gui::Session& session = user.session();
        const clock::ClockFile* const file = session.time()->clock()->file();
        const auto isRunning = [file] { return file->read().running; };
        const QString victim = session.clients()->follower();
        session.roster()->select(victim);
        times["Pause"].push_back(measure(user, "pause", isRunning));
        times["Write"].push_back(measure(user, "write", [file] { return eventCount(*file); }));
        times["Kill"].push_back(measure(user, "kill", [file] { return runningNodes(*file); }));
        session.actions()->node(gui::Actions::Start, victim);
        session.time()->setSpeed(4);
        times["Run"].push_back(measure(user, "pause", isRunning));
        QTest::qWait(kRestMs);
    }
    for (auto& [command, ms] : times) {
        std::ranges::sort(ms);
        std::println("  {:<10} {:<6} {:6.1f} {:6.1f} {:6.1f}", pace, command, ms[ms.size() / 4], ms[ms.size() / 2],
                     ms[ms.size() * 3 / 4]);
    }
    return true;
}

}  // namespace

int main(int argc, char** argv) {
    gui::chooseRenderer();
    const QGuiApplication app(argc, argv);
    std::puts("Milliseconds from a click to its effect on five nodes (first quartile, median, third quartile):");
    return measureAtPace("classroom") && measureAtPace("etcd") ? 0 : 1;
}
