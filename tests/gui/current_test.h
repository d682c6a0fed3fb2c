// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A main window takes over a second to create, so init() should skip it for the test functions that do not use it.
#pragma once

#include <QByteArrayList>
#include <QTest>

namespace raftarium::gui {

inline bool currentTestIsOneOf(const QByteArrayList& functions) {
    return functions.contains(QByteArray(QTest::currentTestFunction()));
}

}  // namespace raftarium::gui
