// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These helpers measure how long the app's window takes to show something.
#pragma once

#include <QCoreApplication>
#include <QDir>
#include <QElapsedTimer>
#include <QQuickItem>
#include <QTemporaryDir>

#include <algorithm>
#include <cstdio>

namespace raftarium::bench {

inline constexpr int kTimeoutMs = 120'000;

// Returns the milliseconds until the condition holds, or a negative number if it never does.
template <typename Condition>
double timeUntil(const QElapsedTimer& since, Condition condition) {
    while (!condition()) {
        if (since.elapsed() > kTimeoutMs) return -1;
        QCoreApplication::processEvents(QEventLoop::WaitForMoreEvents);
    }
    return static_cast<double>(since.nsecsElapsed()) / 1e6;
}

template <typename Select, typename Condition>
bool measureSelections(const char* what, int count, int limitMs, Select select, Condition isShown) {
    std::vector<double> times;
    for (int i = 0; i < count; ++i) {
        QElapsedTimer since;
        since.start();
        select(i);
        times.push_back(timeUntil(since, isShown));
    }
    std::ranges::sort(times);
    std::printf("  selecting %-9s median %5.1f ms, longest %5.1f ms (limit: %d ms)\n", what, times[times.size() / 2],
                times.back(), limitMs);
    return times.front() >= 0;
}

inline QQuickItem* itemNamed(QQuickItem* from, const QString& name) {
    if (from->objectName() == name) return from;
    for (QQuickItem* child : from->childItems())
        if (QQuickItem* found = itemNamed(child, name)) return found;
    return nullptr;
}

// This temporary folder takes the app's files. It is on the disk that holds the working directory.
struct BenchmarkHome {
    BenchmarkHome() {
        for (const char* name : {"XDG_DATA_HOME", "XDG_CONFIG_HOME", "XDG_CACHE_HOME", "XDG_RUNTIME_DIR"})
            qputenv(name, folder.toUtf8());
    }
    const QTemporaryDir directory{QStringLiteral("bench-XXXXXX")};
    const QString folder = QDir(directory.path()).absolutePath();
};

}  // namespace raftarium::bench
