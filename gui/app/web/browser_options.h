// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// BrowserOptions holds --browser and the options that go with it.
#pragma once

#include "cluster/common/base/result.h"

#include <QString>

#include <optional>

class QCommandLineParser;

namespace raftarium::gui {

struct BrowserOptions {
    bool enabled = false;
    QString address = QStringLiteral("127.0.0.1");
    std::optional<int> port;
    QString sharedFolder;  // absolute
};

base::Status parseBrowserOptions(const QCommandLineParser& parser, BrowserOptions& options);

}  // namespace raftarium::gui
