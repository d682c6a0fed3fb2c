// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// WanderChecks watches the window during a random walk, and collects what must never happen.
#pragma once

#include "tests/gui/modes/mode_user.h"

namespace raftarium::test {

class WanderChecks : public QObject {
public:
    explicit WanderChecks(ModeUser& user);
    ~WanderChecks() override;

    void expect(bool condition, const QString& finding);
    QStringList findings() const;
    QString state() const;  // changes when a command has an effect, or says why not
    void afterMove(const QString& move);
    void checkProcesses(const gui::SessionSlot* open);  // `open` may be null

private:
    void checkNotice(const QString& text);
    void checkPuzzle(const QString& move);
    QStringList stagedMoment() const;

    ModeUser& m_user;
    int m_responses = 0;
    bool m_usedChaos = false, m_watchesSolution = false, m_changedMode = false;
    QStringList m_leftMoment, m_foundMoment;
    int m_leftStep = 0;
    QHash<QString, qsizetype> m_puzzleMoves;
};

}  // namespace raftarium::test
