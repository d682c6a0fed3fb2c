// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ./dev bench gui: what the app can take in and find again: events a second, memory an event, the time of a seek in a
// million events. Times are processor times, which other programs disturb little. Without a window; what a frame costs
// is measured by show_synthetic.
#include "cluster/common/base/rng.h"
#include "gui/session/models/session.h"
#include "tests/bench/resident_memory.h"
#include "tests/observe/synthetic_cluster.h"

#include <QCoreApplication>
#include <QTemporaryDir>

#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <ctime>
#include <vector>

using namespace raftarium;
using observe::TimeNs;
using testing::residentMb;

namespace {

constexpr TimeNs kSecond = 1'000'000'000;
constexpr int kSeeks = 500;

class Stopwatch {
public:
    double seconds() const { return now() - m_from; }

private:
    static double now() {
        timespec time{};
        clock_gettime(CLOCK_THREAD_CPUTIME_ID, &time);
        return static_cast<double>(time.tv_sec) + static_cast<double>(time.tv_nsec) / 1e9;
    }
    const double m_from = now();
};

// Milliseconds of each call, sorted.
template <typename Call>
void say(const char* what, int count, Call call) {
    std::vector<double> times;
    for (int i = 0; i < count; ++i) {
        const Stopwatch watch;
        call();
        times.push_back(watch.seconds() * 1e3);
    }
    std::sort(times.begin(), times.end());
    std::printf("  %-44s median %6.2f ms, p99 %6.2f ms, longest %6.2f ms\n", what, times[times.size() / 2],
                times[times.size() * 99 / 100], times.back());
}

}  // namespace

int main(int argc, char** argv) {
    const QCoreApplication app(argc, argv);
    const std::size_t wanted = argc > 1 ? static_cast<std::size_t>(std::atoll(argv[1])) : 1'000'000;
    testing::SyntheticOptions model;
    model.nodes = 9;
    model.putsPerSecond = 2000;
    model.durationNs = 2 * kSecond;
    model.killLeaderNs = model.restartNs = model.partitionNs = model.healNs = 0;

    // On the disk that holds this folder: /tmp may be memory.
    const QTemporaryDir folder(QStringLiteral("bench-gui-XXXXXX"));
    TimeNs now = model.startNs;
    gui::Session session([&now] { return now; });
    session.setHistoryFolder(folder.path().toStdString());
    session.opening(QStringLiteral("model"), {});
    session.startLive(QStringLiteral("model"), nullptr);
    const std::vector<observe::Event> piece = testing::synthesize(model);
    const double before = residentMb();
    double seconds = 0, slowest = 0, warmMb = 0;
    std::size_t given = 0;
    // The same piece again and again, each time later: its events differ in time, and its messages in their names.
    for (std::uint64_t round = 0; given < wanted; ++round) {
        std::vector<observe::Event> events = piece;
        for (observe::Event& event : events) {
            event.atNs += static_cast<TimeNs>(round) * model.durationNs;
            event.sequence += round * piece.size();
            std::visit(
                [round](auto& kind) {
                    if constexpr (requires { kind.message.key; }) kind.message.key.counter += round << 32;
                },
                event.kind);
        }
        std::size_t next = 0;
        while (next < events.size()) {
            now += kSecond / 60;
            std::vector<observe::Event> part;
            while (next < events.size() && events[next].atNs <= now) part.push_back(std::move(events[next++]));
            given += part.size();
            const Stopwatch watch;
            session.post(std::move(part));
            session.advance(1.0 / 60);
            const double spent = watch.seconds();
            seconds += spent;
            slowest = std::max(slowest, spent);
        }
        if (warmMb == 0 && session.history().size() > session.history().sizeInMemory()) warmMb = residentMb();
    }
    const observe::History& history = session.history();
    const double after = residentMb();
    std::printf("  %zu events of nine nodes: %.0f a second taken in; the longest frame %.1f ms\n", history.size(),
                static_cast<double>(given) / seconds, slowest * 1e3);
    std::printf("  %zu of them in memory: %.0f MB, %.0f bytes an event; since the first went to the file %+.0f MB\n",
                history.sizeInMemory(), after - before,
                (after - before) * 1e6 / static_cast<double>(history.sizeInMemory()), after - warmMb);
    base::Rng rng(1);
    const auto span = static_cast<std::uint64_t>(history.endNs() - history.beginNs());
    session.player()->pause();
    say("go to any instant, with its messages:", kSeeks, [&] {
        const TimeNs time = history.beginNs() + static_cast<TimeNs>(rng.below(span));
        session.player()->seek(time);
        (void)history.flights(time - 20'000'000, time);
    });
    TimeNs at = history.beginNs() + static_cast<TimeNs>(span / 3);
    say("play on from there, a frame:", kSeeks, [&] {
        at += kSecond / 60;
        session.player()->seek(at);
        (void)history.flights(at - 20'000'000, at);
    });
    say("to the next event that matters:", kSeeks, [&] { session.player()->step(1, false); });
    return 0;
}
