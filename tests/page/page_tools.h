// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions run an exported page in a browser, and the player's code natively.
#pragma once

#include <QByteArrayList>
#include <QJsonObject>
#include <QStandardPaths>
#include <QStringList>

#include <algorithm>
#include <cstdint>
#include <string>

namespace raftarium::test {

bool saveFile(const QString& path, const std::string& bytes);
// Returns whether browse.py will find a browser.
inline bool hasBrowser() {
    const QString chosen = qEnvironmentVariable("RAFTARIUM_CHROMIUM");
    const QStringList programs =
        chosen.isEmpty() ? QStringList{"chromium-headless-shell", "chromium", "google-chrome"} : QStringList{chosen};
    return std::ranges::any_of(programs,
                               [](const QString& name) { return !QStandardPaths::findExecutable(name).isEmpty(); });
}
// Evaluates these expressions in a browser that has no network access. browse.py describes the result.
QJsonObject browse(const QString& page, const QStringList& expressions, const QString& size = "1440x900",
                   const QStringList& options = {});
// Runs answer_states on a recording and returns its lines, or nothing if it fails.
QByteArrayList nativeAnswers(const QString& recording, std::int64_t beginNs, const QByteArray& queries);

}  // namespace raftarium::test
