// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This function measures the resident memory of the process, in MB.
#pragma once

#include <QFile>

#include <malloc.h>

namespace raftarium::testing {

inline double residentMb() {
    malloc_trim(0);  // what is free belongs to nobody
    QFile file(QStringLiteral("/proc/self/statm"));
    if (!file.open(QIODevice::ReadOnly)) return 0;
    return file.readAll().split(' ')[1].toDouble() * 4096 / 1e6;
}

}  // namespace raftarium::testing
