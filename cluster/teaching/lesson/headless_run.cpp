// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/teaching/lesson/headless_run.h"

#include "cluster/common/base/clock.h"
#include "cluster/teaching/lesson/caption_log.h"
#include "cluster/teaching/lesson/etcd_support.h"

#include <algorithm>
#include <utility>

namespace raftarium::lesson {
namespace {

// A class should hear about a stuck step soon, but a headless run can afford to wait for a busy machine.
constexpr std::int64_t kTimeoutFactor = 4;

Lesson withLongerTimeouts(Lesson lesson) {
    for (Step& step : lesson.steps) step.withinMs *= kTimeoutFactor;
    return lesson;
}

// A node that exited by itself is often the reason for a failure, and its log is deleted with the cluster.
std::string exitReasons(const observe::ClusterState& state) {
    std::string out;
    for (const auto& [id, node] : state.nodes)
        if (!node.left && node.process == observe::ProcessState::stopped && !node.processText.empty())
            out += "; " + node.name + ": " + node.processText;
    return out;
}

}  // namespace

// Pauses holds the simulated student back while a class would be talking, or while a recording's viewers read.
class HeadlessRun::Pauses {
public:
    Pauses(std::int64_t pauseMs, control::Recording* recording)
        : m_pauseNs(pauseMs * base::kMillisecond), m_recording(recording) {}

    bool mayContinue(const Run& run, observe::TimeNs nowNs) {
        const std::pair position{run.step(), run.phase()};
        if (std::exchange(m_position, position) != position) m_sinceNs = nowNs;
        if (nowNs - m_sinceNs < m_pauseNs && !run.current().review) return false;
        if (m_recording == nullptr) return true;
        if (const auto caption = m_captions.look(run, nowNs)) {
            m_recording->addCaption(*caption);
            m_readUntilNs =
                nowNs + (2'500 + 45 * static_cast<observe::TimeNs>(run.text().en.size())) * base::kMillisecond;
        }
        return run.phase() != Run::Phase::caption || nowNs >= m_readUntilNs;
    }

private:
    const observe::TimeNs m_pauseNs;
    control::Recording* const m_recording;
    std::pair<std::size_t, Run::Phase> m_position{0, Run::Phase::starting};
    observe::TimeNs m_sinceNs = 0, m_readUntilNs = 0;
    CaptionLog m_captions;
};

base::Result<std::unique_ptr<HeadlessRun>> HeadlessRun::start(const Lesson& lesson, HeadlessOptions options) {
    if (!options.recording.empty()) options.pace = control::paceOf(lesson.cluster.pace);
    auto cluster = ObservedCluster::start({lesson.cluster, options.nodeProgram, options.pace, options.recording,
                                           lesson.title.en, lesson.usesEtcd() ? 1 : options.speed, lesson.rewindable});
    if (!cluster) return cluster.error();
    std::unique_ptr<ObservedCluster> beside;
    if (lesson.besideEtcd) {
        auto etcd =
            ObservedCluster::start({etcdClusterBeside(lesson.cluster), options.nodeProgram, options.pace, {}, {}});
        if (!etcd) return etcd.error();
        beside = std::move(*etcd);
    }
    return std::unique_ptr<HeadlessRun>(
        new HeadlessRun(lesson, std::move(options), std::move(*cluster), std::move(beside)));
}

HeadlessRun::HeadlessRun(const Lesson& lesson, HeadlessOptions options, std::unique_ptr<ObservedCluster> cluster,
                         std::unique_ptr<ObservedCluster> beside)
    : m_options(std::move(options)),
      m_cluster(std::move(cluster)),
      m_beside(std::move(beside)),
      m_pauses(std::make_unique<Pauses>(m_options.pauseMs, m_cluster->recording())),
      m_run(withLongerTimeouts(lesson)) {
    m_run.setFastForward(m_options.recording.empty());
    m_run.useRealTimeForTimeouts();
    m_run.setChecker(m_cluster->checker());
}

HeadlessRun::~HeadlessRun() = default;

void HeadlessRun::advance(const std::function<void(const observe::Event&)>& onEvent) {
    m_cluster->poll(onEvent);
    const observe::ClusterState* const beside = m_beside ? &m_beside->poll() : nullptr;
    RunTime time = now();
    if (m_beside) time.completeRealNs = std::min(time.completeRealNs, m_beside->now().completeRealNs);
    m_run.update(state(), time, beside);
    if (m_run.phase() == Run::Phase::caption) m_untrueCaption = m_run.problem();
    if (m_pauses->mayContinue(m_run, time.clusterNs)) actAsStudent();
    if (const auto command = m_run.takeCommand()) {
        if (m_options.onCommand && !command->line.empty()) m_options.onCommand(command->line);
        m_run.finishCommand(executeOnBoth(*command, m_cluster->executor(), m_beside ? &m_beside->executor() : nullptr));
    }
}

void HeadlessRun::actAsStudent() {
    if (m_run.phase() == Run::Phase::question) {
        // If the correct choice depends on the cluster, any choice will do.
        std::size_t choice = 0;
        const auto& choices = m_run.current().choices;
        for (std::size_t i = 0; i < choices.size(); ++i)
            if ((choices[i].right.text() == "1") != m_options.wrongAnswers) choice = i;
        m_run.answer(choice);
        m_run.reveal();
    } else if (m_run.phase() == Run::Phase::task) {
        m_run.showSolution();
    } else if (m_run.phase() == Run::Phase::caption) {
        if (m_options.onCaption) m_options.onCaption(m_run);
        m_run.next();
    }
}

bool HeadlessRun::isOver() const {
    return m_run.phase() == Run::Phase::ended || m_run.phase() == Run::Phase::failed || !m_untrueCaption.empty();
}

base::Status HeadlessRun::finish() {
    std::string causes = exitReasons(m_cluster->poll());
    for (const std::string& error : m_cluster->backgroundErrors()) causes += "; " + error;
    if (m_beside) causes += exitReasons(m_beside->poll());
    base::Status recorded = m_cluster->end();
    if (!m_untrueCaption.empty()) return base::Error{base::Errc::aborted, m_untrueCaption};
    if (m_run.phase() == Run::Phase::failed) return base::Error{base::Errc::aborted, m_run.problem() + causes};
    return recorded;
}

base::Result<std::vector<Answer>> runHeadless(const Lesson& lesson, const HeadlessOptions& options) {
    const auto started = HeadlessRun::start(lesson, options);
    if (!started) return started.error();
    HeadlessRun& headless = **started;
    while (!headless.isOver()) headless.advance();
    if (auto finished = headless.finish(); !finished) return finished.error();
    if (auto expected = headless.run().checkExpectedChoices(); !expected) return expected.error();
    return headless.run().answers();
}

}  // namespace raftarium::lesson
