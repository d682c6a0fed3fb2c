// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/lesson/run.h"

#include "cluster/lesson/placeholders.h"

#include <algorithm>
#include <utility>

namespace raftarium::lesson {
namespace {

constexpr observe::TimeNs kMs = 1'000'000;
constexpr observe::TimeNs kHintEveryNs = 25'000 * kMs;
constexpr observe::TimeNs kSheetFirstNs = 1'200 * kMs;  // so long the sentence of a sheet stands before anything moves
// What is known of the cluster is this much older than now, at most. Where nothing runs, nothing newer comes.
constexpr observe::TimeNs kNewsWithinNs = 500 * kMs;
// A busy machine may take longer. Then what was written is waited for, unless those died that could tell of it.
constexpr observe::TimeNs kLateNewsWithinNs = 5'000 * kMs;

const Words kNotYet{"This has not happened yet. Check the cluster, then keep waiting.",
                    "这件事还没有发生。先看看集群，再继续等待。"};

// A short sentence is read in a second or two. Han characters take as long as two letters.
observe::TimeNs readingNs(const Words& text) {
    return (1'200 + 20 * static_cast<observe::TimeNs>(text.en.size())) * kMs;
}

// There the caption stands from the beginning of its step.
bool isSheet(const Lesson& lesson) { return lesson.looks == "sheet"; }

std::string placed(const Lesson& lesson, std::size_t step, const std::string& problem) {
    return lesson.name + ", step " + std::to_string(step + 1) + " (line " +
           std::to_string(lesson.steps[step].fileLine) + "): " + problem;
}

Words problemWords(const std::string& text) { return {"This step failed: " + text, "这一步没有成功：" + text}; }

}  // namespace

Run::Run(Lesson lesson) : m_lesson(std::move(lesson)) {}

Words Run::filled(const Words& words) const {
    return words.transformed([this](const std::string& text) { return lesson::fillIn(text, m_state, m_names); });
}

Mark* Run::openMark() { return m_marks.empty() || m_marks.back().step != m_step ? nullptr : &m_marks.back(); }
const Mark* Run::mark() const { return const_cast<Run*>(this)->openMark(); }

// The state from before the deeds would say that all is well already, or let a name stand for what was.
bool Run::isNews() const {
    if (!m_doneNs) return true;
    const observe::TimeNs passed = m_nowNs - *m_doneNs;
    if (m_state.revision < m_revision && passed < kLateNewsWithinNs) return false;
    return m_state.nowNs >= *m_doneNs || passed >= kNewsWithinNs;
}

void Run::look(const observe::ClusterState& state, observe::TimeNs nowNs) {
    m_state = state;
    m_nowNs = nowNs;
    if (m_sinceNs == 0) m_sinceNs = nowNs;
    if (m_phase == Phase::beginning) begin();
    if (m_phase == Phase::told && m_problem.empty()) {  // a caption has to stay true
        const Step& told = current();
        const Words now = filled(told.say);
        if (told.wait && !told.wait->holds(m_state, m_names))
            m_problem =
                placed(m_lesson, m_step,
                       "\"" + told.wait->text() + "\" is no longer true: " + told.wait->answers(m_state, m_names));
        else if (now != m_text)
            m_problem = placed(m_lesson, m_step,
                               "the caption said \"" + m_text.en + "\", but would now say \"" + now.en + "\"");
    }
    if ((m_phase != Phase::waiting && m_phase != Phase::letting) || m_nowNs < m_readUntilNs) return;
    const Step& step = current();
    if (m_doneNs == 0) m_sinceNs = *(m_doneNs = nowNs);
    if (!isNews()) return;
    if (!step.wait || step.wait->holds(m_state, m_names)) {
        if (m_phase == Phase::letting && !m_performing) {
            m_deeds.clear();
            m_solving = false;
        }
        if (!m_performing) tell();
    } else if (m_phase == Phase::waiting && m_nowNs - m_sinceNs > step.withinMs * kMs) {
        fail(step.otherwise.empty() ? kNotYet : filled(step.otherwise),
             "\"" + step.wait->text() + "\" did not become true within " + std::to_string(step.withinMs) +
                 " ms: " + step.wait->answers(m_state, m_names));
    } else if (m_phase == Phase::letting && m_solvedNs && m_nowNs - *m_solvedNs > step.withinMs * kMs) {
        fail(step.otherwise.empty() ? kNotYet : filled(step.otherwise), "the solution did not satisfy \"" +
                                                                            step.wait->text() + "\" within " +
                                                                            std::to_string(step.withinMs) + " ms");
    }
}

// A name for what is not there yet (no leader is known for a moment) waits until it is.
bool Run::remember() {
    Names found;
    for (const auto& [name, expression] : current().remember) {
        Value value = expression.of(m_state, m_names);
        if (value == Value(std::string())) {
            if (m_nowNs - m_sinceNs > current().withinMs * kMs)
                fail(kNotYet, "cannot remember \"" + expression.text() + "\": it has no value");
            return false;
        }
        found[name] = std::move(value);
    }
    for (auto& [name, value] : found) m_names[name] = std::move(value);
    return true;
}

// What the step is about may change with its deeds.
void Run::point() {
    const Step& step = current();
    m_view.select = fillIn(step.view.select, m_state, m_names);
    if (!m_view.select.empty()) m_viewChoice.node = m_view.select;
    m_viewChoice.keys.clear();
    for (const std::string& key : step.viewChoice.keys) m_viewChoice.keys.push_back(fillIn(key, m_state, m_names));
    if (!step.entry) return;
    const Value index = step.entry->of(m_state, m_names);
    m_view.entry = std::holds_alternative<std::int64_t>(index) ? std::get<std::int64_t>(index) : 0;
}

void Run::begin() {
    if (m_lesson.steps.empty()) {
        m_phase = Phase::ended;
        return;
    }
    if (!remember()) return;
    const Step& step = current();
    m_view = step.view;
    m_viewChoice.view = step.viewChoice.view;
    m_viewChoice.layers = step.viewChoice.layers;
    m_viewChoice.accent = step.viewChoice.accent;
    m_viewChoice.pendingRequest = fillIn(step.viewChoice.pendingRequest, m_state, m_names);
    point();
    m_choices.clear();
    if (!step.ask.empty() || !step.task.empty()) m_announces = false;
    if (!step.ask.empty()) {
        for (const Choice& choice : step.choices) m_choices.push_back(filled(choice.text));
        m_text = filled(step.ask);
        m_marks.push_back({m_step, m_text, m_choices, {}, {}, std::nullopt, std::nullopt});
        m_phase = Phase::asking;
    } else if (!step.task.empty()) {
        m_text = filled(step.task);
        m_phase = Phase::letting;
        m_sinceNs = m_nowNs;
    } else {
        act(step.deeds);
    }
}

void Run::act(const std::vector<Deed>& deeds) {
    m_deeds = deeds;
    m_deed = 0;
    m_phase = Phase::doing;
    if (const Words& first = isSheet(m_lesson) ? current().say : current().first; !first.empty()) {
        m_text = filled(first);
        m_announces = true;
        m_readUntilNs = m_hurried ? 0 : m_nowNs + (isSheet(m_lesson) ? kSheetFirstNs : readingNs(m_text));
    }
    if (m_deeds.empty()) afterDeeds();
}

void Run::afterDeeds() {
    m_phase = Phase::waiting;
    m_sinceNs = m_nowNs;
}

// Whether the lines behind an "until" may be done.
bool Run::hasCome(const Deed& deed) {
    if (m_doneNs == 0) m_doneNs = m_nowNs;
    if (m_unknownNs == 0) m_unknownNs = m_nowNs;
    if (isNews() && deed.until->holds(m_state, m_names)) {
        m_unknownNs = 0;
        return true;
    }
    if (m_nowNs - m_unknownNs > current().withinMs * kMs)
        fail(current().otherwise.empty() ? kNotYet : filled(current().otherwise),
             "line " + std::to_string(deed.fileLine) + ", \"" + deed.until->text() +
                 "\" did not become true: " + deed.until->answers(m_state, m_names));
    return false;
}

std::optional<Deed> Run::take() {
    const bool acts = m_phase == Phase::doing || (m_phase == Phase::letting && m_solving);
    if (!acts || m_performing || m_deed >= m_deeds.size() || m_nowNs < m_readUntilNs) return std::nullopt;
    while (m_deed < m_deeds.size() && m_deeds[m_deed].until) {
        if (!hasCome(m_deeds[m_deed])) return std::nullopt;
        deedDone();
    }
    if (m_deed >= m_deeds.size()) return std::nullopt;
    Deed deed = m_deeds[m_deed];
    if (const auto unknown = firstUnknown(deed.line, m_state, m_names)) {
        if (m_unknownNs == 0) m_unknownNs = m_nowNs;
        if (m_nowNs - m_unknownNs > current().withinMs * kMs)
            fail(kNotYet, "line " + std::to_string(deed.fileLine) + ", \"" + deed.line + "\": \"" + *unknown +
                              "\" has no value");
        return std::nullopt;
    }
    m_unknownNs = 0;
    m_performing = true;
    deed.line = fillIn(deed.line, m_state, m_names);
    return deed;
}

void Run::performed(const Outcome& outcome) {
    if (!m_performing) return;
    m_performing = false;
    if (m_deed >= m_deeds.size()) return;
    const Deed& deed = m_deeds[m_deed];
    if (outcome.status.ok() == deed.refused) {
        const std::string reason =
            deed.refused ? "\"" + deed.line + "\" succeeded, but was expected to fail" : outcome.status.error().text;
        fail(problemWords(reason), "line " + std::to_string(deed.fileLine) + ", \"" + deed.line + "\": " + reason);
        return;
    }
    for (const auto& [name, value] : outcome.named) m_names[name] = value;
    m_revision = std::max(m_revision, outcome.revision);
    deedDone();
}

void Run::deedDone() {
    ++m_deed;
    if (m_deed < m_deeds.size() && !m_deeds[m_deed].until) return;
    m_doneNs = 0;
    if (m_deed < m_deeds.size()) return;
    if (m_phase == Phase::letting) m_solvedNs = m_nowNs;
    if (m_phase == Phase::doing) afterDeeds();
}

void Run::fail(Words text, const std::string& problem) {
    m_text = std::move(text);
    m_announces = false;
    m_problem = placed(m_lesson, m_step, problem);
    m_phase = Phase::failed;
}

void Run::again() {
    if (m_phase != Phase::failed) return;
    m_sinceNs = m_nowNs;
    m_unknownNs = 0;
    m_solvedNs.reset();
    m_problem.clear();
    m_text = {};
    const bool remembers = std::any_of(current().remember.begin(), current().remember.end(),
                                       [this](const auto& one) { return !m_names.contains(one.first); });
    if (remembers)
        m_phase = Phase::beginning;
    else if (m_deed < m_deeds.size())
        m_phase = m_solving ? Phase::letting : Phase::doing;  // from the line that was refused
    else
        m_phase = Phase::waiting;
}

void Run::tell() {
    const Step& step = current();
    if (Mark* mark = openMark()) {
        std::size_t right = 0;
        for (std::size_t i = 0; i < step.choices.size(); ++i) {
            if (!step.choices[i].right.holds(m_state, m_names)) continue;
            mark->actual = i;
            ++right;
        }
        if (right != 1) {
            mark->actual.reset();
            fail(problemWords(std::to_string(right)),
                 std::to_string(right) + " choices are correct, but exactly one must be");
            return;
        }
    }
    point();
    m_phase = Phase::told;
    // What only sets something up has nothing to say.
    if (step.say.empty()) return next();
    if (!isSheet(m_lesson)) m_text = filled(step.say);
    m_announces = false;
}

void Run::next() {
    if (m_phase != Phase::told) return;
    m_problem.clear();
    m_deeds.clear();
    m_deed = 0;
    m_solving = false;
    m_doneNs.reset();
    m_solvedNs.reset();
    if (m_step + 1 == m_lesson.steps.size()) {
        m_phase = Phase::ended;
        return;
    }
    ++m_step;
    m_phase = Phase::beginning;
    m_sinceNs = m_nowNs;
}

void Run::answer(std::size_t choice) {
    Mark* const mark = openMark();
    if (m_phase == Phase::asking && mark != nullptr && choice < m_choices.size()) mark->chosen = choice;
}

void Run::count(std::size_t choice, bool afterTalking, int votes) {
    Mark* const mark = openMark();
    if (m_phase != Phase::asking || mark == nullptr || choice >= m_choices.size()) return;
    std::vector<int>& counts = afterTalking ? mark->after : mark->before;
    counts.resize(m_choices.size());
    counts[choice] = std::clamp(votes, 0, 9999);
}

void Run::reveal() {
    const Mark* const mark = openMark();
    if (mark != nullptr && mark->chosen) revealAnyway();
}

void Run::revealAnyway() {
    if (m_phase == Phase::asking) act(current().deeds);
}

void Run::showSolution() {
    if (m_phase != Phase::letting || m_solving) return;
    m_deeds = current().solution;
    m_deed = 0;
    m_solving = true;
    m_solvedNs.reset();
}

std::optional<Words> Run::hint() const {
    if (m_phase != Phase::letting) return std::nullopt;
    auto due = (m_nowNs - m_sinceNs) / kHintEveryNs;
    const Hint* latest = nullptr;
    for (const Hint& hint : current().hints) {
        if (hint.when && hint.when->holds(m_state, m_names)) return filled(hint.text);
        if (!hint.when && due-- > 0) latest = &hint;
    }
    return latest == nullptr ? std::nullopt : std::optional(filled(latest->text));
}

}  // namespace raftarium::lesson
