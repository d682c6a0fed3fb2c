// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "tests/runner/paths.h"

namespace raftarium::test {

QString sourcePath(const QString& relative) { return QStringLiteral(RAFTARIUM_SOURCE_DIR "/") + relative; }

QString buildPath(const QString& relative) { return QStringLiteral(RAFTARIUM_BUILD_DIR "/") + relative; }

}  // namespace raftarium::test
