// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A drawing in the scene graph: a mesh for each of its parts, remade only if the part has changed, and its texts over
// them. Lives on the render thread.
#pragma once

#include "gui/kit/theme/glyph_sheet.h"
#include "gui/kit/theme/shape_list.h"

#include <QSGGeometryNode>
#include <QSGTexture>

#include <memory>
#include <vector>

class QQuickWindow;

namespace raftarium::gui {

// A revision changes when the part, or the texts, differ from before.
struct ShapeRevisions {
    std::vector<std::uint64_t> parts;
    std::uint64_t texts = 0;
};

class ShapeNode : public QSGNode {
public:
    // While the GUI thread waits. `ratio`: device pixels a pixel; `corner`: of the drawing, in the window.
    void show(const ShapeList& shapes, const ShapeRevisions& revisions, QQuickWindow& window, qreal ratio,
              QPointF corner);

private:
    struct Part {
        std::unique_ptr<QSGGeometryNode> node;
        std::uint64_t revision = 0;
    };
    void showTexts(const std::vector<LetteredText>& texts, QQuickWindow& window);

    std::vector<Part> m_parts;
    qreal m_ratio = 0;
    QPointF m_shift;  // of the corner behind a whole device pixel
    Mesh m_mesh;
    std::unique_ptr<QSGGeometryNode> m_texts;
    std::uint64_t m_textRevision = 0, m_sheetVersion = 0;
    GlyphSheet m_sheet;
    std::vector<GlyphSheet::Placed> m_letters;
    std::unique_ptr<QSGTexture> m_texture;
};

}  // namespace raftarium::gui
