// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions run an exported page in a browser, and the player's code natively.
#pragma once

#include "tests/runner/paths.h"

#include <QByteArrayList>
#include <QJsonObject>
#include <QProcess>
#include <QStringList>

#include <cstdint>
#include <string>

namespace raftarium::test {

bool saveFile(const QString& path, const std::string& bytes);
// Returns whether browse.py can start a browser.
inline bool hasBrowser() {
    static const bool starts =
        QProcess::execute(buildPath("tests/python3"), {sourcePath("tests/web/page/browse.py"), "--can-start"}) == 0;
    return starts;
}
// Evaluates these expressions in a browser that has no network access. browse.py describes the result.
QJsonObject browse(const QString& page, const QStringList& expressions, const QString& size = "1440x900",
                   const QStringList& options = {});
// Runs answer_states on a recording and returns its lines, or nothing if it fails.
QByteArrayList nativeAnswers(const QString& recording, std::int64_t beginNs, const QByteArray& queries);

}  // namespace raftarium::test
