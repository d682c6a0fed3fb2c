// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/workspaces/wal/workspace/term_map.h"

#include "gui/kit/theme/theme.h"

#include <QFontMetricsF>

namespace raftarium::gui {

TermMap::TermMap(QQuickItem* parent) : ShapeItem(parent) {
    connect(Theme::instance(), &Theme::changed, this, [this] { redraw(); });
}

void TermMap::setList(RecordList* list) {
    if (list == m_list) return;
    if (m_list) m_list->disconnect(this);
    m_list = list;
    if (list) {
        connect(list, &RecordList::changed, this, [this] { redraw(); });
        connect(list, &RecordList::logChanged, this, &TermMap::followLog);
    }
    followLog();
    emit listChanged();
}

void TermMap::followLog() {
    if (m_list && m_list->log()) connect(m_list->log(), &WalModel::chosenChanged, this, [this] { redraw(); });
    redraw();
}

void TermMap::layOut(const WalLog& log) {
    const auto total = static_cast<double>(log.marks().size());
    m_blocks.clear();
    for (const auto& term : log.overview().terms())
        m_blocks.push_back({term.value, m_blocks.empty() ? 0 : static_cast<double>(term.record)});
    if (m_blocks.empty()) m_blocks.emplace_back();
    const auto blocks = static_cast<qreal>(m_blocks.size());
    const qreal least = std::min(4.5 * Theme::instance()->smallSize(), 0.6 * width() / blocks);
    qreal x = 0;
    for (std::size_t i = 0; i < m_blocks.size(); ++i) {
        Block& block = m_blocks[i];
        block.count = (i + 1 < m_blocks.size() ? m_blocks[i + 1].first : total) - block.first;
        block.x = x;
        block.width = least + (width() - least * blocks) * block.count / total;
        x += block.width;
    }
}

qreal TermMap::xOf(double record) const {
    const Block& block = *(std::partition_point(m_blocks.begin() + 1, m_blocks.end(),
                                                [record](const Block& each) { return each.first <= record; }) -
                           1);
    return block.x + block.width * (record - block.first) / block.count;
}

int TermMap::recordAt(qreal x) const {
    if (m_blocks.empty() || width() <= 0) return -1;
    const Block& block = *(
        std::partition_point(m_blocks.begin() + 1, m_blocks.end(), [x](const Block& each) { return each.x <= x; }) - 1);
    return static_cast<int>(block.first + std::clamp((x - block.x) / block.width, 0.0, 1.0) * block.count);
}

void TermMap::drawTerm(ShapeList& shapes, const Block& block, const QRectF& bar, const WalLog& log) const {
    const Theme& theme = *Theme::instance();
    const qreal u = theme.u(), margin = 8 * u;
    const QRectF box(block.x, bar.top(), block.width - (block.width > 6 * u ? 1.5 * u : 0), bar.height());
    shapes.roundRect(box, std::min(3 * u, box.width() / 4), theme.color().termFill(block.term));
    const Lettering look{.color = theme.color().termText(block.term),
                         .pixels = theme.smallSize(),
                         .weight = QFont::Medium,
                         .across = Qt::AlignLeft};
    const QFontMetricsF metrics(fontOf(look));
    // Writes the first text that fits between `left` and `right`, and returns where it ends.
    const auto label = [&](const QStringList& texts, qreal left, qreal right, bool atRight) {
        for (const QString& text : texts) {
            const qreal wide = metrics.horizontalAdvance(text) + 2;
            if (wide > right - left) continue;
            shapes.text({atRight ? right - wide : left, box.top(), wide, box.height()}, text, look);
            return left + wide;
        }
        return left;
    };
    const QString number = QString::number(block.term);
    qreal free = label({tr("term %1").arg(number), number}, box.left() + margin, box.right() - 2 * u, false);
    qreal drawn = -1;
    for (const auto& snapshot : log.overview().snapshots()) {
        const auto record = static_cast<double>(snapshot.record);
        if (record < block.first || record >= block.first + block.count || xOf(record) < drawn + 4 * u) continue;
        drawn = xOf(record);
        shapes.rect({drawn - u, box.top(), 2 * u, box.height()}, withAlpha(look.color, 0.8F));
        label({tr("snapshot %1").arg(snapshot.value), QString::number(snapshot.value)}, free + margin, drawn - margin,
              true);
        free = std::max(free, drawn);
    }
}

void TermMap::draw(ShapeList& shapes) {
    const Palette& palette = Theme::instance()->color();
    const qreal u = Theme::instance()->u();
    const QRectF bar(0, 3 * u, width(), height() - 10 * u);
    m_blocks.clear();
    const WalModel* model = m_list ? m_list->log() : nullptr;
    if (!model || model->total() == 0 || width() <= 0) return shapes.roundRect(bar, 3 * u, palette.track);
    const WalLog& log = model->log();
    layOut(log);
    for (const Block& block : m_blocks) drawTerm(shapes, block, bar, log);
    const inspect::RecordSet& matches = m_list->shown();
    const auto matchesBefore = [&](qreal x) { return matches.countBefore(static_cast<std::size_t>(recordAt(x))); };
    for (int x = 0; m_list->filtered() && x < width(); x += 2) {
        if (matchesBefore(x + 2) == matchesBefore(x)) continue;
        // A record can be wider than a tick, and then the tick belongs under its middle.
        const auto record = static_cast<double>(matches.recordAt(matchesBefore(x)));
        shapes.rect({xOf(record + 0.5) - 1, bar.bottom() + 2 * u, 2, 4 * u}, palette.text);
    }
    qreal marked = -width();
    for (const inspect::WalProblem& problem : log.problems()) {
        const auto record = static_cast<double>(log.marks().countBefore(problem.sequence, problem.offset));
        const qreal x = std::min(xOf(record + 0.5), width() - 4 * u);
        if (x < marked + 2) continue;
        marked = x;
        shapes.rect({x - 5 * u, bar.top(), 10 * u, bar.height()}, palette.panel);
        shapes.rect({x - 4 * u, 0, 8 * u, height()}, problem.unfinished ? palette.warning : palette.danger);
    }
    if (model->chosen() < 0) return;
    const qreal x = std::clamp(xOf(model->chosen() + 0.5), 2 * u, std::max(2 * u, width() - 2 * u));
    shapes.rect({x - 3 * u, bar.top(), 6 * u, bar.height()}, palette.panel);
    shapes.roundRect({x - 2 * u, 0, 4 * u, height() - u}, 2 * u, palette.text);
}

}  // namespace raftarium::gui
