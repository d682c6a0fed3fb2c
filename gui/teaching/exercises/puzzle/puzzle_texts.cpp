// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file holds the part of PuzzlePlayer that words the position for the panels and the stage.
#include "cluster/teaching/exercise/exercise_file.h"
#include "gui/teaching/exercises/exercise_rows.h"
#include "gui/teaching/exercises/puzzle/puzzle_player.h"

#include <algorithm>

namespace raftarium::gui {
namespace puzzle_texts {
namespace {

QStringList builtInNames() {
    QStringList names;
    for (const exercise::Exercise& one : exercise::builtInExercises())
        if (one.puzzle) names.append(QString::fromStdString(one.name));
    return names;
}

}  // namespace
}  // namespace puzzle_texts

QString PuzzlePlayer::firstUnsolved() const {
    const QStringList names = puzzle_texts::builtInNames();
    const auto open =
        std::ranges::find_if(names, [this](const QString& one) { return !m_profile.completed().contains(one); });
    return open == names.end() ? names.value(0) : *open;
}

QString PuzzlePlayer::title() const { return localized(m_exercise.title); }

QString PuzzlePlayer::task() const { return localized(m_position.task); }

QString PuzzlePlayer::failure() const { return m_isTurnShown ? localized(m_position.failure) : QString(); }

QString PuzzlePlayer::point() const { return localized(m_position.point); }

QStringList PuzzlePlayer::hints() const {
    QStringList shown;
    for (std::size_t i = 0; i < m_hintsShown; ++i) shown.append(localized(m_position.hints[i]));
    return shown;
}

QStringList PuzzlePlayer::played() const {
    QStringList labels;
    for (const exercise::PlayedMove& move : m_position.played) labels.append(localized(move.label));
    return labels;
}

QVariantList PuzzlePlayer::goals() const {
    QVariantList rows;
    for (std::size_t i = 0; i < m_position.goals.size(); ++i) {
        const bool reached = i < m_shownGoals, isShown = reached || m_exercise.goals[i].isShown(i == m_shownGoals);
        rows.append(QVariantMap{{QStringLiteral("text"), isShown ? localized(m_position.goals[i].goal) : QString()},
                                {QStringLiteral("reached"), reached}});
    }
    return rows;
}

QVariantList PuzzlePlayer::answers() const {
    QVariantList rows;
    for (const exercise::LabeledMove& legal : m_position.legal)
        if (m_isTurnShown && legal.move.kind == exercise::Move::Kind::answer)
            rows.append(QVariantMap{{QStringLiteral("line"), QString::fromStdString(legal.move.line())},
                                    {QStringLiteral("text"), localized(legal.detail)}});
    return rows;
}

void PuzzlePlayer::offerMoves() {
    using Kind = exercise::Move::Kind;
    QVariantList offered;
    bool canPartition = false;
    for (const auto& [move, label, detail, messages] : m_position.legal) {
        canPartition = canPartition || move.kind == Kind::partition;
        if (move.kind == Kind::partition || move.kind == Kind::answer) continue;
        const QString line = QString::fromStdString(move.line());
        offered.append(QVariantMap{{QStringLiteral("line"), line},
                                   {QStringLiteral("verb"), line.section(u' ', 0, 0)},
                                   {QStringLiteral("label"), localized(label)},
                                   {QStringLiteral("detail"), localized(detail)},
                                   {QStringLiteral("messages"), static_cast<int>(messages)},
                                   {QStringLiteral("node"), QString::fromStdString(move.node)},
                                   {QStringLiteral("sender"), QString::fromStdString(move.sender)}});
    }
    const bool hasMessages =
        std::ranges::any_of(m_position.legal, [](const auto& legal) { return legal.move.kind == Kind::deliver; });
    // The legend gets its place back once the student knows what to click.
    const bool hasDelivered =
        std::ranges::any_of(m_position.played, [](const auto& played) { return played.kind == Kind::deliver; });
    QString hint;
    if (m_showsPast)
        hint = tr("This is an earlier moment. Click the stage to return.");
    else if (hasMessages && !hasDelivered)
        hint = tr("Messages wait for you. Click a message, or its receiver.");
    else if (ready() && m_position.played.empty())
        hint = tr("Click a node to make a move.");
    m_moves.set(std::move(offered), canPartition, std::move(hint));
}

}  // namespace raftarium::gui
