// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/lesson/rehearsal.h"

#include "cluster/base/clock.h"
#include "cluster/lesson/observed_cluster.h"

#include <utility>

namespace raftarium::lesson {
namespace {

// People are told after a while that something has not happened yet. Here nobody waits: on a busy machine it may still
// come.
constexpr std::int64_t kPatience = 4;

Lesson withPatience(Lesson lesson) {
    for (Step& step : lesson.steps) step.withinMs *= kPatience;
    return lesson;
}

// Records a lesson for those who will watch it.
class Film {
public:
    explicit Film(control::Recording& recording) : m_recording(recording) {}
    // Notes what is said. False while people read it.
    bool mayGoOn(Run& run) {
        run.setHurried(false);
        const observe::TimeNs now = m_clock.monotonicNow();
        if (const auto caption = m_captions.look(run, now)) {
            m_recording.addCaption(*caption);
            m_readUntilNs =
                now + (2'500 + 45 * static_cast<observe::TimeNs>(run.text().en.size())) * base::kMillisecond;
        }
        return run.phase() != Run::Phase::told || now >= m_readUntilNs;
    }

private:
    base::SystemClock m_clock;
    control::Recording& m_recording;
    CaptionLog m_captions;
    observe::TimeNs m_readUntilNs = 0;
};

// People who talk before they go on.
class Talk {
public:
    explicit Talk(std::int64_t forMs) : m_forNs(forMs * base::kMillisecond) {}
    // Whether they are still talking about what stands there.
    bool goesOn(const Run& run, base::Nanoseconds now) {
        const std::pair about{run.step(), run.phase()};
        if (about != m_about) m_sinceNs = now;
        m_about = about;
        return now - m_sinceNs < m_forNs && !run.current().review;
    }

private:
    const base::Nanoseconds m_forNs;
    base::Nanoseconds m_sinceNs = 0;
    std::pair<std::size_t, Run::Phase> m_about{0, Run::Phase::beginning};
};

// What a learner would do at this point.
void learn(Run& run, const RehearsalOptions& options) {
    if (options.mayGoOn && !options.mayGoOn(run)) return;
    if (run.phase() == Run::Phase::asking) {
        // Where only the cluster will tell which choice is right, any will do.
        std::size_t choice = 0;
        const auto& choices = run.current().choices;
        for (std::size_t i = 0; i < choices.size(); ++i)
            if ((choices[i].right.text() == "1") != options.wrongAnswers) choice = i;
        run.answer(choice);
        run.reveal();
    } else if (run.phase() == Run::Phase::letting) {
        run.showSolution();
    } else if (run.phase() == Run::Phase::told) {
        if (options.onTold) options.onTold(run);
        run.next();
    }
}

// A member that has ended by itself is often why a step fails, and its log goes with the cluster.
std::string lastWords(const observe::ClusterState& state) {
    std::string out;
    for (const auto& [id, node] : state.nodes)
        if (!node.left && node.process == observe::ProcessState::stopped && !node.processText.empty())
            out += "; " + node.name + ": " + node.processText;
    return out;
}

}  // namespace

base::Result<std::vector<Mark>> rehearse(const Lesson& lesson, const RehearsalOptions& asked) {
    RehearsalOptions options = asked;
    if (!options.recording.empty()) options.pace = control::paceOf(lesson.cluster.pace);
    const auto begun =
        ObservedCluster::start({lesson.cluster, options.nodeProgram, options.pace, options.recording, lesson.title.en});
    if (!begun) return begun.error();
    ObservedCluster& cluster = **begun;
    if (cluster.recording() != nullptr)
        options.mayGoOn = [film = Film(*cluster.recording())](Run& run) mutable { return film.mayGoOn(run); };
    const base::SystemClock clock;
    Run run(withPatience(lesson));
    run.setHurried(true);
    Talk talk(options.talksForMs);
    std::string untrue;
    while (run.phase() != Run::Phase::ended && run.phase() != Run::Phase::failed && untrue.empty()) {
        const observe::ClusterState& state = cluster.look();
        run.look(state, clock.monotonicNow());
        if (run.phase() == Run::Phase::told) untrue = run.problem();
        if (!talk.goesOn(run, clock.monotonicNow())) learn(run, options);
        if (const auto deed = run.take()) {
            if (options.onDeed) options.onDeed(deed->line);
            run.performed(cluster.perform(*deed));
        }
    }
    const std::string stopped = lastWords(cluster.look());
    const base::Status written = cluster.end();
    if (!untrue.empty()) return base::Error{base::Errc::aborted, untrue};
    if (run.phase() == Run::Phase::failed) return base::Error{base::Errc::aborted, run.problem() + stopped};
    if (!written) return written.error();
    return run.marks();
}

}  // namespace raftarium::lesson
