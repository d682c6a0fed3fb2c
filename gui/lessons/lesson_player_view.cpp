// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What LessonPlayer has to show.
#include "cluster/lesson/library.h"
#include "cluster/schedule/library.h"
#include "gui/lessons/lesson_player.h"
#include "gui/lessons/mark_sheet.h"
#include "gui/lessons/schedule_looks.h"
#include "gui/models/text/say.h"

#include <QRegularExpression>

#include <algorithm>
#include <utility>

namespace raftarium::gui {
namespace {

int votesOf(const std::vector<int>& counts, std::size_t choice) { return choice < counts.size() ? counts[choice] : -1; }

}  // namespace

const std::vector<lesson::Lesson>& LessonPlayer::course() const {
    if (m_course.empty())
        if (auto all = lesson::allLessons()) {
            m_course = std::move(*all);
            std::erase_if(m_course, [](const lesson::Lesson& one) { return one.part == 0; });
        }
    return m_course;
}

QVariantMap LessonPlayer::described(const lesson::Lesson& one) const {
    QVariantList plan, misconceptions;
    for (const lesson::PlanPart& part : one.plan)
        plan.append(
            QVariantMap{{QStringLiteral("minutes"), part.minutes}, {QStringLiteral("text"), inLanguage(part.text)}});
    for (const lesson::Misconception& belief : one.misconceptions)
        misconceptions.append(QVariantMap{{QStringLiteral("wrong"), inLanguage(belief.wrong)},
                                          {QStringLiteral("right"), inLanguage(belief.right)}});
    const LessonProgress::Place place = m_progress.of(one.name);
    return {{QStringLiteral("name"), QString::fromStdString(one.name)},
            {QStringLiteral("label"), QString::fromStdString(one.label())},
            {QStringLiteral("title"), inLanguage(one.title)},
            {QStringLiteral("about"), inLanguage(one.about)},
            {QStringLiteral("minutes"), one.minutes},
            {QStringLiteral("questions"), static_cast<int>(one.questions())},
            {QStringLiteral("done"), place.done},
            {QStringLiteral("leftAt"), std::min(place.step, static_cast<int>(one.steps.size()))},
            {QStringLiteral("plan"), plan},
            {QStringLiteral("misconceptions"), misconceptions}};
}

QVariantList LessonPlayer::all() const {
    QVariantList out;
    for (const lesson::Lesson& one : course()) out.append(described(one));
    return out;
}

QVariantMap LessonPlayer::current() const { return m_run ? described(m_run->lesson()) : QVariantMap(); }

QVariantMap LessonPlayer::next() const {
    if (!m_run) return {};
    const auto here = std::find_if(course().begin(), course().end(),
                                   [this](const lesson::Lesson& one) { return one.name == m_run->lesson().name; });
    return here == course().end() || here + 1 == course().end() ? QVariantMap() : described(*(here + 1));
}

QString LessonPlayer::name() const { return m_run ? QString::fromStdString(m_run->lesson().name) : QString(); }
QString LessonPlayer::title() const { return m_run ? inLanguage(m_run->lesson().title) : QString(); }
QString LessonPlayer::label() const { return m_run ? QString::fromStdString(m_run->lesson().label()) : QString(); }
int LessonPlayer::steps() const { return m_run ? static_cast<int>(m_run->lesson().steps.size()) : 0; }
int LessonPlayer::step() const {
    return m_run ? static_cast<int>(std::max(m_run->step(), m_hurryTo)) + 1 : 0;  // where it will be in a moment
}

LessonPlayer::Standing LessonPlayer::standing() const {
    if (!m_run) return Working;
    if (m_hurryTo > 0) return Returning;
    if (m_back > 0) return Earlier;
    switch (m_run->phase()) {
        case Phase::starting:
        case Phase::executing:
        case Phase::waiting:
            return Working;
        case Phase::question:
            return Asking;
        case Phase::task:
            return Doing;
        case Phase::caption:
            return Told;
        case Phase::failed:
            return Failed;
        case Phase::ended:
            return Ended;
    }
    return Working;
}

bool LessonPlayer::canGoBack() const { return m_run && m_hurryTo == 0 && m_told.size() >= m_back + 2; }
bool LessonPlayer::canGoOn() const {
    return m_run && m_hurryTo == 0 && (m_back > 0 || m_run->phase() == Phase::caption);
}

bool LessonPlayer::canRepeat() const {
    return m_run && m_hurryTo == 0 && shownCaption() && shownCaption()->sinceNs > 0 &&
           (m_back > 0 || m_run->phase() == Phase::caption);
}

double LessonPlayer::storyBegin() const { return shownCaption() ? static_cast<double>(shownCaption()->sinceNs) : 0; }
double LessonPlayer::storyEnd() const { return shownCaption() ? static_cast<double>(shownCaption()->atNs) : 0; }

QStringList LessonPlayer::looks() const {
    QStringList out;
    if (!m_run) return out;
    if (const schedule::Schedule* played = schedule::builtInSchedule(m_run->lesson().played))
        return looksForSchedule(*played);
    if (m_run->lesson().looks.empty()) return out;
    out.append(QStringLiteral("values"));
    if (sheet()) out << QStringLiteral("sheet") << QStringLiteral("quiet");
    if (m_disc != "term") out.append(QStringLiteral("value"));
    if (m_run->phase() != Phase::task) out.append(QStringLiteral("arranged"));
    return out;
}

bool LessonPlayer::ruleOff() const { return m_run && !m_run->lesson().cluster.missingRule.empty(); }

QStringList LessonPlayer::named() const {
    static const std::pair<const char*, QRegularExpression> kFigures[] = {
        {"term", QRegularExpression(QStringLiteral("\\bterms?\\b"))},
        {"leader", QRegularExpression(QStringLiteral("\\blead(er|ers|s)?\\b"))},
        {"commit", QRegularExpression(QStringLiteral("\\bcommit"))},
        {"revision", QRegularExpression(QStringLiteral("\\brevisions?\\b"))},
        {"lights", QRegularExpression(QStringLiteral("\\blights?\\b"))}};
    QStringList out;
    for (const auto& [figure, words] : kFigures)
        if (std::any_of(m_told.begin(), m_told.end(), [&pattern = words](const Caption& caption) {
                return pattern.match(QString::fromStdString(caption.text.en)).hasMatch();
            }))
            out.append(QString::fromLatin1(figure));
    return out;
}

const LessonPlayer::Caption* LessonPlayer::shownCaption() const {
    return m_told.empty() ? nullptr : &m_told[m_told.size() - 1 - m_back];
}

// A question's view appears before the question's own caption, and the previous caption does not describe that view.
bool LessonPlayer::questionOutdatesCaption() const {
    const Standing now = standing();
    if ((now != Asking && now != Working) || openMark() == nullptr || m_told.empty()) return false;
    observe::ViewChoice previous = m_told.back().view;
    previous.pendingRequest.clear();  // it disappeared when its own question was revealed
    return previous != m_run->viewChoice();
}

QString LessonPlayer::caption() const {
    if (!m_run) return {};
    const Standing now = standing();
    if (now == Doing || now == Failed || announcing()) return inLanguage(m_run->text());
    if (questionOutdatesCaption())
        return now == Asking ? tr("What do you think? Choose an answer.") : tr("Let’s see what happens.");
    const Caption* const caption = shownCaption();
    return inLanguage(caption == nullptr ? m_run->lesson().about : caption->text);
}

bool LessonPlayer::announcing() const { return standing() == Working && m_run && m_run->isAnnouncing(); }

QStringList LessonPlayer::terms() const {
    QStringList out;
    const Standing now = standing();
    const Caption* const caption = shownCaption();
    if (!m_run || caption == nullptr || now == Doing || now == Failed || announcing() || questionOutdatesCaption())
        return out;
    for (const base::LocalizedText& term : caption->terms) out.append(inLanguage(term));
    return out;
}

QString LessonPlayer::hint() const { return m_run && m_hint && standing() == Doing ? inLanguage(*m_hint) : QString(); }

const lesson::Answer* LessonPlayer::openMark() const {
    return m_run && m_back == 0 && m_hurryTo == 0 && m_run->phase() != Phase::ended ? m_run->currentAnswer() : nullptr;
}

QString LessonPlayer::question() const {
    const lesson::Answer* const mark = openMark();
    return mark == nullptr ? QString() : inLanguage(mark->question);
}

int LessonPlayer::questionNumber() const { return m_run ? static_cast<int>(m_run->answers().size()) : 0; }
int LessonPlayer::questions() const { return m_run ? static_cast<int>(m_run->lesson().questions()) : 0; }

QVariantList LessonPlayer::choices() const {
    QVariantList out;
    const lesson::Answer* const mark = openMark();
    if (mark == nullptr) return out;
    const std::vector<lesson::Choice>& choices = m_run->lesson().steps[mark->step].choices;
    const bool seen = std::none_of(choices.begin(), choices.end(),
                                   [](const lesson::Choice& choice) { return choice.right.text() == "1"; });
    for (std::size_t i = 0; i < mark->choices.size(); ++i)
        out.append(QVariantMap{{QStringLiteral("text"), inLanguage(mark->choices[i])},
                               {QStringLiteral("chosen"), mark->chosen == i},
                               {QStringLiteral("actual"), mark->actual == i},
                               {QStringLiteral("seen"), seen},
                               {QStringLiteral("before"), votesOf(mark->before, i)},
                               {QStringLiteral("after"), votesOf(mark->after, i)}});
    return out;
}

bool LessonPlayer::revealed() const {
    const lesson::Answer* const mark = openMark();
    return mark != nullptr && mark->actual.has_value();
}

QVariantList LessonPlayer::marks() const {
    QVariantList out;
    if (!m_run) return out;
    for (const lesson::Answer& mark : m_run->answers())
        out.append(
            QVariantMap{{QStringLiteral("question"), inLanguage(mark.question)},
                        {QStringLiteral("chosen"), letterOf(mark.chosen)},
                        {QStringLiteral("actual"), letterOf(mark.actual)},
                        {QStringLiteral("answer"), mark.actual ? inLanguage(mark.choices[*mark.actual]) : QString()},
                        {QStringLiteral("right"), mark.right()},
                        {QStringLiteral("review"), m_run->lesson().steps[mark.step].review}});
    return out;
}

QString LessonPlayer::saveMarks(const QString& student) {
    if (!m_run) return {};
    const QDateTime now = QDateTime::currentDateTime();
    const auto saved =
        saveMarkSheet(markSheetText(*m_run, m_language, student.trimmed(), now), m_run->lesson().name, now);
    if (saved) return *saved;
    m_session.actions()->say(say(saved.error()), {}, true);
    return {};
}

}  // namespace raftarium::gui
