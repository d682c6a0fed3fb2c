// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/teaching/exercises/student/student_profile.h"

namespace raftarium::gui {
namespace {

constexpr QLatin1String kStudentKey("exercises/student"), kCompletedKey("exercises/completed"),
    kUnsavedKey("exercises/unsaved"), kMovesGroup("exercises/moves/");

}  // namespace

StudentProfile::StudentProfile(std::unique_ptr<QSettings> store) : m_store(std::move(store)) {
    if (!m_store) return;
    m_name = m_store->value(kStudentKey).toString();
    m_completed = m_store->value(kCompletedKey).toStringList();
}

void StudentProfile::setName(const QString& name) {
    m_name = name;
    if (m_store) m_store->setValue(kStudentKey, name);
}

void StudentProfile::addCompleted(const QString& exercise) {
    if (m_store) m_completed = m_store->value(kCompletedKey).toStringList();  // another window may have added some
    if (m_completed.contains(exercise)) return;
    m_completed.append(exercise);
    if (m_store) m_store->setValue(kCompletedKey, m_completed);
}

QStringList StudentProfile::moves(const QString& puzzle) const {
    return m_store ? m_store->value(kMovesGroup + puzzle).toStringList() : QStringList();
}

void StudentProfile::setMoves(const QString& puzzle, const QStringList& lines) {
    if (!m_store) return;
    if (lines.isEmpty()) return m_store->remove(kMovesGroup + puzzle);
    m_store->setValue(kMovesGroup + puzzle, lines);
}

void StudentProfile::setUnsavedRecording(const QString& file) {
    if (m_store) m_store->setValue(kUnsavedKey, file);
}

QString StudentProfile::takeUnsavedRecording() {
    if (!m_store) return {};
    const QString file = m_store->value(kUnsavedKey).toString();
    m_store->remove(kUnsavedKey);
    return file;
}

}  // namespace raftarium::gui
