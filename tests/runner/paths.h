// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions locate files for tests. Only their source is compiled with the checkout's path, so that ccache can
// share all other test code between checkouts.
#pragma once

#include <QString>

namespace raftarium::test {

// Returns an absolute path in the checkout, for example sourcePath("proto/etcd").
QString sourcePath(const QString& relative);

// Returns an absolute path in the build directory, for example buildPath("bin/raftariumctl").
QString buildPath(const QString& relative);

}  // namespace raftarium::test
