// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file parses the command-line options that name a running cluster: --connect, --join and their credentials.
#pragma once

#include "gui/app/options.h"

class QCommandLineParser;

namespace raftarium::gui {

// An error names the options that contradict each other.
base::Status parseRemoteOptions(const QCommandLineParser& parser, Options& options);

}  // namespace raftarium::gui
