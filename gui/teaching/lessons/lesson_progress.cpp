// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/teaching/lessons/lesson_progress.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include <algorithm>
#include <utility>

namespace raftarium::gui {
namespace {

constexpr qsizetype kChoicesMost = 4, kMarksMost = 100, kMaxValueLength = 40;
constexpr int kVotesMost = 9999;

QString keyOf(const std::string& name) { return QStringLiteral("lessons/at/") + QString::fromStdString(name); }

QJsonArray arrayOf(const std::vector<int>& votes) {
    QJsonArray out;
    for (const int count : votes) out.append(count);
    return out;
}

std::vector<int> votesIn(const QJsonValue& value) {
    std::vector<int> out;
    const QJsonArray array = value.toArray();
    for (qsizetype i = 0; i < std::min(array.size(), kChoicesMost); ++i)
        out.push_back(std::clamp(array[i].toInt(), 0, kVotesMost));
    return out;
}

}  // namespace

lesson::Progress LessonProgress::of(const std::string& name) const {
    if (const auto known = m_places.find(name); known != m_places.end()) return known->second;
    lesson::Progress place;
    if (!m_store) return place;
    const QJsonObject kept = QJsonDocument::fromJson(m_store->value(keyOf(name)).toByteArray()).object();
    place.done = kept[QLatin1String("done")].toBool();
    const int step = kept[QLatin1String("step")].toInt();
    place.step = step > 0 && step <= kStepsMost ? step : 0;
    if (const QJsonValue steps = kept[QLatin1String("steps")]; steps.isArray()) {
        place.steps.emplace();
        for (const auto& one : steps.toArray()) place.steps->push_back(one.toString().toStdString());
    }
    const QJsonArray marks = kept[QLatin1String("marks")].toArray();
    for (qsizetype i = 0; i < std::min(marks.size(), kMarksMost); ++i) {
        const QJsonObject one = marks[i].toObject();
        lesson::Progress::Mark mark;
        mark.question = one[QLatin1String("question")].toString().toStdString();
        mark.other = one[QLatin1String("other")].toString().left(kMaxValueLength).toStdString();
        const int chosen = one[QLatin1String("chosen")].toInt(-1);
        if (chosen >= 0 && chosen < kChoicesMost) mark.chosen = static_cast<std::size_t>(chosen);
        mark.before = votesIn(one[QLatin1String("before")]);
        mark.after = votesIn(one[QLatin1String("after")]);
        place.marks.push_back(std::move(mark));
    }
    return place;
}

void LessonProgress::keep(const std::string& name, lesson::Progress progress) {
    const lesson::Progress& kept = m_places[name] = std::move(progress);
    if (!m_store) return;
    QJsonArray steps, marks;
    for (const std::string& step : kept.steps.value_or(std::vector<std::string>()))
        steps.append(QString::fromStdString(step));
    for (const lesson::Progress::Mark& mark : kept.marks)
        marks.append(QJsonObject{{QStringLiteral("question"), QString::fromStdString(mark.question)},
                                 {QStringLiteral("other"), QString::fromStdString(mark.other)},
                                 {QStringLiteral("chosen"), mark.chosen ? static_cast<int>(*mark.chosen) : -1},
                                 {QStringLiteral("before"), arrayOf(mark.before)},
                                 {QStringLiteral("after"), arrayOf(mark.after)}});
    const QJsonObject object{{QStringLiteral("done"), kept.done},
                             {QStringLiteral("step"), kept.step},
                             {QStringLiteral("steps"), steps},
                             {QStringLiteral("marks"), marks}};
    m_store->setValue(keyOf(name), QJsonDocument(object).toJson(QJsonDocument::Compact));
}

bool LessonProgress::flag(const char* key) const {
    return m_store &&
           m_store->value(QLatin1String("lessons/") + QLatin1String(key)).toString() == QLatin1String("true");
}

void LessonProgress::setFlag(const char* key, bool on) {
    if (m_store) m_store->setValue(QLatin1String("lessons/") + QLatin1String(key), on);
}

}  // namespace raftarium::gui
