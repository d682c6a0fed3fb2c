// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Two clusters side by side show the same instant: the second one's player does what the first one's does. Lives on the
// GUI thread.
#pragma once

#include "gui/session/models/time/player.h"

#include <QObject>

#include <functional>

namespace raftarium::gui {

class SharedClock : public QObject {
    Q_OBJECT

public:
    // Both must outlive this. `offset` returns how far the second cluster's clock is ahead of the first one's.
    SharedClock(
        Player& first, Player& second, std::function<qint64()> offset = [] { return qint64{0}; });

private:
    void follow();
    void keepStep();

    Player& m_first;
    Player& m_second;
    const std::function<qint64()> m_offset;
};

}  // namespace raftarium::gui
