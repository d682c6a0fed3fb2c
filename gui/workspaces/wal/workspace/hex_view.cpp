// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/workspaces/wal/workspace/hex_view.h"

#include "cluster/common/base/coding.h"
#include "gui/kit/theme/theme.h"

#include <QFontMetricsF>

#include <cmath>

namespace raftarium::gui {

namespace {

Lettering hexLettering(const QColor& color, Qt::AlignmentFlag across = Qt::AlignHCenter) {
    const Theme& theme = *Theme::instance();
    const int pixels = std::min(theme.smallSize(), qRound(14 * theme.u()));
    return {.color = color, .pixels = pixels, .fixed = true, .across = across};
}

}  // namespace

HexView::HexView(QQuickItem* parent) : ShapeItem(parent) {
    connect(Theme::instance(), &Theme::changed, this, [this] { redraw(); });
    connect(&m_lines, &RowWindow::changed, this, [this] { redraw(); });
}

void HexView::setTree(RecordTree* tree) {
    if (tree == m_tree) return;
    if (m_tree) m_tree->disconnect(this);
    m_tree = tree;
    if (tree)
        connect(tree, &RecordTree::selectionChanged, this, [this] {
            m_lines.setCount((m_tree->size() + kLineBytes - 1) / kLineBytes);
            m_lines.reveal(std::max(0, m_tree->cursor()) / kLineBytes);
            redraw();
        });
    if (tree) connect(tree, &RecordTree::hoveredChanged, this, [this] { redraw(); });
    emit treeChanged();
}

void HexView::layOut() {
    const qreal letter = QFontMetricsF(fontOf(hexLettering({}))).horizontalAdvance(u'0');
    const QString last = walOffsetText(m_tree->decoded().record.offset + static_cast<std::uint64_t>(m_tree->size()));
    const qreal x = static_cast<qreal>(last.size() + 1) * letter, gap = 0.7 * letter;
    const qreal room = width() - x - gap - 2, ascii = (kLineBytes + 1) * letter;
    const bool withAscii = room - ascii >= kLineBytes * 2.35 * letter;
    m_hex = {x, std::min(3 * letter, (room - (withAscii ? ascii : 0)) / kLineBytes), gap};
    m_ascii = {x + gap + kLineBytes * m_hex.cell + letter, withAscii ? letter : 0, 0};
}

QRectF HexView::cell(const Column& column, int byte) const {
    const int line = byte / kLineBytes - m_lines.first(), at = byte % kLineBytes;
    const qreal lineHeight = std::floor((height() - 2) / m_lines.size());
    return {column.x + at * column.cell + (at >= 8 ? column.gap : 0), 1 + line * lineHeight, column.cell, lineHeight};
}

int HexView::byteAt(qreal x, qreal y) const {
    const int end = m_tree ? std::min(m_tree->size(), m_lines.end() * kLineBytes) : 0;
    for (int byte = m_lines.first() * kLineBytes; byte < end; ++byte)
        if (cell(m_hex, byte).contains(x, y) || cell(m_ascii, byte).contains(x, y)) return byte;
    return -1;
}

// Each field gets one tinted box per line.
void HexView::drawFields(ShapeList& shapes, int first, int end) const {
    const std::vector<int>& owners = m_tree->decoded().tree.owners;
    const inspect::ByteSpan hovered = m_tree->bytesOf(m_tree->hovered());
    for (int byte = first; byte < end;) {
        const int owner = owners[static_cast<std::size_t>(byte)];
        const auto start = static_cast<std::uint32_t>(byte);
        QRectF box = cell(m_hex, byte);
        while (++byte < end && byte % kLineBytes != 0 && owners[static_cast<std::size_t>(byte)] == owner)
            box |= cell(m_hex, byte);
        const inspect::WalLayer layer = m_tree->node(owner).layer;
        const bool isHovered = hovered.offset < static_cast<std::uint32_t>(byte) && start < hovered.end();
        const float tint = layer == inspect::WalLayer::request ? 0.05F : 0.16F;
        if (layer == inspect::WalLayer::padding && !isHovered) continue;
        shapes.roundRect(box.adjusted(1, 0.5, -1, -0.5), 2, withAlpha(walLayerColor(layer), tint));
        if (isHovered) shapes.roundFrame(box.adjusted(1, 0.5, -1, -0.5), 2, 1.5, walLayerColor(layer));
    }
}

void HexView::drawSelection(ShapeList& shapes, const Column& column, int first, int end) const {
    if (column.cell == 0) return;
    const Palette& palette = Theme::instance()->color();
    const inspect::ByteSpan span = m_tree->selectedBytes();
    const int from = std::max(first, static_cast<int>(span.offset)), to = std::min(end, static_cast<int>(span.end()));
    const auto boxOfByte = [&](int byte) {
        const bool bridgesGap = byte % kLineBytes == 7 && byte + 1 < to;
        return cell(column, byte).adjusted(0, 0, bridgesGap ? column.gap : 0, 0);
    };
    for (int byte = from; byte < to; byte += kLineBytes - byte % kLineBytes) {
        const int last = std::min(to, byte + kLineBytes - byte % kLineBytes) - 1;
        shapes.rect(cell(column, byte) | cell(column, last), palette.selection);
    }
    const auto outside = [&span](int byte) {
        return byte < static_cast<int>(span.offset) || byte >= static_cast<int>(span.end());
    };
    for (int byte = from; byte < to; ++byte) {
        const QRectF box = boxOfByte(byte);
        if (outside(byte - kLineBytes)) shapes.rect({box.left(), box.top(), box.width(), 1}, palette.accent);
        if (outside(byte + kLineBytes)) shapes.rect({box.left(), box.bottom() - 1, box.width(), 1}, palette.accent);
        if (byte == from || byte % kLineBytes == 0)
            shapes.rect({box.left(), box.top(), 1, box.height()}, palette.accent);
        if (byte + 1 == to || (byte + 1) % kLineBytes == 0)
            shapes.rect({box.right(), box.top(), 1, box.height()}, palette.accent);
    }
    if (m_tree->cursor() < first || m_tree->cursor() >= end) return;
    const QRectF box = cell(column, m_tree->cursor()).adjusted(-0.5, 0, 0.5, 0);
    shapes.roundRect(box, 2, palette.sunken);
    shapes.roundFrame(box, 2, 1.5, palette.text);
}

void HexView::drawByte(ShapeList& shapes, int byte) const {
    const Palette& palette = Theme::instance()->color();
    const DecodedRecord& decoded = m_tree->decoded();
    const auto at = static_cast<std::size_t>(byte);
    const inspect::WalNode& node = m_tree->node(decoded.tree.owners[at]);
    const bool hidden = decoded.tree.hidden[at], request = node.layer == inspect::WalLayer::request;
    const bool payload = at >= node.payload().offset && !hidden;
    const char value = hidden ? '*' : decoded.record.raw[at];
    shapes.text(cell(m_hex, byte), QString::fromStdString(hidden ? "**" : base::hexBytes({&value, 1})),
                hexLettering(request && !payload ? palette.dim : walLayerColor(node.layer)));
    if (m_ascii.cell == 0) return;
    const bool printable = value >= ' ' && value < 0x7F;
    shapes.text(cell(m_ascii, byte).adjusted(-2, 0, 2, 0), QChar::fromLatin1(printable ? value : '.'),
                hexLettering(printable && request && payload ? palette.text : palette.dim));
}

void HexView::draw(ShapeList& shapes) {
    if (!m_tree || m_tree->size() == 0) return;
    layOut();
    const int first = m_lines.first() * kLineBytes, end = std::min(m_tree->size(), m_lines.end() * kLineBytes);
    drawFields(shapes, first, end);
    drawSelection(shapes, m_hex, first, end);
    drawSelection(shapes, m_ascii, first, end);
    for (int byte = first; byte < end; ++byte) {
        drawByte(shapes, byte);
        if (byte % kLineBytes != 0) continue;
        const QRectF box = cell(m_hex, byte);
        shapes.text({0, box.top(), box.left(), box.height()},
                    walOffsetText(m_tree->decoded().record.offset + static_cast<std::uint64_t>(byte)),
                    hexLettering(Theme::instance()->color().dim, Qt::AlignLeft));
    }
}

}  // namespace raftarium::gui
