// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A Wanderer makes seeded random moves in the app. It takes its commands from the window's own list, and prefers the
// commands and transitions that have been tried least.
#pragma once

#include "tests/gui/modes/wander_checks.h"

#include <map>
#include <random>

namespace raftarium::test {

using Coverage = std::map<QString, int>;  // how often each command and transition has been tried

class Wanderer {
public:
    Wanderer(ModeUser& user, WanderChecks& checks, unsigned seed);

    void move();  // prints the move first, so that even a crash can be reproduced
    const Coverage& coverage() const { return m_coverage; }

private:
    qsizetype below(qsizetype limit) { return static_cast<qsizetype>(m_random() % static_cast<unsigned>(limit)); }
    qsizetype rarest(const QStringList& names);
    void announce(const QString& move, const QString& detail = {});
    void runCommand();
    void enterMode();
    void failAndRetry();
    void openCluster();
    void typeInConsole();
    void followLink();
    void branch();
    void closePopups();

    ModeUser& m_user;
    WanderChecks& m_checks;
    std::mt19937 m_random;
    Coverage m_coverage;
    QStringList m_usualCommands;  // offered at the start
    QList<Mode> m_route;          // modes to enter in a row, so that 37 seeds cover every transition
    QString m_move;
    Mode m_mode = Mode::FreePlay;
    int m_count = 0;
    QObject m_context;
};

}  // namespace raftarium::test
