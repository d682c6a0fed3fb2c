// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Two clusters side by side show the same instant: the second one's player does what the first one's does. Lives on the
// GUI thread.
#pragma once

#include "gui/session/models/time/player.h"

#include <QObject>

namespace raftarium::gui {

class SharedClock : public QObject {
    Q_OBJECT

public:
    // Both must outlive this.
    SharedClock(Player& first, Player& second, QObject* parent = nullptr);

private:
    void follow();
    void keepStep();

    Player& m_first;
    Player& m_second;
};

}  // namespace raftarium::gui
