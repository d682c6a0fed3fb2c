// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/export/document/illustrator.h"

#include "cluster/observe/trace/ring_looks.h"
#include "cluster/web/page/document_html.h"
#include "gui/export/document/shape_svg.h"
#include "gui/views/ring/flight_path.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include <algorithm>
#include <cmath>

namespace raftarium::gui {

namespace {

constexpr std::size_t kIllustratorBatchEvents = 20'000;
constexpr observe::TimeNs kSettleStepNs = 50'000'000, kMaxSettleNs = 3'000'000'000, kJustBeforeNs = 1'000'000;
constexpr observe::TimeNs kMinWriteGapNs = 1'500'000'000;  // as in the page's player (script/timeline.js)
constexpr QSizeF kNarrowSize{360, 520};

bool hasMessageInFlight(const observe::History& history, observe::TimeNs atNs) {
    return std::ranges::any_of(history.flights(atNs, atNs), [atNs](const observe::Flight& flight) {
        return flight.heldNs == 0 && flight.endNs > atNs && changesSomething(flight.message);
    });
}

// Returns the time of the first action or change of role after `atNs`, or `limitNs` if that comes first.
observe::TimeNs nextActionOrRoleChange(const observe::TimelineView& timeline, observe::TimeNs atNs,
                                       observe::TimeNs limitNs) {
    for (const observe::ActionMark& action : timeline.actions())
        if (action.atNs > atNs) limitNs = std::min(limitNs, action.atNs);
    for (const auto& [node, spans] : timeline.lanes())
        for (const observe::RoleSpan& span : spans)
            if (span.fromNs > atNs) limitNs = std::min(limitNs, span.fromNs);
    return limitNs;
}

std::size_t svgBytes(const page::Section& section) { return section.wideSvg.size() + section.narrowSvg.size(); }

}  // namespace

Illustrator::Illustrator(const page::PageContent& content)
    : m_content(content), m_openError(m_session.open(content.recording, content.beginNs)) {}

base::Result<double> Illustrator::load() {
    if (!m_openError.empty()) return base::Error{base::Errc::corruption, m_openError};
    const double share = m_session.read(kIllustratorBatchEvents);
    if (share < 0) return base::Error{base::Errc::corruption, m_session.error()};
    return share;
}

// The startup of the processes is left out. So are the writes of a long session, unless nothing else happened.
std::vector<observe::Caption> Illustrator::eventCaptions() {
    const auto& terms = m_session.timeline().terms();
    const auto firstLed = std::ranges::find_if(terms, [](const observe::TermSpan& term) { return term.leader != 0; });
    const observe::TimeNs fromNs = firstLed == terms.end() ? m_content.beginNs : firstLed->fromNs;
    std::vector<observe::Caption> all, severe;
    for (const auto line : QJsonDocument::fromJson(QByteArray::fromStdString(m_session.happened())).array()) {
        const QJsonObject fields = line.toObject();
        observe::Caption caption;
        caption.atNs = m_session.clock(fields[u"at"].toInteger());
        caption.text.en = fields[u"text"].toString().toStdString();
        caption.view.layers.emplace_back(observe::kLookTerms);
        const bool isSevere = fields[u"severity"].toInt() > 0;
        const bool isCrowded = !all.empty() && caption.atNs - all.back().atNs < kMinWriteGapNs;
        if (caption.atNs < fromNs || (isCrowded && !isSevere)) continue;
        all.push_back(caption);
        if (isSevere) severe.push_back(caption);
    }
    return all.size() > kMaxPictures && severe.size() > 1 ? severe : all;
}

std::vector<page::Section> Illustrator::sections() {
    const observe::TraceMarks& marks = m_session.marks();
    const bool hasCaptions = !m_content.captions.empty() || !marks.empty();
    auto sections = page::sectionsOf(hasCaptions ? m_content.captions : eventCaptions(), marks);
    if (!sections.empty()) return sections;
    observe::Caption last;
    last.atNs = m_session.history().endNs();
    sections = page::sectionsOf({last}, {});
    draw(sections.front(), kWideSize);
    sections.front().caption.text.en = m_scene.output().description.toStdString();
    return sections;
}

// A caption appears as soon as it is true, often while the last messages are still in flight. This waits for them to
// arrive, but never until something else happens.
observe::TimeNs Illustrator::settledTime(const page::Section& section) {
    const observe::History& history = m_session.history();
    const observe::ViewChoice& view = section.caption.view;
    if (section.caption.replayNs != 0) return std::min(section.caption.replayNs, history.endNs());
    const observe::TimeNs atNs = std::min(section.caption.atNs, history.endNs());
    const observe::TimeNs endNs =
        section.endNs == 0 ? history.endNs() : std::clamp(section.endNs - kJustBeforeNs, atNs, history.endNs());
    if (page::hasRingLook(view, observe::kLookSheet) || section.caption.announces) return endNs;
    if (view.view != observe::kViewNames.front() || page::hasRingLook(view, observe::kLookPaused)) return atNs;
    const observe::TimeNs limitNs =
        nextActionOrRoleChange(m_session.timeline(), atNs, std::min(endNs, atNs + kMaxSettleNs));
    // An event's caption has the time of the first node's report, but a partition reaches the nodes one by one.
    const observe::TimeNs firstNs = m_content.captions.empty() ? std::min(atNs + 4 * kSettleStepNs, endNs) : atNs;
    for (observe::TimeNs time = firstNs; time < limitNs; time += kSettleStepNs)
        if (!hasMessageInFlight(history, time)) return time;
    return firstNs;
}

const ShapeList& Illustrator::draw(const page::Section& section, QSizeF size) {
    // The page's player scales its drawings in the same way (script/recording.js).
    const qreal fit = std::min(size.width() / kWideSize.width(), size.height() / kWideSize.height());
    const qreal unit = std::clamp(fit, 0.62, 1.25);
    const observe::ViewChoice& view = section.caption.view;
    m_scene.choose(view);
    m_scene.draw(settledTime(section) - m_content.beginNs,
                 {.size = size,
                  .unit = unit,
                  .textPixels = std::max(13, static_cast<int>(std::lround(16 * unit))),
                  .reducedMotion = true,
                  .values = m_content.hasValues && !page::hasRingLook(view, observe::kLookTerms)});
    return m_scene.shapes();
}

std::string Illustrator::svg(const page::Section& section, QSizeF size) {
    const ShapeList& shapes = draw(section, size);
    return svgOf(shapes, size, m_scene.output().description);
}

// A caption can leave the cluster and the view as they were. The opener's picture also changes with
// time alone: after an election, the nodes go back from their terms to their values.
bool Illustrator::repeats(const page::Section& section, const page::Section& previous) {
    if (page::hasRingLook(section.caption.view, observe::kLookSheet)) return false;
    const auto stepsUntil = [this](const page::Section& each) {
        return std::ranges::upper_bound(m_session.steps(), static_cast<double>(settledTime(each) - m_content.beginNs));
    };
    return section.caption.view == previous.caption.view && stepsUntil(section) == stepsUntil(previous);
}

std::string Illustrator::sectionsHtml() {
    std::vector<page::Section> all = sections();
    const page::Section* previous = nullptr;
    std::size_t bytes = 0;
    for (const std::size_t index : page::evenlySpaced(all.size(), kMaxPictures)) {
        page::Section& section = all[index];
        if (section.caption.hasNoPicture || (previous != nullptr && repeats(section, *previous))) continue;
        section.wideSvg = svg(section, kWideSize);
        section.narrowSvg = svg(section, kNarrowSize);
        bytes += svgBytes(section);
        previous = &section;
    }
    while (bytes > kMaxSvgBytes) {
        page::Section& largest = *std::ranges::max_element(all, {}, svgBytes);
        bytes -= svgBytes(largest);
        largest.wideSvg.clear();
        largest.narrowSvg.clear();
    }
    return page::sectionsHtml(all, m_content.beginNs, m_content.language);
}

}  // namespace raftarium::gui
